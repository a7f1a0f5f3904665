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

/**
 * A counted call, with the uncounted ones that follow it, takes about 400 bytes of the browser's stack for each unit of
 * its weight. A worker in Chromium has room for about 1,200 units of JavaScript calls, even with the large frames of
 * optimised code.
 */
const MOST_DEPTH = 960;
/** The loop that runs bytecode, which is entered once for each call in JavaScript. Any other function weighs 1. */
const WEIGHT_OF_LOOP = 3;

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
  const [loop] = [...texts.keys()].sort((one, other) => texts.get(other).length - texts.get(one).length);
  // A constructor or a conversion reaches the loop through more frames than a plain call does.
  for (const [name, all] of callees) if (all.has(loop)) counted.add(name);
  const withCount = (name) =>
    texts.get(name).replace(/\{.*/s, (body) => counting(body, name === loop ? WEIGHT_OF_LOOP : 1));
  return [...texts].map(([name, text]) => (counted.has(name) ? withCount(name) : text)).join('');
}

/** `finally` would slow the first start down by a third. Whatever is thrown ends the run, and `refuel` resets the count. */
function counting(body, weight) {
  const leave = `depth-=${weight};`;
  const leaving = (_, value) => (value ? `{var result=${value};${leave}return result}` : `{${leave}return}`);
  return `{if((depth+=${weight})>${MOST_DEPTH})tooDeep();${body.replace(/\breturn\b ?([^;}]*);?/g, leaving)}${leave}}`;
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
