/** What a change leaves as it is. */
import type { Pod } from '../../../model/api/generated/types.ts';
import { controllerOf } from '../../../model/api/object.ts';
import { groupBy } from '../../../model/lists.ts';
import { isSystemKey } from '../../../model/objects/keys.ts';
import { traitsOf } from '../../../model/objects/kinds.ts';
import type { Clause } from '../../../model/protocol/answer.ts';
import { nameOf } from '../diagnosis/cause.ts';
import { outagesOf } from './infrastructure.ts';
import { hasRunOn } from './look.ts';
import { namedOf } from './objects.ts';
import { clauseOf, isLive, type Phase } from './phase.ts';

/** What can be said of a change that has made no difference. */
export function samenessOf(whole: Phase): Clause[] {
  const writes = whole.writes.filter(({ isByUser, after }) => isByUser && after && whole.to.same(after));
  const [first] = writes;
  if (first === undefined) return fleetingPodsOf(whole);
  const count = groupBy(writes, ({ key }) => key).size;
  const how = first.before ? 'changed' : 'created';
  const stored = clauseOf(
    { say: 'only-stored', ...namedOf(first.object), count, how },
    'decisive',
    [first],
    [first.key],
  );
  // A component that was down before may be why nothing follows.
  return [stored, ...outagesOf(whole)];
}

/** Pods that a person has created and deleted again, as `kubectl run --rm` does. */
function fleetingPodsOf(whole: Phase): Clause[] {
  const writes = whole.writesOf<Pod>('Pod');
  const made = writes.filter(({ isByUser, before, object }) => isByUser && !before && !controllerOf(object));
  const removals = writes.filter(({ after, key }) => !after && made.some((one) => one.key === key));
  const [first] = removals;
  if (first === undefined) return [];
  const keys = [...new Set(removals.map(({ key }) => key))];
  const fact = {
    say: 'pods-lost',
    count: keys.length,
    apps: keys.map(nameOf),
    end: 'deleted',
    isBare: true,
    afterMs: whole.delayOf(first),
  } as const;
  return [clauseOf(fact, 'decisive', removals, keys)];
}

/** That all pods run on is said only together with a change after which a reader would doubt it. */
export function withPodsUntouched({ from, to, apps }: Phase, clauses: readonly Clause[]): readonly Clause[] {
  const own = apps.filter(
    ({ key, object }) =>
      !isSystemKey(key) && object.kind !== 'CronJob' && traitsOf(object.kind).pods !== 'to-completion',
  );
  const pods = own.flatMap(({ before }) => before.filter((pod) => isLive(pod) && from.runs(pod)));
  const isUntouched = (pod: Pod): boolean => {
    const now = to.same(pod);
    return now !== undefined && isLive(now) && hasRunOn(pod, from, to);
  };
  if (pods.length === 0 || !pods.every(isUntouched)) return clauses;
  return clauses.map((clause): Clause => {
    const { fact } = clause;
    switch (fact.say) {
      case 'object-stays-gone':
        return fact.kind === 'Service' ? { ...clause, fact: { ...fact, runsOn: true } } : clause;
      case 'only-stored':
      case 'api-down':
      case 'control-missing':
      case 'replacement-fails':
        return { ...clause, fact: { ...fact, runsOn: true } };
      default:
        return clause;
    }
  });
}
