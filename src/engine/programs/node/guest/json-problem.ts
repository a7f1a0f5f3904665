/** What V8 says about text that is no JSON. The words are those of Node 20. Each browser words this differently. */

const SPACE = /[ \t\n\r]*/y;
const STRING_START = /"(?:[ !#-[\]-\uffff]|\\["\\/bfnrt]|\\u[\da-fA-F]{4})*/y;
const NUMBER = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y;

/** It is empty if the text is JSON. */
export function jsonProblem(text: string): string {
  let at = 0;
  const skip = (pattern: RegExp): boolean => {
    pattern.lastIndex = at;
    const isThere = pattern.test(text);
    if (isThere) at = pattern.lastIndex;
    return isThere;
  };
  const take = (sign: string): boolean => skip(SPACE) && text[at] === sign && ++at > 0;
  const here = (what: string): string => `${what} in JSON at position ${at}`;
  const restOfString = (): string => {
    if (skip(/"/y)) return '';
    if (at === text.length) return here('Unterminated string');
    if (text[at] !== '\\') return here('Bad control character in string literal');
    at++;
    return here('Bad escaped character');
  };
  const key = (expected: string): string => {
    skip(SPACE);
    if (!skip(STRING_START)) return here(expected);
    return restOfString() || (take(':') ? '' : here("Expected ':' after property name"));
  };
  const scalar = (): string => {
    if (skip(STRING_START)) return restOfString();
    if (skip(NUMBER)) return '';
    const word = ['true', 'false', 'null'].find((one) => one[0] === text[at]) ?? '-';
    for (const letter of word) {
      if (text[at] !== letter) return unexpected(text, at);
      at++;
    }
    return word === '-' ? here('No number after minus sign') : '';
  };
  const closers: string[] = [];
  for (;;) {
    const closer = take('{') ? '}' : take('[') ? ']' : undefined;
    const opens = closer !== undefined && !take(closer);
    const problem =
      closer === undefined ? scalar() : opens && closer === '}' ? key("Expected property name or '}'") : '';
    if (problem !== '') return problem;
    if (opens) {
      closers.push(closer);
      continue;
    }
    while (closers.length > 0 && take(closers.at(-1) as string)) closers.pop();
    skip(SPACE);
    if (closers.length === 0)
      return at === text.length ? '' : `Unexpected non-whitespace character after JSON at position ${at}`;
    const isInObject = closers.at(-1) === '}';
    if (!take(','))
      return here(isInObject ? "Expected ',' or '}' after property value" : "Expected ',' or ']' after array element");
    const inKey = isInObject ? key('Expected double-quoted property name') : '';
    if (inKey !== '') return inKey;
  }
}

function unexpected(text: string, at: number): string {
  if (at >= text.length) return 'Unexpected end of JSON input';
  if (['undefined', 'NaN', 'Infinity', '[object Object]'].includes(text)) return `"${text}" is not valid JSON`;
  const start = text.length > 20 && at >= 10 ? at - 10 : 0;
  const end = text.length > 20 && at < text.length - 10 ? at + 10 : text.length;
  const shown = `${start > 0 ? '...' : ''}"${text.slice(start, end)}"${end < text.length ? '...' : ''}`;
  return `Unexpected token '${text[at]}', ${shown} is not valid JSON`;
}
