/** Tells the page where the reader's cluster has left a lesson's script. It never changes the cluster. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Conditions } from '../../model/steps/conditions.ts';
import { filled } from '../../model/steps/steps.ts';
import type { History } from '../../runs/history/history.ts';
import { fieldAt } from '../../runs/steps/fields.ts';
import { Watch } from '../../runs/steps/watch.ts';
import type { Comparison, ComparisonQuestion, Difference, StopPlace } from '../format/comparison.ts';
import type { Stop } from '../format/lesson.ts';
import { differencesOf, type Moment } from './differences.ts';
import { latest } from './latest.ts';
import { observe } from './observations.ts';
import { madeSince } from './replacements.ts';
import { once, ScriptedStop } from './script.ts';
import { stagesOf } from './solved-stages.ts';
import { liveNamesOf } from './stops.ts';
import { startAt } from './task-calls.ts';

const UNMET: Difference = { what: 'condition', kind: '', name: '', value: 0, expected: 1 };
/** An answer that is still true after so long does not depend on the moment at which the page looks. */
const LASTING_MS = 30_000;
/** The cluster is compared so long after an act. What time alone does to it later is not the reader's doing. */
const LOOKS_AFTER_MS = [1_000, 4_000, 12_000];
/** A difference may pass, so it is looked at again this often. */
const AGAIN_MS = 10_000;

const atStart = ({ start }: ScriptedStop): Moment => ({ cluster: start, start });
const stopIn = ({ data }: ScriptedStop): Stop => filled(data.stop, data.names);
const unless = (holds: boolean): Difference[] => (holds ? [] : [UNMET]);
const answerOf = ({ question }: Stop): Conditions | undefined => question?.answers.find(({ right }) => right)?.happens;

/** Compares one stop of the reader's run, `own`, with the same stop of the script. */
class StopComparison {
  private readonly own: ScriptedStop;
  private readonly script: ScriptedStop;

  constructor(own: ScriptedStop, script: ScriptedStop) {
    this.own = own;
    this.script = script;
  }

  of(cluster: SimulatedCluster, isOver: boolean): Comparison {
    const opening = [...this.leftOver(cluster), ...this.rescaled(cluster)];
    const names = liveNamesOf(new Watch(cluster, this.own.start), this.own.data);
    const ending = isOver ? [...this.atEnd(cluster), ...unless(names !== undefined)] : [];
    const inherited = opening.length + ending.length > 0 ? (this.inherited() ?? []) : [];
    return { opening, ending, inherited, names: names ?? {}, made: madeSince(this.own.start, cluster) };
  }

  private readonly atBeginning = once(() => {
    const differences = differencesOf(atStart(this.own), atStart(this.script));
    const { introIf, tasks } = stopIn(this.own);
    const isBlocked = tasks !== undefined && differences.size > 0 && this.own.end() === undefined;
    return !isBlocked && new Watch(this.own.start).holds(introIf) ? differences : differences.set('intro', UNMET);
  });

  private readonly inherited = once((): Difference[] => {
    const end = this.own.end();
    return [...(this.atBeginning()?.values() ?? []), ...(end ? this.atEnd(end) : [UNMET])];
  });

  /** What was different when the stop began, and has not been put right since. */
  private leftOver(cluster: SimulatedCluster): Difference[] {
    const now = observe(cluster);
    return [...(this.atBeginning() ?? [])]
      .map(([id, difference]) => ({ ...difference, ...now.get(id) }))
      .filter(({ value, expected }) => value !== expected);
  }

  /** The workloads that the reader has scaled in this stop, although its solution never does. */
  private rescaled(cluster: SimulatedCluster): Difference[] {
    const { tasks } = stopIn(this.script);
    const before = observe(this.own.start);
    return [...observe(cluster)].flatMap(([id, one]) => {
      const expected = before.get(id)?.value ?? one.value;
      if (one.what !== 'wanted' || one.value === expected || tasks === undefined) return [];
      const versions = stagesOf(this.script.start, tasks)?.map((objects) => objects.get(id.split(' ')[0] ?? ''));
      return versions?.every((version) => fieldAt(version, 'spec.replicas') === expected) ? { ...one, expected } : [];
    });
  }

  private atEnd(cluster: SimulatedCluster): Difference[] {
    const { start } = this.own;
    const stop = stopIn(this.own);
    const end = this.script.end();
    const watch = new Watch(cluster, start);
    const against = (other: SimulatedCluster): Map<string, Difference> =>
      differencesOf({ cluster, start }, { cluster: other, start: this.script.start });
    const differences = end && against(end);
    // The solution is quicker than any reader, and may end an outage before a request has failed.
    const slowEnd = stop.tasks && differences?.has('failed') && this.script.slowEnd();
    if (slowEnd && !against(slowEnd).has('failed')) differences?.delete('failed');
    return [
      ...(differences?.values() ?? []),
      ...unless(watch.holds(stop.sayIf) && (!stop.tasks || watch.holds(answerOf(stop)) || !this.doesAnswerLast())),
    ];
  }

  private readonly doesAnswerLast = once((): boolean => {
    const copy = this.script.end()?.fork();
    const answer = answerOf(stopIn(this.script));
    if (copy === undefined || [answer].flat().some((one) => one?.seconds !== undefined || one?.latest)) return false;
    copy.advance(LASTING_MS);
    return new Watch(copy, this.script.start).holds(answer);
  });
}

const keptScript = latest<ScriptedStop>();
const keptStop = latest<StopComparison>();
const keptResult = latest<{ at: number; comparison: Comparison }>();

export function compare(history: History, { lesson, first, present, isOver, isEarly }: ComparisonQuestion): Comparison {
  const { cluster, branch, lastActAt = 0 } = history;
  const from = ({ index, names, at }: StopPlace): ScriptedStop =>
    new ScriptedStop(lesson, index, names, startAt(history, at));
  const script = keptScript(history, first, () => from(first));
  const stop = keptStop(history, [branch, first, present], () => {
    const own = present.index === first.index ? script : from(present);
    return new StopComparison(own, script.at(present.index) ?? own);
  });
  if (isEarly) return stop.of(cluster, true);
  const look = () => ({ at: cluster.now, comparison: stop.of(cluster, isOver) });
  const looks = LOOKS_AFTER_MS.filter((ms) => lastActAt + ms <= cluster.now).length;
  const kept = keptResult(history, [branch, first, present, isOver, lastActAt, looks], look);
  const { opening, ending, names } = kept.comparison;
  const mayChange = opening.length + ending.length + Object.keys(names).length > 0;
  if (mayChange && cluster.now >= kept.at + AGAIN_MS) Object.assign(kept, look());
  return kept.comparison;
}
