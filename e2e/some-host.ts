import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { filesOf } from '../bin/serve.mjs';

/** What a careful server sends with every page. */
export const STRICT = { 'content-security-policy': "script-src 'self'; style-src 'self'" };

export interface SomeHost {
  /** Where its files are, with a slash at the end. */
  readonly url: string;
  /** What was asked for in vain, or outside the path. */
  readonly missing: readonly string[];
  /** The paths that it has answered. */
  readonly sent: readonly string[];
  /** Serves another folder from now on. */
  deploy(folder: string): void;
  close(): void;
}

interface Hosting {
  readonly folder?: string;
  readonly headers?: Record<string, string>;
  readonly pages?: Record<string, string | Buffer>;
  /** By default, any that is free. */
  readonly port?: number;
  /** Like a CDN for npm packages, it allows every origin, and serves HTML as plain text. */
  readonly isCdn?: boolean;
  /** Like Cloudflare Pages, it redirects `a.html` to `a`, and serves the page there. */
  readonly dropsHtml?: boolean;
}

/** A web server as somebody has it: the built page below a path, or pages of their own, with the headers they like. */
export async function someHost(
  path = '/',
  { headers = {}, pages = {}, folder = 'dist', port: wanted = 0, isCdn = false, dropsHtml = false }: Hosting = {},
): Promise<SomeHost> {
  let answer = filesOf(folder);
  const missing: string[] = [];
  const sent: string[] = [];
  const server = createServer((request, response) => {
    const asked = request.url ?? '';
    const page = pages[asked];
    response.setHeaders(new Map(Object.entries(headers)));
    if (isCdn) response.setHeader('access-control-allow-origin', '*');
    response.on('finish', () => {
      if (response.statusCode !== 200) missing.push(asked);
      else sent.push(asked);
    });
    if (page !== undefined) {
      response.writeHead(200, { 'content-type': 'text/html; charset=utf-8' }).end(page);
      return;
    }
    // What is outside the path is not there.
    request.url = asked.startsWith(path) ? `/${asked.slice(path.length)}` : '/nothing';
    const file = join(folder, request.url.replace(/\?.*/, ''));
    if (dropsHtml && file.endsWith('.html')) {
      response.writeHead(308, { location: asked.replace(/(index)?\.html/, '') }).end();
      return;
    }
    if (dropsHtml && existsSync(`${file}.html`)) request.url = request.url.replace(/\?|$/, '.html$&');
    if (isCdn && file.endsWith('.html') && existsSync(file))
      response.writeHead(200, { 'content-type': 'text/plain; charset=utf-8' }).end(readFileSync(file));
    else answer(request, response);
  });
  // A busy browser may send a request on an idle connection just as the server closes it.
  server.keepAliveTimeout = 0;
  await new Promise<void>((resolve) => server.listen(wanted, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  return {
    url: `http://127.0.0.1:${port}${path}`,
    missing,
    sent,
    deploy: (next) => {
      answer = filesOf(next);
    },
    close: () => {
      server.closeAllConnections();
      server.close();
    },
  };
}
