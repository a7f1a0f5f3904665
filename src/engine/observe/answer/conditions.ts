/** What must be so for each kind of clause to be true. An answer says nothing that has not passed this table. */
import type {
  ConfigMap,
  Deployment,
  NetworkPolicy,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  Service,
} from '../../../model/api/generated/types.ts';
import { controllerOf } from '../../../model/api/object.ts';
import { keyIn, keyOf, splitKey } from '../../../model/objects/keys.ts';
import type { Clause } from '../../../model/protocol/answer.ts';
import type { AnswerFact, AnswerFacts } from '../../../words/facts.ts';
import type { Write } from '../happenings/happening.ts';
import { isolates, TYPES_OF } from './configuration.ts';
import { isClosed } from './infrastructure.ts';
import { hasRunOn, type Look } from './look.ts';
import { isPermitted } from './permissions.ts';
import { claimKeysOf, disruptionOf, isLive, nodeOf, type Phase, revisionOf } from './phase.ts';
import { endpointsOf } from './services.ts';

/** A clause, the phase of which it was said, and the moment at which it is checked. */
interface Check extends Pick<Clause, 'objects' | 'at'> {
  readonly phase: Phase;
  readonly look: Look;
}

interface Condition<Fact> {
  holds(fact: Fact, check: Check): boolean;
  /** Versions that claim less, for when the fact itself does not hold. */
  weaker?(fact: Fact): Fact[];
  /** It speaks of all the time to come, so it cannot be true only "at first". */
  readonly isFinal?: true;
}

/**
 * The clause as it is true at the end of the recording: unchanged, in a weaker version, or marked as passing if it held
 * only at the end of its own phase. The list is empty if none of these is true.
 */
export function truthOf(clause: Clause, phase: Phase): Clause[] {
  const { fact, objects, at } = clause;
  const { holds, weaker, isFinal } = CONDITIONS[fact.say] as Condition<AnswerFact>;
  const versions = [fact, ...(weaker?.(fact) ?? [])];
  const trueAt = (look: Look): AnswerFact | undefined =>
    versions.find((version) => holds(version, { objects, at, phase, look }));
  const lasting = trueAt(phase.recording.end);
  if (lasting !== undefined) return [{ ...clause, fact: lasting }];
  const passing = isFinal ? undefined : trueAt(phase.to);
  return passing === undefined ? [] : [{ ...clause, fact: passing, isPassing: true }];
}

/** It tells of recorded writes or messages, and claims nothing about the time after them. */
const HAPPENED = { holds: (): boolean => true };
/** It is read from the cluster anew at the end of every phase, and comes with the last phase in which it was so. */
const OBSERVED = { holds: (_: unknown, { look, phase }: Check): boolean => look === phase.to };
/** It is read from the whole recording, after the last step. */
const OF_WHOLE_RUN = { holds: (_: unknown, { phase }: Check): boolean => phase.isLast, isFinal: true } as const;
const WHILE_API_WORKS = { holds: (_: unknown, { look }: Check): boolean => !look.hasStopped('writes') };
const WHILE_PODS_RUN = { holds: (_: unknown, check: Check): boolean => runOn(podsOf(check), check) };
/** Pods whose configuration has been put back have no old values. */
const WHILE_OUTDATED = {
  holds: (_: unknown, check: Check): boolean => runOn(podsOf(check), check) && hasOtherData(check),
};

