import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { type RequestOptions, request } from 'node:https';
import { dirname, join } from 'node:path';
import type { Api } from './api.ts';

/** What curl would be given. */
export function accessTo({ kubeconfig }: Pick<Api, 'kubeconfig'>) {
  const read = (name: string): string => readFileSync(join(dirname(kubeconfig), name), 'utf8');
  return { ca: read('ca.crt'), servername: 'localhost', headers: { authorization: `Bearer ${read('token')}` } };
}

/** Resolves when the head of the answer is there. */
export async function ask(
  api: Pick<Api, 'url' | 'kubeconfig'>,
  path: string,
  options: RequestOptions = {},
  body?: string | Buffer,
): Promise<IncomingMessage> {
  const access = accessTo(api);
  const sent = request(api.url + path, { ...access, ...options, headers: { ...access.headers, ...options.headers } });
  return (await once(sent.end(body), 'response'))[0];
}
