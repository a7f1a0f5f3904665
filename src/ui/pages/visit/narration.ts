/** What the narrator says at a step. Every name and number in it is the cluster's. */
import { shortHost } from '../../../model/machines/short-host.ts';
import type { Outage } from './outage.ts';
import { TEXT } from './text.ts';
import type { TourPosition } from './tour.ts';

export interface Narration {
  readonly lead: string;
  readonly rest: string;
}

export function narrationOf(
  { step, trail, since = 0, guess, picked }: TourPosition,
  { unnoticed, running }: Outage,
): Narration {
  const entry = (what: string) => trail.find((one) => one.what === what);
  const node = shortHost(entry('placed')?.nodes[0] ?? '');
  const { steps } = TEXT;
  switch (step) {
    case 'cut':
      return { ...steps.cut, lead: steps.cut.lead(unnoticed.length) };
    case 'noticed': {
      const seconds = Math.round(((entry('silent')?.at ?? since) - since) / 1000);
      return { ...steps.noticed, lead: steps.noticed.lead(`${guess}`, seconds), rest: TEXT.fewer(running) };
    }
    case 'short':
      return { ...steps.short, rest: TEXT.fewer(running) };
    case 'replaced':
      return { ...steps.replaced, lead: steps.replaced.lead(entry('created')?.count ?? 1, node) };
    case 'placed': {
      const isSame = entry('placed')?.nodes.some((one) => picked === `node/${one}`) === true;
      return { ...steps.placed, lead: steps.placed.lead(isSame, node) };
    }
    case 'started':
      return { ...steps.started, lead: steps.started.lead(node) };
    default:
      return steps[step];
  }
}
