import { by } from '../../../words/en/numbers.ts';
import type { BeatText } from '../../../words/language.ts';
import { span } from '../../../words/span.ts';

export { by, upper } from '../../../words/en/numbers.ts';

const NUMBERS = 'null eins zwei drei vier fünf sechs sieben acht neun zehn elf zwölf'.split(' ');

/** Small numbers are words; only one has a gender and a case. */
export const number = (n: number, one = 'einer'): string => by(n, one, NUMBERS[n] ?? `${n}`);

/** `einen Pod`, `drei Pods`: the singular comes with its article. */
export const several = (n: number, one: string, more: string): string =>
  by(n, one, `${n === 0 ? 'keine' : number(n)} ${more}`);

/** `1 Pod`, `3 Pods`. */
export const count = (n: number, one: string, more = `${one}s`): string => `${n} ${by(n, one, more)}`;

export const decimal = (n: number | string): string => `${n}`.replace('.', ',');

export const duration = (ms: unknown): string => decimal(span(ms));

/** `a, b und c`. Of many only the number of the rest, which fits every case. */
export function listed(names: readonly string[], most = 3): string {
  if (names.length > most) return `${names.slice(0, most - 1).join(', ')} (+${names.length - most + 1})`;
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} und ${names.at(-1)}`;
}

/** What Kubernetes says, with one full stop. */
export const ended = (message: string): string => message.replace(/\.?$/, '.');

/** `Service/shop/web:http` and `shop/web` are told as `web`. */
export const serviceName = (service = ''): string => service.replace(/^(Service\/)?[^/]*\//, '').replace(/[:/].*/, '');

export const beat = (title: string, lead: string, rest = ''): BeatText => ({ title, lead, rest });
