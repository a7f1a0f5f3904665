/** Proves an outage: it comes only with its trigger, link by link, and each fix does what it says. */

import { failingOf, meanWaitOf, sumOfPoints } from '../../model/pictures/load.ts';
import type { Conditions } from '../../model/steps/conditions.ts';
import { Performer, performerInCopy, type StepHost, stepHostOf } from '../../runs/steps/performer.ts';
import type { Watch } from '../../runs/steps/watch.ts';
import type { StopData, StopRun } from '../format/calls.ts';
import type { OutageRun } from '../format/outage.ts';
import { applyFix, follow, outageOf, trigger } from '../play/outages.ts';
import type { Flaw } from './flaw.ts';

const LEFT_ALONE_MS = 30_000;
/** The page looks at least this often, so a link that holds for less might not be seen. */
const LOOK_EVERY_MS = 2_000;

/** The reader pulls the trigger at any time, so each seed waits for another one. */
function played(host: StepHost, stopData: StopData): { run: OutageRun; watch: Watch } {
  const outage = outageOf(stopData);
  new Performer(host, {}).pass(2_000 + ((Math.abs(host.cluster.options.seed ?? 1) * 3_700) % 15_000));
  const performer = new Performer(host, {});
  let run = trigger(host, stopData);
  while (run.result === undefined) {
    performer.pass(Math.min(LOOK_EVERY_MS, run.since + outage.seconds * 1000 - host.cluster.now));
    run = follow(performer.watch, outage, run);
  }
  return { run, watch: performer.watch };
}

function whyUnmet(watch: Watch, conditions: Conditions | undefined): string {
  const unmet = watch.unmet(conditions);
  return unmet ? `At the end, ${JSON.stringify(unmet)} has the count ${watch.count(unmet)}.` : '';
}

/** `hear` gets one line about each run. */
export function flawsOfOutage(host: StepHost, stopData: StopData, hear: (stopRun: StopRun) => void): Flaw[] {
  const { chain, fixes, also } = outageOf(stopData);
  const start = host.cluster.fork();
  const idle = performerInCopy(start);
  const early = (): number => chain.findIndex(({ when }) => idle.watch.holds(when));
  if (idle.pass(LEFT_ALONE_MS, () => early() >= 0))
    return [
      [
        `outage.chain[${early()}].when`,
        'This link holds without the trigger. Ask for more, or prepare a healthy cluster.',
      ],
    ];
  const first = played(host, stopData);
  hear(told('without a fix', first.run));
  const flaws = first.run.links.flatMap((at, i, links): Flaw[] => {
    const path = `outage.chain[${i}].when`;
    if (at === null)
      return [[path, `This link is not seen within "seconds". ${whyUnmet(first.watch, chain[i]?.when)}`]];
    return at < (links[i - 1] ?? 0)
      ? [[path, 'This link holds before the one above it. Reorder them, or ask for more.']]
      : [];
  });
  for (const [i, { label, works, shows }] of fixes.entries()) {
    const fixed = stepHostOf(start.fork());
    applyFix(fixed, stopData, i);
    const { run, watch } = played(fixed, stopData);
    hear(told(label, run));
    const path = `outage.fixes[${i}]`;
    if (works && run.result !== 'prevented')
      flaws.push([
        path,
        `This fix does not work. ${run.result === 'harmed' ? 'The last link still holds.' : whyUnmet(watch, also)}`,
      ]);
    else if (!works && run.result === 'prevented')
      flaws.push([path, 'This fix prevents the outage. Say "works: true", or rule it out with "also".']);
    else if (!watch.holds(shows)) flaws.push([`${path}.shows`, whyUnmet(watch, shows)]);
  }
  return flaws;
}

function told(name: string, { since, now, links, points, result }: OutageRun): StopRun {
  const all = sumOfPoints(points.filter(({ at }) => at >= since));
  const times = links.map((at) => (at === null ? 'never' : `${Math.round((at - since) / 1000)} s`)).join(', ');
  const text = `${name}: ${result}; links: ${times}; ${failingOf(all)}% failed, mean wait ${Math.round(meanWaitOf(all))} ms`;
  return { since, end: now, printed: [{ text }], happened: [] };
}
