/** Rules rule nodes out, and the scheduler picks among the rest. */
import { shortHost } from '../../../model/short-host.ts';
import { BAD, GOOD, SOFT } from '../../colours.ts';
import { columns, type Point, point, type Rect, rect } from '../../geometry.ts';
import { faded, shifted } from '../kit/marks.ts';
import { addPod, appTile, tile } from '../kit/pods.ts';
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
  const [at, size] = sheet.by([point(480, 100), 80], [point(240, 194), 68]) as [Point, number];
  const areas = columns(sheet.by(rect(6, 236, 948, 300), rect(3, 312, 474, 344)), nodes.length, sheet.by(16, 6));
  for (const [i, node] of nodes.entries()) addPlace(sheet, placement, node, areas[i] as Rect, shifted(at, 0, size / 2));
  addNewPod(sheet, placement, at, size);
  addRules(sheet, placement);
  if (allNodes > nodes.length) {
    const style = { width: sheet.by(170, 150), colour: SOFT, align: 'end' } as const;
    sheet.add('more', text(point(sheet.width - 6, sheet.by(140, 232)), TEXT.moreNodes(allNodes - nodes.length), style));
  }
  const node = pod?.spec.nodeName;
  const waiting = decision?.message === undefined ? TEXT.lead.waiting : TEXT.lead.nowhere;
  sheet.say(node ? TEXT.lead.placed(shortHost(node)) : pod ? waiting : TEXT.lead.noPod, restOf(placement));
}

/** It waits up here until it has a node, and leaves a pale copy behind. */
function addNewPod(sheet: Sheet, { app, pod, decision }: Placement, at: Point, size: number): void {
  const isPlaced = Boolean(pod?.spec.nodeName);
  if (pod && !isPlaced) addPod(sheet, pod, at, size);
  else sheet.add('origin', faded(tile(at, size, appTile(app, 'pending'))));
  const status = isPlaced ? TEXT.placed : decision?.message === undefined ? '' : TEXT.pending;
  const place = sheet.by(shifted(at, 0, -82), shifted(at, 48, -18));
  const style = { width: sheet.by(210, 186), isBold: true, align: sheet.by('middle', 'start') } as const;
  // The random end of its name shows that each try is another pod.
  const suffix = pod?.metadata.generateName ? pod.metadata.name.slice(-5) : '';
  sheet.add('new-pod', [
    text(place, `${TEXT.newPod} ${suffix}`.trim(), { ...style, size: BODY, isName: true }),
    text(shifted(place, 0, 25), status, { ...style, colour: isPlaced ? GOOD : BAD }),
  ]);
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
