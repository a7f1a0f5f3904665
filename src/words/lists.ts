import { PAGE_TRANSLATION } from './catalogue.ts';

/** The page's English has no comma before "and". */
const LOCALE = PAGE_TRANSLATION.code === 'en' ? 'en-GB' : PAGE_TRANSLATION.code;

/** `a, b, c`, with the comma of the page's language. */
export const listed = (items: readonly unknown[]): string => items.join(PAGE_TRANSLATION.comma ?? ', ');

/** `a, b and c`, in the page's language. */
export const allOf = (items: readonly string[]): string => inList(items, 'conjunction');

/** `a, b or c`, in the page's language. */
export const anyOf = (items: readonly string[]): string => inList(items, 'disjunction');

function inList(items: readonly string[], type: Intl.ListFormatType): string {
  const parts = new Intl.ListFormat(LOCALE, { type }).formatToParts(items);
  const { spacing } = PAGE_TRANSLATION;
  const joined = (message: unknown): string => (message as unknown[]).flat().join('');
  // Each item stands between the conjunctions as a value does in a message.
  const message = parts.map(({ type: part, value }) => (part === 'element' ? [value] : value));
  return spacing ? spacing(message, joined) : joined(message);
}
