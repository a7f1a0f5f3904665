/** What a task's solution has written into objects, and whether the task's conditions look at it. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import type { Condition, Scalar } from '../../model/steps/conditions.ts';
import type { Files } from '../../model/steps/steps.ts';
import { sh } from '../../model/text/shell-word.ts';
import { fieldAt } from '../../runs/steps/fields.ts';
import type { Task } from '../format/lesson.ts';
import { textsOf } from './subjects.ts';
import { AT_LEAST, mentions } from './wording.ts';
import { KINDS, objectIn, ownObjects, targetOf, type WrongWay } from './wrong-work.ts';

export interface Field {
  /** As in a JSON patch. */
  readonly keys: readonly string[];
  /** As in a condition. It does not depend on the order in which a student has written a list. */
  readonly path: string;
  readonly value: Scalar;
}

function fieldsIn(value: unknown, keys: readonly string[], path: string): Field[] {
  if (typeof value !== 'object' && value !== undefined) return [{ keys, path, value: value as Scalar }];
  return Object.entries(value ?? {}).flatMap(([key, inner]) => {
    const isUnordered = Array.isArray(value) && !/\.(containers|ports)$/.test(path);
    const place = isUnordered ? '*' : key;
    const name = path.endsWith('.env') ? (inner.name ?? key) : place;
    return fieldsIn(inner, [...keys, key], `${path}.${name}`);
  });
}

/** A cordoned node gets a taint, and annotations hold times. */
const isSetByCluster = (path: string): boolean => /^spec\.taints|\.annotations\./.test(path);

export const changesIn = (object: KubernetesObject, before: KubernetesObject | undefined): Field[] =>
  ['spec', 'data', 'metadata.labels']
    .flatMap((path) => fieldsIn(fieldAt(object, path), path.split('.'), path))
    .filter(({ keys, path, value }) => fieldAt(before, keys.join('.')) !== value && !isSetByCluster(path));

export const MOST_FIELDS = 4;
/** By then the pods have followed their workload. */
const PAUSE = 'sleep 20';

/**
 * Takes a value that the task names out of the field into which the solution has put it. The text that a command looks
 * for stays in the object, as it does when a student sets a request instead of a limit.
 */
export function omissionsIn(
  { text, until, solution }: Task,
  secrets: Files,
  before: SimulatedCluster,
  solved: SimulatedCluster,
): WrongWay[] {
  const conditions = [until].flat();
  const sought = conditions.flatMap(({ succeeds, contains = [] }) => (succeeds ? contains : []));
  const written = [...solution.flatMap(textsOf), ...Object.values(secrets)].join(' ');
  const isAsked = ({ path, value }: Field): boolean =>
    mentions(text, String(value)) &&
    written.includes(String(value)) &&
    !/\.(containers|env)\.[^.]+\.name$/.test(path) &&
    !(AT_LEAST.test(text) && /^\d/.test(String(value)));
  const isChecked = (which: Condition, { path }: Field): boolean =>
    conditions.some(({ objects, where = {} }) => objects === which.objects && path in where);
  return ownObjects(solved, KINDS)
    .flatMap(({ object, which }) => {
      const old = objectIn(before, which);
      if (old === undefined && sought.length === 0) return [];
      return changesIn(object, old)
        .filter((field) => isAsked(field) && field.value !== object.metadata.name && !isChecked(which, field))
        .map((field): WrongWay => {
          const { keys, path, value } = field;
          const steps = [
            patchOf(which, field, fieldAt(old, keys.join('.'))),
            ...sought.map((one, i) => sh`kubectl annotate ${targetOf(which)} note${i}=${String(one)}`),
            PAUSE,
          ];
          return {
            work: { what: 'misplaced', right: path.replace(/.*\.containers\.\d+\./, ''), wrong: String(value) },
            attempts: [steps],
            isAfterSolution: true,
            isLastResort: true,
            caughtBy: () => ({ ...which, where: { [path]: value } }),
          };
        });
    })
    .slice(0, MOST_FIELDS);
}

/** The command that gives a field another value, or none. */
export function patchOf(which: Condition, { keys }: Pick<Field, 'keys'>, value: unknown): string {
  const path = keys.map((key) => `/${key.replaceAll('/', '~1')}`).join('');
  const patch = [{ op: value === undefined ? 'remove' : 'replace', path, value }];
  return sh`kubectl patch ${targetOf(which)} --type=json -p ${JSON.stringify(patch)}`;
}
