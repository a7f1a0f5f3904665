// Builds what runs in Node, into lib/: the engine with its types, and the servers and commands that bin/ starts.
// `--no-types` leaves out what only programs that import the package need.
// `--serve-only DIR` builds only what `kube-orrery serve` needs, into that folder.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { COMMANDS } from '../../bin/commands.mjs';
import { nodeGuest } from '../run/node-guest.mjs';
import { quickSpreadsInBundle } from '../run/quick-spreads.mjs';
import { quickJS } from '../run/quickjs.mjs';
import { engineId } from './engine-id.mjs';
import { collectLicences, writeLicences } from './licences.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));

const ENTRIES = {
  index: 'src/engine/index.ts',
  bridge: 'src/server/bridge/pages.ts',
  headless: 'src/server/bridge/headless.ts',
  broker: 'src/server/classroom/broker.ts',
  remark: 'src/server/figures/remark.ts',
  'markdown-it': 'src/server/figures/markdown-it.ts',
  slidev: 'src/server/figures/slidev.ts',
  'language-process': 'src/server/figures/language-process.ts',
  ...Object.fromEntries(Object.keys(COMMANDS).map((name) => [name, `src/server/commands/${name}.ts`])),
};

if (process.argv[2] === '--serve-only') await bundle({ headless: ENTRIES.headless }, process.argv[3], false);
else {
  rmSync(join(root, 'lib'), { recursive: true, force: true });
  await bundle(ENTRIES, 'lib', true);
  writeLicences('lib');
  if (!process.argv.includes('--no-types')) writeTypes();
}

async function bundle(input, outDir, minify) {
  await build({
    root,
    configFile: false,
    logLevel: 'warn',
    plugins: [quickJS(), nodeGuest(), quickSpreadsInBundle(), collectLicences()],
    resolve: {
      alias: [{ find: /.*\/lessons\/built-in\.ts$/, replacement: join(root, 'src/server/commands/built-in.ts') }],
    },
    ssr: { noExternal: true },
    define: {
      ORRERY_ENGINE_ID: JSON.stringify(engineId(root)),
      'process.env.NODE_ENV': '"production"',
      // ws would look for native helpers, which no bundle has.
      'process.env.WS_NO_BUFFER_UTIL': 'true',
      'process.env.WS_NO_UTF_8_VALIDATE': 'true',
    },
    build: {
      ssr: true,
      outDir,
      emptyOutDir: false,
      target: 'node20',
      minify,
      copyPublicDir: false,
      rolldownOptions: { input, output: { entryFileNames: '[name].js', chunkFileNames: 'shared-[hash].js' } },
    },
  });
}

/** Writes the declarations of the entry, and only those that it refers to. */
function writeTypes() {
  // After `npm run check:types` this finds them up to date.
  run('typescript/bin/tsc', '-p', 'tsconfig.engine.json');
  cpSync(join(root, 'src/server/figures/types'), join(root, 'lib/types/figures'), { recursive: true });
  const all = join(root, 'node_modules/.cache/types');
  const found = new Set([join(all, 'engine/index.d.ts')]);
  // A set may grow while it is walked.
  for (const file of found) {
    const text = withoutPackages(file).replace(/((?:from |import\()['"]\.[^'"]+)\.ts(?=['"])/g, '$1.js');
    for (const [, name] of text.matchAll(/(?:from |import\()['"](\.[^'"]+)\.js['"]/g))
      found.add(`${resolve(dirname(file), name)}.d.ts`);
    const target = file.replace(all, join(root, 'lib/types'));
    mkdirSync(dirname(target), { recursive: true });
    writeFileSync(target, file === join(all, 'engine/kernel/types.d.ts') ? withOpenBodies(text) : text);
  }
}

/**
 * Inside the engine, `Body` is the union of all message bodies. The package publishes only some of the files that add
 * to it, and the bodies may change between versions, so programs get a body with any `type`.
 */
function withOpenBodies(text) {
  const union = 'export type Body = Bodies[keyof Bodies];';
  if (!text.includes(union)) throw new Error(`src/engine/kernel/types.ts does not declare "${union}"`);
  return text.replace(union, 'export type Body = BaseBody;');
}

/** The package has no dependencies, so its declarations may import none. Only the kernel's own code uses a draft. */
function withoutPackages(file) {
  const text = readFileSync(file, 'utf8').replace("import { type Draft } from 'immer';", 'type Draft<S> = S;');
  const name = /^(?:import|export) .*from ['"]([^.][^'"]*)/m.exec(text)?.[1];
  if (name !== undefined) throw new Error(`${file} imports ${name}, which programs that use the package do not have.`);
  return text;
}

function run(program, ...args) {
  const { status } = spawnSync(process.execPath, [join(root, 'node_modules', program), ...args], {
    cwd: root,
    stdio: 'inherit',
  });
  if (status !== 0) process.exit(status ?? 1);
}