const CONDITIONS: { readonly [Say in keyof AnswerFacts]: Condition<AnswerFacts[Say]> } = {
  // The steps themselves.
  'step-refused': HAPPENED,
  'step-hangs': OF_WHOLE_RUN,
  'eviction-refused': WHILE_PODS_RUN,
  'nothing-changes': OF_WHOLE_RUN,
  'too-large': OF_WHOLE_RUN,
  'only-stored': HAPPENED,
  repaired: OF_WHOLE_RUN,
  'problem-arises': OF_WHOLE_RUN,

  // The control plane.
  'api-down': OBSERVED,
  'api-back': WHILE_API_WORKS,
  'data-lost': HAPPENED,
  'cluster-replaced': HAPPENED,
  'control-missing': OBSERVED,
  'control-unsteady': OBSERVED,
  'component-restarted': HAPPENED,
  'leader-changed': HAPPENED,
  'quorum-kept': WHILE_API_WORKS,
  'others-carry-on': {
    holds: ({ who }, { look }) =>
      who === 'apiserver'
        ? !look.hasStopped('writes')
        : !look.lacking(who === 'scheduler' ? 'scheduling' : 'controllers'),
  },

  // Nodes.
  'node-not-ready': HAPPENED,
  'node-seems-ready': OBSERVED,
  'node-ready': { holds: (_, check) => areNodesReady(check) },
  'node-closed': {
    holds: ({ pods, isCordoned }, check) =>
      objectsOf<Node>(check).every((node) => node !== undefined && isClosed(node)) &&
      (pods === 0 || runOn(podsOf(check), check)) &&
      // A DaemonSet's pod is placed on a cordoned node too.
      !(isCordoned && placementsOf(check).length > 0),
    weaker: (fact) => [
      { ...fact, pods: 0 },
      { ...fact, isCordoned: false },
      { ...fact, pods: 0, isCordoned: false },
    ],
  },
  'node-not-registered': {
    holds: ({ node }, { look }) => !look.objects.has(keyOf('Node', '', node)) && look.processes.has(`kubelet@${node}`),
  },
  'no-pod-moves': {
    holds: ({ isBack }, check) => {
      const placed = placementsOf(check).filter(({ object }) => !isDaemon(object));
      // A pod that was waiting for a node has not moved, but one that a later step brings there may seem to.
      return placed.every(({ delivered }) => !isBack && delivered <= check.phase.to.delivered);
    },
    isFinal: true,
  },
  'eviction-averted': {
    holds: (_, check) =>
      areNodesReady(check) &&
      !podWritesOf(check).some(({ object }) => disruptionOf(object) === 'DeletionByTaintManager'),
    isFinal: true,
  },
  'absence-unnoticed': {
    holds: (_, check) =>
      areNodesReady(check) &&
      !podWritesOf(check).some(
        ({ object }) => disruptionOf(object) && check.objects.includes(keyOf('Node', '', nodeOf(object))),
      ),
    isFinal: true,
  },
  'daemons-stay': { holds: (_, check) => runOn(podsOf(check).filter(isDaemon), check) },

  // What happens to pods.
  'pods-replaced': HAPPENED,
  'pods-added': HAPPENED,
  'pods-removed': { holds: ({ left }, check) => podsOf(check, check.look).length === left },
  'pods-lost': { holds: ({ isBare }, check) => !isBare || podsOf(check, check.look).length === 0 },
  'pods-released': {
    holds: (_, check) =>
      check.objects.slice(1).every((key) => {
        const pod = check.phase.to.objects.get(key) as Pod | undefined;
        const now = pod && check.look.same(pod);
        return now !== undefined && isLive(now) && !controllerOf(now) && check.look.runs(now);
      }),
  },
  'pods-adopted': HAPPENED,
  'pods-placed': HAPPENED,
  'pods-cleared': HAPPENED,
  'pods-recover': HAPPENED,
  'containers-restarted': {
    holds: ({ isOwned }, check) => !isOwned || runOn(podsOf(check), check),
    weaker: ({ isOwned: _, ...fact }) => [fact],
  },
  'image-cached': HAPPENED,
  'rollout-done': HAPPENED,
  'rollout-delayed': HAPPENED,
  'rollout-partial': {
    holds: (_, check) => {
      const revisionsAt = (look: Look): string => `${podsOf(check, look).map(revisionOf).sort()}`;
      return revisionsAt(check.look) === revisionsAt(check.phase.to);
    },
  },
  'scratch-lost': HAPPENED,
  'rollout-undone': {
    holds: ({ count }, check) =>
      podsOf(check).filter((pod) => hasRunOn(pod, firstLookWith(pod, check), check.phase.to)).length >= count,
  },
  'rollout-withheld': WHILE_PODS_RUN,
  'replicas-set': HAPPENED,
  'autoscaler-idle': { holds: (_, check) => objectsOf<Deployment>(check)[0]?.spec.replicas === 0 },
  'budget-bypassed': HAPPENED,
  'replacement-fails': OF_WHOLE_RUN,
  'defaults-apply': OF_WHOLE_RUN,
  'job-over': HAPPENED,
  'jobs-started': OF_WHOLE_RUN,
  'jobs-replaced': OF_WHOLE_RUN,

  // What stays wrong with pods.
  'pods-pending': OBSERVED,
  'pods-failing': OBSERVED,
  'pods-unready': OBSERVED,
  'pods-terminating': OBSERVED,
  'pods-missing': OBSERVED,
  'pods-stranded': OBSERVED,
  'rollout-stalls': OBSERVED,
  'rollout-held': OBSERVED,
  'deadline-exceeded': HAPPENED,
  'containers-run-on': {
    holds: (fact, check) => {
      const cutOff = podsOf(check).filter((pod) => !check.phase.to.isNodeReady(nodeOf(pod)));
      return OBSERVED.holds(fact, check) || (!fact.isDeleted && cutOff.length >= fact.count && runOn(cutOff, check));
    },
  },
  'containers-down': OBSERVED,

  // Other objects.
  'object-recreated': HAPPENED,
  'object-reverted': HAPPENED,
  'object-stays-gone': {
    holds: ({ without }, check) =>
      objectsOf(check).every((one) => one === undefined) && (!without || check.look.lacking('controllers') === without),
    isFinal: true,
  },
  'object-lingers': { holds: (_, check) => objectsOf(check).every((one) => one?.metadata.deletionTimestamp) },
  'dependents-deleted': HAPPENED,
  'dependents-orphaned': {
    holds: ({ without, isUnowned }, check) =>
      runOn(podsOf(check), check) &&
      (!without || check.look.lacking('controllers') === without) &&
      (!isUnowned || objectsOf(check).every((pod) => pod && !controllerOf(pod))),
  },
  'claims-kept': {
    holds: (_, { objects, phase, look }) =>
      objects.every((key) => {
        const claim = phase.to.objects.get(key);
        const now = claim && look.same(claim);
        return now !== undefined && !now.metadata.deletionTimestamp;
      }),
  },
  'volume-bound': HAPPENED,
  'volume-ended': {
    holds: ({ isDeleted }, check) => isDeleted || objectsOf<PersistentVolume>(check)[0]?.status?.phase === 'Released',
  },
  'claim-waits': {
    holds: (_, check) =>
      objectsOf<PersistentVolumeClaim>(check)[0]?.status?.phase === 'Pending' &&
      !check.look.list<Pod>('Pod').some((pod) => claimKeysOf(pod).some((key) => check.objects.includes(key))),
  },
  'environment-kept': WHILE_OUTDATED,
  'files-updated': HAPPENED,
  'files-kept': WHILE_OUTDATED,
  'needed-at-start': { holds: (_, check) => runOn(podsOf(check), check) && objectsOf(check)[1] === undefined },
  'pods-isolated': {
    holds: ({ direction, allowsNothing, policy: name }, check) =>
      areSomePods(check, (pod, policies) =>
        TYPES_OF[direction].every((type) => {
          const [only, other] = policies.filter((policy) => isolates(policy, pod, type));
          const rules = (type === 'Ingress' ? only?.spec?.ingress : only?.spec?.egress) ?? [];
          return only?.metadata.name === name && other === undefined && !(allowsNothing && rules.length > 0);
        }),
      ),
  },
  'policy-adds': {
    holds: ({ policy: name }, check) =>
      podsOf(check, check.look).every((pod) => {
        const policies = check.look.list<NetworkPolicy>('NetworkPolicy');
        return TYPES_OF.both.every((type) => {
          const names = policies.flatMap((policy) => (isolates(policy, pod, type) ? policy.metadata.name : []));
          return names.length !== 1 || names[0] !== name;
        });
      }),
  },
  'isolation-left': {
    holds: ({ opened }, check) =>
      areSomePods(check, (pod, policies) => {
        const types = TYPES_OF[opened ?? 'both'];
        return policies.some((policy) => types.some((type) => isolates(policy, pod, type))) === (opened === undefined);
      }),
  },
  'permission-changed': {
    holds: (fact, { look }) => fact.verbs.every((verb) => isPermitted(look, fact, verb) === fact.isAllowed),
  },

  // Services.
  'endpoints-changed': {
    holds: ({ to, left, joined }, { look, objects: [key = ''] }) =>
      (to > 0 && left + joined > 0) || (look.objects.has(key) && endpointsOf(look, key).length === to),
  },
  'services-ready': { holds: (_, { look, objects }) => objects.every((key) => endpointsOf(look, key).length > 0) },
  'endpoints-unmanaged': { holds: (_, check) => objectsOf<Service>(check).every((one) => one && !one.spec?.selector) },
  'endpoints-stale': OBSERVED,
  'rules-stale': OBSERVED,
  'rules-kept': OBSERVED,
  'address-given': {
    holds: ({ address }, check) => {
      const [service] = objectsOf<Service>(check);
      const [{ ip, hostname } = {}] = service?.status?.loadBalancer?.ingress ?? [];
      return service?.spec?.type === 'LoadBalancer' && (ip ?? hostname) === address;
    },
  },
  'address-changed': HAPPENED,
  'names-fail': OBSERVED,

  // The users.
  'no-request-fails': OF_WHOLE_RUN,
  'requests-failed': OF_WHOLE_RUN,
  'requests-keep-failing': OF_WHOLE_RUN,
  'requests-served-again': OF_WHOLE_RUN,

  reason: OBSERVED,
};

