import type { Node } from '../../../model/api/generated/types.ts';
import { traitsOf } from '../../../model/objects/kinds.ts';
import { BAD, mix, SOFT } from '../../kit/colours.ts';
import { bottom, centre, point, right } from '../../kit/geometry.ts';
import { doing, scale } from '../../kit/sheet/acts.ts';
import { NOTE } from '../../kit/sheet/colours.ts';
import { button, note } from '../../kit/sheet/controls.ts';
import { disc, shifted } from '../../kit/sheet/marks.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { fittest } from '../../kit/sheet/subjects.ts';
import { text, widestOf } from '../../kit/sheet/type.ts';
import { isOff } from '../contents/columns.ts';
import type { PodPlace } from '../drawing/pods.ts';
import type { MapDrawing } from '../drawing/shared.ts';
import { hasPods } from '../layout.ts';
import { NODE_HEAD } from '../measures.ts';
import { type Trail, wantedBy } from './cards.ts';
import type { Cast } from './cast.ts';
import { ONE_POD, SHOP } from './examples.ts';
import { PLAIN } from './text.ts';

export function addHints(map: MapDrawing, cast: Cast, trail: Trail, pods: ReadonlyMap<string, PodPlace>): void {
  const { sheet, contents, layout } = map;
  addRunButton(map, cast);
  addVacancies(map, cast, trail, pods);
  const last = layout.columns.findLast(({ node }) => node !== undefined)?.area;
  const isWell =
    !contents.nodes.some((node) => isOff(sheet.state, node)) &&
    layout.rows.every(({ shown }) => shown.every(({ tone }) => tone !== BAD));
  const isFree = sheet.boxes.every(
    (one) =>
      !/^(word|Pod)\//.test(one.id) ||
      bottom(one) < layout.agents.y - 34 ||
      right(one) < sheet.width - widestOf([PLAIN.tryPlug]) - 34,
  );
  if (!layout.plane && last && pods.size > 0 && isWell && (isFree || sheet.choice('names') !== undefined))
    note(sheet, 'plug', point(right(last) - 24, bottom(last) - NODE_HEAD + 7), PLAIN.tryPlug, {
      side: 'above',
      width: 190,
    });
  markPlugs(sheet);
  if (!cast.isGrowing) return;
  const style = { width: layout.users.width, align: 'start' } as const;
  if (!sheet.focus.guided)
    sheet.add('question', text(shifted(layout.users, 0, 22), PLAIN.question, { ...style, size: 28, isBold: true }));
  if (contents.rows.length > 0)
    sheet.add('legend', text(shifted(layout.users, 0, 56), PLAIN.whatPodIs, { ...style, colour: SOFT }));
  const pod = [...pods.values()].at(-1)?.tile;
  if (pod && trail.cards[0]?.entry?.what === 'wanted' && trail.cards.at(-1)?.entry?.what === 'running')
    note(
      sheet,
      'delete',
      layout.isPlaneBeside ? point(centre(pod).x, bottom(pod) + 2) : point(right(pod) + 2, centre(pod).y),
      PLAIN.tryDelete,
      {
        side: layout.isPlaneBeside ? 'below' : 'right',
        width: 130,
      },
    );
}

/** The note points at one plug, but any of them will do. */
function markPlugs(sheet: Sheet): void {
  if (!sheet.boxes.some(({ id }) => id === 'note/plug')) return;
  for (const plug of sheet.boxes.filter(({ id }) => id.startsWith('plug/')))
    sheet.add(`ring/${plug.id}`, disc(centre(plug), 21.5, { fill: mix(NOTE, 25, '#d9ae25') }), { layer: 'item' });
}

function addRunButton({ sheet, layout: { plane } }: MapDrawing, cast: Cast): void {
  const area = plane?.spokes.find(({ id }) => id === 'kubectl')?.area;
  if (area === undefined || !cast.has('kubectl')) return;
  const app = fittest(sheet.apps.all, ({ isSystem, object }) => !isSystem && traitsOf(object.kind).isScaled === true);
  const first = cast.isGrowing ? ONE_POD : SHOP;
  const [caption, act] = app
    ? [PLAIN.addPod, scale(app.key, (wantedBy(sheet, app.key) ?? 1) + 1)]
    : [PLAIN.runApp, first];
  const { x } = centre(area);
  button(sheet, 'add', point(x, area.y - 26), caption, doing(act, 'add'), {
    width: area.width,
    isPrimary: app === undefined,
  });
  if (cast.isGrowing && app === undefined)
    note(sheet, 'add', point(x, bottom(area) + 4), PLAIN.tryRun, { side: 'below', width: area.width, lines: 2 });
}

function addVacancies(
  { sheet, contents, layout }: MapDrawing,
  cast: Cast,
  trail: Trail,
  pods: ReadonlyMap<string, PodPlace>,
): void {
  if (contents.agents.length > 0 || !(cast.isGrowing || sheet.focus.guided?.isBesideTask)) return;
  const cells = layout.rows.findLast(hasPods)?.cells;
  const top = cells?.y ?? Math.max(layout.headEnd, ...layout.rows.map(({ area }) => bottom(area)));
  for (const { node, area } of layout.columns) {
    if (node === undefined || sheet.state.podsOnNode(node).some((key) => pods.has(key))) continue;
    const at = point(centre(area).x, (top + (cells ? bottom(cells) : layout.agents.y)) / 2);
    const words = cast.isGrowing ? PLAIN.computer : trail.waiting.length > 0 ? PLAIN.emptyNode : vacancyOf(sheet, node);
    sheet.add(`word/${node}`, text(at, words, { width: area.width - 16, lines: 2, colour: SOFT }));
  }
}

/** Only a node that would take any pod is said to have room. Why it would not may be the secret of a challenge. */
function vacancyOf({ state }: Sheet, name: string): string {
  const { unschedulable, taints = [] } = state.object<Node>(`Node//${name}`)?.spec ?? {};
  return unschedulable || taints.length > 0 || !state.machine(name)?.powered ? PLAIN.emptyNode : PLAIN.noPodHere;
}
