/**
 * Chooses what is said about a moment, on every page and in figures and videos. It knows no words, so a page loads only
 * those of the voices that it has.
 */
import type { Caption, HealthLine } from '../../model/cluster.ts';
import type { Answer, Clause } from '../../model/protocol/answer.ts';
import type { Diagnosis, Finding } from '../../model/protocol/diagnosis.ts';
import { type Beat, ENDINGS } from '../../model/protocol/story.ts';
import type { ClusterState } from '../../model/state/cluster-state.ts';
import { mainUsers } from '../../model/traffic/requests.ts';
import type { Situation } from '../kit/scene.ts';

/**
 * How far a step of a story is. `ahead`: the time before it is still being skipped. `read`: it is the last one, and has
 * stood for long enough. `outdated`: more has happened since.
 */
export type Progress = 'ahead' | 'moving' | 'shown' | 'read' | 'outdated';

export interface Step {
  readonly beat: Beat;
  readonly progress: Progress;
  /** It has been ahead or moving for long, because the clock was paused or the engine is busy. */
  readonly isStalled?: boolean;
  /** Its story is being told, and has more to say. */
  readonly isFollowed?: boolean;
}

export interface Examined extends Diagnosis {
  readonly health: readonly HealthLine[];
}

/** A clause of an answer in the page's language. */
export interface AnswerLine extends Pick<Clause, 'at' | 'objects'> {
  readonly text: string;
  /** It tells of something that happens and ends, and this says that it is over. */
  readonly textAfterwards?: string | undefined;
  /** The answer is not complete without it. */
  readonly isDecisive: boolean;
  /** Such as "Users:". The clauses without one are the headline. */
  readonly label?: string;
  /** The component whose loss it reports. */
  readonly lost?: string;
}

/** What the reader's last action leads to. */
export interface Answered extends Pick<Answer, 'until' | 'findings'> {
  readonly lines: readonly AnswerLine[];
  readonly now: number;
  /** It has stood for long enough. */
  readonly isRead?: boolean;
  /** It was complete before the present story began, as with a command that only reads. */
  readonly precedesStory?: boolean;
  /** Stories are told, and none has brought news since `until`. */
  readonly isLatest?: boolean;
  /** A command that waited has taken the clock past the steps of its story. */
  readonly isOverrun?: boolean;
}

/** What the reader has opened, by its key or address, and then by those of its owners. */
export interface Opened {
  readonly keys: readonly string[];
  /** Its close-up takes the place of the map. Otherwise its details stand beside it. */
  readonly isCloseUp: boolean;
}

/** What could be said. A page leaves out what it does not have. */
export interface Moment {
  /** The words of a lesson or a figure that hold now. */
  readonly written?: Situation;
  readonly step?: Step;
  /** The step that has set off the burst of steps that is playing through. */
  readonly burst?: Beat;
  readonly answer?: Answered;
  /** What the picture says about itself. */
  readonly picture?: Situation;
  /** The newest thing that has happened while the clock runs at a fixed speed. */
  readonly event?: Caption;
  readonly opened?: Opened;
  /** A diagnosis takes time, so it is asked for only if it may be said. It is undefined until it is known. */
  examine?(): Examined | undefined;
}

/** How the cluster is now. A `health` line is a passing trouble without a finding, such as an election. */
export type Verdict =
  | { readonly voice: 'finding'; readonly finding: Finding }
  | { readonly voice: 'health'; readonly health: readonly HealthLine[] }
  | { readonly voice: 'calm'; readonly apps: number };

export type Said =
  | Verdict
  | { readonly voice: 'written' | 'picture'; readonly words: Situation }
  /** `coming` is a step that is marked as not having happened yet. `wait` says only that time passes before it. */
  | {
      readonly voice: 'step' | 'coming' | 'wait' | 'earlier';
      readonly beat: Beat;
      /** The step's first sentence says what is being done. The rest says what comes of it, and waits for the picture. */
      readonly isUnderWay?: true;
    }
  /** The part of the answer that has come true. */
  | { readonly voice: 'answer'; readonly lines: readonly AnswerLine[] }
  | { readonly voice: 'event'; readonly event: Caption }
  | { readonly voice: 'none' };

/** While the reader looks into one fault, nothing is said about another. */
export function whatIsSaid(moment: Moment): Said {
  const said = afterOverrun(firstToSay(moment), moment);
  const { opened, picture, examine } = moment;
  if (opened === undefined) return said;
  const findings = examine?.()?.findings.filter(isHarmful) ?? [];
  const own = findingNearest(opened.keys, findings);
  const told = findingsToldBy(said, findings, moment);
  if (own === undefined || told.length === 0 || told.includes(own)) return said;
  return picture === undefined ? { voice: 'finding', finding: own } : { voice: 'picture', words: picture };
}

