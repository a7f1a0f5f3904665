import { Failure } from '../failure.ts';
import { type Regex, regex } from '../regex.ts';
import { unescaped } from './format.ts';

/** A line's number, `$`, `+N`, or an expression. */
export type Address = string | Regex;

export interface SedCommand {
  readonly name: string;
  readonly from: Address | undefined;
  readonly to: Address | undefined;
  readonly isNegated: boolean;
  /** What is added or put in; the name of a label. */
  text: string;
  pattern?: Regex;
  /** Those of `s`; for `y` the characters to be replaced. */
  flags: string;
  /** Of `{`: where its `}` stands. */
  end?: number;
}

/** Reads a script of sed. */
export function readSedScript(script: string, isExtended: boolean): SedCommand[] {
  let rest = script;
  let lastSource = '';
  const take = (what: RegExp): string => {
    const found = what.exec(rest)?.[0] ?? '';
    rest = rest.slice(found.length);
    return found;
  };
  const until = (mark: string): string => {
    let text = '';
    for (let next = take(/^\\?./s); next !== mark || next === ''; next = take(/^\\?./s)) {
      if (next === '') throw new Failure(`unmatched '${mark}'`);
      text += next === `\\${mark}` ? mark : next;
    }
    return text;
  };
  const expression = (source: string, flags: string): Regex => {
    lastSource = source || lastSource;
    return regex(lastSource, isExtended ? 'extended' : 'basic', /i/i.test(flags));
  };
  const address = (): Address | undefined => {
    const mark = take(/^(\/|\\.)/).at(-1);
    return mark ? expression(until(mark), take(/^I/)) : take(/^(\+?\d+|\$)/) || undefined;
  };
  const commands: SedCommand[] = [];
  const open: SedCommand[] = [];
  for (take(/^[\s;]*/); rest !== ''; take(/^[\s;]*/)) {
    if (take(/^#.*/)) continue;
    const range = { from: address(), to: take(/^, */) ? address() : undefined };
    const isNegated = take(/^ *!? */).includes('!');
    const name = take(/^./);
    const command: SedCommand = { name, ...range, isNegated, text: '', flags: '' };
    if (name === 's' || name === 'y') {
      const mark = take(/^./);
      const source = until(mark);
      command.text = until(mark);
      command.flags = name === 'y' ? source : take(/^[gpiI\d]*/);
      if (name === 's') command.pattern = expression(source, command.flags);
      if (!/^ *($|[;}\n])/.test(rest)) throw new Failure('bad option in substitution expression');
    } else if (/[aic]/.test(name)) {
      take(/^ *(\\\n?)?/);
      command.text = unescaped(take(/^(\\\n|.)*/).replace(/\\([ \n])/g, '$1'));
    } else if (/[:bt]/.test(name)) command.text = take(/^[^;}\n]*/).trim();
    else if (name === '{') open.push(command);
    else if (name === '}' && open.length > 0) (open.pop() as SedCommand).end = commands.length;
    else if (!/[dpPqnNhHgGx=]/.test(name)) throw new Failure(name ? `unsupported command ${name}` : 'missing command');
    commands.push(command);
  }
  if (open.length > 0) throw new Failure('unterminated {');
  return commands;
}
