/** A Node.js process in the metered QuickJS, as a value. */
import { CONVERSIONS, LAYER, packageSource } from '../guest/index.ts';
import type { NodeInput, NodeSystem } from '../protocol.ts';
import { type Advanced, Machine } from './machine.ts';
import { lastPointOf, type NodeMemory } from './memory.ts';

export type { NodeMemory };

/** It holds only caches. */
const machine = new Machine({ layer: LAYER, conversions: CONVERSIONS, packageSource });

/** Gives a process an input, or starts one. The result depends only on the arguments and on what the system answers. */
export function advance(memory: NodeMemory | undefined, input: NodeInput, system: NodeSystem): Advanced {
  return machine.advance(memory, input, system);
}

/** The size of its heap, with garbage that has not been collected yet. */
export const memoryBytesOf = (memory: NodeMemory): number => lastPointOf(memory).bytes;

/** A memory from another build of Orrery cannot continue, and its container has to restart. */
export const isOfThisBuild = (memory: NodeMemory): boolean => memory.build === machine.build;
