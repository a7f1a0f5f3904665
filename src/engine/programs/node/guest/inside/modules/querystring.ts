/** Source: Node's lib/querystring.js. */
import { percentDecoded } from '../web/search-params.ts';

export type Query = Record<string, string | string[]>;

function parse(text: unknown, separator?: string | null, equals?: string | null): Query {
  const query: Query = Object.create(null);
  const decoded = (part: string): string => percentDecoded(part.replaceAll('+', ' '));
  for (const field of typeof text === 'string' ? text.split(separator || '&').filter(Boolean) : []) {
    const [name = '', ...rest] = field.split(equals || '=');
    const key = decoded(name);
    const value = decoded(rest.join(equals || '='));
    query[key] = key in query ? [query[key] as string, value].flat() : value;
  }
  return query;
}

function stringify(query: object | null | undefined, separator?: string | null, equals?: string | null): string {
  const encoded = (value: unknown): string =>
    typeof value === 'object' || value === undefined ? '' : encodeURIComponent(String(value));
  return Object.entries(query ?? {})
    .flatMap(([name, values]) => [values].flat().map((value) => encoded(name) + (equals || '=') + encoded(value)))
    .join(separator || '&');
}

export const querystring = {
  parse,
  stringify,
  decode: parse,
  encode: stringify,
  escape: encodeURIComponent,
  unescape: percentDecoded,
};
