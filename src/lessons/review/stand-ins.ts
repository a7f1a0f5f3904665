/** Pods from `kubectl run` that carry a workload's labels, so that conditions and Services take them for its pods. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import type { Condition } from '../../model/steps/conditions.ts';
import { sh } from '../../model/text/shell-word.ts';
import { podsOf } from '../../runs/steps/counting.ts';
import { fieldAt, hasFields } from '../../runs/steps/fields.ts';
import type { Task } from '../format/lesson.ts';
import { changesIn } from './changed-fields.ts';
import { isNamedIn } from './subjects.ts';
import { mentions } from './wording.ts';
import { objectIn, ownObjects, podsOfWorkload, targetOf, WORKLOADS, type WrongWay } from './wrong-work.ts';

const MOST_WORKLOADS = 2;
const MOST_PODS = 10;

/** For each workload that the solution creates, changes or gets ready: bare pods beside it, and in its place. */
export function standInsFor(text: Task['text'], before: SimulatedCluster, solved: SimulatedCluster): WrongWay[] {
  return ownObjects(solved, WORKLOADS)
    .flatMap(({ object, which }): WrongWay[] => {
      const old = objectIn(before, which);
      const { pods, namespace = 'default' } = podsOfWorkload(object);
      const [had = 0, has = 0] = [before, solved].map((one) => podsOf(one, pods, { namespace, are: 'ready' }).length);
      // A task that names no workload may really ask only for pods.
      const isAskedFor = old ? has > had || changesIn(object, old).length > 0 : isNamedIn(text, object);
      if (!isAskedFor || has === 0 || has > MOST_PODS) return [];
      const image = fieldAt(object, 'spec.template.spec.containers.0.image');
      const run = (length: number): string[] =>
        Array.from(
          { length },
          (_, i) => sh`kubectl run stand-in-${i} -n ${namespace} --image=${String(image)} -l ${pods}`,
        );
      const replacing = old ? [[sh`kubectl delete ${targetOf(which)}`, ...run(has)]] : [];
      return [run(has > had ? has - had : has), ...replacing].map((steps) => ({
        work: { what: 'imitated', right: which.objects ?? '', wrong: sh`kubectl run -l ${pods}` },
        attempts: [steps],
        isLastResort: true,
        caughtBy(_, wrong) {
          const where = proofsOf(object, old, has, text).find((one) => !hasFields(objectIn(wrong, which), one));
          return where && { ...which, where };
        },
      }));
    })
    .slice(0, 2 * MOST_WORKLOADS);
}

/** Fields that only the workload itself can have. Those that leave the student the most freedom come first. */
function proofsOf(
  workload: KubernetesObject,
  old: KubernetesObject | undefined,
  count: number,
  text: string,
): NonNullable<Condition['where']>[] {
  const ready = workload.kind === 'DaemonSet' ? 'status.numberReady' : 'status.readyReplicas';
  const named = changesIn(workload, old).filter(({ value }) => mentions(text, String(value)));
  return [
    ...(mentions(text, String(count)) ? [] : [{ [ready]: { atLeast: 1 } }]),
    { [ready]: { atLeast: count } },
    ...named.map(({ path, value }) => ({ [path]: value })),
    { 'status.unavailableReplicas': { exists: false } },
  ];
}
