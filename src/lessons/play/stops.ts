import { Lookahead, type SimulatedCluster, shownWith } from '../../engine/cluster.ts';
import type { Beat } from '../../model/protocol/story.ts';
import { SetbackError, unlessStuck } from '../../model/steps/setback.ts';
import { type Finding, filled, isWait, type Names } from '../../model/steps/steps.ts';
import { objectsOf, podsOf } from '../../runs/steps/counting.ts';
import { fieldAt } from '../../runs/steps/fields.ts';
import { APART_MS, PATIENCE_MS, Performer, type StepHost, stepHostOf } from '../../runs/steps/performer.ts';
import { terminalLengths } from '../../runs/steps/typed-commands.ts';
import { Watch } from '../../runs/steps/watch.ts';
import { type Entry, LOOK_BEYOND_MS, type StopData, type StopRun } from '../format/calls.ts';
import type { Stop } from '../format/lesson.ts';
import { editedIn } from '../format/stop-files.ts';
import { exercisesOf, followInvariants, forgetInvariants } from '../mark/invariants.ts';
import { provideFiles } from '../mark/tasks.ts';
import { nthName, withRenamed } from './generated-names.ts';
import { watchReplacements } from './replacements.ts';

/** A stop ends with the beat in which its condition came true, if that is over within so long. */
const BEAT_ENDS_WITHIN_MS = 1_500;

/** Prepares a stop, and finds what it has names for. */
export function enter(host: StepHost, { stop, files, names: known }: StopData): Entry {
  const from = host.cluster.now;
  forgetInvariants(host.cluster);
  const names = withRenamed(host.cluster, stop.prepare, known);
  // A pause replaces nothing.
  const mayReplace = stop.prepare?.some((step) => !/^sleep \d+$/.test(String(step)));
  const replacements = mayReplace ? watchReplacements(host.cluster, stop) : undefined;
  if (stop.prepare !== undefined) {
    const performer = new Performer(host, filled(files, names));
    performer.pass(APART_MS);
    performer.inTurn(filled(stop.prepare, names), 'prepare', true);
    if (!isWait(stop.prepare.at(-1))) performer.untilQuiet();
  }
  if (stop.exam !== undefined) {
    const performer = new Performer(host, filled(files, names));
    for (const [i, { prepare = [] }] of stop.exam.tasks.entries())
      performer.inTurn(filled(prepare, names), `exam.tasks[${i}].prepare`, true);
    performer.untilQuiet();
  }
  const found = namesOf(host.cluster, { stop, names });
  provideFiles(host, { stop, files, names: found });
  followInvariants(new Watch(host.cluster), exercisesOf({ stop, files, names: found }));
  const printed = terminalLengths(host.cluster);
  return { at: host.cluster.now, names: found, from, printed, ...replacements?.() };
}

/** The names that were known, and those of a stop. */
export function namesOf(cluster: SimulatedCluster, { stop, names }: Pick<StopData, 'stop' | 'names'>): Names {
  const found = { ...withRenamed(cluster, stop, names) };
  for (const [name, finding] of Object.entries(stop.let ?? {})) {
    const take = (): string | number => taken(new Watch(cluster), name, filled(finding, found));
    found[name] = finding.live ? (unlessStuck(take) ?? '…') : take();
  }
  return found;
}

/** The present values of a stop's live variables; undefined if one of them finds nothing. */
export function liveNamesOf(watch: Watch, { stop, names }: StopData): Names | undefined {
  const live = Object.entries(stop.let ?? {}).filter(([, finding]) => finding.live);
  return unlessStuck(() =>
    Object.fromEntries(live.map(([name, one]) => [name, taken(watch, name, filled(one, names))])),
  );
}

/** An Event has a field named `count`. */
const taken = (watch: Watch, name: string, finding: Finding): string | number =>
  finding.take === 'count' && !finding.objects?.startsWith('Event')
    ? watch.count(finding)
    : find(watch.cluster, name, finding);

