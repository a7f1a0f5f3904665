// @module-tag slow

/** No clause of an answer contradicts a cluster in which the change is really made. This does not use conditions.ts. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { isReady } from '../../../model/api/conditions.ts';
import type { EndpointSlice, Node, Pod } from '../../../model/api/generated/types.ts';
import { keyIn, splitKey } from '../../../model/objects/keys.ts';
import { unservedOf } from '../../../model/traffic/tallies.ts';
import { type Clause, perform, type SimulatedCluster } from '../../index.ts';
import { bySuite, SEED } from '../../testing/effort.ts';
import { prepared, type Step } from './test-clusters.ts';
import { QUESTIONS } from './test-questions.ts';

/** Any of these can follow any other, because they are about the same app. */
const STEPS = QUESTIONS.filter(({ on }) => on === 'web' || on === 'shop')
  .flatMap(({ steps }) => steps)
  .filter((step) => !/sleep|drain|forMs/.test(JSON.stringify(step)));

const fault = (kind: string, target: string, more = {}): Step => ({ act: 'inject', fault: { kind, target, ...more } });
const stop = (component: string): Step => fault('component-crash', `${component}@kind-control-plane`, { stay: true });
const HEAL: Step = { act: 'heal' };

/** A step, and the one that undoes it. */
const UNDONE: readonly (readonly [Step, Step])[] = [
  [fault('node-power-off', '$NODE'), HEAL],
  [fault('kubelet-stop', '$NODE'), HEAL],
  [fault('partition', '$NODE', { to: 'kind-control-plane' }), HEAL],
  [stop('scheduler'), HEAL],
  [stop('controller-manager'), HEAL],
  [stop('apiserver'), HEAL],
  ['kubectl cordon $NODE', 'kubectl uncordon $NODE'],
  ['kubectl taint node $NODE a=b:NoExecute', 'kubectl taint node $NODE a-'],
  ['kubectl scale deployment web --replicas=0', 'kubectl scale deployment web --replicas=3'],
  ['kubectl label pod $POD app=debug --overwrite', 'kubectl label pod $POD app=web --overwrite'],
  ['kubectl set selector service web app=wbe', 'kubectl set selector service web app=web'],
  ['kubectl delete service web', 'kubectl expose deployment web --port=80 --type=NodePort'],
  ['kubectl set image deployment/web app=nginx:no-such-tag', 'kubectl rollout undo deployment/web'],
  ['kubectl rollout pause deployment/web', 'kubectl rollout resume deployment/web'],
];

const anyStep = fc.constantFrom(...STEPS);
/** At once, before a node's silence is noticed, after that, and after its pods are evicted. */
const anyPause = fc.constantFrom(1, 20, 100, 420).map((seconds): Step => `sleep ${seconds}`);
const anySituation: fc.Arbitrary<Step[]> = fc.oneof(
  fc.tuple(anyStep),
  fc.tuple(anyStep, anyPause, anyStep),
  fc.tuple(fc.constantFrom(...UNDONE), anyPause).map(([[done, undone], pause]) => [done, pause, undone]),
  fc
    .tuple(fc.constantFrom(...UNDONE), anyStep, anyPause)
    .map(([[done, undone], step, pause]) => [done, 'sleep 1', step, pause, undone]),
);

const podsIn = (cluster: SimulatedCluster): Pod[] => cluster.list('Pod', 'default') as Pod[];
const isLive = ({ metadata }: Pod): boolean => metadata.deletionTimestamp === undefined;
const objectIn = (cluster: SimulatedCluster, key = '') => {
  const { kind, namespace, name } = splitKey(key);
  return cluster.get(kind, namespace, name);
};

/** These tell of an event, so they need to have been true only once. */
const EVENTS = /^(pods-added|pods-replaced|node-not-ready|object-recreated)$/;

