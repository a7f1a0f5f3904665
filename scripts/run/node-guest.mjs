// Makes the scripts that run inside the interpreter of a Node.js process: Node's built-in modules, and the packages from
// npm. An import that ends in `?NAME&guest` gives the script of that name as a string.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const GUEST = /\?([\w-]+)&guest$/;

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
const INSIDE = join(ROOT, 'src/engine/programs/node/guest/inside');
const CACHE = join(ROOT, 'node_modules/.cache/node-guest');

/** Packages that apps often use without installing them, because Express brings them along. */
const WITH_EXPRESS = ['body-parser', 'cookie', 'debug', 'http-errors', 'qs', 'serve-static'];

/** Any other script holds just the package that it is named after. src/engine/programs/node/guest/packages.ts agrees. */
const CONTENTS = {
  'express-4': { name: 'express', folder: 'express-4', brings: WITH_EXPRESS },
  'express-5': { name: 'express', folder: 'express', brings: WITH_EXPRESS },
  'express-handlebars-5': { name: 'express-handlebars', folder: 'express-handlebars-5', brings: ['handlebars'] },
  'express-handlebars-8': { name: 'express-handlebars', folder: 'express-handlebars', brings: ['handlebars'] },
  hbs: { brings: ['handlebars'] },
  'koa-2': { name: 'koa', folder: 'koa-2' },
  'koa-3': { name: 'koa', folder: 'koa' },
  'koa-router': { name: '@koa/router', folder: '@koa/router' },
  'dotenv-16': { name: 'dotenv', folder: 'dotenv' },
  'dotenv-17': { name: 'dotenv', folder: 'dotenv-17' },
};

/** Other scripts load these from their own, because an app and its view engine must see the same helpers. */
const SHARED = ['handlebars'];

/** The ports from npm that stand for Node's own modules. */
const PORTS = {
  buffer: 'buffer/index.js',
  events: 'events/events.js',
  path: 'path-browserify/index.js',
  stream: 'readable-stream/lib/ours/browser.js',
  string_decoder: 'string_decoder/lib/string_decoder.js',
};

const lacking = (name) => `module.exports = __orrery.lacking('${name}');`;

/** What replaces a dependency that is large and seldom used. */
const STAND_INS = {
  'abort-controller': 'module.exports = globalThis;',
  'process/': 'module.exports = process;',
  'iconv-lite': 'module.exports = __orrery.charsets;',
  'supports-color': 'module.exports = null;',
  // It only tries again when a process has too many open files, which cannot happen here.
  'graceful-fs': "module.exports = require('fs');",
  // Handlebars does without it, as it does in a browser.
  'source-map': 'module.exports = {};',
  'form-data': lacking('form-data'),
  'https-proxy-agent': lacking('https-proxy-agent'),
};

/** @returns {import('vite').Plugin} */
export const nodeGuest = () => ({
  name: 'node-guest',
  enforce: 'pre',
  load: {
    filter: { id: GUEST },
    async handler(id) {
      return { code: await guestModule(id), moduleType: 'js' };
    },
  },
});

export async function guestModule(id) {
  const name = GUEST.exec(id)[1];
  if (!existsSync(cacheOf(name))) {
    const text = JSON.stringify(await bundle(name));
    // Other processes may be reading the cache, and must never find half a file.
    mkdirSync(CACHE, { recursive: true });
    writeFileSync(`${cacheOf(name)}.${process.pid}`, text);
    renameSync(`${cacheOf(name)}.${process.pid}`, cacheOf(name));
  }
  const { code } = cached(name);
  return `export default ${JSON.stringify(name === 'layer' ? `${code}\n// ${buildOfMachine()}` : code)};`;
}

/**
 * A saved process is recognised by the layer's text. It also depends on the packages, the interpreter and the code around
 * it, so the text ends with a hash of those.
 */
function buildOfMachine() {
  const folders = ['programs/node/guest', 'programs/node/machine', 'os/javascript'].map((one) => `src/engine/${one}`);
  const sourcesIn = (folder) =>
    readdirSync(join(ROOT, folder))
      .filter((file) => file.endsWith('.ts') && !/^test-|\.test\.ts$/.test(file))
      .sort()
      .map((file) => `${folder}/${file}`);
  const files = ['package-lock.json', 'scripts/run/node-guest.mjs', 'scripts/run/quickjs.mjs'];
  const hash = createHash('sha1');
  for (const file of [...files, ...folders.flatMap(sourcesIn)]) hash.update(readFileSync(join(ROOT, file)));
  return hash.digest('hex');
}

/** The files that went into a module, which are many if it is one of these scripts. Their licences apply to it. */
export const sourcesOf = (id) =>
  GUEST.test(id) ? cached(GUEST.exec(id)[1]).sources.map((file) => join(ROOT, file)) : [id];

const cached = (name) => JSON.parse(readFileSync(cacheOf(name), 'utf8'));

