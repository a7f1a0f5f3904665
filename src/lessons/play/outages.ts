/** Sets off the outage of a stop, and follows its chain of causes. */

import { filled } from '../../model/steps/steps.ts';
import { ask } from '../../runs/steps/counting.ts';
import { APART_MS, Performer, type StepHost } from '../../runs/steps/performer.ts';
import type { Watch } from '../../runs/steps/watch.ts';
import type { StopData } from '../format/calls.ts';
import type { Outage } from '../format/lesson.ts';
import { LEAD_SECONDS, type OutageRun } from '../format/outage.ts';
import { begun } from './stops.ts';

export const outageOf = ({ stop, names }: StopData): Outage => filled(stop.outage as Outage, names);

/** Afterwards the chart has a calm beginning. */
export function applyFix(host: StepHost, stopData: StopData, index: number): void {
  const performer = new Performer(host, filled(stopData.files, stopData.names));
  performer.pass(APART_MS);
  performer.inTurn(outageOf(stopData).fixes[index]?.do ?? [], `outage.fixes[${index}].do`, true);
  performer.untilQuiet();
  performer.pass(LEAD_SECONDS * 1000);
}

export function trigger(host: StepHost, stopData: StopData): OutageRun {
  const { since } = begun(host, stopData).watch;
  return { since, now: since, links: outageOf(stopData).chain.map(() => null), points: [] };
}

/** The run as it is now. The watch counts from its trigger on. */
export function follow(
  watch: Watch,
  { chain, seconds, users, also }: Outage,
  { since, links: known }: OutageRun,
): OutageRun {
  const { now } = watch.cluster;
  const end = since + seconds * 1000;
  const links = chain.map(({ when }, i) => known[i] ?? (watch.holds(when) ? Math.min(now, end) : null));
  const span = Math.ceil((now - since) / 1000) + LEAD_SECONDS;
  const points = ask(watch.cluster, 'loadHistory', { users, seconds: span }).points.filter(({ at }) => at < end);
  if (now < end) return { since, now, links, points };
  const ended = { since, now: end, links, points };
  if (links.at(-1)) return { ...ended, result: 'harmed' };
  return { ...ended, result: watch.holds(also) ? 'prevented' : 'unmet' };
}
