/** Splits the text of nftables into statements and words. */
import { RuleError } from './conditions.ts';

export interface Statement {
  /** A list in braces, such as `{ 80, 443 }`, is one word. */
  readonly words: readonly string[];
  /** The body of a table, a chain, a set or a map. */
  readonly block?: readonly Statement[];
}

const TOKEN = /"[^"]*"|#.*|[{};,\n]|[^\s{};,"]+/g;
const HAS_BLOCK = /^((add|create) )?(table|chain|set|map) /;

/** Throws a `RuleError`. */
export function statementsIn(text: string): Statement[] {
  const tokens = (text.replaceAll('\\\n', ' ').match(TOKEN) ?? []).filter((token) => !token.startsWith('#'));
  return readBlock(tokens.reverse(), true);
}

export const wordsIn = (text: string): readonly string[] => statementsIn(text)[0]?.words ?? [];

/** The items of a word such as `{ 80, 443 }`. */
export const itemsOf = (list: string): string[] =>
  (list.slice(1, -1).match(/(?:"[^"]*"|[^,"])+/g) ?? []).map((item) => item.trim()).filter(Boolean);

/** `tokens` has the next one at its end. */
function readBlock(tokens: string[], isTop: boolean): Statement[] {
  const statements: Statement[] = [];
  let words: string[] = [];
  const end = (block?: Statement[]): void => {
    if (words.length > 0) statements.push({ words, ...(block && { block }) });
    words = [];
  };
  for (let token = tokens.pop(); token !== undefined; token = tokens.pop()) {
    if (token === '}') {
      if (isTop) throw new RuleError("syntax error, unexpected '}'");
      end();
      return statements;
    }
    if (token === ';' || token === '\n') end();
    else if (token === ',') words.push(`${words.pop() ?? ''},${tokens.pop() ?? ''}`);
    else if (token !== '{') words.push(token);
    else if (HAS_BLOCK.test(words.join(' '))) end(readBlock(tokens, false));
    else words.push(readList(tokens));
  }
  if (!isTop) throw new RuleError('syntax error, unexpected end of file');
  end();
  return statements;
}

function readList(tokens: string[]): string {
  let text = '{';
  for (let token = tokens.pop(); token !== '}'; token = tokens.pop()) {
    if (token === undefined || token === '{') throw new RuleError("syntax error, expecting '}'");
    if (token !== '\n') text += token === ',' ? token : ` ${token}`;
  }
  return `${text} }`;
}
