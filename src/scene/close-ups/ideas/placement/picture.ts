import { BAD, BRAND, INK, INVERSE, mix, SOFT } from '../../../kit/colours.ts';
import { bottom, columns, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import { box, type Drawing, shifted } from '../../../kit/sheet/marks.ts';
import { nodeName } from '../../../kit/sheet/nodes.ts';
import { addPod } from '../../../kit/sheet/pods.ts';
import { addQuestion } from '../../../kit/sheet/question.ts';
import { isAdjustable } from '../../../kit/sheet/scheduling.ts';
import type { Picture, Sheet } from '../../../kit/sheet/sheet.ts';
import { BODY, text } from '../../../kit/sheet/type.ts';
import { addRules } from './controls.ts';
import { EXAMPLES } from './examples.ts';
import { addPlace } from './nodes.ts';
import { contestOf, type Placement, placementOf, taintOf, verdictOn } from './rules.ts';
import { TEXT } from './text.ts';

export const picture: Picture = { draw, speed: 1, examples: EXAMPLES };

function draw(sheet: Sheet): void {
  const placement = placementOf(sheet);
  if (placement === undefined) return;
  const { nodes, allNodes, pod, decision, stage } = placement;
  sheet.isSlowed = stage !== 'done';
  const desk = sheet.by(rect(394, 4, 346, 176), rect(4, 150, 472, 104));
  const from = point(sheet.width / 2, bottom(desk));
  if (!sheet.isNarrow) addQuestion(sheet, TEXT.question, 376);
  const areas = columns(sheet.by(rect(6, 236, 948, 300), rect(3, 312, 474, 344)), nodes.length, sheet.by(16, 6));
  for (const [i, node] of nodes.entries()) addPlace(sheet, placement, node, areas[i] as Rect, from);
  addScheduler(sheet, placement, desk);
  addRules(sheet, placement);
  if (allNodes > nodes.length) {
    const style = { width: sheet.by(170, 140), colour: SOFT, align: 'end' } as const;
    sheet.add('more', text(sheet.by(point(954, 20), point(474, 268)), TEXT.moreNodes(allNodes - nodes.length), style));
  }
  const node = stage === 'done' ? pod?.spec.nodeName : undefined;
  const waiting = decision?.message === undefined || stage !== 'done' ? TEXT.lead.waiting : TEXT.lead.nowhere;
  sheet.say(node ? TEXT.lead.placed(nodeName(sheet, node)) : pod ? waiting : TEXT.lead.noPod, restOf(placement));
}

/** A new pod waits with the scheduler, whose two steps light up in turn. */
function addScheduler(sheet: Sheet, placement: Placement, area: Rect): void {
  const { pod, decision, stage } = placement;
  const isHere = pod !== undefined && (!pod.spec.nodeName || stage !== 'done');
  const isStuck = isHere && stage === 'done' && decision?.message !== undefined;
  const seat = sheet.by(point(right(area) - 46, area.y + 46), point(area.x + 62, area.y + 66));
  const step = (i: number, words: string, isOn: boolean): Drawing => {
    const at = sheet.by(shifted(area, 16, 62 + i * 34), shifted(area, 136, 20 + i * 30));
    const width = sheet.by(240, 326);
    return [
      isOn && box(rect(at.x - 8, at.y - 15, width + 12, 30), { radius: 8, fill: BRAND }),
      text(at, words, { width, align: 'start', isBold: true, colour: isOn ? INVERSE : INK }),
    ];
  };
  const merit = stage === 'score' || stage === 'done' ? contestOf(placement)?.merit : undefined;
  const isOnly = stage === 'done' && decision?.nodes.filter(({ filter }) => filter?.ok).length === 1;
  const outcome = isStuck ? TEXT.pending : merit ? TEXT.merits[merit] : isOnly ? TEXT.only : undefined;
  sheet.add(
    'scheduler',
    [
      box(area, { radius: 18, fill: mix(BRAND, 10), stroke: BRAND }),
      text(shifted(area, sheet.by(16, 10), sheet.by(26, 20)), 'Scheduler', {
        width: 116,
        size: BODY,
        align: 'start',
        isBold: true,
        colour: BRAND,
      }),
      step(0, TEXT.steps.filter, stage === 'filter'),
      step(1, TEXT.steps.score, stage === 'score'),
      outcome !== undefined &&
        text(sheet.by(shifted(area, 16, 140), shifted(area, 136, 83)), outcome, {
          width: 320,
          lines: sheet.by(2, 1),
          size: BODY,
          align: 'start',
          isBold: true,
          colour: isStuck ? BAD : BRAND,
        }),
    ],
    { layer: 'card' },
  );
  if (isHere) addPod(sheet, pod, seat, sheet.by(64, 54), { tile: { state: 'pending' } });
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