function cacheOf(name) {
  const own =
    name === 'layer' ? readdirSync(INSIDE, { recursive: true }).filter((file) => /\.(ts|json)$/.test(file)) : [];
  const files = [
    fileURLToPath(import.meta.url),
    join(ROOT, 'package-lock.json'),
    ...own.sort().map((file) => join(INSIDE, file)),
  ];
  const hash = createHash('sha1');
  for (const file of files) hash.update(readFileSync(file));
  return join(CACHE, `${name}-${hash.digest('hex')}.json`);
}

async function bundle(name) {
  const { build } = await import('vite');
  const isLayer = name === 'layer';
  const { output } = await build({
    root: ROOT,
    configFile: false,
    logLevel: 'error',
    plugins: [replacements(name)],
    ssr: { noExternal: true, resolve: { conditions: ['node'], mainFields: ['main'] } },
    build: {
      ssr: true,
      write: false,
      target: 'es2023',
      minify: true,
      rolldownOptions: {
        input: isLayer ? join(INSIDE, 'main.ts') : 'guest:entry',
        output: {
          format: 'cjs',
          strict: false,
          codeSplitting: false,
          // The names of functions and classes are printed, and those of variables only cost time to parse.
          minify: {
            compress: { keepNames: { function: true, class: true } },
            mangle: { keepNames: { function: true, class: true } },
            codegen: { removeWhitespace: true, asciiOnly: true },
          },
          comments: false,
        },
      },
    },
  });
  const [{ code, moduleIds }] = output;
  return {
    code: isLayer ? `(function(){${code}\n})()` : withCaughtErrors(code),
    sources: moduleIds
      .map((id) => id.replaceAll('\\', '/'))
      .filter((id) => id.includes('/node_modules/'))
      .map((id) => id.slice(ROOT.length)),
  };
}

/** QuickJS words its errors differently, and a `catch` is the first place where the layer can reword one. */
const withCaughtErrors = (code) => code.replace(/\}catch\(([\w$]+)\)\{/g, '$&__orrery.caught($1);');

function replacements(name) {
  const locked = JSON.parse(readFileSync(join(ROOT, 'package-lock.json'), 'utf8')).packages;
  return {
    name: 'node-guest-replacements',
    enforce: 'pre',
    async resolveId(id, importer, options) {
      if (id === 'guest:entry' || Object.hasOwn(STAND_INS, id)) return `\0${id}.cjs`;
      const bare = id.replace(/^node:|\/$/g, '');
      if (name === 'layer') return Object.hasOwn(PORTS, bare) ? join(ROOT, 'node_modules', PORTS[bare]) : null;
      if (builtinModules.includes(bare)) return { id: bare, external: true };
      if (id.startsWith('script:')) return { id, external: true };
      if (SHARED.includes(id) && id !== name) return { id: `script:${id}`, external: true };
      const found = await this.resolve(id, importer, options);
      return found && { ...found, id: inFirstCopy(found.id, locked) };
    },
    async load(id) {
      if (/mime-db[\\/]index\.js$/.test(id)) return mediaTypes(id.replace(/index\.js$/, 'db.json'));
      const replaced = /^\0(.*)\.cjs$/.exec(id)?.[1];
      if (replaced !== 'guest:entry') return STAND_INS[replaced] ?? null;
      const { name: main = name, folder = name, brings = [] } = CONTENTS[name] ?? {};
      const resolved = async (what, from) => (await this.resolve(what, from, { kind: 'require-call' })).id;
      const file = await resolved(folder, join(ROOT, 'package.json'));
      const files = [[main, file]];
      for (const other of brings) files.push([other, SHARED.includes(other) ? other : await resolved(other, file)]);
      return files.map(([key, path]) => `exports['${key}'] = () => require(${JSON.stringify(path)});`).join('\n');
    },
  };
}

/** npm may install one version of a package in several folders, and a script should hold it only once. */
function inFirstCopy(file, locked) {
  const [, folder, rest] =
    /(node_modules\/(?:.*\/node_modules\/)?(?:@[^/]+\/)?[^/]+)(.*)/.exec(file.slice(ROOT.length)) ?? [];
  const integrity = locked[folder]?.integrity;
  const first = integrity && Object.keys(locked).find((one) => locked[one].integrity === integrity);
  return first ? file.slice(0, ROOT.length) + first + rest : file;
}

/** Half of the table has neither a file extension nor a charset, which is all that these packages look up. */
function mediaTypes(file) {
  const types = Object.entries(JSON.parse(readFileSync(file, 'utf8')))
    .filter(([, { extensions, charset }]) => extensions ?? charset)
    .map(([type, { source, extensions, charset }]) => [type, { source, extensions, charset }]);
  return `module.exports = JSON.parse(${JSON.stringify(JSON.stringify(Object.fromEntries(types)))});`;
}
