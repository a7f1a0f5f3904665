import { withoutRepeats } from './without-repeats.ts';

/** Somebody else's page may have another encoding, which a script inherits. */
const inAscii = (text: string): string =>
  text.replace(/[^ -~]/g, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** JSON has many double quotes, which need no escapes between single ones. */
const literalOf = (text: string): string => `'${inAscii(text.replace(/['\\]/g, '\\$&'))}'`;

/** A script for `dataOf` in src/loading/data-scripts.ts. `basis` is the value of a script that is loaded with this one. */
export function dataScript(name: string, value: unknown, basis?: unknown): string {
  const short = withoutRepeats(JSON.stringify(value), JSON.stringify(basis));
  return `(self.orreryData??={})[${JSON.stringify(name)}]=${literalOf(short)};`;
}
