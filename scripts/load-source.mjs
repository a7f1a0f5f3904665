// `node --import` this, and Node loads the project's TypeScript itself. Vitest's own loader makes a getter of every
// import, which slows the engine down.
import { readFileSync } from 'node:fs';
import { register } from 'node:module';
import { fileURLToPath } from 'node:url';
import { isMainThread } from 'node:worker_threads';

const SOURCE = new URL('../src/', import.meta.url).href;

// Node runs hooks in a thread of their own, where it loads this file again.
if (isMainThread) register(import.meta.url);

export async function load(url, context, next) {
  if (!url.startsWith(SOURCE)) return next(url, context);
  return { format: 'module', source: await scriptOf(url), shortCircuit: true };
}

async function scriptOf(url) {
  const path = fileURLToPath(url);
  const text = readFileSync(path, 'utf8');
  if (url.endsWith('?raw')) return `export default ${JSON.stringify(text)};`;
  if (url.endsWith('.json')) return `export default JSON.parse(${JSON.stringify(text)});`;
  const { transformWithOxc } = await import('vite');
  const { code, map } = await transformWithOxc(text, path, { sourcemap: true });
  return `${code}\n//# sourceMappingURL=data:application/json;base64,${Buffer.from(JSON.stringify(map)).toString('base64')}`;
}
