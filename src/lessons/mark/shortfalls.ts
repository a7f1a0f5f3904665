/**
 * Finds the part of a task or a goal that is not met. It names only what the reader's cluster has, and never the value
 * that is wanted, which may be the answer to a puzzle.
 */

import { needsOpenRegistry, parseImageReference, pullError } from '../../engine/cluster.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { sum } from '../../model/lists.ts';
import { whyContainerFails } from '../../model/pods/why-pod-waits.ts';
import { type Condition, type Conditions, leavesOf } from '../../model/steps/conditions.ts';
import { filled } from '../../model/steps/steps.ts';
import { objectsOf, podsOf } from '../../runs/steps/counting.ts';
import { hasFields, isWithin, valuesAt } from '../../runs/steps/fields.ts';
import type { Watch } from '../../runs/steps/watch.ts';
import type { StopData } from '../format/calls.ts';
import { fieldWordsOf } from '../format/field-words.ts';
import { type Shortfall, solutionLines } from '../format/tasks.ts';

type Span = Pick<Watch, 'cluster' | 'start'>;

/** An unmet part of a condition. */
interface Part {
  readonly shortfall: Shortfall;
  /** It held when the task or the goal began, so the reader has broken it. */
  readonly isLost: boolean;
  /** It is about a name or a value that has been set since then. */
  readonly isOwn: boolean;
}

/** What makes a workload the app that it was. A goal's own sentence is hardly ever about these. */
const BASICS: readonly (readonly [why: 'image' | 'replicas' | 'ready' | 'volumes', path: RegExp])[] = [
  ['image', /\.image$/],
  ['replicas', /^spec\.replicas$/],
  ['ready', /^status\.(readyReplicas|numberReady)$/],
  ['volumes', /\.volumeMounts$|\.volumes\.\*\.configMap\.name$/],
];
const MOST_CHARACTERS = 60;

/** How many things the conditions ask for. */
export const partsIn = (conditions: Conditions = []): number =>
  sum(leavesOf(conditions).map(({ where = {} }) => Math.max(1, Object.keys(where).length)));

/** For a goal's `also`. With `isAside`, the goal's own sentence would be about something else. */
export function shortfallOfGoal(watch: Watch, also: Conditions = []): { shortfall?: Shortfall; isAside?: true } {
  const parts = unmetParts(
    watch,
    also,
    leavesOf(also)
      .map(({ objects, pods }) => objects ?? pods)
      .join(' '),
  );
  const isBasic = ({ why }: Shortfall): boolean => why === 'missing' || BASICS.some(([name]) => name === why);
  const aside =
    parts.find(({ shortfall, isLost }) => isLost && isBasic(shortfall)) ??
    (parts.length === 1 && parts[0]?.shortfall.why === 'ready' ? parts[0] : undefined);
  if (aside) return { shortfall: aside.shortfall, isAside: true };
  const touched = parts.find(({ isLost, isOwn }) => isLost || isOwn);
  return touched ? { shortfall: touched.shortfall } : {};
}

/**
 * What the reader has got wrong in an open task. What they have yet to do is the task itself, and is left out. So is
 * whatever was already there in `begun`, the cluster as it was when the task's turn came.
 */
export function shortfallOfTask(
  watch: Watch,
  until: Conditions,
  stopData: StopData,
  begun = watch.start,
): Shortfall | undefined {
  if (leavesOf(until).every(({ ran, output }) => ran ?? output)) return undefined;
  const own = unmetParts(watch, until, textOf(stopData), begun).find(({ isOwn }) => isOwn);
  return unpulledImageOf({ cluster: watch.cluster, start: begun }, stopData) ?? own?.shortfall;
}

/** The image that keeps the newest pod from starting, unless the stop itself names it. */
export function unpulledImageOf({ cluster, start }: Span, stopData: StopData): Shortfall | undefined {
  const pods = podsOf(cluster, 'all', { namespace: '*' });
  const newest = pods.reduce((latest, pod) => Math.max(latest, createdAt(pod)), 0);
  for (const { status, metadata } of pods.filter((pod) => createdAt(pod) === newest))
    for (const container of [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]) {
      const wait = whyContainerFails(container);
      if (wait?.because !== 'image') continue;
      const { image } = wait;
      const parsed = parseImageReference(image);
      if (!parsed.ok || !pullError(parsed.reference, cluster.options)) continue;
      const where = { 'spec.containers.*.image': image };
      if (mentions(textOf(stopData), image) || podsOf(start, 'all', { namespace: '*', where }).length > 0) continue;
      return {
        why: needsOpenRegistry(image) ? 'unlisted' : 'unpulled',
        kind: 'Pod',
        name: metadata.name,
        found: image,
      };
    }
  return undefined;
}

const createdAt = ({ metadata }: KubernetesObject): number => Date.parse(metadata.creationTimestamp ?? '');