const objectsOf = <T extends Write['object']>({ objects, look }: Check): (T | undefined)[] =>
  objects.map((key) => look.objects.get(key) as T | undefined);

const areNodesReady = ({ objects, look }: Check): boolean =>
  objects.every((key) => look.isNodeReady(splitKey(key).name));

const isDaemon = (pod: Pod): boolean => controllerOf(pod)?.kind === 'DaemonSet';

/** The live pods that a clause names, or whose app or node it names. By default they are those at the end of its phase. */
function podsOf({ objects, phase }: Check, look: Look = phase.to): Pod[] {
  const keysOf = (pod: Pod): string[] => [keyIn(pod), keyIn(phase.workloadOf(pod)), keyOf('Node', '', nodeOf(pod))];
  return look.list<Pod>('Pod').filter((pod) => isLive(pod) && keysOf(pod).some((key) => objects.includes(key)));
}

/** Whether these pods are still there, and none that ran at the end of the phase has stopped since. */
const runOn = (pods: readonly Pod[], { phase, look }: Check): boolean =>
  pods.every((pod) => {
    const now = look.same(pod);
    return now !== undefined && isLive(now) && (!phase.to.runs(pod) || hasRunOn(pod, phase.to, look));
  });

const firstLookWith = (pod: Pod, { phase }: Check): Look =>
  phase.recording.looks.find((look) => look.runs(pod)) ?? phase.to;

