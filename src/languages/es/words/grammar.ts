import { by, upper } from '../../../words/en/numbers.ts';

const NUMBERS = [
  'cero',
  'uno',
  'dos',
  'tres',
  'cuatro',
  'cinco',
  'seis',
  'siete',
  'ocho',
  'nueve',
  'diez',
  'once',
  'doce',
];

/** A number that stands alone in a sentence: small ones as words. */
export const number = (n: number): string => NUMBERS[n] ?? `${n}`;

/** `un pod`, `tres copias`: the singular comes with its article, which has the gender. */
export const several = (n: number, one: string, more = `${one.replace(/^una? /, '')}s`): string =>
  n === 1 ? one : `${number(n)} ${more}`;

/** `1 pod`, `3 pods`. */
export const counted = (n: number, one: string, more = `${one}s`): string => `${n} ${by(n, one, more)}`;

/** A verb of the third person, in the number of its subject: `corre`, `corren`. */
export const agree = (n: number, verb: string): string => by(n, verb, `${verb}n`);

/** `a, b y c`, with `e` before the sound of i; of many only how many more there are. */
export function listed(names: readonly string[], most = 3): string {
  const shown = names.length > most ? [...names.slice(0, most - 1), `${names.length - most + 1} más`] : names;
  return new Intl.ListFormat('es').format(shown);
}

/** The prepositions that merge with the article: `al scheduler`, `del scheduler`. */
export const a = (noun: string): string => `a ${noun}`.replace(/^a el /, 'al ');
export const de = (noun: string): string => `de ${noun}`.replace(/^de el /, 'del ');

/** The beginning of a sentence; names of processes and machines stay as they are written. */
export const capital = (text: string): string => (/^(el|la|todo) /.test(text) ? upper(text) : text);

/** What Kubernetes says, with exactly one full stop. */
export const closed = (message: string): string => message.replace(/\.?$/, '.');

const isFeminine = (kind: string): boolean => /(Policy|Class|Quota|Account|Configuration)$/.test(kind);
export const aKind = (kind: string): string => `${isFeminine(kind) ? 'una' : 'un'} ${kind}`;
export const theObject = (kind = '', name = ''): string => `${isFeminine(kind) ? 'la' : 'el'} ${kind} ${name}`;
