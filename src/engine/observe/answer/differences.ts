import { roleOf } from '../../../model/answers/traits.ts';
import { groupBy, sum } from '../../../model/lists.ts';
import type { Clause } from '../../../model/protocol/answer.ts';
import type { AnswerFact, FindingFact } from '../../../words/facts.ts';
import { isIn } from './categories.ts';
import { truthOf } from './conditions.ts';
import { clausesOfConfiguration } from './configuration.ts';
import { clausesOfControlPlane, clausesOfNodes, outagesOf, replacementOf, unnoticedNodesOf } from './infrastructure.ts';
import type { Look } from './look.ts';
import { clausesOfObjects } from './objects.ts';
import { clausesOfPermissions } from './permissions.ts';
import { commonOf, Phase } from './phase.ts';
import { clausesOfPods } from './pods.ts';
import { isWorthRecalling, reasonsOf } from './reasons.ts';
import type { Recording } from './recording.ts';
import { clausesOfCronJobs, clausesOfWorkload } from './rollouts.ts';
import { clausesOfServices, staleRoutesOf } from './services.ts';
import { troublesOf } from './troubles.ts';

export function* differencesOf(changed: Recording, unchanged: Recording): Generator<void, Clause[]> {
  const otherwise = new Phase(unchanged, unchanged.start, unchanged.end);
  const anyway = new Set([...eventsOf(otherwise), ...statesOf(otherwise)].map(idOf));
  const phases = changed.looks.slice(1).map((look, i) => new Phase(changed, changed.looks[i] as Look, look));
  let events: Clause[] = [];
  /** By id, each with the last phase in which it was seen. */
  const states = new Map<string, { readonly state: Clause; readonly phase: Phase }>();
  for (const phase of phases) {
    const replacement = replacementOf(phase);
    if (replacement.length > 0) {
      events = phase.isLast ? replacement : replacement.map(lighter);
      states.clear();
      continue;
    }
    const own = eventsOf(phase).filter((clause) => !anyway.has(idOf(clause)));
    // A pod that is made again and fails again is news, although one would have failed anyway.
    const deeds = own.filter(({ fact, weight }) => weight !== 'minor' && !('by' in fact && fact.by === 'toleration'));
    const isTouched = ({ objects }: Clause): boolean =>
      deeds.some((event) => event.objects[0] === objects[0]) ||
      phase.writes.some(
        ({ key, isByUser, before, after }) =>
          isByUser && key === objects[0] && before?.metadata.generation !== after?.metadata.generation,
      );
    const present = statesOf(phase).filter(
      (one) => !anyway.has(idOf(one)) || (one.objects.length > 0 && isTouched(one)),
    );
    const all = [...present, ...reasonsOf(phase, unchanged.end, [...deeds, ...present], own.length > 0)];
    const ids = new Set(all.map(idOf));
    const topics = new Set(all.map(topicOf));
    // What has only grown or shrunk is not over.
    for (const [id, { state }] of states) if (!ids.has(id) && topics.has(topicOf(state))) states.delete(id);
    for (const state of all) {
      const known = states.get(idOf(state));
      const isOld = known?.phase.to === phase.from;
      // What an earlier step has broken does not outweigh what the last one does.
      const isBackground =
        isOld && phase.isLast && !isTouched(state) && own.some(({ weight }) => weight === 'decisive');
      const at = isOld ? known.state.at : state.at;
      states.set(idOf(state), { state: { ...(isBackground ? lighter(state) : state), at }, phase });
    }
    const checked = own.flatMap((one) => truthOf(one, phase));
    const news = merged(phase.isLast ? checked : checked.map(earlier));
    events = [...events.map((one) => (isRedone(one, news) ? lighter(one) : one)), ...news];
    yield;
  }
  // What the copy has not run for, such as the end of a fault, may still change everything.
  const isCutShort = changed.copy.nextFaultAt !== undefined || changed.isExhausted;
  const troubles = [...states.values()]
    .flatMap(({ state, phase }) => truthOf(state, phase))
    .filter((one) => !one.isPassing || isWorthRecalling(one))
    .map((one) => (one.isPassing || isCutShort ? passing(one) : one));
  const whole = new Phase(changed, changed.start, changed.end);
  const jobs = clausesOfCronJobs(whole, otherwise).flatMap((one) => truthOf(one, whole));
  return withoutRepeats([...weighed(events, troubles), ...merged(troubles), ...jobs]);
}

