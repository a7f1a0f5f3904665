/** "Make a lesson of this run". A stop is kept only if it plays, with as many seeds as `kube-orrery check` tries. */

import { type ClusterOptions, createCluster, Lookahead, type SimulatedCluster } from '../../engine/cluster.ts';
import { stopIfPartMissed } from '../../engine/kernel/parts.ts';
import { stringsIn } from '../../model/api/unvalidated.ts';
import { splitKey } from '../../model/objects/keys.ts';
import type { PrintedLine } from '../../model/steps/printed-lines.ts';
import { unlessStuck } from '../../model/steps/setback.ts';
import type { Finding, Names, Step } from '../../model/steps/steps.ts';
import { sh } from '../../model/text/shell-word.ts';
import { titleOf } from '../../runs/history/act-title.ts';
import { type StepHost, stepHostOf } from '../../runs/steps/performer.ts';
import { TERMINAL } from '../../runs/steps/watch.ts';
import type { Draft, DraftedStop, DraftProgress, RunToDraft } from '../format/calls.ts';
import { CHECKED_SEEDS, MAX_LESSON_BYTES, type Stop } from '../format/lesson.ts';
import { enter, play, rehearse } from '../play/stops.ts';
import { mistakeInPart } from '../read/read.ts';
import { stoppedIn } from '../review/stopped-parts.ts';
import { optionsForLesson } from './actions-of-run.ts';
import { type Command, doneIn, type OtherAct } from './commands-of-run.ts';
import { playLeadIn } from './lead-in.ts';
import { stepOf, waysBefore, waysOf, waysToFinish } from './steps-of-run.ts';
import { findingsOf, withVariables } from './variables.ts';

const MOST_STOPS = 200;
/** YAML takes more room than JSON, and the sentences are not written yet. */
const MOST_CHARS = MAX_LESSON_BYTES / 2;
/** How a mistyped command fails. An error that is the cluster's decision, such as Forbidden, is worth a stop. */
const TYPO = /^error: |^Error: |\(NotFound\)|not found$|syntax error|No such file|(unknown|invalid) (option|command)/;
/** By then the cluster's usual timers, such as those of eviction and scaling down, have run out. */
const MOST_WAIT_SECONDS = 840;
const TIMED_OUT = 124;
const SAME_WITH_ANY_SEED = ['apply', 'saveFile', 'ask', 'stopAsking', 'scale', 'cordon'];

type Done = readonly (Command | OtherAct)[];

/** The lesson so far, played with one seed. */
interface Played {
  readonly cluster: SimulatedCluster;
  readonly names: Names;
}

interface Tried {
  readonly stop: Stop;
  readonly played: Played;
  readonly result: DraftedStop;
  /** How long its actions have taken. */
  readonly ms: number;
}

/** The draft that is being made. Its page has an engine for nothing else. */
let drafting: { readonly run: RunToDraft; steps?: Generator<DraftProgress, Draft> } | undefined;

export function goOnDrafting(run: RunToDraft | null): Draft | DraftProgress {
  if (run !== null) drafting = { run };
  if (drafting === undefined) throw new Error('No draft has been begun.');
  // A missing part of the engine ends the generator. The call is repeated once the part is there, and then begins anew.
  const steps = drafting.steps ?? withEarlyDraft(drafting.run);
  drafting.steps = undefined;
  const { value } = steps.next();
  stopIfPartMissed();
  drafting.steps = steps;
  return value;
}

/** Minutes of waiting, as for a bad image, are slow with ten seeds. So a draft with the run's own seed is offered first. */
function* withEarlyDraft(run: RunToDraft): Generator<DraftProgress, Draft> {
  const done = doneIn(run, run.detour?.start.inputs);
  const early = yield* stepsOfDraft(run, done, 1);
  return dependsOnSeed(run, done) ? yield* stepsOfDraft(run, done, CHECKED_SEEDS, early) : early;
}

/** Plain commands play with any seed. Faults and generated names may meet another cluster. */
function dependsOnSeed(run: RunToDraft, done: Done): boolean {
  const texts = stringsIn(done.map((one) => ('line' in one ? { ...one, ran: undefined } : one)));
  return (
    done.some((one) => 'act' in one && !SAME_WITH_ANY_SEED.includes(one.act.act)) ||
    [...findingsOf(run.choices).keys()].some((name) => texts.some((text) => text.includes(name)))
  );
}

