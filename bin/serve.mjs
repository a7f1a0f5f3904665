// A plain static server, as most hosts are: it says what type a file has, and nothing that would help the page.

import { createReadStream, readFileSync, statSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { networkInterfaces } from 'node:os';
import { extname, join } from 'node:path';
import { pipeline } from 'node:stream';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';

const TYPES = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.gif': 'image/gif',
  '.webp': 'image/webp',
  '.xml': 'application/xml',
  '.yaml': 'text/plain; charset=utf-8',
  '.json': 'application/json',
  '.txt': 'text/plain; charset=utf-8',
  '.woff2': 'font/woff2',
};

/** @type {readonly import('../src/server/extension.ts').Extension[]} */
const NO_EXTENSIONS = [];

/**
 * Resolves to a server that answers with the files of a directory; rejects when it cannot listen. Port 0 is any free one.
 * A request for a missing file waits for `building`.
 */
export async function serve(
  directory,
  { host = '127.0.0.1', port = 0, extensions = NO_EXTENSIONS, building = Promise.resolve() } = {},
) {
  const answer = withOffers(directory, extensions);
  const server = createServer(async (request, response) => {
    if (fileAt(directory, request.url) === undefined) await building;
    answer(request, response);
  });
  server.on('upgrade', (request, wire, unread) => {
    const extension = extensions.find(({ name }) => request.url === `/${name}`);
    if (extension === undefined) wire.destroy();
    else extension.upgrade(request, wire, unread);
  });
  await new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, host, resolve);
  });
  return server;
}

/** Where a browser finds a server; who listens to the whole network has an address in each. */
export function addressesOf(server) {
  const { address, family, port } = server.address();
  if (address !== '0.0.0.0' && address !== '::')
    return [`http://${family === 'IPv6' ? `[${address}]` : address}:${port}/`];
  const own = Object.values(networkInterfaces()).flat();
  return own.filter((one) => one.family === 'IPv4').map((one) => `http://${one.address}:${port}/`);
}

/** Pages are told in their head what this server has besides files. */
function withOffers(directory, extensions) {
  const files = filesOf(directory);
  return (request, response) => {
    const location = extensions.find(({ name }) => request.url === `/${name}`)?.lead?.();
    if (location !== undefined) return response.writeHead(302, { location }).end();
    const file = fileAt(directory, request.url);
    if (extensions.length === 0 || !file?.endsWith('index.html')) return files(request, response);
    const offers = extensions.map(({ name, offer }) => {
      const content = offer(request);
      return content === undefined ? '' : `<meta name="orrery-${name}" content="${content}">`;
    });
    response.writeHead(200, { 'content-type': TYPES['.html'], 'cache-control': 'no-store' });
    response.end(readFileSync(file, 'utf8').replace('</head>', `${offers.join('')}</head>`));
  };
}

/** Answers requests with the files of a directory. */
export function filesOf(directory) {
  const compressed = compressor();
  return (request, response) => {
    const file = fileAt(directory, request.url);
    // Without its slash, the relative addresses of a folder's page would lead to the folder above.
    const [, path, name, query] = /^([^?]*\/([\w-]+))(\?.*)?$/.exec(request.url) ?? [];
    if (file === undefined && path !== undefined && fileAt(directory, `${path}/`) !== undefined) {
      response.writeHead(302, { location: `${name}/${query ?? ''}` }).end();
      return;
    }
    if (file === undefined) {
      response.writeHead(404, { 'content-type': 'text/plain' }).end('There is no such file here.\n');
      return;
    }
    const type = TYPES[extname(file)];
    // Fonts and bitmaps are packed already.
    const zipped = !/woff2|png|gif|webp/.test(type) && /\bgzip\b/.test(request.headers['accept-encoding'] ?? '');
    response.writeHead(200, {
      'content-type': type ?? 'application/octet-stream',
      ...(zipped && { 'content-encoding': 'gzip' }),
      // The engine fetches its scripts before it imports them. Their names change with their content.
      ...(/\.worker-[\w-]+\.js$/.test(file) && { 'cache-control': 'max-age=600' }),
    });
    if (request.method === 'HEAD') response.end();
    else if (zipped)
      compressed(file).then(
        (bytes) => response.end(bytes),
        () => response.destroy(),
      );
    // A visitor who leaves in the middle is no error of ours.
    else pipeline(createReadStream(file), response, () => {});
  };
}

/** A whole class asks for the same files, so each is compressed only once, or again when it has changed. */
function compressor() {
  const known = new Map();
  return async (file) => {
    const { ctimeMs, size } = statSync(file);
    const version = `${ctimeMs} ${size}`;
    if (known.get(file)?.version !== version) {
      const bytes = readFile(file).then(promisify(gzip));
      known.set(file, { version, bytes });
      bytes.catch(() => known.delete(file));
    }
    return known.get(file).bytes;
  };
}

/** Nothing outside the directory, however the way there is written. */
function fileAt(directory, url) {
  try {
    const path = decodeURIComponent(new URL(url, 'http://host').pathname);
    if (path.split(/[/\\]/).includes('..')) return undefined;
    const file = join(directory, path.endsWith('/') ? `${path}index.html` : path);
    return statSync(file).isFile() ? file : undefined;
  } catch {
    return undefined;
  }
}
