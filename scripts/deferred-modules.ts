import { readdirSync, readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { normalizePath, type Plugin } from 'vite';

const FOLDER = resolve(import.meta.dirname, '../src/engine/parts/deferred');
const STUB = 'deferred:';
const stubIdOf = (module: string): string => STUB + module.replace(/ts$/, 'js');

/** For each file of that folder: the modules that it takes out of the first script. */
function deferredModules(): Map<string, string[]> {
  const entries = readdirSync(FOLDER).map((name) => {
    const part = resolve(FOLDER, name);
    const paths = [...readFileSync(part, 'utf8').matchAll(/^import '(.+)';$/gm)].map(([, path = '']) => path);
    return [normalizePath(part), paths.map((path) => normalizePath(resolve(dirname(part), path)))] as const;
  });
  return new Map(entries);
}

function exportsOf(module: string): { readonly functions: string[]; readonly variables: string[] } {
  const found = [...readFileSync(module, 'utf8').matchAll(/^export (function\*?|const) (\w+)( = \()?/gm)];
  const isFunction = ([, keyword, , arrow]: RegExpExecArray): boolean => keyword !== 'const' || arrow !== undefined;
  const names = (all: RegExpExecArray[]): string[] => all.map(([, , name = '']) => name);
  return { functions: names(found.filter(isFunction)), variables: names(found.filter((one) => !isFunction(one))) };
}

/** Has a module's exports: functions that call the real ones, and variables that are undefined until those are there. */
function stubOf(module: string): string {
  const { functions, variables } = exportsOf(module);
  return [
    'let real;',
    'const missing = (name) => { throw new Error(name + " is in a part of the engine that has not been loaded"); };',
    ...functions.map((name) => `export const ${name} = (...given) => (real ?? missing("${name}")).${name}(...given);`),
    ...variables.map((name) => `export let ${name};`),
    `export function provide(module) { real = module; ({ ${variables} } = module); }`,
  ].join('\n');
}

/**
 * Takes modules that the engine imports as usual, but seldom uses, out of its first script. A file in
 * src/engine/parts/deferred/ names each as `import 'PATH';`. Everything else gets a stub, which that part fills.
 */
export function deferModules(): Plugin {
  const parts = deferredModules();
  const partOf = new Map([...parts].flatMap(([part, modules]) => modules.map((module) => [module, part] as const)));
  return {
    name: 'deferred-modules',
    enforce: 'pre',
    resolveId: {
      filter: { id: new RegExp(`^${STUB}|/(${[...partOf.keys()].map((one) => one.replace(/.*\//, '')).join('|')})$`) },
      handler(id, importer = '') {
        if (id.startsWith(STUB)) return id;
        const module = normalizePath(resolve(dirname(importer), id));
        const part = partOf.get(module);
        return part === undefined || part === importer || part === partOf.get(importer) ? undefined : stubIdOf(module);
      },
    },
    load: {
      filter: { id: new RegExp(`^${STUB}`) },
      handler: (id) => stubOf(id.slice(STUB.length).replace(/js$/, 'ts')),
    },
    transform: {
      filter: { id: /\/parts\/deferred\// },
      handler(code, part) {
        const provisions = (parts.get(part) ?? []).map((module, i) => {
          const names = Object.values(exportsOf(module)).flat();
          return `import { ${names} } from ${JSON.stringify(module)};
            import { provide as provide${i} } from ${JSON.stringify(stubIdOf(module))};
            provide${i}({ ${names} });`;
        });
        return [code, ...provisions].join('\n');
      },
    },
  };
}