/** Of pods it takes one on the first node by which no users come in: who switches that one off still sees the others. */
function find(cluster: SimulatedCluster, name: string, finding: Finding): string {
  const entries = cluster.users().map(({ entry }) => entry);
  const rank = (node = ''): string => `${entries.includes(node)} ${node}`;
  const matching =
    finding.pods === undefined
      ? objectsOf(cluster, finding.objects ?? '', finding)
      : podsOf(cluster, finding.pods, finding).sort((a, b) =>
          rank(a.spec?.nodeName).localeCompare(rank(b.spec?.nodeName), 'en'),
        );
  const nth = finding.nth === undefined ? undefined : nthName(cluster, finding);
  const first = finding.nth === undefined ? matching[0] : matching.find(({ metadata }) => metadata.name === nth);
  // An object that is gone still has its name.
  const value = fieldAt(first ?? { metadata: { name: nth } }, finding.take);
  if (value === undefined) throw new SetbackError({ why: 'not-found', path: `let.${name}`, what: `$${name}` });
  return String(value);
}

/** Plays a stop to its end. */
export function play(host: StepHost, stopData: StopData): StopRun {
  // Outside Learn, an outage is played once, up to its harm.
  const stop = filled({ until: stopData.stop.outage?.chain.at(-1)?.when, ...stopData.stop }, stopData.names);
  const { cluster } = host;
  const performer = begun(host, stopData);
  if (stop.do === undefined && stop.until === undefined) return stopRunOf(performer.watch, stop);
  const copy = cluster.fork();
  // Writes are counted from the first look on.
  performer.onLook = () =>
    performer.watch.holds(stop.question?.answers.flatMap(({ happens = [] }) => happens).filter(({ writes }) => writes));
  performer.until(stop.until, stop.until === undefined ? 'do' : 'until');
  const latest = Math.max(cluster.now, copy.now + 1000 * (stop.endsAfterSeconds ?? Infinity));
  const limit = Math.min(latest, cluster.now + (stop.until === undefined ? PATIENCE_MS : LOOK_BEYOND_MS));
  const look = new Lookahead(copy, 'gist', limit);
  while (!look.goOn(() => false));
  const beat = look.beats.findLast(({ from, to }) => from < cluster.now && to < cluster.now + BEAT_ENDS_WITHIN_MS);
  const end = stop.until === undefined || (beat && beat === look.beats.at(-1)) ? look.endsAt : beat?.to;
  performer.pass(Math.max(0, (stop.endsAfterSeconds === undefined ? (end ?? 0) : latest) - cluster.now));
  // What the stop has waited for may belong to a later step, and is not drawn before that one.
  for (const [i, next] of stop.endsAfterSeconds === undefined ? look.beats.entries() : []) {
    const shown = look.beats[i - 1];
    if (shown !== undefined && next.to > cluster.now && isHeldBack(performer.watch, stop.until, shown))
      performer.pass(next.to - cluster.now);
  }
  const last = look.beats.findLast(({ to, messages }) => to <= cluster.now && messages.length > 0);
  return { ...stopRunOf(performer.watch, stop), lastStepAt: last?.to };
}

/** Whether the objects that a condition counts are there, but not yet in the picture of this step. */
function isHeldBack(watch: Watch, until: Stop['until'], beat: Beat): boolean {
  const cluster = shownWith(watch.cluster, beat);
  if (cluster === watch.cluster || beat.to > cluster.now) return false;
  const counted = [until ?? []].flat().filter((one) => (one.pods ?? one.objects ?? one.endpoints) !== undefined);
  const shown: Watch = Object.assign(Object.create(watch), { cluster });
  return watch.holds(counted) && !shown.holds(counted);
}

/** Plays a stop in a copy. */
export const rehearse = ({ cluster }: StepHost, stopData: StopData): StopRun =>
  play(stepHostOf(cluster.fork()), stopData);

/** Who does a stop's `do`. A file that the reader can have changed by then is used as it is. */
export function performerOf(host: StepHost, { stop, files, names }: StopData): Performer {
  const own = Object.entries(files).filter(([name]) => !editedIn(stop).includes(name));
  const performer = new Performer(host, filled(Object.fromEntries(own), names));
  performer.keepsFiles = stop.outage !== undefined;
  return performer;
}

export function begun(host: StepHost, { stop, files, names }: StopData): Performer {
  if (stop.do !== undefined) host.advanceTo(host.cluster.now + APART_MS);
  const performer = performerOf(host, { stop, files, names });
  performer.together(filled(stop.do ?? [], names), 'do');
  return performer;
}

/** What has come of a stop by now. */
export function stopRunOf(watch: Watch, { question }: Stop): StopRun {
  const happened =
    question?.answers.map(({ happens, right = false }) => (happens ? watch.holds(happens) : right)) ?? [];
  return { since: watch.since, end: watch.cluster.now, printed: watch.printed, happened };
}
