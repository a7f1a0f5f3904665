import type { Code } from './code.ts';
import type { Command, Op, Redirect, Word, WordPart } from './instructions.ts';
import type { LexPart } from './lex.ts';
import { literal } from './regex-syntax.ts';
import { firstText, type TokenReader } from './token-reader.ts';

/** The command that `name=(words)` stands for. */
export const SET_ARRAY = '%array';
/** And those for `declare -A name=(pairs)` and `name[index]=word`. */
export const SET_KEYED = '%keyed';
export const SET_ITEM = '%item';
const ASSIGNMENT = /^([A-Za-z_]\w*)(\+?)=/;
const DECLARES = /^(export|local|readonly|declare)$/;

/** How many `$(...)` a command has so far. */
interface Captures {
  count: number;
}

const asQuoted = (word: Word): Word => word.map((part) => ({ ...part, q: true }));

const setsItem = (word: Word): boolean =>
  /^\w+\[/.test(firstText(word)) && word.some((part) => 't' in part && part.t.includes(']='));

/** Reads words and the commands that consist of them; what is in their `$(...)` is written in front of them. */
export class SimpleCommands {
  constructor(
    private readonly tokens: TokenReader,
    private readonly out: Code,
    private readonly compile: (source: string) => readonly Op[],
  ) {}

  /** `first` are words that have been read already. */
  command(first: Word[] = []): Command {
    const { tokens } = this;
    const assigns: [string, Word][] = [];
    const redirects: Redirect[] = [];
    const captures = { count: 0 };
    let words = tokens.isWord('[[') ? [...first, ...this.test(captures)] : first;
    for (let token = tokens.next; token?.word || token?.redirect; token = tokens.next) {
      if (!token.word) {
        redirects.push(this.redirect(captures));
        continue;
      }
      const [assignment = '', name, adds] = ASSIGNMENT.exec(firstText(token.word)) ?? [];
      const word = this.word(captures);
      if (name && tokens.isOperator('(')) {
        const isKeyed = words.some((flag) => /^-\w*A/.test(firstText(flag)));
        words = [[{ t: isKeyed ? SET_KEYED : SET_ARRAY }], word, ...this.items(captures)];
      } else if (words.length === 0 && setsItem(word)) words = [[{ t: SET_ITEM }], asQuoted(word)];
      else if (name && words.length === 0) {
        const text = firstText(word).slice(assignment.length);
        const start = /^~($|\/)/.test(text) ? [{ v: 'HOME' }, { t: text.slice(1) }] : [{ t: text }];
        assigns.push([name, [...(adds ? [{ v: name }] : []), ...start, ...word.slice(1)]]);
      } else words.push(name && DECLARES.test(firstText(words[0] ?? [])) ? asQuoted(word) : word);
    }
    if (words.length + assigns.length + redirects.length === 0) tokens.unexpected();
    return { assigns, words, redirects, captures: captures.count, tested: false };
  }

  private items(captures: Captures): Word[] {
    const { tokens } = this;
    const items: Word[] = [];
    tokens.skip();
    for (tokens.skipNewlines(); !tokens.isOperator(')'); tokens.skipNewlines()) items.push(this.word(captures));
    tokens.skip();
    return items;
  }

  /** In `[[ ]]` the operators of the shell are words, nothing is split, and all after `=~` is one word. */
  private test(captures: Captures): Word[] {
    const { tokens } = this;
    const words: Word[] = [];
    let expression: WordPart[] | undefined;
    for (; !tokens.isWord(']]'); tokens.skipNewlines()) {
      const sign = tokens.next?.operator ?? tokens.next?.redirect;
      if (sign) tokens.skip();
      const word = sign ? [{ t: sign }] : this.word(captures);
      if (sign === '&&' || sign === '||') expression = undefined;
      if (expression) expression.push(...word.map((part) => ('t' in part && part.q ? { t: literal(part.t) } : part)));
      else words.push(word);
      if (firstText(word) === '=~') {
        expression = [];
        words.push(expression);
      }
    }
    return [...words, this.word(captures)].map(asQuoted);
  }

  redirect(captures: Captures): Redirect {
    const op = this.tokens.next?.redirect as string;
    this.tokens.skip();
    return { op, to: this.word(captures) };
  }

  word(captures: Captures): Word {
    const word = this.tokens.next?.word ?? this.tokens.unexpected();
    this.tokens.skip();
    return this.parts(word, captures);
  }

  private parts(parts: readonly LexPart[], captures: Captures): Word {
    const { out } = this;
    return parts.map((part): WordPart => {
      if ('t' in part) return part;
      if ('a' in part) return { a: this.parts(part.a, captures) };
      if ('v' in part) {
        const { index, arg = [], by = [], ...name } = part;
        const indexed = index && { index: this.parts(index, captures) };
        return { ...name, ...indexed, arg: this.parts(arg, captures), by: this.parts(by, captures) };
      }
      const { s: source, ...how } = part;
      out.push({ op: 'capture' });
      const start = out.end;
      out.append(this.compile(source));
      out.enclose(start, 'sub');
      out.push({ op: 'captured' });
      return { c: captures.count++, ...how };
    });
  }
}
