/** What a workload owns, as the API server has it: its ReplicaSets or Jobs, and their pods. */

import type { Owner } from './owners.ts';
import type { ShownPod } from './pod-looks.ts';
import { areFew, podStatusOf } from './records.ts';

export interface Branch {
  /** Without one, the pods belong to the workload itself. */
  readonly owner?: Owner;
  /** These have a line each. */
  readonly listed: readonly ShownPod[];
  /** These are counted on the owner's line. */
  readonly counted: readonly ShownPod[];
}

export const isCalm = (pod: ShownPod): boolean => podStatusOf(pod).state === 'good';

export const hasOwnLine = ({ owner, counted }: Branch): boolean => owner !== undefined || counted.length > 0;

export const linesOf = (tree: readonly Branch[]): number =>
  tree.reduce((sum, branch) => sum + Number(hasOwnLine(branch)) + branch.listed.length, 0);

/** From the most detailed to the briefest: all pods one by one, only those in trouble or that `matter`, and none. */
export function* treesOf(
  pods: readonly ShownPod[],
  owners: readonly Owner[],
  matters: (pod: ShownPod) => boolean,
): Generator<Branch[]> {
  const isRunning = ({ tile }: ShownPod): boolean => tile.state !== 'done';
  const treeOf = (some: readonly Owner[], isListed: (pod: ShownPod) => boolean): Branch[] =>
    (some.length > 0 ? some : [undefined]).map((owner) => {
      const own = owner?.pods ?? pods;
      return { owner, listed: own.filter(isListed), counted: own.filter((pod) => !isListed(pod)) };
    });
  for (const isListed of [isRunning, (pod: ShownPod) => !isCalm(pod) || (matters(pod) && isRunning(pod))])
    if (areFew(pods.filter(isListed))) yield treeOf(owners, isListed);
  yield treeOf(owners, () => false);
  yield treeOf(
    owners.filter(({ isPrevious }) => !isPrevious),
    () => false,
  );
}