/** What goes wrong matters more than what goes well. If it is over, so does the way in which it has ended. */
function weighed(events: readonly Clause[], troubles: readonly Clause[]): Clause[] {
  const grave = troubles.filter(({ fact, weight }) => weight === 'decisive' && fact.say !== 'containers-run-on');
  const wrong = grave.flatMap(({ isPassing, objects }) => (isPassing ? [] : objects));
  const healed = grave.flatMap(({ fact, objects }) => (fact.say === 'reason' ? [] : objects));
  const hasLasting = events.some((one) => one.weight === 'decisive' && isIn('for-good', one.fact));
  return events.map((one): Clause => {
    const { fact, objects } = one;
    if (hasLasting && fact.say === 'containers-restarted' && fact.because === 'boot')
      return { ...one, weight: 'context' };
    const isAbout = (keys: readonly string[]): boolean => objects.some((key) => keys.includes(key));
    const waitedFor = ({ fact: trouble, objects: [key], at }: Clause): boolean =>
      ('isBlocking' in trouble ? trouble.isBlocking : trouble.say === 'pods-pending' || 'without' in trouble) &&
      key === objects[0] &&
      at < one.at;
    if (isIn('progress', fact) && one.weight === 'decisive' && wrong.length === 0 && grave.some(waitedFor))
      return { ...one, isOverdue: true };
    if (wrong.length === 0 && (healed.length === 0 || isAbout(healed))) return one;
    if (wrong.length === 0) return one.weight === 'reason' ? { ...one, weight: 'notable' } : lighter(one);
    const isRoutine = fact.say === 'pods-added' || (fact.say === 'pods-replaced' && fact.end === 'deleted');
    return isRoutine && isAbout(wrong) ? { ...one, weight: 'context' } : lighter(one);
  });
}

const eventsOf = (phase: Phase): Clause[] => [
  ...clausesOfControlPlane(phase),
  ...clausesOfNodes(phase),
  ...clausesOfObjects(phase),
  ...clausesOfPermissions(phase),
  ...phase.apps.flatMap((app) => [
    ...clausesOfWorkload(phase, app),
    ...clausesOfPods(phase, app),
    ...clausesOfConfiguration(phase, app),
  ]),
  ...clausesOfServices(phase),
];

const statesOf = (phase: Phase): Clause[] => [
  ...outagesOf(phase),
  ...unnoticedNodesOf(phase),
  ...phase.apps.flatMap((app) => troublesOf(phase, app)),
  ...staleRoutesOf(phase),
];

/** A question is mostly about its last step, for which the others set the scene. What they leave for good still counts. */
const earlier = (clause: Clause): Clause =>
  isIn('for-good', clause.fact) ||
  (clause.fact.say === 'rollout-withheld' && clause.fact.because === 'controller-manager') ||
  (clause.fact.say === 'pods-replaced' && clause.fact.end === 'tainted')
    ? clause
    : lighter(clause);

/** Whether a later step has changed the same app again. */
const isRedone = (clause: Clause, later: readonly Clause[]): boolean =>
  isIn('for-good', clause.fact) &&
  later.some(({ weight, objects }) => weight === 'decisive' && objects[0] === clause.objects[0]);

const lighter = (clause: Clause): Clause => (clause.weight === 'decisive' ? { ...clause, weight: 'reason' } : clause);

/** What is over says less than what came of it. */
const passing = (clause: Clause): Clause => ({
  ...clause,
  isPassing: true,
  weight: clause.weight === 'decisive' ? clause.weight : 'minor',
});

/** Times, nodes and the lines of a log are a matter of chance. */
const CHANCE = /^(evidence|afterMs|readyMs|tookMs|fewestReady|total)$/;

function idOf({ fact, objects }: Clause): string {
  const isChance = (name: string): boolean => CHANCE.test(name) || (name === 'node' && 'apps' in fact);
  return `${objects[0]} ${JSON.stringify(fact, (name, value) => (isChance(name) ? undefined : value))}`;
}

/** What a state is about, whatever its numbers are. */
function topicOf({ fact, objects }: Clause): string {
  const kind = fact.say === 'reason' ? fact.finding.say : ['without', 'status'].map((name) => Reflect.get(fact, name));
  return `${objects[0]} ${fact.say} ${kind}`;
}

