import type { Node, Pod } from '../../../model/api/generated/types.ts';
import { groupBy } from '../../../model/lists.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { BRAND, SOFT } from '../../kit/colours.ts';
import type { Parts } from '../parts.ts';
import type { Contents } from './index.ts';
import type { Note } from './notes.ts';
import type { RegisteredNodes } from './registered.ts';

const versionsOf = (registered: RegisteredNodes, nodes: readonly string[]): string[] =>
  nodes.map((node) => registered.get(node)?.version).filter((version) => version !== undefined);

const newestFirst = (one: string, other: string): number => other.localeCompare(one, 'en', { numeric: true });

/** The newest version among the nodes, if some have another one. */
export function upgradeTargetOf(registered: RegisteredNodes, machines: readonly string[]): string | undefined {
  const versions = [...new Set(versionsOf(registered, machines))];
  return versions.length > 1 ? versions.sort(newestFirst)[0] : undefined;
}

/** The version of a machine's API server, if it is asked for or some kubelet has another one. kubeadm upgrades the API server first. */
export function upgradedServerOf(state: ClusterState, host: string, parts: Parts): string | undefined {
  const image = state.object<Pod>(`Pod/kube-system/kube-apiserver-${host}`)?.spec.containers[0]?.image;
  const version = /:(v[\d.]+)$/.exec(image ?? '')?.[1];
  const isOther = (name: string): boolean =>
    (state.object<Node>(`Node//${name}`)?.status?.nodeInfo?.kubeletVersion || version) !== version;
  return parts.has('node-versions') || state.machineNames().some(isOther) ? version : undefined;
}

export const showsVersions = ({ upgradeTarget, parts }: Contents): boolean =>
  upgradeTarget !== undefined || parts.has('node-versions');

/** What a screen reader says of some nodes' versions, if they are drawn. */
export const spokenVersions = (contents: Contents, nodes: readonly string[]): string[] =>
  showsVersions(contents) ? versionNotes(contents.registered, nodes, undefined).map(({ words }) => words) : [];

/** The versions of some nodes, counted if they differ. The target of an upgrade stands out. */
export function versionNotes(
  registered: RegisteredNodes,
  nodes: readonly string[],
  target: string | undefined,
): Note[] {
  const groups = [...groupBy(versionsOf(registered, nodes), (version) => version)];
  return groups
    .sort(([one], [other]) => newestFirst(one, other))
    .map(([version, all]) => {
      const count = groups.length > 1 ? `: ${all.length}` : '';
      return {
        words: version + count,
        // Providers append their own build, as in v1.36.3-eks-a1b2c3.
        short: version.replace(/[-+].*/, '') + count,
        colour: version === target ? BRAND : SOFT,
      };
    });
}
