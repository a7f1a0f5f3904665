import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { filesOf } from '../bin/serve.mjs';

/** What a careful server sends with every page. */
export const STRICT = { 'content-security-policy': "script-src 'self'; style-src 'self'" };

export interface SomeHost {
  /** Where its files are, with a slash at the end. */
  readonly url: string;
  /** What was asked for in vain, or outside the path. */
  readonly missing: readonly string[];
  close(): void;
}

/** A web server as somebody has it: the built page below a path, or pages of their own, with the headers they like. */
export async function someHost(
  path = '/',
  {
    headers = {},
    pages = {},
    folder = 'dist',
  }: { folder?: string; headers?: Record<string, string>; pages?: Record<string, string | Buffer> } = {},
): Promise<SomeHost> {
  const answer = filesOf(folder);
  const missing: string[] = [];
  const server = createServer((request, response) => {
    const asked = request.url ?? '';
    const page = pages[asked];
    response.setHeaders(new Map(Object.entries(headers)));
    response.on('finish', () => {
      if (response.statusCode !== 200) missing.push(asked);
    });
    if (page !== undefined) {
      response.writeHead(200, { 'content-type': 'text/html; charset=utf-8' }).end(page);
      return;
    }
    // What is outside the path is not there.
    request.url = asked.startsWith(path) ? `/${asked.slice(path.length)}` : '/nothing';
    answer(request, response);
  });
  // A busy browser may send a request on an idle connection just as the server closes it.
  server.keepAliveTimeout = 0;
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  return {
    url: `http://127.0.0.1:${port}${path}`,
    missing,
    close: () => {
      server.closeAllConnections();
      server.close();
    },
  };
}
