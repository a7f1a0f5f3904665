/** Plays the future in copies of a cluster: once with nobody's help, and once for each repair that is worth trying. */
import type { Outcome } from '../../../model/protocol/act.ts';
import {
  type Finding,
  isOfUsers,
  type Outlook,
  type Prognosis,
  type Repair,
} from '../../../model/protocol/diagnosis.ts';
import type { ActTarget } from '../../inputs/acts/act-target.ts';
import { perform } from '../../inputs/acts/acts.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { FullDiagnosis } from './findings.ts';

/** What a prognosis needs of a cluster. */
export interface Copy extends ActTarget {
  readonly kernel: Kernel;
  readonly now: number;
  fork(): Copy;
  examine(): FullDiagnosis;
  list(kind: string): readonly unknown[];
  usersTotal(): { readonly sent: number };
  advanceTo(target: number, stop: () => boolean): boolean;
}

/** It pauses often, so that a worker can go on with its frames. Each time it says what it knows so far. */
export type PrognosisWork = Generator<readonly Prognosis[], readonly Prognosis[]>;

/** Long enough for a dead node's pods to be evicted, and for the longest back-off of the kubelet. */
const HORIZON_MS = 600_000;
/** A crash loop is invisible for a while after each start, so a recovery has to last this long. */
const LASTING_MS = 90_000;
const MESSAGES_AT_ONCE = 50;
/** A busy cluster is followed for less time. */
const MOST_MESSAGES = 150_000;
const MOST_REQUESTS = 5_000;
const MOST_REPAIRED = 5;
const MOST_TRIES = 4;

/** `start` is a copy, which is not advanced. */
export function* prognosesOf(start: Copy): PrognosisWork {
  // Copying a cluster and examining it are the longest steps, so each is followed by a pause.
  yield [];
  const { findings, candidates } = start.examine();
  const prognoses: Prognosis[] = [];
  if (findings.length === 0) return prognoses;
  yield [];
  const outlooks = yield* telling(prognoses, outlooksOf(start, findings));
  for (const { id } of findings) prognoses.push({ id, outlook: outlooks.get(id) as Outlook });
  for (const [i, finding] of findings.slice(0, MOST_REPAIRED).entries()) {
    const prognosis = prognoses[i] as Prognosis;
    if (prognosis.outlook.heals === 'fully') continue;
    for (const repair of candidates.get(finding.id)?.slice(0, MOST_TRIES) ?? []) {
      if (!(yield* telling(prognoses, repairs(start, findings, finding, repair)))) continue;
      prognoses[i] = { ...prognosis, repair };
      break;
    }
  }
  return prognoses;
}

function* telling<Result>(
  known: readonly Prognosis[],
  work: Generator<void, Result>,
): Generator<readonly Prognosis[], Result> {
  for (let step = work.next(); ; step = work.next()) {
    if (step.done) return step.value;
    yield [...known];
  }
}

/** Such a finding would vanish with the users, because only their requests show it. */
const needsUsers = ({ symptoms, fact }: Finding): boolean =>
  symptoms.length > 0
    ? symptoms.every(isOfUsers) && fact.say !== 'fault-begun'
    : /table-full|dns-overloaded/.test(fact.say);

/** Requests cost far more than everything else, so the users stop unless a finding or an autoscaler depends on them. */
function* copyFor(start: Copy, findings: readonly Finding[]): Generator<void, Copy> {
  const copy = start.fork();
  yield;
  const matters = findings.some(needsUsers) || copy.list('HorizontalPodAutoscaler').length > 0;
  if (!matters && copy.usersTotal().sent > 0) copy.stopAsking();
  return copy;
}

