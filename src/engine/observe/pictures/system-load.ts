import type { QuestionOf } from '../../../model/pictures/queries.ts';
import type { ApiServerLoad, LevelLoad, TableLoad } from '../../../model/pictures/system-load.ts';
import type { ApiServerProcess, ApiServerState } from '../../components/apiserver/state.ts';
import { part } from '../../kernel/parts.ts';
import { dropsOf, entriesOf, tableSize } from '../../os/network/conntrack.ts';
import { networkOf } from '../../packets/machine-network.ts';
import type { Inspected } from './inspected.ts';

export function connectionTable({ kernel }: Inspected, { node }: QuestionOf<'connectionTable'>): TableLoad | null {
  const runtime = kernel.machines.has(node) ? networkOf(kernel, node).runtime : undefined;
  if (runtime === undefined) return null;
  const { drops, lastAt } = dropsOf(runtime);
  return {
    entries: entriesOf(runtime, kernel.now),
    size: tableSize(runtime),
    drops,
    ...(lastAt !== undefined && { droppedAt: lastAt }),
  };
}

export const apiServerLoad = ({ kernel }: Inspected): ApiServerLoad[] =>
  [...kernel.machines.keys()].flatMap((host) => {
    const state = kernel.state<ApiServerProcess>(`apiserver@${host}`)?.server;
    if (state === undefined) return [];
    const waitingForWebhooks = [...state.waiting.values()].filter(({ wait }) => wait === 'webhook').length;
    return { host, levels: levelsOf(state), heldBytes: state.flow?.heldBytes ?? 0, waitingForWebhooks };
  });

function levelsOf(state: ApiServerState): LevelLoad[] {
  const { flow } = state;
  if (flow === undefined) return [];
  return part('flow-control')
    .levelsOf(state)
    .filter(({ seats }) => seats < Infinity)
    .map(({ name, seats }) => {
      const rejectedAt = flow.rejections.get(name)?.lastAt;
      const [taken = 0, waiting] = [flow.used.get(name), flow.inLine.keysBy('level', name).size];
      return { name, seats, taken, waiting, ...(rejectedAt !== undefined && { rejectedAt }) };
    });
}
