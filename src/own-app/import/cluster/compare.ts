/** Holds a copy against its dump, so that whatever the model could not keep as it was is said. */
import type { SimulatedCluster } from '../../../engine/cluster.ts';
import type { Node, Pod } from '../../../model/api/generated/types.ts';
import { isBeingDeleted } from '../../../model/api/object.ts';
import { isClusterDns } from '../../../model/dump/cluster-copy.ts';
import type { CopyDifference, CopyPlan, PodPlace } from '../../../model/dump/copy.ts';
import { podState } from '../../../model/pods/pod-status.ts';
import { fullNameOf } from './dump.ts';
import { isMirror } from './machines.ts';

export const placesOf = (pods: readonly Pod[]): PodPlace[] =>
  pods
    .filter((pod) => !isBeingDeleted(pod))
    .map((pod) => {
      const { text, ready, containers, look } = podState(pod);
      return {
        name: fullNameOf(pod),
        node: pod.spec.nodeName ?? '',
        status: `${ready}/${containers} ${look === 'not-ready' && ready === containers ? 'NotReady' : text}`,
        isFailing: look !== 'running' && look !== 'succeeded',
      };
    });

export const taintsOf = ({ spec }: Node): string =>
  (spec.taints ?? [])
    .map(({ key, effect }) => `${key}:${effect}`)
    .sort()
    .join(', ');

const describe = ({ node, status }: PodPlace): string => (node ? `${status}, ${node}` : status);

export function differencesOf(cluster: SimulatedCluster, { pods, taints, notes }: CopyPlan): CopyDifference[] {
  const all = cluster.list('Pod') as Pod[];
  const found = new Map(placesOf(all).map((place) => [place.name, place]));
  const changed = pods.flatMap((before): CopyDifference[] => {
    const now = found.get(before.name);
    found.delete(before.name);
    // A failing pod goes back and forth between states such as Error and CrashLoopBackOff.
    if (now?.node === before.node && now.isFailing === before.isFailing) return [];
    return [{ name: before.name, inDump: describe(before), inCopy: now && describe(now) }];
  });
  const hasOwnDns = notes.some(({ about }) => about === 'dns');
  const isOfModel = (pod: Pod): boolean =>
    isMirror(pod) || (hasOwnDns && isClusterDns(pod.metadata.namespace, pod.metadata.labels));
  for (const pod of all.filter(isOfModel)) found.delete(fullNameOf(pod));
  const added = [...found.values()].map((place) => ({ name: place.name, inCopy: describe(place) }));
  const tainted = (cluster.list('Node') as Node[]).flatMap((node): CopyDifference[] => {
    const { name } = node.metadata;
    const isSame = !Object.hasOwn(taints, name) || taints[name] === taintsOf(node);
    return isSame ? [] : [{ name, inDump: `taints: [${taints[name]}]`, inCopy: `taints: [${taintsOf(node)}]` }];
  });
  return [...changed, ...added, ...tainted];
}
