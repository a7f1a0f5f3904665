import english from '../../../languages/en/inspector/components.json';
import { catalogue } from '../../../words/catalogue.ts';

/** What each component does, and what it is wrongly believed to do. */
export const DESCRIPTIONS: Readonly<Record<string, { readonly does: string; readonly doesNot: string }>> = catalogue(
  'inspector/components',
  english,
);