/** The reader has seen none of the steps, so the answer says more than a burst's first step, or than the passing time. */
function afterOverrun(said: Said, moment: Moment): Said {
  const isFiller = said.voice === 'wait' || (said.voice === 'step' && moment.burst !== undefined);
  const lines = isFiller && moment.answer?.isOverrun ? linesOfAnswer({ ...moment, step: undefined }) : [];
  return lines.length > 0 ? { voice: 'answer', lines } : said;
}

/** Of the faults that the first of these to have any suffers from, the one whose cause is nearest. */
function findingNearest(keys: readonly string[], findings: readonly Finding[]): Finding | undefined {
  const [nearest] = keys.flatMap((key) => {
    const distance = ({ chain }: Finding): number => (chain.includes(key) ? chain.indexOf(key) : chain.length);
    return findings.filter((one) => one.pod === key || concerns(one, key)).sort((a, b) => distance(a) - distance(b));
  });
  return nearest;
}

/** Beside the map, the reader can see what a new action does, so only words about a failure that they know count there. */
function findingsToldBy(said: Said, findings: readonly Finding[], { opened, answer }: Moment): Finding[] {
  if (said.voice === 'finding') return [said.finding];
  if (said.voice === 'answer')
    return opened?.isCloseUp || answer?.isRead ? findings.filter(({ id }) => answer?.findings.includes(id)) : [];
  if (!('beat' in said)) return [];
  const { fact, objects } = said.beat;
  if (!(opened?.isCloseUp || TRIED_AGAIN.has(fact.say) || ENDINGS.has(fact.say))) return [];
  return [findingNearest(objects, findings) ?? []].flat();
}

/** A chain leads on to the users even while they are served. Those links are healthy then. */
export function concerns({ chain, symptoms, harm }: Finding, key: string): boolean {
  const suffers = (link: string): boolean => symptoms.some(({ of }) => of === link);
  if (chain.length === 0 || !chain.includes(key)) return chain.length > 0 && suffers(key);
  const last = chain.findLastIndex(suffers);
  return harm === 'users' || last < 0 || chain.indexOf(key) <= last;
}

function firstToSay(moment: Moment): Said {
  const { written, step, picture, event, examine } = moment;
  if (written !== undefined) return { voice: 'written', words: written };
  if (moment.burst !== undefined) return ofBurst(moment.burst);
  const isOver = step?.progress === 'read' || step?.progress === 'outdated';
  // Until a story has ended, nothing else is said. A step that no longer stands leaves only the passing time to tell.
  if (step?.isFollowed && !moment.answer?.precedesStory)
    return isOver ? { voice: 'wait', beat: step.beat } : ofStep(step, {});
  const lines = linesOfAnswer(moment);
  // Without a diagnosis, nothing can take the place of the last step.
  if (step !== undefined && (!isOver || examine === undefined)) {
    const said = ofStep(step, moment);
    if (lines.length === 0 || !givesWayToAnswer(step.beat, said, moment)) return said;
  }
  if (lines.length > 0) return { voice: 'answer', lines };
  if (picture !== undefined) return { voice: 'picture', words: picture };
  const examined = examine?.();
  const trouble = examined && troubleIn(examined);
  const areUsersHit = trouble?.voice === 'finding' && trouble.finding.harm === 'users';
  if (event !== undefined && !areUsersHit) return { voice: 'event', event };
  if (trouble !== undefined) return trouble;
  if (step?.progress === 'read') return { voice: 'step', beat: step.beat };
  return examined ? calmIn(examined) : { voice: 'none' };
}

/**
 * An answer never runs ahead of the picture. After a story it grows as its clauses come true, and without one it waits
 * for the decisive ones. Once it is read, it gives way to a picture's own words and to troubles that it does not cover,
 * unless its own trouble lasts. Beyond the time that it has looked at, it stays while its trouble lasts, or nothing else
 * has happened.
 */
function linesOfAnswer({ answer, step, picture, examine }: Moment): readonly AnswerLine[] {
  if (answer === undefined) return [];
  const { lines, now, until, findings, isRead, isLatest } = answer;
  if (step === undefined && lines.some(({ at, isDecisive }) => isDecisive && at > now)) return [];
  if (isRead) {
    const troubles = examine?.()?.findings.filter(isHarmful) ?? [];
    const isPast = now > until && troubles.length === 0 && !isLatest;
    const own = troubles.filter(({ id }) => findings.includes(id));
    // The trouble that the latest action has caused comes before older ones.
    const comesFirst = own.length > 0 && (now <= until || isLatest === true);
    if (picture !== undefined || isPast || (own.length < troubles.length && !comesFirst)) return [];
  }
  const come = lines.filter(({ at }) => at <= now);
  const isOver = isRead && come.length === lines.length;
  return isOver ? come.map((line) => ({ ...line, text: line.textAfterwards ?? line.text })) : come;
}