/** Advances a copy, and hands its findings to `look` now and then until that returns true. */
function* watch(copy: Copy, look: (findings: readonly Finding[]) => boolean): Generator<void> {
  const began = copy.now;
  const mostDelivered = copy.kernel.delivered + MOST_MESSAGES;
  const mostSent = copy.usersTotal().sent + MOST_REQUESTS;
  while (copy.now < began + HORIZON_MS && copy.kernel.delivered < mostDelivered && copy.usersTotal().sent < mostSent) {
    const next = Math.min(began + HORIZON_MS, copy.now + intervalAfter(copy.now - began));
    while (copy.now < next) {
      let left = MESSAGES_AT_ONCE;
      copy.advanceTo(Math.min(next, copy.now + 1_000), () => --left <= 0);
      yield;
    }
    const isOver = look(copy.examine().findings);
    yield;
    if (isOver) return;
  }
}

/** A look every second at first, and every ten seconds in the end. */
const intervalAfter = (ms: number): number => 1_000 * Math.min(10, Math.ceil((ms + 1) / 10_000));

function* outlooksOf(start: Copy, findings: readonly Finding[]): Generator<void, ReadonlyMap<string, Outlook>> {
  const copy = yield* copyFor(start, findings);
  const recoveries = new Map<string, Extract<Outlook, { at: number }>>();
  const hasLasted = ({ id }: Finding): boolean => {
    const recovery = recoveries.get(id);
    return recovery?.heals === 'fully' && copy.now - recovery.at >= LASTING_MS;
  };
  yield* watch(copy, (later) => {
    for (const finding of findings) {
      const heals = recoveryOf(finding, later);
      if (heals === undefined) recoveries.delete(finding.id);
      else if (recoveries.get(finding.id)?.heals !== heals) recoveries.set(finding.id, { heals, at: copy.now });
    }
    return findings.every(hasLasted);
  });
  return new Map(
    findings.map(({ id }): [string, Outlook] => {
      const recovery = recoveries.get(id);
      if (recovery && copy.now - recovery.at >= LASTING_MS) return [id, recovery];
      // Of a recovery that has not been seen to last, only this much is certain.
      return [id, { heals: 'no', until: recovery ? recovery.at - intervalAfter(recovery.at - start.now) : copy.now }];
    }),
  );
}

function recoveryOf(finding: Finding, later: readonly Finding[]): 'fully' | 'pods' | undefined {
  const suffering = new Set(later.flatMap(({ symptoms }) => symptoms.map(({ of }) => of)));
  const own = needsUsers(finding) ? finding.symptoms : finding.symptoms.filter((one) => !isOfUsers(one));
  const remains = later.some(({ id }) => id === finding.id);
  if (!remains && !own.some(({ of }) => suffering.has(of))) return 'fully';
  const ofApps = own.filter(({ fact }) => /^app-(short|waits|unpowered)$/.test(fact.say));
  const isOfMachine =
    finding.fact.say === 'fault-begun' || !finding.subject.includes('/') || finding.subject.startsWith('Node/');
  return isOfMachine && ofApps.length > 0 && !ofApps.some(({ of }) => suffering.has(of)) ? 'pods' : undefined;
}

/** Whether the finding goes for good, and no new one takes its place. */
function* repairs(
  start: Copy,
  before: readonly Finding[],
  finding: Finding,
  { acts }: Repair,
): Generator<void, boolean> {
  const copy = yield* copyFor(start, before);
  for (const act of acts) {
    const started = perform(copy, act);
    const poll = (): Outcome | undefined => (typeof started === 'function' ? started(copy) : started);
    let outcome = poll();
    for (const end = copy.now + LASTING_MS; outcome === undefined && copy.now < end; outcome = poll()) {
      let left = MESSAGES_AT_ONCE;
      copy.advanceTo(copy.now + 100, () => --left <= 0);
      yield;
    }
    if (outcome === undefined || outcome.error) return false;
  }
  const others = new Set(before.filter((one) => one !== finding).map(({ id }) => id));
  // The end of a fault may bring a mistake to light that it has hidden.
  const endsFault = acts.every(({ act }) => act === 'heal');
  let since: number | undefined;
  const hasLasted = (): boolean => since !== undefined && copy.now - since >= LASTING_MS;
  yield* watch(copy, (later) => {
    const isWell = later.every(({ id }) => (endsFault ? id !== finding.id : others.has(id)));
    since = isWell ? (since ?? copy.now) : undefined;
    return hasLasted();
  });
  return hasLasted();
}
