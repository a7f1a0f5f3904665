import { basename } from 'node:path';
import type { Plugin, Rolldown, UserConfig } from 'vite';
import type { PartsOwner } from '../../src/loading/part-scripts.ts';
import { quickJS } from '../run/quickjs.mjs';
import { compiledMessages } from './compiled-messages.ts';
import { collectLicences } from './licences.mjs';

type Chunk = Rolldown.OutputChunk;

/**
 * Turns the chunks of a CommonJS build into classic scripts, which also a sandboxed frame can load: one to start with,
 * and one for each part that is imported on demand. An IIFE cannot be split. src/loading/part-scripts.ts is the other half.
 */
export function partScripts(owner: PartsOwner): Plugin {
  const scripts = `self.${owner}Scripts`;
  const nameOf = (file: string): string => `./${basename(file)}`;
  const keyOf = ({ fileName }: Chunk): string => JSON.stringify(nameOf(fileName));
  const functionOf = ({ code }: Chunk): string => `function(exports,require){"use strict";${code}\n}`;
  const callOf = (chunk: Chunk): string =>
    `(${functionOf(chunk)})(${scripts}.loaded[${keyOf(chunk)}]={},${scripts}.require);`;
  return {
    name: 'part-scripts',
    generateBundle: {
      // Vite's own plugins still change the code.
      order: 'post',
      handler(_options, bundle) {
        const chunks = Object.values(bundle).filter((chunk) => chunk.type === 'chunk');
        const entry = chunks.find((chunk) => chunk.isEntry);
        if (entry === undefined) return;
        const known = new Map<Chunk, Chunk[]>();
        /** With all that it needs, each after what that needs itself. */
        const inOrder = (chunk: Chunk, importers: readonly Chunk[] = []): Chunk[] => {
          if (importers.includes(chunk)) this.error(`${chunk.fileName} is in a circle of imports`);
          if (!known.has(chunk)) {
            const needed = chunk.imports.flatMap((file) => inOrder(bundle[file] as Chunk, [...importers, chunk]));
            known.set(chunk, [...new Set([...needed, chunk])]);
          }
          return known.get(chunk) as Chunk[];
        };
        // The bundler may split off code that the entry shares with its parts. It goes back into the first script.
        const first = inOrder(entry);
        const parts = chunks.filter((chunk) => !first.includes(chunk));
        const needs: Record<string, string[]> = {};
        for (const part of parts) {
          const others = inOrder(part).filter((chunk) => chunk !== part && parts.includes(chunk));
          if (others.length > 0) needs[nameOf(part.fileName)] = others.map(({ fileName }) => nameOf(fileName));
          part.code = `${scripts}.arrived[${keyOf(part)}]=${functionOf(part)};`;
        }
        const require = `(file)=>${scripts}.loaded[file]??${scripts}.load(file)`;
        const byName = parts.flatMap(({ facadeModuleId, fileName }) => {
          const name = /engine\/parts\/([\w-]+)\.ts$/.exec(facadeModuleId ?? '')?.[1];
          return name === undefined ? [] : [[name, nameOf(fileName)]];
        });
        const named = owner === 'orreryFigure' ? `parts:${JSON.stringify(Object.fromEntries(byName))},` : '';
        const start = `${scripts}={loaded:{},arrived:{},needs:${JSON.stringify(needs)},${named}require:${require}};`;
        entry.code = start + first.map(callOf).join('');
        for (const chunk of first) if (chunk !== entry) delete bundle[chunk.fileName];
      },
    },
  };
}

export function engineIn(bundle: Rolldown.OutputBundle): string {
  const file = Object.keys(bundle).find((name) => name.startsWith('assets/engine.worker-'));
  if (file === undefined) throw new Error('The build has no script of the engine.');
  return file;
}

/** A part that is also imported statically would be in the engine's first script. */
const onlyOnDemand: Plugin = {
  name: 'only-on-demand',
  onLog(_level, log) {
    if (log.code === 'INEFFECTIVE_DYNAMIC_IMPORT') this.error(log.message);
  },
};

/** Vite's types do not offer CommonJS for workers, but it builds it. */
export const ENGINE_SCRIPTS: UserConfig['worker'] = {
  format: 'cjs' as 'es',
  plugins: () => [compiledMessages(), quickJS(), onlyOnDemand, partScripts('engine'), collectLicences()],
  rolldownOptions: {
    output: { dynamicImportInCjs: false, chunkFileNames: 'assets/[name].worker-[hash].js' },
  },
};
