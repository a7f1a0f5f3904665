import type { Pod } from '../../../../model/api/generated/types.ts';
import { componentOf } from '../../../../model/machines/address.ts';
import { podState } from '../../../../model/pods/pod-status.ts';
import type { Mirror } from '../../../../replay/mirror/mirror.ts';
import { MOST_NODES, MOST_PODS, type Still } from '../picture.ts';

/** The still picture of what a cluster shows now, with its words; `addresses` take part in it. */
export function pictureOf(
  mirror: Mirror,
  words: Pick<Still, 'title' | 'lead' | 'rest'>,
  addresses: readonly string[],
): Still {
  const workers = mirror.machineNames().filter((name) => mirror.machine(name)?.role === 'worker');
  const nodes = workers.slice(0, MOST_NODES).map((name) => ({
    name,
    isOff: mirror.machine(name)?.powered === false,
    pods: mirror
      .podsOnNode(name)
      .filter((key) => !key.startsWith('Pod/kube-system/'))
      .slice(0, MOST_PODS)
      .map((key) => podState(mirror.object(key) as Pod).look === 'running'),
  }));
  return { ...words, parts: [...new Set(addresses.map(componentOf))].sort(), nodes };
}
