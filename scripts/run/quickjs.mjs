// Makes the interpreter of operators and Node.js apps out of QuickJS's build in plain JavaScript. Emscripten's loader is left out, because
// it is asynchronous and hands the interpreter the real clock; src/engine/os/javascript/ takes its place.
// Every loop of the interpreter burns fuel, so that regular expressions, sorting and long strings are limited too.
// Its calls are counted as well, so that its stack is full at the same depth in every browser.
// WebAssembly would need a looser Content-Security-Policy, and could not be counted in this way.

/** The file that is replaced. */
export const QUICKJS = /quickjs-asmjs-mjs-release-sync[\\/]dist[\\/]emscripten-module\.mjs$/;

/** The build's short names for what the interpreter imports, each with the text that proves it in this version. */
const IMPORTS = {
  memory: /\b(\w):q,/,
  callFunction: /\b(\w):function\([\w,]+\)\{return b\.callbacks\.callFunction/,
  shouldInterrupt: /\b(\w):function\(\w\)\{return b\.callbacks\.shouldInterrupt/,
  now: /\b(\w):function\(\)\{return Date\.now\(\)/,
  localTime: /\b(\w):function\([\w,]+\)\{a=new Date\(1E3/,
  growMemory: /\b(\w):a=>\{var c=J\.length;/,
  abort: /\b(\w):\(\)=>\{G\(""\)/,
  assertFailed: /\b(\w):\([\w,]+\)=>\{G\(`Assertion failed/,
};

/** @param {string} source */
export function meteredQuickJS(source) {
  const found = (pattern, text) => {
    const match = pattern.exec(text);
    if (match === null) throw new Error(`This build of QuickJS does not have ${pattern}.`);
    return match[1];
  };
  const interpreter = found(/\/\/ EMSCRIPTEN_START_ASM(.*)\/\/ EMSCRIPTEN_END_ASM/s, source);
  const loader = source.slice(source.indexOf('// EMSCRIPTEN_END_ASM')).replaceAll('\n', '');
  const functions = found(/START_FUNCS\n(.*)\n\/\/ EMSCRIPTEN_END_FUNCS/s, interpreter);
  if (/\b(for\(|do\{)/.test(functions)) throw new Error('This build of QuickJS has loops that would burn no fuel.');
  const table = found(/var sa=e\(\[([^\]]*)/, interpreter).split(',');
  const metered = withDepth(functions, table).replaceAll('while(', 'while(--fuel<0&&outOfFuel(),');
  const imports = Object.entries(IMPORTS).map(([name, pattern]) => `${found(pattern, loader)}: host.${name}`);
  const exports = [
    ...[...loader.matchAll(/b\._(QTS_\w+|malloc|free)=Y\.([\w$]+)/g)].map(([, name, short]) => [name, short]),
    ['initialize', found(/unshift\(b\.asm\.(\w+)\)/, loader)],
    ['stackSave', found(/var xa=Y\.(\w+),/, loader)],
    ['stackRestore', found(/,ya=Y\.(\w+),/, loader)],
  ].map(([name, short]) => `${name}: all.${short}`);
  // All other imports do nothing: there are no files, variables or modules.
  return `export default function (host) {
var fuel = 0, depth = 0;
var outOfFuel = host.outOfFuel, tooDeep = host.tooDeep;
${withFixedMemory(interpreter).replace(functions, () => metered)}
const all = instantiate({ a: new Proxy({ ${imports.join(', ')} }, { get: (given, name) => given[name] ?? (() => 0) }) });
return { ${exports.join(', ')}, table: all.${found(/"(\w+)":sa,/, interpreter)}, burn: (amount) => { if ((fuel -= amount) < 0) outOfFuel(); }, fuelLeft: () => fuel, refuel: (amount) => { fuel = amount; depth = 0; } };
}`;
}

/** The memory never grows, and an engine compiles much faster code for views of it that are constants. */
const withFixedMemory = (interpreter) =>
  interpreter
    .replace(/function ya\(za\)\{.*?return ua\}/, 'function ya(){}')
    .replace(/var (\w+=(?:new \w+Array\(\w\)|Math\.\w+|e\(\[))/g, 'const $1');

/** So many counted calls, and the others between them, fit on a worker's stack. Chromium's holds about 770. */
const MOST_DEPTH = 400;

/** Counts the calls of enough functions that every recursion passes one. `table` has those that are called by pointer. */
function withDepth(functions, table) {
  const texts = new Map(functions.split(/(?=function [\w$]+\()/).map((text) => [/ ([\w$]+)/.exec(text)[1], text]));
  const bodyOf = (name) => texts.get(name).slice(texts.get(name).indexOf('{'));
  const callees = new Map(
    [...texts.keys()].map((name) => [
      name,
      new Set(
        bodyOf(name)
          .match(/[\w$]+(?=\()/g)
          ?.filter((one) => texts.has(one)),
      ),
    ]),
  );
  // A set may grow while it is walked.
  const reachesPointer = new Set([...texts.keys()].filter((name) => bodyOf(name).includes('](')));
  for (const callee of reachesPointer) for (const [name, all] of callees) if (all.has(callee)) reachesPointer.add(name);
  const counted = new Set(table.filter((name) => reachesPointer.has(name)));
  const open = new Set();
  const seen = new Set(counted);
  const visit = (name) => {
    if (open.has(name)) counted.add(name);
    if (seen.has(name)) return;
    seen.add(name);
    open.add(name);
    callees.get(name).forEach(visit);
    open.delete(name);
  };
  for (const name of texts.keys()) visit(name);
  const counting = (body) => `{if(++depth>${MOST_DEPTH})tooDeep();try${body}finally{depth--}}`;
  return [...texts].map(([name, text]) => (counted.has(name) ? text.replace(/\{.*/s, counting) : text)).join('');
}

/** @returns {import('vite').Plugin} */
export function quickJS() {
  return {
    name: 'quickjs',
    enforce: 'pre',
    transform: {
      filter: { id: QUICKJS },
      handler: (source) => ({ code: meteredQuickJS(source), map: { mappings: '' } }),
    },
  };
}