/** The commands and manifests of a stop. */
function textOf({ stop: { prepare = [], tasks = [], goal }, files, names }: StopData): string {
  const steps = [...prepare, ...tasks.flatMap(({ solution }) => solution), ...(goal?.solution ?? [])];
  return filled([...solutionLines(steps), ...Object.values(files)], names).join('\n');
}

const mentions = (text: string, word: string): boolean =>
  new RegExp(`(?<![\\w-])${word.replace(/\W/g, '\\$&')}(?![\\w:-]|\\.\\w)`).test(text);

/** An object whose name is in the `known` text is not taken for a misnamed one. */
function unmetParts(watch: Watch, conditions: Conditions, known: string, begun = watch.start): Part[] {
  return [conditions].flat().flatMap((condition): Part[] => {
    const { objects, pods, count } = condition;
    if ((objects ?? pods) === undefined || isWithin(0, count) || watch.holds(condition)) return [];
    const [candidates = [], before = []] = [watch.cluster, begun].map((cluster) => {
      const scope = { namespace: condition.namespace };
      return objects === undefined ? podsOf(cluster, pods ?? '', scope) : objectsOf(cluster, objects, scope);
    });
    // Without a name or a label, `where` may only say which of many objects is meant.
    const isAny = pods === 'all' || objects?.includes('/') === false;
    if (isAny && (candidates.length !== 1 || objects === 'Event' || candidates[0]?.metadata.ownerReferences)) return [];
    return candidates.length === 0
      ? ofAbsent({ cluster: watch.cluster, start: begun }, condition, before.length > 0, known)
      : ofFields(
          condition,
          candidates.toSorted((a, b) => createdAt(b) - createdAt(a)),
          before,
        );
  });
}

function ofAbsent({ cluster, start }: Span, condition: Condition, wasThere: boolean, known: string): Part[] {
  const { objects, pods, namespace = 'default' } = condition;
  const [kind = '', name] = (objects ?? `Pod/${pods}`).split('/');
  if (name === undefined || pods?.includes('=')) return [];
  const old = new Set(objectsOf(start, kind, { namespace: '*' }).map(({ metadata }) => metadata.uid));
  const made = objectsOf(cluster, kind, { namespace: '*' })
    .map(({ metadata }) => metadata)
    .filter(({ uid, ownerReferences, deletionTimestamp }) => !old.has(uid) && !ownerReferences && !deletionTimestamp);
  const elsewhere = made.find((one) => one.name === name && (one.namespace ?? namespace) !== namespace);
  const misnamed = made.find((one) => !wasThere && !mentions(known, one.name) && one.name !== 'kube-root-ca.crt');
  const own = { isLost: false, isOwn: true };
  if (elsewhere) return [{ ...own, shortfall: { why: 'elsewhere', kind, name, found: elsewhere.namespace } }];
  if (misnamed) return [{ ...own, shortfall: { why: 'misnamed', kind, name: misnamed.name } }];
  return [{ shortfall: { why: 'missing', kind, name }, isLost: wasThere, isOwn: false }];
}

/** The fields that none of the candidates, which are the newest first, has right. */
function ofFields(
  { where = {} }: Condition,
  candidates: readonly KubernetesObject[],
  before: readonly KubernetesObject[],
): Part[] {
  const has = (object: unknown, path: string): boolean => hasFields(object, { [path]: where[path] ?? '' });
  const failing = Object.keys(where).filter(
    (path) => !path.endsWith('*.*') && !candidates.some((one) => has(one, path)),
  );
  return failing.map((path): Part => {
    const valueIn = (object: unknown): string => JSON.stringify(valuesAt(object, path.split('.')));
    const changed = candidates.find((one) => before.every((old) => valueIn(old) !== valueIn(one)));
    const object = changed ?? (candidates[0] as KubernetesObject);
    const values = valuesAt(object, path.split('.'));
    return {
      shortfall: ofField(object, path, values),
      isLost: before.some((one) => has(one, path)),
      isOwn: changed !== undefined && values.length > 0 && !path.startsWith('status.'),
    };
  });
}

function ofField({ kind, metadata: { name } }: KubernetesObject, path: string, values: readonly unknown[]): Shortfall {
  const text = values.join(', ');
  const isPlain = values.every((value) => typeof value !== 'object') && /^[^\n`]+$/.test(text);
  const found = isPlain && text.length <= MOST_CHARACTERS ? text : undefined;
  const [basic] = BASICS.find(([, pattern]) => pattern.test(path)) ?? [];
  if (basic === 'ready') return { why: basic, kind, name, found: found ?? '0' };
  if (basic === 'volumes' || (basic && found)) return { why: basic, kind, name, found };
  const field = fieldWordsOf(path).replaceAll(' ', '.') || path;
  return { why: values.length === 0 ? 'unset' : 'field', kind, name, field, found };
}
