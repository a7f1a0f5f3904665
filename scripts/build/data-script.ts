/** Writes what src/loading/data-scripts.ts reads. */
import { gunzipSync, gzipSync } from 'node:zlib';
import { fromBase91, toBase91 } from '../../src/loading/base91.ts';
import { GZIPPED } from '../../src/loading/data-scripts.ts';
import { withoutRepeats } from './without-repeats.ts';

/** Gzipped, a shorter text would gain little on disk, and cost a reader time. */
const GZIPPED_FROM = 2_000;

export const gzipped = (short: string): string => GZIPPED + toBase91(gzipSync(short, { level: 9 }));

/** Somebody else's page may have another encoding, which a script inherits. */
const inAscii = (text: string): string =>
  text.replace(/[^ -~]/g, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** JSON has many double quotes, which need no escapes between single ones. */
export const literalOf = (text: string): string => `'${inAscii(text.replace(/['\\]/g, '\\$&'))}'`;

const START = '(self.orreryData??={})';

interface Packing {
  /** The value of a script that is loaded with this one. */
  readonly basis?: unknown;
  /** For what a page needs for its first picture. */
  readonly isPlain?: boolean;
}

export function dataScript(name: string, value: unknown, { basis, isPlain = false }: Packing = {}): string {
  const short = withoutRepeats(JSON.stringify(value), JSON.stringify(basis));
  const text = isPlain || short.length < GZIPPED_FROM ? short : gzipped(short);
  return `${START}[${JSON.stringify(name)}]=${literalOf(text)};`;
}

/** A data script without its gzip, in which what it shares with other files can be found. Any other text stays. */
export function plainScript(script: string): string {
  const at = script.indexOf("]='") + 2;
  if (!script.startsWith(START) || script[at + 1] !== GZIPPED) return script;
  const bytes = fromBase91(script.slice(at + 2, -2).replace(/\\(.)/g, '$1'));
  return `${script.slice(0, at)}${literalOf(String(gunzipSync(bytes)))};`;
}