/** Whether a step would add nothing to the answer. */
function givesWayToAnswer({ fact }: Beat, said: Said, { answer }: Moment): boolean {
  if (answer?.precedesStory || (fact.say === 'requests-counted' && fact.unanswered === 0)) return true;
  return said.voice === 'finding' && answer?.findings.includes(said.finding.id) === true;
}

/** These steps begin with a state, which is not true while they move. Others tell of an action. */
const RESULTS: ReadonlySet<Beat['fact']['say']> = new Set([
  'pods-ready',
  'apps-ready',
  'members-ready',
  'rollout-done',
  'nodes-ready',
  'pods-done',
  'job-advances',
  'job-over',
  'claim-bound',
  'gateway-programmed',
  'balancer-built',
  'address-published',
]);

/** These states are not true while their steps move either, but they last through a burst. */
const COMEBACKS: ReadonlySet<Beat['fact']['say']> = new Set(['parts-started', 'leaders-chosen']);

/** The kubelet meets these failures at every try, so they are no news once the diagnosis has them. */
const TRIED_AGAIN: ReadonlySet<Beat['fact']['say']> = new Set(['image-missing', 'container-crashed', 'probe-failed']);

/** What was done stays true all through a burst. What a step says about the state of the cluster may not. */
function ofBurst(beat: Beat): Said {
  const isState = beat.isOfRequests || RESULTS.has(beat.fact.say) || ENDINGS.has(beat.fact.say);
  return isState ? { voice: 'wait', beat } : { voice: 'step', beat, isUnderWay: true };
}

function ofStep({ beat, progress, isStalled }: Step, { examine }: Moment): Said {
  if (progress === 'outdated') return { voice: 'earlier', beat };
  if (ENDINGS.has(beat.fact.say) && examine !== undefined) {
    const finding = findingAbout(beat, examine()?.findings ?? []);
    if (finding !== undefined) return { voice: 'finding', finding };
    if (progress !== 'shown') return { voice: 'wait', beat };
  }
  if (progress === 'ahead') return { voice: 'wait', beat };
  // What is said of requests holds all through its step.
  if (progress !== 'moving' || beat.isOfRequests) return { voice: 'step', beat };
  if (RESULTS.has(beat.fact.say) || COMEBACKS.has(beat.fact.say)) return { voice: 'coming', beat };
  if (!isStalled) return { voice: 'step', beat, isUnderWay: true };
  const known = TRIED_AGAIN.has(beat.fact.say) ? findingAbout(beat, examine?.()?.findings ?? []) : undefined;
  return known === undefined ? { voice: 'coming', beat } : { voice: 'finding', finding: known };
}

function findingAbout({ fact, objects }: Beat, findings: readonly Finding[]): Finding | undefined {
  const isAbout = ({ chain, symptoms }: Finding): boolean =>
    fact.say === 'only-retries' || [...chain, ...symptoms.map(({ of }) => of)].some((key) => objects.includes(key));
  return findings.find((finding) => finding.harm !== 'starts' && isAbout(finding));
}

/** Undefined while nothing is wrong, or pods are only starting. */
export function troubleIn({ findings: [first], health }: Examined): Verdict | undefined {
  if (first !== undefined && isHarmful(first)) return { voice: 'finding', finding: first };
  return health.some(({ state }) => state !== 'works') ? { voice: 'health', health } : undefined;
}

/** The harmful finding that is being said. `answered` are the ids of those that the answer tells of. */
export function findingIn(
  said: Said,
  findings: readonly Finding[],
  answered: readonly string[] = [],
): Finding | undefined {
  if (said.voice === 'finding') return isHarmful(said.finding) ? said.finding : undefined;
  return said.voice === 'answer' ? findings.find((one) => isHarmful(one) && answered.includes(one.id)) : undefined;
}

export const calmIn = ({ apps, findings: [finding] }: Diagnosis): Verdict =>
  finding === undefined ? { voice: 'calm', apps } : { voice: 'finding', finding };

export const isHarmful = ({ harm }: Finding): boolean => harm !== 'starts' && harm !== 'blocked';

/** So shortly before a step, a stopwatch already shows its time. */
const NEAR_MS = 1_000;

/** The progress of a step that is being played, by what the picture shows. */
export function progressOf(beat: Beat, { now, users }: Pick<ClusterState, 'now' | 'users'>): Progress {
  if (now >= beat.to) return 'shown';
  const isSkipping = beat.from + (beat.laterMs ?? 0) - now > NEAR_MS;
  const areAllServed = (mainUsers(users)?.served?.percent ?? 100) === 100;
  const awaitsUsers = beat.fact.say === (areAllServed ? 'requests-fail' : 'requests-healed');
  return isSkipping || awaitsUsers ? 'ahead' : 'moving';
}