export function draftOf(run: RunToDraft, seeds = CHECKED_SEEDS): Draft {
  const done = doneIn(run, run.detour?.start.inputs);
  const steps = stepsOfDraft(run, done, dependsOnSeed(run, done) ? seeds : 1);
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}

function* stepsOfDraft(run: RunToDraft, done: Done, seeds: number, early?: Draft): Generator<DraftProgress, Draft> {
  const cluster = optionsForLesson(run.options);
  const drafter = new Drafter(cluster, seeds, run);
  const leftOut = Object.keys(run.options).filter((key) => !(key in cluster));
  const groups = groupsOf(done);
  for (const [tried, group] of groups.entries()) {
    const [first] = group;
    const title = 'line' in first ? first.line : titleOf(first.act);
    yield { tried, all: groups.length, title, early };
    const nextAt = run.letsStepsFinish
      ? undefined
      : groups.slice(tried + 1).find(([one]) => !('line' in one) || waysOf(one).length > 0)?.[0].at;
    const waysFor = run.letsStepsFinish ? waysToFinish : waysBefore;
    const ways = 'line' in first ? waysFor(first, nextAt) : [(group as OtherAct[]).map(stepOf)];
    const change = 'line' in first ? drafter.changeOfHost(first.host) : [];
    const isAdded = ways.some((steps) =>
      drafter.add([...change, ...steps], 'line' in first ? title : undefined, first.at, nextAt),
    );
    if (!isAdded && ways.length > 0) leftOut.push(title);
  }
  return { cluster, stops: drafter.stops, leftOut };
}

/** Each command is a stop of its own. What one button did at one moment stays together. */
function groupsOf(done: Done): [Command | OtherAct, ...OtherAct[]][] {
  const groups: ReturnType<typeof groupsOf> = [];
  for (const one of done) {
    const last = groups.at(-1);
    if (last && 'act' in one && 'act' in last[0] && one.at === last[0].at && one.act.act === 'ask') last.push(one);
    else groups.push([one]);
  }
  return groups;
}

class Drafter {
  readonly stops: DraftedStop[] = [];
  private played: readonly Played[];
  /** The time in the run at which the last stop ends. */
  private endedAt: number | undefined;
  private variables = new Map<string, string>();
  private readonly generated: ReadonlyMap<string, Finding>;

  constructor(options: ClusterOptions, seeds: number, { choices, detour }: RunToDraft) {
    // A lead-in leaves out earlier stops and the objects that they created, so a detour's objects cannot be counted.
    this.generated = new Map(
      [...findingsOf(choices)].map(([name, finding]) => [name, detour ? { ...finding, nth: undefined } : finding]),
    );
    this.endedAt = detour?.start.at;
    this.played = Array.from({ length: seeds }, (_, i) => {
      const cluster = createCluster({ ...options, seed: (options.seed ?? 1) + i });
      return { cluster, names: detour ? playLeadIn(cluster, detour.leadIn) : {} };
    });
  }

  /** A lesson has one terminal, where a run may have had one on each node. */
  changeOfHost(wanted: string | undefined): string[] {
    const host = this.played[0]?.cluster.terminal(TERMINAL, Number.MAX_SAFE_INTEGER).host;
    return host === wanted ? [] : [...(host ? ['exit'] : []), ...(wanted ? [sh`ssh ${wanted}`] : [])];
  }

  /** A stop is named after its first step, which must not be one that an earlier stop has left unfinished. */
  private fromOwnStep(steps: DraftedStop['steps']): DraftedStop['steps'] {
    const left = this.stops.at(-1)?.unfinished?.map(({ fact }) => fact.say) ?? [];
    const own = steps.findIndex(({ fact }) => !left.includes(fact.say));
    return steps.slice(Math.max(0, own));
  }

