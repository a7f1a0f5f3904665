/** A change that only concerns new pods shows nothing by itself, so a further copy loses a pod of each app. */

import { topicOf } from '../../../model/answers/traits.ts';
import type { Event, Pod } from '../../../model/api/generated/types.ts';
import { controllerOf } from '../../../model/api/object.ts';
import { isSystemKey, keyOf } from '../../../model/objects/keys.ts';
import { traitsOf } from '../../../model/objects/kinds.ts';
import type { Clause } from '../../../model/protocol/answer.ts';
import type { AnswerFacts } from '../../../words/facts.ts';
import { perform } from '../../inputs/acts/acts.ts';
import { clauseOf, isLive, nodeOf, type Phase } from './phase.ts';
import { Recording } from './recording.ts';

/** These decide whether a pod is admitted, and where it may run. */
const OF_NEW_PODS =
  /^(Node|Namespace|ResourceQuota|LimitRange|RuntimeClass|PriorityClass|ServiceAccount)$|^(Validating|Mutating)/;
/** A controller that was refused only while the old pod still counted has tried again by then. */
const REPLACED_MS = 30_000;

/** A replacement is refused, stays Pending, or gets a resource that its predecessor lacks. */
type Fate = 'refused' | 'pending' | AnswerFacts['defaults-apply'] | undefined;

export function* replacementsOf(
  whole: Phase,
  unchanged: Recording,
  told: readonly Clause[],
): Generator<void, Clause[]> {
  const { to } = whole;
  const changes = whole.writes.filter(({ isByUser, object }) => isByUser && OF_NEW_PODS.test(object.kind));
  if (changes.length === 0 || to.lacking('controllers') || to.lacking('scheduling')) return [];
  // What has really happened to pods since then says more.
  const since = changes.at(-1)?.at ?? 0;
  const saysMore = ({ fact, at }: Clause): boolean =>
    topicOf(fact) === 'pods' || (topicOf(fact) === 'rollouts' && at >= since);
  if (told.some(saysMore)) return [];
  const isOnChangedNode = (pod: Pod): boolean => changes.some(({ key }) => key === keyOf('Node', '', nodeOf(pod)));
  const apps = whole.apps.filter(({ key, object }) => !isSystemKey(key) && traitsOf(object.kind).pods === 'replicas');
  const tried = apps.flatMap((app) => {
    const pods = app.after.filter((pod) => isLive(pod) && to.runs(pod));
    const pod = pods.find(isOnChangedNode) ?? pods[0];
    return pod === undefined ? [] : { app, pod };
  });
  const pods = tried.map(({ pod }) => pod);
  const fates = pods.length === 0 ? [] : yield* fatesOf(whole.recording, pods);
  if (!fates.some(Boolean)) return [];
  // After a rollout, the cluster without the change has other pods.
  const anyway = yield* fatesOf(
    unchanged,
    tried.map(({ app, pod }) => unchanged.end.same(pod) ?? app.before.find(isLive) ?? pod),
  );
  const failing = tried.flatMap((one, i) => (fates[i] && !anyway[i] ? { ...one, fate: fates[i] } : []));
  const first = failing.find(({ fate }) => typeof fate === 'string') ?? failing[0];
  if (first === undefined) return [];
  const { app, pod, fate } = first;
  if (typeof fate === 'object') return [clauseOf({ say: 'defaults-apply', ...fate }, 'decisive', changes, [app.key])];
  const isOfAll = fate === 'refused' && failing.filter((one) => one.fate === fate).length === whole.apps.length;
  const whose = app.object.kind === 'StatefulSet' ? { pod: pod.metadata.name } : { app: app.name };
  const fact = { say: 'replacement-fails', isRefused: fate === 'refused', ...(!isOfAll && whose) } as const;
  return [clauseOf(fact, 'decisive', changes, [app.key])];
}

/** What becomes of the replacements for these pods, if they are deleted at the end of a recording. */
function* fatesOf({ copy: original, end }: Recording, pods: readonly Pod[]): Generator<void, Fate[]> {
  const copy = original.fork();
  yield;
  copy.stopAsking();
  for (const { metadata } of pods) {
    const ref = { apiVersion: 'v1', kind: 'Pod', namespace: metadata.namespace, name: metadata.name };
    perform(copy, { act: 'delete', ref, gracePeriodSeconds: 0 });
  }
  yield* new Recording(copy, end).pass(copy.now + REPLACED_MS);
  return pods.map((old): Fate => {
    const owner = controllerOf(old)?.uid;
    const made = (copy.list('Pod') as Pod[]).find((pod) => controllerOf(pod)?.uid === owner && !end.same(pod));
    if (made !== undefined) return nodeOf(made) === '' ? 'pending' : defaultIn(made, old);
    const isRefusal = ({ reason, involvedObject }: Event): boolean =>
      reason === 'FailedCreate' && involvedObject.uid === owner;
    return (copy.list('Event') as Event[]).some(isRefusal) ? 'refused' : undefined;
  });
}

function defaultIn(made: Pod, old: Pod): Fate {
  const valuesOf = ({ spec }: Pod): AnswerFacts['defaults-apply'][] =>
    spec.containers.flatMap(({ resources }) =>
      (['limits', 'requests'] as const).flatMap((kind) =>
        Object.entries(resources?.[kind] ?? {}).map(([name, value]) => ({
          field: `${kind}.${name}`,
          value: `${value}`,
        })),
      ),
    );
  const known = valuesOf(old);
  return valuesOf(made).find(({ field, value }) => !known.some((one) => one.field === field && one.value === value));
}