const podWritesOf = ({ phase, look }: Check): Write<Pod>[] =>
  phase.recording.writes.filter(
    ({ object, delivered }) => object.kind === 'Pod' && delivered <= look.delivered,
  ) as Write<Pod>[];

/** The writes that have put a pod on one of the clause's nodes since it came true. */
const placementsOf = (check: Check): Write<Pod>[] =>
  podWritesOf(check).filter(
    ({ object, before, at }) =>
      at > check.at && !before?.spec.nodeName && check.objects.includes(keyOf('Node', '', nodeOf(object))),
  );

/** Whether the clause's ConfigMap or Secret differs from what it was when a pod of the clause was first seen running. */
function hasOtherData(check: Check): boolean {
  const dataAt = (look: Look): Readonly<Record<string, string>> =>
    (look.objects.get(check.objects[1] ?? '') as ConfigMap | undefined)?.data ?? {};
  const now = dataAt(check.look);
  return podsOf(check).some((pod) => {
    const then = dataAt(firstLookWith(pod, check));
    return Object.keys({ ...then, ...now }).some((key) => then[key] !== now[key]);
  });
}

const areSomePods = (check: Check, test: (pod: Pod, policies: readonly NetworkPolicy[]) => boolean): boolean =>
  podsOf(check, check.look).some((pod) => test(pod, check.look.list<NetworkPolicy>('NetworkPolicy')));
