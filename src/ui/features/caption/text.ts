import { spoken } from '../../../words/spoken.ts';

/** What is said of what happens at a fixed speed. */
export const TEXT = spoken('caption', {
  caption: 'What just happened',
  message: (label: string) => `Message: ${label}`,
  skipped: (text: string) => `${text} skipped`,
} as const);
