/** Proves that what a stop's sentences depend on is true in the lesson's own run. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import { filled } from '../../model/steps/steps.ts';
import { asWritten } from '../../model/text/as-written.ts';
import { Watch } from '../../runs/steps/watch.ts';
import type { StopData } from '../format/calls.ts';
import { liveNamesOf } from '../play/stops.ts';
import type { Flaw } from './flaw.ts';

/** Call it when the stop begins, and the function that it returns when the stop is over. */
export function checkSentences(cluster: SimulatedCluster, stopData: StopData): () => Flaw[] {
  const { stop, names } = stopData;
  if (!(stop.introIf ?? stop.sayIf ?? Object.values(stop.let ?? {}).some(({ live }) => live))) return () => [];
  const start = cluster.fork();
  const flawsAt = (field: 'introIf' | 'sayIf', watch: Watch): Flaw[] => {
    const unmet = watch.unmet(filled(stop[field], names));
    if (unmet === undefined) return [];
    return [[field, `${asWritten(unmet)} is not true in the lesson's own run: the count is ${watch.count(unmet)}.`]];
  };
  return () => {
    const watch = new Watch(cluster, start);
    const flaws = [...flawsAt('introIf', new Watch(start)), ...flawsAt('sayIf', watch)];
    if (!liveNamesOf(watch, stopData)) flaws.push(['let', 'A live variable finds nothing at the end of the stop.']);
    return flaws;
  };
}
