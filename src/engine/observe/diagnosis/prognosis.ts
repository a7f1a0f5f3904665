/** Plays the future in copies of a cluster: once with nobody's help, and once for each repair that is worth trying. */

import type { Pod } from '../../../model/api/generated/types.ts';
import { keyIn, keyOf } from '../../../model/objects/keys.ts';
import { statusesOf } from '../../../model/pods/pod-status.ts';
import type { Outcome } from '../../../model/protocol/act.ts';
import { idOfSymptom } from '../../../model/protocol/blame.ts';
import {
  type Finding,
  isOfUsers,
  type Outlook,
  type Prognosis,
  type Repair,
} from '../../../model/protocol/diagnosis.ts';
import { says } from '../../../model/says.ts';
import type { ActTarget } from '../../inputs/acts/act-target.ts';
import { perform } from '../../inputs/acts/acts.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { Message } from '../../kernel/types.ts';
import type { FullDiagnosis } from './findings.ts';

/** What a prognosis needs of a cluster. */
export interface Copy extends ActTarget {
  readonly kernel: Kernel;
  readonly now: number;
  readonly nextFaultAt: number | undefined;
  fork(): Copy;
  examine(): FullDiagnosis;
  list(kind: string): readonly unknown[];
  usersTotal(): { readonly sent: number };
  advanceTo(target: number, stop: (message: Message) => boolean): boolean;
}

/** Long enough for a dead node's pods to be evicted, and for the longest back-off of the kubelet. */
const HORIZON_MS = 600_000;
/** A crash loop is invisible for a while after each start, so a recovery has to last this long. */
const LASTING_MS = 90_000;
/** A repair that takes longer to work is not obvious. */
const OBVIOUS_WITHIN_MS = 30_000;
/** While there are only heartbeats, a finding can only age, so the looks grow this far apart. */
const QUIET_LOOKS_MS = 30_000;
const MESSAGES_AT_ONCE = 50;
/** A busy cluster is followed for less time. */
const MOST_MESSAGES = 150_000;
const MOST_REQUESTS = 5_000;
const MOST_REPAIRED = 5;
const MOST_TRIES = 4;

interface Patients {
  readonly findings: readonly Finding[];
  /** The findings of the rules, which is how a copy reports them. */
  readonly all: readonly Finding[];
  /** The repairs that are worth trying, by the ids of their findings. */
  readonly candidates: ReadonlyMap<string, readonly Repair[]>;
}

/** Fills in `prognoses`, with many pauses. `start` is a copy, which is not advanced. */
export function* prognosesOf(
  start: Copy,
  { findings, all, candidates }: Patients,
  prognoses: Prognosis[],
): Generator<void> {
  yield;
  const coming = new Set<string>();
  const outlooks = yield* outlooksOf(start, findings, coming);
  for (const { id } of findings) prognoses.push({ id, outlook: outlooks.get(id) as Outlook });
  for (const [i, finding] of findings.slice(0, MOST_REPAIRED).entries()) {
    const prognosis = prognoses[i] as Prognosis;
    if (prognosis.outlook.heals === 'fully') continue;
    for (const repair of candidates.get(finding.id)?.slice(0, MOST_TRIES) ?? []) {
      if (!(yield* repairs(start, all, coming, finding, repair))) continue;
      prognoses[i] = { ...prognosis, repair };
      break;
    }
  }
}

/**
 * A mistake in a Service or an Ingress does not heal by itself, and the rules' repair changes only the wrong field. So
 * the first one's repair need not wait for the blame and the outlook, which cost ten times as much as trying it.
 */
export function* obviousRepairOf(
  start: Copy,
  { findings, candidates }: FullDiagnosis,
): Generator<void, Omit<Prognosis, 'outlook'> | undefined> {
  const finding = findings.find(
    ({ id, subject }) => /^(Service|Ingress)\//.test(subject) && candidates.get(id)?.length,
  );
  const repair = finding && candidates.get(finding.id)?.[0];
  const changesSubject = repair?.acts.every(
    (act) => act.act === 'patch' && keyOf(act.ref.kind, act.ref.namespace, act.ref.name) === finding?.subject,
  );
  if (!finding || !repair || !changesSubject) return undefined;
  yield;
  const works = yield* repairs(start, findings, new Set(), finding, repair, OBVIOUS_WITHIN_MS + LASTING_MS);
  return works ? { id: finding.id, repair } : undefined;
}