/** The same fact about several apps becomes one. */
function merged(clauses: readonly Clause[]): Clause[] {
  const kindOf = (clause: Clause): string => {
    const { fact, isPassing } = clause;
    if (!('apps' in fact) || isIn('of-one-app', fact)) return idOf(clause);
    return `${isPassing} ${idOf({ ...clause, objects: [], fact: { ...fact, count: 0, apps: [] } })}`;
  };
  return [...groupBy(clauses, kindOf).values()].map((same): Clause => {
    const [first] = same;
    if (same.length === 1 || !('apps' in first.fact)) return first;
    const valuesOf = (name: string): unknown[] => same.map(({ fact }) => Reflect.get(fact, name));
    const longest = (name: string): number | undefined =>
      valuesOf(name).includes(undefined) ? undefined : Math.max(...(valuesOf(name) as number[]));
    const fact = {
      ...first.fact,
      count: sum(valuesOf('count') as number[]),
      apps: valuesOf('apps').flat(),
      ...('total' in first.fact && { total: sum(valuesOf('total') as number[]) }),
      ...('node' in first.fact && { node: commonOf(valuesOf('node')) }),
      ...('afterMs' in first.fact && { afterMs: longest('afterMs') }),
      ...('readyMs' in first.fact && { readyMs: longest('readyMs') }),
    } as AnswerFact;
    return {
      ...(same.find(({ weight }) => weight === 'decisive') ?? first),
      fact,
      at: Math.max(...same.map(({ at }) => at)),
      objects: same.flatMap(({ objects }) => objects),
      messages: same.flatMap(({ messages }) => messages),
    };
  });
}

/** Findings that only repeat a clause. */
const SAID_BY: Readonly<Partial<Record<FindingFact['say'], AnswerFact['say']>>> = {
  'scaled-to-zero': 'pods-removed',
  'called-service-missing': 'object-stays-gone',
  'selector-matches-none': 'dependents-deleted',
  'rollout-paused': 'rollout-withheld',
};

/** The diagnosis keeps these for a while after a container has started again. */
const OF_RESTARTS: readonly FindingFact['say'][] = ['probe-fails', 'container-exits', 'container-out-of-memory'];

/** Leaves out what another clause says better. */
function withoutRepeats(clauses: readonly Clause[]): Clause[] {
  const has = (test: (fact: AnswerFact, other: Clause) => boolean): boolean =>
    clauses.some((one) => test(one.fact, one));
  const isHeld = (key: string | undefined): boolean =>
    has(({ say }, { objects, isPassing }) => say === 'rollout-held' && objects[0] === key && !isPassing);
  const hasRecovered = (key: string | undefined): boolean =>
    has(({ say }, { objects }) => say === 'containers-restarted' && objects[0] === key) &&
    !has((other, { objects }) => roleOf(other) === 'trouble' && objects[0] === key);
  return clauses.filter(({ fact, objects: [key] }) => {
    switch (fact.say) {
      case 'control-missing':
        return !has((other) => 'without' in other && (other.without === fact.who || other.say === 'pods-missing'));
      case 'endpoints-changed': {
        // Pods that have left only at first are back.
        const saysIt = (other: AnswerFact, { isPassing }: Clause): boolean =>
          other.say === 'pods-released' &&
          other.leavesService &&
          (other.count === fact.left || (isPassing === true && other.count === fact.joined));
        return fact.to === 0 || !has(saysIt);
      }
      case 'rules-kept':
        return !has(({ say }) => say === 'rules-stale');
      case 'pods-recover':
        return !has((other, { objects }) => other.say === 'containers-restarted' && objects[0] === key);
      case 'node-closed':
        return fact.pods > 0 || !has((other, { objects }) => other.say === 'reason' && objects[0] === key);
      case 'node-ready':
        return !has((other, { objects }) => isIn('back-in-time', other) && objects[0] === key);
      case 'reason':
        if (OF_RESTARTS.includes(fact.finding.say) && hasRecovered(key)) return false;
        return !has(({ say }) => SAID_BY[fact.finding.say] === say);
      case 'rollout-withheld':
      case 'rollout-partial':
        return !isHeld(key);
      case 'pods-added':
      case 'pods-removed':
        if (isHeld(key)) return false;
        if (fact.who === 'kubectl' && fact.say === 'pods-added' && fact.readyMs === undefined)
          return !has((other, { objects }) => other !== fact && objects[0] === key);
        return !has((other, { objects }) => other.say === 'replicas-set' && objects[0] === key);
      case 'object-stays-gone':
        return !has((other, { objects }) => isIn('effect-of-deletion', other) && objects.includes(key ?? ''));
      case 'object-lingers':
        return !has((other, { objects }) => other.say === 'reason' && objects[0] === key);
      default:
        return true;
    }
  });
}
