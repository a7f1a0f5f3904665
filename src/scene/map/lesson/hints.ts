/** What a newcomer could try, and what an empty node is for. */

import type { Node } from '../../../model/api/generated/types.ts';
import { traitsOf } from '../../../model/objects/kinds.ts';
import { BAD, mix, SOFT } from '../../kit/colours.ts';
import { centre, overlaps, point, rect, right } from '../../kit/geometry.ts';
import { doing, scale } from '../../kit/sheet/acts.ts';
import { NOTE } from '../../kit/sheet/colours.ts';
import { note } from '../../kit/sheet/controls.ts';
import { disc } from '../../kit/sheet/marks.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { fittest } from '../../kit/sheet/subjects.ts';
import { text } from '../../kit/sheet/type.ts';
import { includes } from '../../kit/staging.ts';
import { summaryOf } from '../../kit/summaries.ts';
import { isOff } from '../contents/columns.ts';
import type { Contents } from '../contents/index.ts';
import type { Member } from '../contents/plane.ts';
import type { MapDrawing } from '../drawing/shared.ts';
import { widthOf } from '../measures.ts';
import { ONE_POD, SHOP } from './examples.ts';
import { isGrowing } from './parts.ts';
import { PLAIN } from './text.ts';

/** Beside kubectl stands a button that runs an app, or adds a pod to it. */
export function withRunButton(sheet: Sheet, contents: Contents): Contents {
  const { plane } = contents;
  if (plane?.you === undefined || !sheet.offers('add')) return contents;
  const app = fittest(sheet.apps.all, ({ isSystem, object }) => !isSystem && traitsOf(object.kind).isScaled === true);
  const first = isGrowing(sheet) ? ONE_POD : SHOP;
  const act = app ? scale(app.key, (summaryOf(sheet.state, app.object)?.replicas ?? 1) + 1) : first;
  const label = app ? PLAIN.addPod : isGrowing(sheet) ? PLAIN.tryRun : PLAIN.runApp;
  const options = { label, action: doing(act, 'add'), layer: 'control' } as const;
  const button: Member = {
    id: 'add',
    names: [...new Set([label, app ? label : PLAIN.runApp])],
    icon: 'plus',
    canBeIcon: true,
    mode: app ? 'idle' : 'acting',
    replicas: [],
    options,
  };
  return {
    ...contents,
    plane: { ...plane, outside: [...plane.outside.filter(({ id }) => id !== 'cloud/offer'), button] },
  };
}

export function addHints(map: MapDrawing): void {
  const { sheet, layout, places } = map;
  addVacancies(map);
  if (!layout.plane) addPlugNote(map);
  if (!isGrowing(sheet)) return;
  const pod = [...places.values()].findLast(({ item }) => item.pods[0].tile.state === 'ready')?.item.area;
  if (pod && sheet.focus.chain && layout.side === 'plane')
    note(sheet, 'delete', point(centre(pod).x, pod.y - 2), PLAIN.tryDelete, { side: 'above', width: 130 });
}

/** The note points at one plug, but any of them will do. */
function addPlugNote({ sheet, contents, layout, places }: MapDrawing): void {
  const plate = layout.columns.findLast(({ node }) => node !== undefined)?.plate;
  const isWell =
    !contents.nodes.some((node) => isOff(sheet.state, node)) &&
    layout.rows.every(({ shown }) => shown.every(({ tone }) => tone !== BAD));
  if (plate === undefined || places.size === 0 || !isWell) return;
  const width = widthOf(PLAIN.tryPlug, true) + 24;
  const needed = rect(Math.min(right(plate) - 24 + width / 2, sheet.width) - width, plate.y - 42, width, 42);
  if (sheet.boxes.some((one) => /^(word|Pod)\//.test(one.id) && overlaps(one, needed))) return;
  note(sheet, 'plug', point(right(plate) - 24, plate.y + 7), PLAIN.tryPlug, { side: 'above', width: 190 });
  if (!sheet.boxes.some(({ id }) => id === 'note/plug')) return;
  for (const plug of sheet.boxes.filter(({ id }) => id.startsWith('plug/')))
    sheet.add(`ring/${plug.id}`, disc(centre(plug), 21.5, { fill: mix(NOTE, 25, '#d9ae25') }), {
      area: rect(plug.x, plug.y, plug.width, plug.height),
      isPinned: true,
    });
}

function addVacancies({ sheet, contents, layout, places }: MapDrawing): void {
  if (contents.agents.length > 0 || !(isGrowing(sheet) || includes(sheet.focus, 'aids'))) return;
  const cells = layout.rows.findLast(({ cells: { height } }) => height > 40)?.cells;
  if (cells === undefined && layout.rows.length > 0) return;
  const hasWaiting = layout.rows.some(({ shown }) => shown.some(({ node }) => node === undefined));
  for (const { node, area } of layout.columns) {
    if (node === undefined || sheet.state.podsOnNode(node).some((key) => places.has(key))) continue;
    const words = isGrowing(sheet) ? PLAIN.computer : vacancyOf(sheet, node, hasWaiting);
    const at = point(centre(area).x, centre(cells ?? layout.grid).y + 6);
    sheet.add(`word/${node}`, text(at, words, { width: area.width - 40, lines: 2, colour: SOFT }));
  }
}

/** Only a node that would take any pod is said to have room. Why it would not may be the secret of a challenge. */
function vacancyOf({ state }: Sheet, name: string, hasWaiting: boolean): string {
  const { unschedulable, taints = [] } = state.object<Node>(`Node//${name}`)?.spec ?? {};
  const isClosed = unschedulable || taints.length > 0 || !state.machine(name)?.powered;
  return isClosed || hasWaiting ? PLAIN.emptyNode : PLAIN.noPodHere;
}
