/** What a student's cluster has of each thing that a task asks for. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import type { Condition, Conditions } from '../../model/steps/conditions.ts';
import { inEffect, objectsOf, podsOf } from '../../runs/steps/counting.ts';
import { hasFields, valuesAt } from '../../runs/steps/fields.ts';
import { TEST_REQUESTS } from '../../runs/steps/probes.ts';
import type { Watch } from '../../runs/steps/watch.ts';
import type { Check } from '../format/calls.ts';
import type { FailedAttempt } from '../format/tasks.ts';
import { podsOfWorkload, WORKLOADS } from '../review/wrong-work.ts';
import { causeOf } from './causes.ts';

const MOST_LISTED = 4;
const MOST_CHARACTERS = 80;

const listOf = (texts: readonly string[]): string | undefined =>
  [...texts.slice(0, MOST_LISTED), ...(texts.length > MOST_LISTED ? ['…'] : [])].join(', ') || undefined;

const textAt = (object: unknown, path: string): string | undefined =>
  listOf(
    valuesAt(object, path.split('.')).map((value) =>
      (typeof value === 'object' ? JSON.stringify(value) : String(value)).slice(0, MOST_CHARACTERS),
    ),
  );

/** One check for each condition, or for each of its fields if it is about one object that exists. */
export function checksOf(watch: Watch, conditions: Conditions, failure?: FailedAttempt): Check[] {
  if (failure !== undefined) {
    const others = [conditions].flat().filter(({ stoppedApps }) => !stoppedApps || failure.why !== 'stopped');
    return [{ condition: {}, wanted: 1, count: 0, isMet: false, failure }, ...checksOf(watch, others)];
  }
  const { cluster } = watch;
  watch.retryMs = 0;
  return [conditions].flat().flatMap((condition): Check[] => {
    const { objects, namespace, where = {}, count, seconds, reaches, connects } = condition;
    const wanted = seconds ?? count ?? ((reaches ?? connects) ? TEST_REQUESTS : '1..');
    const [named] = objects?.includes('/') && count === undefined ? objectsOf(cluster, objects, { namespace }) : [];
    const seen = named && condition.strict ? inEffect(cluster, named, watch.earlier) : named;
    if (named !== undefined && Object.keys(where).length > 0)
      return Object.entries(where).map(([field, test]) => {
        const isMet = hasFields(seen, { [field]: test });
        const lacksPods = !isMet && field.startsWith('status.') && WORKLOADS.includes(named.kind);
        const cause = lacksPods ? causeOf(cluster, watch.start, { ...podsOfWorkload(named), are: 'ready' }) : undefined;
        return { condition, field, wanted, isMet, count: Number(isMet), instead: textAt(seen, field), cause };
      });
    const isMet = watch.holds(condition);
    const check = { condition, wanted, isMet, count: watch.count(condition) };
    if (isMet) return [check];
    const instead = condition.are === 'old' || condition.are === 'new' ? undefined : insteadOf(cluster, condition);
    return [{ ...check, instead, cause: causeOf(cluster, watch.start, condition) }];
  });
}

/** The pods or objects that come near a condition, in kubectl's words. */
function insteadOf(
  cluster: SimulatedCluster,
  { pods, objects, namespace, where = {}, node, are, count }: Condition,
): string | undefined {
  const withFields = (object: unknown): string[] => Object.keys(where).map((path) => textAt(object, path) ?? '<none>');
  if (pods !== undefined) {
    // Where there should be none, only those that are in the way matter.
    if (count === 0)
      return listOf(podsOf(cluster, pods, { namespace, where, node, are }).map(({ metadata }) => metadata.name));
    const near = podsOf(cluster, pods, { namespace });
    const lines = near.map((pod) => {
      const details = [statusOf(pod), ...(node ? [pod.spec?.nodeName ?? []].flat() : []), ...withFields(pod)];
      return `${pod.metadata.name} (${details.join(', ')})`;
    });
    return listOf(lines);
  }
  if (objects === undefined) return undefined;
  const [kind = '', name] = objects.split('/');
  const all = objectsOf(cluster, kind, { namespace });
  if (name === undefined)
    return listOf(all.map((one) => [one.metadata.name, ...withFields(one).map((text) => `(${text})`)].join(' ')));
  const exists = all.some(({ metadata }) => metadata.name === name);
  return exists ? undefined : listOf(all.map(({ metadata }) => `${kind}/${metadata.name}`));
}

function statusOf({ status }: Pod): string {
  if (status?.conditions?.some((one) => one.type === 'Ready' && one.status === 'True')) return 'Ready';
  const waiting = status?.containerStatuses?.find(({ state }) => state?.waiting)?.state?.waiting?.reason;
  return waiting ?? (status?.phase === 'Running' ? 'NotReady' : (status?.phase ?? 'Pending'));
}
