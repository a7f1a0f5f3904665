/** Notices when the reader has removed or changed something that the stop's own solution leaves alone. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { fieldAt } from '../../runs/steps/fields.ts';
import { inKeyOrder, ownObjectsOf, WORKLOADS, wantedBy } from '../../runs/steps/own-objects.ts';
import type { Damage } from '../format/calls.ts';
import type { Task } from '../format/lesson.ts';
import { stagesOf } from './solved-stages.ts';

/** What decides whether an app answers. Other changes, such as more replicas, are harmless experiments. */
const vitalsOf = (object: KubernetesObject): string =>
  inKeyOrder([
    fieldAt(object, 'spec.replicas') === 0,
    ...['selector', 'ports', 'containers.0.image', 'template.spec.containers.0.image'].map((path) =>
      fieldAt(object, `spec.${path}`),
    ),
  ]);

/** `files` are the texts that the stop's editor began with. What they describe, Apply brings back. */
export function damageIn(
  cluster: SimulatedCluster,
  start: SimulatedCluster,
  tasks: readonly Task[],
  files: readonly string[],
): Damage | undefined {
  // Homework has no solutions to compare with.
  if (tasks.some(({ solution }) => solution.length === 0)) return undefined;
  const present = ownObjectsOf(cluster);
  for (const [key, before] of ownObjectsOf(start)) {
    const now = present.get(key);
    if (now !== undefined && vitalsOf(now) === vitalsOf(before)) continue;
    const { kind, metadata } = before;
    const { name = '' } = metadata;
    const described = files.map((text) => start.parse(text)).flatMap((read) => ('error' in read ? [] : read.objects));
    if (described.some((one) => one.kind === kind && one.metadata?.name === name)) continue;
    const versions = stagesOf(start, tasks)?.map((objects) => objects.get(key));
    if (!versions?.every((one) => one?.metadata.uid === metadata.uid)) continue;
    const isLeftAlone = versions.every((one) => one && wantedBy(one) === wantedBy(before));
    // To delete an object and create it again is one way to change it.
    if (isLeftAlone || (now === undefined && WORKLOADS.includes(kind)))
      return { kind, name, isGone: now === undefined };
  }
  return undefined;
}
