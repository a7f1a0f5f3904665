/** Rules rule nodes out, and the scheduler picks among the rest. */

import { shortHost } from '../../../model/short-host.ts';
import { BAD, mix, SOFT } from '../../colours.ts';
import { bottom, centre, columns, type Point, point, type Rect, rect } from '../../geometry.ts';
import { SCHEDULER } from '../kit/colours.ts';
import { box, shifted } from '../kit/marks.ts';
import { addPod } from '../kit/pods.ts';
import { addQuestion } from '../kit/question.ts';
import { isAdjustable } from '../kit/scheduling.ts';
import type { Picture, Sheet } from '../kit/sheet.ts';
import { BODY, text } from '../kit/type.ts';
import { addRules } from './controls.ts';
import { EXAMPLES } from './examples.ts';
import { addPlace } from './nodes.ts';
import { type Placement, placementOf, taintOf, verdictOn } from './rules.ts';
import { TEXT } from './text.ts';

export const picture: Picture = { draw, speed: 2, examples: EXAMPLES };

function draw(sheet: Sheet): void {
  const placement = placementOf(sheet);
  if (placement === undefined) return;
  const { nodes, allNodes, pod, decision } = placement;
  const [at, size] = sheet.by([point(485, 90), 68], [point(194, 196), 60]) as [Point, number];
  const desk = sheet.by(rect(394, 8, 182, 164), rect(152, 158, 322, 76));
  const from = sheet.by(point(at.x, bottom(desk)), point(240, bottom(desk)));
  if (!sheet.isNarrow) addQuestion(sheet, TEXT.question, 376);
  const areas = columns(sheet.by(rect(6, 236, 948, 300), rect(3, 312, 474, 344)), nodes.length, sheet.by(16, 6));
  for (const [i, node] of nodes.entries()) addPlace(sheet, placement, node, areas[i] as Rect, from);
  addScheduler(sheet, placement, desk, at, size);
  addRules(sheet, placement);
  if (allNodes > nodes.length) {
    const style = { width: sheet.by(170, 140), colour: SOFT, align: 'end' } as const;
    sheet.add('more', text(sheet.by(point(954, 20), point(144, 222)), TEXT.moreNodes(allNodes - nodes.length), style));
  }
  const node = pod?.spec.nodeName;
  const waiting = decision?.message === undefined ? TEXT.lead.waiting : TEXT.lead.nowhere;
  sheet.say(node ? TEXT.lead.placed(shortHost(node)) : pod ? waiting : TEXT.lead.noPod, restOf(placement));
}

/** A new pod waits with the scheduler until it has a node. Without one, the scheduler says what it does. */
function addScheduler(sheet: Sheet, { pod, decision }: Placement, area: Rect, at: Point, size: number): void {
  const isPlaced = Boolean(pod?.spec.nodeName);
  const isStuck = !isPlaced && decision?.message !== undefined;
  const style = { width: sheet.by(174, 230), isBold: true, align: sheet.by('middle', 'start') } as const;
  const isHere = pod !== undefined && !isPlaced;
  const job = { width: sheet.by(166, 306), lines: sheet.by(4, 2) };
  sheet.add(
    'scheduler',
    [
      box(area, { radius: 18, fill: mix(SCHEDULER, 10), stroke: SCHEDULER }),
      text(sheet.by(shifted(at, 0, -58), shifted(at, 44, -24)), 'Scheduler', {
        ...style,
        size: BODY,
        colour: SCHEDULER,
      }),
      isStuck && text(sheet.by(shifted(at, 0, 58), shifted(at, 44, 14)), TEXT.pending, { ...style, colour: BAD }),
      !isHere && text(shifted(centre(area), 0, 12), TEXT.job, job),
    ],
    { layer: 'card' },
  );
  if (isHere) addPod(sheet, pod, at, size);
}

function restOf(placement: Placement): string {
  const { rule, nodes, spec } = placement;
  const taints = nodes.flatMap((node) => taintOf(node) ?? []);
  if (taints.some(({ effect }) => effect === 'NoExecute')) return TEXT.rest.evicts;
  if (rule.is === 'apart' || rule.is === 'spread') return TEXT.rest.others;
  const isPassedOver = nodes.some((node) => taintOf(node) && verdictOn(placement, node).is === 'allowed');
  if (isPassedOver && spec?.tolerations?.length) return TEXT.rest.permits;
  if (rule.is === 'selector' && placement.pod?.spec.nodeName && isAdjustable(placement.app)) return TEXT.rest.anew;
  return rule.is === 'none' && taints.length > 0 ? TEXT.rest.stays : TEXT.rest.usual;
}
