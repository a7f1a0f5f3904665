import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import type { PartsOwner } from '../../src/loading/part-scripts.ts';

type Chunk = Rolldown.OutputChunk;

/** Where the scripts leave their code. It has no state, so all owners in a page can share it. */
const ARRIVED = '(self.orreryParts??={})';
const FOLDER = 'assets';

const nameOf = ({ fileName }: Pick<Chunk, 'fileName'>): string => `./${posix.basename(fileName)}`;
const keyOf = (chunk: Chunk): string => JSON.stringify(nameOf(chunk));
/** The parentheses have a browser compile the function at once, instead of reading it twice. */
const functionOf = ({ code }: Chunk): string => `(function(exports,require){"use strict";${code}\n})`;
const arrivalOf = (chunk: Chunk): string => `${ARRIVED}[${keyOf(chunk)}]=${functionOf(chunk)};`;

/**
 * Turns the chunks of a CommonJS build into classic scripts, which also a sandboxed frame can load: one to start with
 * for each entry, and one for each part that is imported on demand. An IIFE cannot be split. What several entries need
 * from the start is in one further script, the core. src/loading/part-scripts.ts is the other half.
 */
export function partScripts(ownerOf: (entryFile: string) => PartsOwner): Plugin {
  return {
    name: 'part-scripts',
    generateBundle: {
      // Vite's own plugins still change the code.
      order: 'post',
      handler(_options, bundle) {
        const chunks = Object.values(bundle).filter((chunk) => chunk.type === 'chunk');
        const inOrder = importOrder(bundle);
        const entries = chunks
          .filter(({ isEntry }) => isEntry)
          .map((entry): Entry => {
            // The bundler may split off code that an entry shares with its parts. It goes back into the first script.
            const first = inOrder(entry);
            const parts = reachedFrom(entry, bundle).filter((chunk) => !first.includes(chunk));
            return { entry, owner: ownerOf(entry.fileName), first, parts };
          });
        const shared =
          entries.length < 2 ? [] : chunks.filter((one) => entries.every(({ first }) => first.includes(one)));
        const source = shared.map(arrivalOf).join('');
        const fileName = `${FOLDER}/core.worker-${createHash('sha256').update(source).digest('hex').slice(0, 8)}.js`;
        const core = shared.length > 0 ? { fileName, chunks: shared } : undefined;
        if (core) this.emitFile({ type: 'asset', fileName, source });
        const scripts = new Map([
          ...entries.map((one) => [one.entry, firstScriptOf(one, inOrder, core)] as const),
          ...entries.flatMap(({ parts }) => parts.map((part) => [part, arrivalOf(part)] as const)),
        ]);
        for (const chunk of chunks) {
          const script = scripts.get(chunk);
          if (script === undefined) delete bundle[chunk.fileName];
          else chunk.code = script;
        }
      },
    },
  };
}

interface Entry {
  readonly entry: Chunk;
  readonly owner: PartsOwner;
  /** What runs at the start, in that order. */
  readonly first: readonly Chunk[];
  readonly parts: readonly Chunk[];
}

interface Core {
  readonly fileName: string;
  readonly chunks: readonly Chunk[];
}

type Order = (chunk: Chunk) => Chunk[];

/** Gives a chunk with all that it needs, each after what that needs itself. */
function importOrder(bundle: Rolldown.OutputBundle): Order {
  const known = new Map<Chunk, Chunk[]>();
  const inOrder = (chunk: Chunk, importers: readonly Chunk[] = []): Chunk[] => {
    if (importers.includes(chunk)) throw new Error(`${chunk.fileName} is in a circle of imports`);
    if (!known.has(chunk)) {
      const needed = chunk.imports.flatMap((file) => inOrder(bundle[file] as Chunk, [...importers, chunk]));
      known.set(chunk, [...new Set([...needed, chunk])]);
    }
    return known.get(chunk) as Chunk[];
  };
  return inOrder;
}

function reachedFrom(entry: Chunk, bundle: Rolldown.OutputBundle): Chunk[] {
  const reached = new Set([entry]);
  // A set may grow while it is walked.
  for (const { imports, dynamicImports } of reached)
    for (const file of [...imports, ...dynamicImports]) if (bundle[file]) reached.add(bundle[file] as Chunk);
  return [...reached];
}

function firstScriptOf({ entry, owner, first, parts }: Entry, inOrder: Order, core: Core | undefined): string {
  const scripts = `self.${owner}Scripts`;
  const needs = parts.flatMap((part) => {
    const others = inOrder(part).filter((chunk) => chunk !== part && parts.includes(chunk));
    return others.length > 0 ? [[nameOf(part), others.map(nameOf)]] : [];
  });
  const byName = parts.flatMap((part) => {
    const name = /engine\/parts\/([\w-]+)\.ts$/.exec(part.facadeModuleId ?? '')?.[1];
    return name === undefined ? [] : [[name, nameOf(part)]];
  });
  const way = `${posix.relative(posix.dirname(entry.fileName), FOLDER) || '.'}/`;
  const fields = [
    `folder:new URL("${way}",self.engineUrl??self.document?.currentScript?.src??location.href).href`,
    `loaded:{},arrived:${ARRIVED}`,
    `needs:${JSON.stringify(Object.fromEntries(needs))}`,
    ...(owner === 'orreryFigure' ? [`parts:${JSON.stringify(Object.fromEntries(byName))}`] : []),
    // An entry in another folder names the same files by other paths.
    `require:(path,file="./"+path.split("/").pop())=>${scripts}.loaded[file]??${scripts}.load(file)`,
  ];
  const calls = first.map((chunk) => {
    const code = core?.chunks.includes(chunk) ? `${scripts}.arrived[${keyOf(chunk)}]` : functionOf(chunk);
    return `${code}(${scripts}.loaded[${keyOf(chunk)}]={},${scripts}.require);`;
  });
  return `${scripts}={${fields}};${core ? afterCore(core, scripts, calls.join('')) : calls.join('')}`;
}

/** A worker blocks until the core has arrived, so that it misses no message. A page cannot. */
function afterCore(core: Core, scripts: string, code: string): string {
  const script = 'Object.assign(document.createElement("script"),{src,onload,onerror})';
  const inPage = `${scripts}.started=new Promise((onload,onerror)=>document.head.append(${script})).then(start)`;
  const load = `(src,start)=>{if(self.document)${inPage};else{importScripts(src);start()}}`;
  return `(${load})(new URL("${nameOf(core)}",${scripts}.folder).href,(function(){${code}}));`;
}