/** Undefined for a kind of clause that this test does not check. */
function holds({ fact, objects }: Clause, before: SimulatedCluster, after: SimulatedCluster): boolean | undefined {
  const pods = podsIn(after);
  const oldOf = ({ metadata }: Pod): Pod | undefined => podsIn(before).find((old) => old.metadata.uid === metadata.uid);
  const failed = unservedOf(after.shownTotal()) - unservedOf(before.shownTotal());
  const isOfApp = !objects[0]?.includes('/kube-system/');
  const node = objectIn(after, objects[0]) as Node | undefined;
  const isApiUp = (): boolean => after.fork().run('kubectl create configmap probe').status === 0;
  const haveRunOn = podsIn(before).every((old) => !isLive(old) || !isReady(old) || objectIn(after, keyIn(old)));
  if ('runsOn' in fact && !haveRunOn) return false;
  switch (fact.say) {
    case 'no-request-fails':
      return failed === 0;
    case 'requests-failed':
      return failed === fact.count;
    case 'requests-keep-failing':
      return (after.users()[0]?.served?.percent ?? 0) < 100 || failed > 0;
    case 'repaired':
      return after.diagnosis().findings.length < before.diagnosis().findings.length;
    case 'pods-added':
    case 'pods-replaced':
      return !isOfApp || pods.filter((pod) => !oldOf(pod)).length >= fact.count;
    case 'pods-pending':
      return !isOfApp || pods.filter((pod) => pod.spec.nodeName === undefined).length >= fact.count;
    case 'pods-terminating':
      return !isOfApp || pods.filter((pod) => !isLive(pod)).length >= fact.count;
    case 'pods-released':
      return pods.filter((pod) => isLive(pod) && !pod.metadata.ownerReferences?.length).length >= fact.count;
    case 'dependents-orphaned':
      return pods.filter(isLive).length >= fact.pods;
    case 'rollout-stalls':
      return pods.filter(isReady).length >= fact.oldReady && !pods.every(isReady);
    case 'pods-unready': {
      const slices = after.list('EndpointSlice', 'default') as EndpointSlice[];
      const listed = slices.flatMap(({ endpoints }) => endpoints ?? []).filter(({ conditions }) => conditions?.ready);
      const isListed = (pod: Pod): boolean => listed.some(({ targetRef }) => targetRef?.uid === pod.metadata.uid);
      return pods.some((pod) => !isReady(pod) && (!fact.leavesService || !isListed(pod)));
    }
    case 'rollout-held':
      return pods.some((pod) => pod.spec.nodeName === fact.node && !(isLive(pod) && isReady(pod)));
    case 'no-pod-moves':
      // The replacement of a pod that was lost elsewhere may come there, but then nothing is said of moving back.
      return !pods.some(
        (pod) => isLive(pod) && pod.spec.nodeName === fact.node && (fact.isBack || oldOf(pod)?.spec.nodeName),
      );
    case 'node-not-ready':
      return node !== undefined && !isReady(node);
    case 'node-ready':
    case 'eviction-averted':
    case 'absence-unnoticed':
      return node !== undefined && isReady(node);
    case 'node-closed':
      return node?.spec?.unschedulable === true || (node?.spec?.taints ?? []).length > 0;
    case 'node-not-registered':
    case 'object-stays-gone':
      return objectIn(after, objects[0]) === undefined;
    case 'object-recreated':
      return objectIn(after, objects[0]) !== undefined;
    case 'api-down':
      return !isApiUp();
    case 'api-back':
      return isApiUp();
    case 'reason':
      return after.diagnosis().findings.length > 0 || failed > 0;
    default:
      return undefined;
  }
}

/** Takes the steps for real. The result has the cluster as it was before each later step, and at the end. */
function played(cluster: SimulatedCluster, steps: readonly Step[], until: number): SimulatedCluster[] {
  const after = cluster.fork();
  const moments: SimulatedCluster[] = [];
  const terminal = () => after.terminal('1', Number.MAX_SAFE_INTEGER);
  for (const [i, step] of steps.entries()) {
    if (typeof step === 'string' && step.startsWith('sleep ')) {
      after.advance(1_000 * Number(step.slice('sleep '.length)));
      moments.push(after.fork());
      continue;
    }
    const shown = terminal().from;
    const act = typeof step === 'string' ? ({ act: 'type', terminal: '1', text: `${step}\n` } as const) : step;
    const started = perform(after, act);
    const isPerformed = (): boolean => typeof started !== 'function' || started(after) !== undefined;
    const hasEnded = (): boolean =>
      terminal().from > shown && !terminal().hasUnread && terminal().waitsFor !== 'nothing';
    const isOver = typeof step === 'string' ? hasEnded : isPerformed;
    if (i < steps.length - 1 && !isOver()) after.advanceTo(until, isOver);
  }
  after.advanceTo(until);
  return [...moments, after];
}

it('an answer is short, changes nothing, and says what then happens', { timeout: 1_800_000 }, () => {
  let checked = 0;
  fc.assert(
    fc.property(fc.array(anyStep, { maxLength: 2 }), anySituation, (given, situation) => {
      const { cluster, steps } = prepared({ ask: '', on: 'shop', given, steps: situation, says: [] });
      const digest = cluster.digest();
      const { headline, sentence, facts, more, until } = cluster.whatIf(...steps);
      expect(cluster.digest()).toBe(digest);
      expect(sentence).toMatch(/^(\S+ ){0,39}\S+$/);
      expect(headline).toMatch(/^(\S+ ){0,13}\S+$/);
      expect(headline + sentence).not.toMatch(/undefined|NaN|Infinity/);
      const clauses = [...facts, ...more];
      // After a command that does not end, the later steps are taken at another terminal.
      fc.pre(steps.length === 1 || !clauses.some(({ fact }) => fact.say === 'step-hangs'));
      const moments = played(cluster, steps, until);
      for (const clause of clauses) {
        const times = clause.isPassing || EVENTS.test(clause.fact.say) ? moments : moments.slice(-1);
        const verdicts = times.map((after) => holds(clause, cluster, after));
        expect(
          verdicts.every((verdict) => verdict === false),
          `${clause.sentence} In: ${sentence}`,
        ).toBe(false);
        expect(clause.at).toBeGreaterThanOrEqual(cluster.now);
        expect(clause.at).toBeLessThanOrEqual(until);
        if (verdicts.includes(true)) checked++;
      }
    }),
    { seed: SEED, numRuns: bySuite({ ci: 2, long: 40 }), endOnFailure: true },
  );
  expect(checked).toBeGreaterThan(0);
});
