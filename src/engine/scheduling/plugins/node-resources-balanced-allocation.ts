import { hasFeature } from '../../../model/versions/features.ts';
import { MAX_NODE_SCORE, type Plugin } from '../framework.ts';
import { CPU_AND_MEMORY, type ResourceColumn, type ResourceWeight, resourceColumn } from './node-resources.ts';

export interface BalancedAllocationArgs {
  readonly resources?: readonly ResourceWeight[];
}

const HALF = MAX_NODE_SCORE / 2;

/**
 * Prefers nodes where the shares of the resources in use would be alike, or in newer versions, more alike than before.
 * Source: pkg/scheduler/framework/plugins/noderesources/balanced_allocation.go
 */
export function nodeResourcesBalancedAllocation({ resources }: BalancedAllocationArgs, version?: string): Plugin {
  const scoresImprovement = hasFeature(version, 'BalanceImprovementScore');
  const names = (resources?.length ? resources : CPU_AND_MEMORY).map(({ name }) => name);
  let columns: ResourceColumn[] = [];
  return {
    name: 'NodeResourcesBalancedAllocation',
    isLocal: true,
    preScore({ cache, shape }) {
      columns = [];
      for (const name of names) {
        const column = resourceColumn(cache, shape, name, false);
        if (column) columns.push(column);
      }
      return columns.some(({ podRequest }) => podRequest > 0);
    },
    score(_cycle, { slots, count }, out) {
      for (let i = 0; i < count; i++) {
        const after = balanceOf(columns, slots[i]!, 1);
        out[i] = scoresImprovement ? HALF + Math.trunc((HALF + after - balanceOf(columns, slots[i]!, 0)) / 2) : after;
      }
    },
  };
}

/** From 50 to 100, with the incoming pod counted once or not at all. */
function balanceOf(columns: readonly ResourceColumn[], slot: number, pods: 0 | 1): number {
  const distance =
    columns.length === 2
      ? pairDeviation(columns[0]!, columns[1]!, slot, pods)
      : deviation(fractionsOf(columns, slot, pods));
  return Math.trunc((1 - distance) * MAX_NODE_SCORE);
}

/** The common case, without an array per node. */
function pairDeviation(first: ResourceColumn, second: ResourceColumn, slot: number, pods: number): number {
  if (first.allocatable[slot] === 0 || second.allocatable[slot] === 0) return 0;
  return Math.abs((fractionOf(first, slot, pods) - fractionOf(second, slot, pods)) / 2);
}

const fractionsOf = (columns: readonly ResourceColumn[], slot: number, pods: number): number[] =>
  columns.filter(({ allocatable }) => allocatable[slot] !== 0).map((column) => fractionOf(column, slot, pods));

function fractionOf({ allocatable, requested, podRequest }: ResourceColumn, slot: number, pods: number): number {
  const fraction = (requested[slot]! + podRequest * pods) / allocatable[slot]!;
  return fraction > 1 ? 1 : fraction;
}

/** Population standard deviation; for two it is half their distance, computed so because the last bit counts. */
function deviation(fractions: readonly number[]): number {
  if (fractions.length < 2) return 0;
  if (fractions.length === 2) return Math.abs((fractions[0]! - fractions[1]!) / 2);
  const mean = fractions.reduce((sum, f) => sum + f, 0) / fractions.length;
  return Math.sqrt(fractions.reduce((sum, f) => sum + (f - mean) * (f - mean), 0) / fractions.length);
}
