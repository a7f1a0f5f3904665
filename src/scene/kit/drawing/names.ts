import { shorten, type Type } from './measure.ts';

/** Shortens a name so that it cannot be taken for one of the others: `…billing-worker`, and not `acme-…-worker`. */
export function shortenAmong(name: string, others: readonly string[], type: Type, width: number): string {
  const usual = shorten(name, type, width, true);
  const [head = '', tail] = usual.split('…');
  const alike = others.filter(
    (one) => tail !== undefined && one !== name && one.startsWith(head) && one.endsWith(tail),
  );
  if (alike.length === 0) return usual;
  const shared = Math.max(...alike.map((one) => [...name].findIndex((letter, i) => letter !== one[i])));
  const word = name.lastIndexOf('-', shared - 1) + 1;
  const from = (start: number): string => shorten(`…${name.slice(start)}`, type, width);
  const byWord = word > 0 ? from(word) : '';
  return byWord.includes(name.slice(word, shared + 1)) ? byWord : from(Math.max(1, shared - 2));
}