/** Such a finding would vanish with the users, because only their requests show it. */
const needsUsers = ({ symptoms, fact }: Finding): boolean =>
  symptoms.length > 0
    ? symptoms.every(isOfUsers) && fact.say !== 'fault-begun'
    : says(fact, 'table-full', 'dns-overloaded');

/** Requests cost far more than everything else, so the users stop unless a finding or an autoscaler depends on them. */
function* copyFor(start: Copy, findings: readonly Finding[]): Generator<void, Copy> {
  const copy = start.fork();
  yield;
  const matters = findings.some(needsUsers) || copy.list('HorizontalPodAutoscaler').length > 0;
  if (!matters && copy.usersTotal().sent > 0) copy.stopAsking();
  return copy;
}

/** Advances a copy, and hands its findings to `look` now and then until that returns true. */
function* watch(copy: Copy, look: (findings: readonly Finding[]) => boolean, forMs = HORIZON_MS): Generator<void> {
  const began = copy.now;
  const mostDelivered = copy.kernel.delivered + MOST_MESSAGES;
  const mostSent = copy.usersTotal().sent + MOST_REQUESTS;
  const goesOn = (): boolean =>
    copy.now < began + forMs && copy.kernel.delivered < mostDelivered && copy.usersTotal().sent < mostSent;
  let newsAt = began;
  let looksAt = began;
  while (goesOn()) {
    const next = Math.min(began + forMs, copy.now + intervalAfter(copy.now - began));
    if (yield* hasNewsUntil(copy, next)) newsAt = copy.now;
    else if (copy.now < looksAt && goesOn()) continue;
    looksAt = copy.now + Math.min(QUIET_LOOKS_MS, copy.now - newsAt);
    const isOver = look(copy.examine().findings);
    yield;
    if (isOver) return;
  }
}

/** Advances a copy, and says whether anything but periodic work has happened. Requests count too. */
function* hasNewsUntil(copy: Copy, end: number): Generator<void, boolean> {
  let hasNews = false;
  while (copy.now < end) {
    let left = MESSAGES_AT_ONCE;
    copy.advanceTo(Math.min(end, copy.now + 1_000), ({ periodic, body }) => {
      hasNews ||= !periodic || body.type === 'requests';
      return --left <= 0;
    });
    yield;
  }
  return hasNews;
}

/** A look every second at first, and every ten seconds in the end. */
const intervalAfter = (ms: number): number => 1_000 * Math.min(10, Math.ceil((ms + 1) / 10_000));

/** Adds to `coming` the ids of the findings that pods which are still on their way will run into. */
function* outlooksOf(
  start: Copy,
  findings: readonly Finding[],
  coming: Set<string>,
): Generator<void, ReadonlyMap<string, Outlook>> {
  const starting = new Set(
    findings.flatMap(({ harm, symptoms }) => (harm === 'starts' ? symptoms.map(({ of }) => of) : [])),
  );
  const copy = yield* copyFor(start, findings);
  const recoveries = new Map<string, Extract<Outlook, { at: number }>>();
  const hasLasted = ({ id }: Finding): boolean => {
    const recovery = recoveries.get(id);
    return recovery?.heals === 'fully' && copy.now - recovery.at >= LASTING_MS;
  };
  /** The last look at which a finding was still there in full. */
  const seenAt = new Map<string, number>();
  yield* watch(copy, (later) => {
    for (const { id, symptoms } of later) if (symptoms.some(({ of }) => starting.has(of))) coming.add(id);
    for (const finding of findings) {
      const heals = recoveryOf(finding, later, findings);
      if (heals === undefined) {
        recoveries.delete(finding.id);
        seenAt.set(finding.id, copy.now);
      } else if (recoveries.get(finding.id)?.heals !== heals) recoveries.set(finding.id, { heals, at: copy.now });
    }
    return findings.every(hasLasted);
  });
  return new Map(
    findings.map((finding): [string, Outlook] => {
      const { id } = finding;
      const recovery = recoveries.get(id);
      if (recovery && copy.now - recovery.at >= LASTING_MS) return [id, recovery];
      // Of a recovery that has not been seen to last, only this much is certain.
      if (recovery) return [id, { heals: 'no', until: seenAt.get(id) ?? start.now }];
      const isFinal = copy.now >= start.now + HORIZON_MS && !isAnythingPending(copy, finding);
      return [id, { heals: 'no', until: copy.now, ...(isFinal && { isFinal }) }];
    }),
  );
}

