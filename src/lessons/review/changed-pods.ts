/** What a task's solution changes in the pods of an app, and whether the task's conditions look at the pods that run. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import type { Condition, FieldTest, Scalar } from '../../model/steps/conditions.ts';
import { sh } from '../../model/text/shell-word.ts';
import type { Task } from '../format/lesson.ts';
import { changesIn, type Field, MOST_FIELDS, patchOf } from './changed-fields.ts';
import { AT_LEAST, mentions } from './wording.ts';
import {
  objectIn,
  otherImage,
  ownObjects,
  podsOfWorkload,
  targetOf,
  WORKLOADS,
  type WrongWay,
  withTexts,
} from './wrong-work.ts';

const TEMPLATE = 'spec.template.';
const ROLLOUT = 'sleep 60';

interface Demand {
  readonly right: FieldTest | Scalar;
  /** What no pod may have. */
  readonly wrong?: FieldTest;
}

/** A value that the text does not name is the student's choice, and so is a field. An app has to stay the same program. */
function demandOn({ path, value }: Field, text: string): Demand | undefined {
  const name = path.split('.').findLast((part) => part !== 'value') ?? '';
  const exact = { right: value, wrong: { not: value } };
  if (name === 'image') {
    const [program = '', tag] = String(value).split(/:(?=[^/]*$)/);
    return tag !== undefined && mentions(text, tag) ? exact : { right: { contains: program } };
  }
  if (name === 'name' || !mentions(text, name)) return undefined;
  const isExact = mentions(text, String(value)) && !AT_LEAST.test(text);
  return isExact ? exact : { right: { exists: true }, wrong: { exists: false } };
}

/** For each field that the solution changes in a pod template: pods that lose it again, and pods that never get it. */
export function podChangesIn({ text, solution }: Task, before: SimulatedCluster, solved: SimulatedCluster): WrongWay[] {
  return ownObjects(solved, WORKLOADS)
    .flatMap(({ object, which }) => {
      const old = objectIn(before, which);
      if (old === undefined) return pausedWhenNew({ text, solution }, object, which);
      const pods = podsOfWorkload(object);
      const pause = sh`kubectl rollout pause ${targetOf(which)}`;
      return changesIn(object, old).flatMap((field): WrongWay[] => {
        const demand = field.path.startsWith(TEMPLATE) && demandOn(field, text);
        if (!demand) return [];
        const path = field.path.slice(TEMPLATE.length);
        const caughtBy = (): Condition[] => [
          { ...pods, are: 'ready', where: { [path]: demand.right } },
          ...(demand.wrong ? [{ ...pods, where: { [path]: demand.wrong }, count: 0 }] : []),
        ];
        const image = path.endsWith('.image') ? otherImage(String(field.value)) : undefined;
        const right = path.replace(/^spec\.(containers\.\d+\.)?/, '');
        const lost: WrongWay = {
          work: image
            ? { what: 'image', right: String(field.value), wrong: image }
            : { what: 'lacking', right, wrong: which.objects ?? '' },
          attempts: [[patchOf(which, field, image), ROLLOUT]],
          isAfterSolution: true,
          isLastResort: true,
          caughtBy,
        };
        const heldBack: WrongWay = {
          work: { what: 'paused', right, wrong: pause },
          attempts: [[pause, ...solution.filter((step) => !/^kubectl (rollout status|wait)/.test(String(step)))]],
          isLastResort: true,
          caughtBy,
        };
        return object.kind === 'Deployment' ? [lost, heldBack] : [lost];
      });
    })
    .slice(0, 2 * MOST_FIELDS);
}

/** A new Deployment that starts with another image, and is paused before it gets the right one. */
function pausedWhenNew(
  { text, solution }: Pick<Task, 'text' | 'solution'>,
  object: KubernetesObject,
  which: Condition,
): WrongWay[] {
  const field = changesIn(object, undefined).find(({ path }) => path.endsWith('.image'));
  const demand = field && demandOn(field, text);
  if (object.kind !== 'Deployment' || !field || !demand?.wrong) return [];
  const image = String(field.value);
  const pause = sh`kubectl rollout pause ${targetOf(which)}`;
  const started = solution.map((step) => withTexts(step, (line) => line.replaceAll(image, otherImage(image))));
  const where = { [field.path.slice(TEMPLATE.length)]: demand.wrong };
  return [
    {
      work: { what: 'paused', right: 'image', wrong: pause },
      attempts: [[...started, 'sleep 10', pause, patchOf(which, field, image)]],
      isLastResort: true,
      testsSuggestion: true,
      caughtBy: () => ({ ...podsOfWorkload(object), where, count: 0 }),
    },
  ];
}