  /**
   * Adds a stop with these actions, unless they are a typo, or do not play with some seed. `at` and `nextAt` are the
   * times in the run of these actions and of the next ones, which the lesson keeps as far apart.
   */
  add(steps: readonly Step[], command: string | undefined, at: number, nextAt = Infinity): boolean {
    const variables = new Map(this.variables);
    const pause = Math.min(MOST_WAIT_SECONDS, Math.round((at - (this.endedAt ?? at)) / 1000));
    const prepare = pause > 0 ? [{ wait: { seconds: `${pause}..` } }] : undefined;
    const written: Stop = { name: 'x', prepare, ...withVariables(steps, this.generated, variables) };
    const isFull = this.stops.length >= MOST_STOPS || JSON.stringify([this.stops, written]).length > MOST_CHARS;
    if (isFull || mistakeInPart({ stops: [written] })) return false;
    const [own, ...others] = this.played as [Played, ...Played[]];
    const first = unlessStuck(() => this.tried(own, written, command, nextAt - at));
    const played = first && unlessStuck(() => [first.played, ...others.map((one) => playedOn(one, first.stop))]);
    if (first === undefined || played === undefined) return false;
    Object.assign(this, { played, variables, endedAt: at + first.ms });
    const { stop, result } = first;
    this.stops.push({
      prepare,
      let: stop.let,
      do: stop.do,
      endsAfterSeconds: stop.endsAfterSeconds,
      command,
      ...result,
    });
    return true;
  }

  /** Plays a stop with the run's own seed, and cuts it short where it takes more than `roomMs`. Undefined for a typo. */
  private tried(before: Played, written: Stop, command: string | undefined, roomMs: number): Tried | undefined {
    const host = remembering(stepHostOf(before.cluster.fork()));
    const { names } = enter(host, { stop: written, files: {}, names: before.names });
    const whole = roomMs < 1000 * MOST_WAIT_SECONDS ? rehearse(host, { stop: written, files: {}, names }) : undefined;
    const isTooLong = whole !== undefined && whole.end - whole.since > roomMs;
    const stop = isTooLong ? { ...written, endsAfterSeconds: Math.ceil(roomMs / 100) / 10 } : written;
    const { printed, since, end } = play(host, { stop, files: {}, names });
    const { cluster, begun } = host;
    if (command !== undefined && isTypo(cluster, printed)) return undefined;
    const later = begun && whole && whole.end > end ? storyOf(begun.fork(), whole.end) : [];
    const steps = this.fromOwnStep(begun === undefined ? [] : storyOf(begun, end));
    const result = {
      steps,
      stopped: stoppedIn(cluster),
      unfinished: later.filter(({ ms }) => ms > end - since),
      subjects: steps[0]?.objects.filter((key) => has(before.cluster, key) && has(cluster, key)) ?? [],
      output: printed.flatMap(({ text, isCommand }) => (isCommand ? [] : text)),
      changesNothing: command !== undefined && !printed.some(({ hasWritten }) => hasWritten),
      isRefused: printed.find(({ isCommand }) => !isCommand)?.isError,
    };
    return { stop, played: { cluster, names }, result, ms: end - since };
  }
}

function playedOn(before: Played, stop: Stop): Played {
  const host = stepHostOf(before.cluster.fork());
  const { names } = enter(host, { stop, files: {}, names: before.names });
  play(host, { stop, files: {}, names });
  return { cluster: host.cluster, names };
}

/** Keeps a copy of the cluster as it was when the last act had just begun. */
function remembering(ground: StepHost): StepHost & { begun?: SimulatedCluster } {
  const host: ReturnType<typeof remembering> = {
    ...ground,
    input(act, reply) {
      ground.input(act, reply);
      host.begun = ground.cluster.fork();
    },
  };
  return host;
}

function has(cluster: SimulatedCluster, key: string): boolean {
  const { kind, namespace, name } = splitKey(key);
  // Only these are ever the subject of a picture, and a cluster refuses to list a kind that it does not know.
  const isKnown = /^(Deployment|StatefulSet|Node)$/.test(kind);
  return isKnown && cluster.list(kind as 'Node', namespace || undefined).some(({ metadata }) => metadata.name === name);
}

function isTypo(cluster: SimulatedCluster, printed: readonly PrintedLine[]): boolean {
  const { status } = cluster.terminal(TERMINAL, Number.MAX_SAFE_INTEGER);
  const first = printed.find(({ isCommand }) => !isCommand)?.text ?? '';
  return status !== 0 && status !== TIMED_OUT && TYPO.test(first);
}

function storyOf(begun: SimulatedCluster, end: number): DraftedStop['steps'] {
  const since = begun.now;
  const look = new Lookahead(begun, 'gist', end + 1);
  while (!look.goOn(() => false));
  return look.beats.flatMap(({ fact, objects, to }) =>
    fact.say === 'nothing-changed' ? [] : { fact, objects, ms: to - since },
  );
}