/** Whether a fault is still to begin or to end, or one of the things that suffer waits for a timer beyond the horizon. */
function isAnythingPending(copy: Copy, { chain, symptoms, pod: podKey = '' }: Finding): boolean {
  if (copy.nextFaultAt !== undefined) return true;
  const pod = (copy.list('Pod') as Pod[]).find((one) => keyIn(one) === podKey);
  const ids = pod ? [pod.metadata.uid, ...statusesOf(pod).map(({ containerID }) => containerID?.split('//')[1])] : [];
  const waiting = [podKey, ...chain, ...symptoms.map(({ of }) => of)].filter((key) => /^(Pod|Job|CronJob)\//.test(key));
  const isAboutThem = (key: string): boolean =>
    ids.some((id) => id && key.includes(id)) || waiting.some((one) => key.endsWith(one.slice(one.indexOf('/'))));
  return copy.kernel.agenda
    .all()
    .some(({ body, sentAt, dueAt }) => body.type === 'timer' && dueAt - sentAt > HORIZON_MS && isAboutThem(body.key));
}

function recoveryOf(
  finding: Finding,
  later: readonly Finding[],
  present: readonly Finding[],
): 'fully' | 'pods' | undefined {
  // A symptom that another cause has already, and this one has not, says nothing about this one.
  const idsOf = (one: Finding): string[] => one.symptoms.map(idOfSymptom);
  const ofOthers = new Set(present.flatMap(idsOf).filter((id) => !idsOf(finding).includes(id)));
  const symptoms = later.flatMap((one) => one.symptoms).filter((one) => !ofOthers.has(idOfSymptom(one)));
  const suffering = new Set(symptoms.map(({ of }) => of));
  const own = needsUsers(finding) ? finding.symptoms : finding.symptoms.filter((one) => !isOfUsers(one));
  const remains = later.some(({ id }) => id === finding.id);
  if (!remains && !own.some(({ of }) => suffering.has(of))) return 'fully';
  const ofApps = own.filter(({ fact }) => says(fact, 'app-short', 'app-waits', 'app-unpowered'));
  const isOfMachine =
    finding.fact.say === 'fault-begun' || !finding.subject.includes('/') || finding.subject.startsWith('Node/');
  return isOfMachine && ofApps.length > 0 && !ofApps.some(({ of }) => suffering.has(of)) ? 'pods' : undefined;
}

/** Whether the finding goes for good, and no new one takes its place that would not have come anyway. */
function* repairs(
  start: Copy,
  before: readonly Finding[],
  coming: ReadonlySet<string>,
  finding: Finding,
  { acts }: Repair,
  withinMs = HORIZON_MS,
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
  const others = new Set([...before.map(({ id }) => id), ...(finding.harm === 'starts' ? [] : coming)]);
  others.delete(finding.id);
  // The end of a fault may bring a mistake to light that it has hidden.
  const endsFault = acts.every(({ act }) => act === 'heal');
  let since: number | undefined;
  const hasLasted = (): boolean => since !== undefined && copy.now - since >= LASTING_MS;
  const look = (later: readonly Finding[]): boolean => {
    const isWell = later.every(({ id }) => (endsFault ? id !== finding.id : others.has(id)));
    since = isWell ? (since ?? copy.now) : undefined;
    return hasLasted();
  };
  yield* watch(copy, look, withinMs);
  return hasLasted();
}
