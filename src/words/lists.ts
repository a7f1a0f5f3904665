import { PAGE_TRANSLATION } from './catalogue.ts';

/** The page's English has no comma before "and". */
const LOCALE = PAGE_TRANSLATION.code === 'en' ? 'en-GB' : PAGE_TRANSLATION.code;

/** `a, b and c`, in the page's language. */
export const allOf = (items: readonly string[]): string => new Intl.ListFormat(LOCALE).format(items);

/** `a, b or c`, in the page's language. */
export const anyOf = (items: readonly string[]): string =>
  new Intl.ListFormat(LOCALE, { type: 'disjunction' }).format(items);
