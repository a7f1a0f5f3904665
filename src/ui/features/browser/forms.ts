/** The request that a form makes. Source: html.spec.whatwg.org/multipage/form-control-infrastructure.html */
import type { Visit } from './request.ts';

export interface Submission {
  /** Absolute. */
  readonly address: string;
  readonly method?: string | undefined;
  readonly encoding?: string | undefined;
  readonly fields: readonly (readonly [name: string, value: string])[];
}

const BOUNDARY = '----FormBoundary7MA4YWxkTrZu0gW';

export function visitOf({ address, method = '', encoding = '', fields }: Submission): Visit {
  const pairs = fields.map((field) => field.map((text) => text.replace(/\r?\n/g, '\r\n')));
  const query = new URLSearchParams(pairs).toString();
  if (method.toLowerCase() !== 'post') return { address: Object.assign(new URL(address), { search: query }).href };
  const type = encoding.toLowerCase();
  if (type === 'text/plain')
    return { address, posted: { type, body: pairs.map((pair) => `${pair.join('=')}\r\n`).join('') } };
  if (type !== 'multipart/form-data')
    return { address, posted: { type: 'application/x-www-form-urlencoded', body: query } };
  const parts = pairs.map(
    ([name = '', value]) =>
      `--${BOUNDARY}\r\nContent-Disposition: form-data; name="${name.replace(/["\r\n]/g, encodeURIComponent)}"\r\n\r\n${value}\r\n`,
  );
  return { address, posted: { type: `${type}; boundary=${BOUNDARY}`, body: `${parts.join('')}--${BOUNDARY}--\r\n` } };
}
