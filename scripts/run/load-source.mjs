// `node --import` this, and Node loads the project's TypeScript itself. Vitest's own loader makes a getter of every
// import, which slows the engine down.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { register } from 'node:module';
import { fileURLToPath } from 'node:url';
import { isMainThread } from 'node:worker_threads';
import { GUEST, guestModule } from './node-guest.mjs';
import { meteredQuickJS, QUICKJS } from './quickjs.mjs';

const SOURCE = new URL('../../src/', import.meta.url).href;
const CACHE = fileURLToPath(new URL('../../node_modules/.cache/load-source/', import.meta.url));
/** What a script depends on besides its source. `npm ci` empties the cache when the compiler changes. */
const SETTINGS = ['load-source.mjs', 'quick-spreads.mjs', '../../tsconfig.base.json'].map((file) =>
  readFileSync(new URL(file, import.meta.url)),
);

// Node runs hooks in a thread of their own, where it loads this file again.
if (isMainThread) register(import.meta.url);

export async function load(url, context, next) {
  if (QUICKJS.test(url))
    return { format: 'module', source: meteredQuickJS(readFileSync(new URL(url), 'utf8')), shortCircuit: true };
  if (GUEST.test(url)) return { format: 'module', source: await guestModule(url), shortCircuit: true };
  if (!url.startsWith(SOURCE)) return next(url, context);
  return { format: 'module', source: await scriptOf(url), shortCircuit: true };
}

async function scriptOf(url) {
  const path = fileURLToPath(url);
  const text = readFileSync(path, 'utf8');
  if (url.endsWith('?raw')) return `export default ${JSON.stringify(text)};`;
  if (url.endsWith('.json')) return `export default JSON.parse(${JSON.stringify(text)});`;
  const hash = createHash('sha1');
  for (const part of [...SETTINGS, process.version, path, text]) hash.update(part);
  const cached = CACHE + hash.digest('hex');
  if (existsSync(cached)) return readFileSync(cached, 'utf8');
  const script = await compiled(text, path);
  // Other test processes may be reading the cache, and must never find half a file.
  mkdirSync(CACHE, { recursive: true });
  writeFileSync(`${cached}.${process.pid}`, script);
  renameSync(`${cached}.${process.pid}`, cached);
  return script;
}

async function compiled(text, path) {
  const { transformWithOxc } = await import('vite');
  const { withQuickSpreads } = await import('./quick-spreads.mjs');
  const { code, map } = await transformWithOxc(withQuickSpreads(text, path), path, { sourcemap: true });
  const json = JSON.stringify({ ...map, sourcesContent: undefined });
  return `${code}\n//# sourceMappingURL=data:application/json;base64,${Buffer.from(json).toString('base64')}`;
}
