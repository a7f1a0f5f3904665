/** The list of steps in the visit's last picture. */
import { shortHost } from '../../../model/machines/short-host.ts';
import { linksOf } from '../../../scene/kit/chain.ts';
import { boxesFor, type Chain } from '../../../scene/kit/focus.ts';
import { stepTelling } from './steps.ts';
import { TEXT } from './text.ts';
import type { TourState } from './tour.ts';

/** The steps that the visit has told, with its short name for the node. The controllers share a box, and so a line. */
export function chainOf({ story, cut }: TourState): Chain {
  const node = cut?.node ?? '';
  const links = linksOf(story, (beat) => stepTelling(beat) !== undefined);
  const [first, ...later] = links.filter(({ actors }) => actors.flatMap(boxesFor).includes('controller-manager'));
  return {
    links: links
      .filter((link) => !later.includes(link))
      .map((link, i) => ({
        ...link,
        number: i + 1,
        what: link.what.replace(node, shortHost(node)),
        ...(link === first && { ...TEXT.controllers, changed: undefined }),
      })),
    isOpened: true,
    leadsBack: true,
  };
}
