/** A cluster's output in the page's language. output-translator.ts describes the forms, and comes with a translation. */
import { PAGE_TRANSLATION } from './catalogue.ts';

export const translatedOutput = (text: string): string => PAGE_TRANSLATION.output?.replaced(text) ?? text;

export const translatedSubject = (text: string): string => PAGE_TRANSLATION.output?.subject(text) ?? text;

export const subtitled = (text: string, before?: string): string =>
  PAGE_TRANSLATION.output?.subtitled(text, before) ?? text;
