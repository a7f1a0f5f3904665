/** The columns: each has a head that stays in sight, and a tray for its pods. */

import type { Node } from '../../../model/api/generated/types.ts';
import type { ClusterState } from '../../../model/cluster-state.ts';
import { LINK_FAULTS } from '../../../model/links.ts';
import { entryOf } from '../../../model/requests.ts';
import { BAD, BAD_SURFACE, BRAND, CANVAS, FAINT, mix, OUTLINE, SOFT, WARN } from '../../kit/colours.ts';
import { textWidth } from '../../kit/drawing/measure.ts';
import { bottom, centre, inset, point, type Rect, rect, right } from '../../kit/geometry.ts';
import { groupBy } from '../../kit/group-by.ts';
import type { Colour } from '../../kit/scene.ts';
import { NODE_BAR, ON_NODE_BAR, SCHEDULER, SERVICE, TRAY } from '../../kit/sheet/colours.ts';
import { GLYPHS } from '../../kit/sheet/glyphs.ts';
import { boundsOf, box, type Drawing, disc, glyph, line } from '../../kit/sheet/marks.ts';
import { nodeName, PLUG_WIDTH } from '../../kit/sheet/nodes.ts';
import type { BoxOptions, Sheet } from '../../kit/sheet/sheet.ts';
import { named } from '../../kit/sheet/type.ts';
import { nodeLabel, nodeStatus, replicasOf } from '../../kit/status.ts';
import { type Column, isOff } from '../contents/columns.ts';
import type { Note } from '../contents/notes.ts';
import { decisionFor, judgedPod, verdictOn } from '../contents/verdicts.ts';
import { LINE, NODE_HEAD } from '../measures.ts';
import { SHARED, TEXT } from '../text.ts';
import { type MapDrawing, noteText, selecting } from './shared.ts';

const DEAD_BAR = '#b3261e';
/** The rows' colours show through a little. */
const TRAY_OPACITY = 72;
const FOLDED_BAR = '#5b6573';

export function addNodes(map: MapDrawing): void {
  const { sheet, contents, layout } = map;
  const { state } = sheet;
  const pod = contents.layers.has('capacity') || sheet.focus.step ? judgedPod(sheet) : undefined;
  const decision = pod && decisionFor(sheet, pod);
  const ground = rect(0, 0, right(layout.agents) + 4, layout.headEnd - 2);
  const trays = layout.columns.map((column) => ({
    ...column,
    isDead: column.nodes.every((node) => isOff(state, node)),
  }));
  sheet.backdrop('head', box(ground, { radius: 0, fill: CANVAS }), { isPinned: true });
  // Lessons and figures can point at all nodes together.
  sheet.backdrop('workers', trays.length > 0 && box(boundsOf(trays.map(({ area }) => box(area, {}))), {}));
  for (const column of trays) {
    const { id, node, nodes, area, isDead } = column;
    const fill = isDead ? BAD_SURFACE : TRAY;
    const outline = { stroke: isDead ? BAD : OUTLINE, strokeWidth: 1.5 };
    sheet.backdrop(
      `tray/${id}`,
      box(area, { ...outline, fill: mix(fill, TRAY_OPACITY, 'transparent'), isSmooth: true }),
      { glides: true },
    );
    const head = { ...area, height: bottom(ground) - area.y };
    const bar = { ...area, height: NODE_HEAD };
    const verdict = decision && verdictOn(decision, column);
    const notes = headNotes(map, column, verdict).slice(0, Math.floor((head.height - NODE_HEAD) / LINE));
    const hasPlug = node !== undefined && addPlug(sheet, node, bar, { isPinned: true });
    const isChosen = nodes.includes(decision?.node ?? '');
    sheet.add(
      id,
      [
        box(rect(area.x, area.y + 20, area.width, head.height - 20), {
          radius: 0,
          fill: mix(fill, TRAY_OPACITY, CANVAS),
        }),
        [area.x, right(area)].map((x) => line([point(x, area.y + 20), point(x, bottom(head))], outline)),
        node === undefined
          ? machineBar(bar, '', TEXT.node.folded(nodes.length), isDead ? DEAD_BAR : FOLDED_BAR, false)
          : machineBar(bar, ...titleOfNode(map, node, bar.width - 16 - PLUG_WIDTH), barColour(state, node), hasPlug),
        (isChosen || contents.roles.concerns(id)) &&
          box(inset(bar, -2), { stroke: isChosen ? SCHEDULER : BRAND, strokeWidth: 3 }),
        notes.map((note, i) =>
          noteText(point(centre(area).x, bottom(bar) + 14 + i * LINE), note, area.width - 6, 'middle'),
        ),
      ],
      {
        area: head,
        handle: rect(0, 0, head.width - (hasPlug ? PLUG_WIDTH : 0), head.height),
        layer: 'card',
        glides: true,
        isPinned: true,
        label: [columnLabel(state, column), verdict].filter(Boolean).join(', '),
        ...(node === undefined
          ? { action: { do: 'open', view: 'fleet' }, tooltip: nodes.slice(0, 30).join(', ') }
          : { selects: selecting(`Node//${node}`), opens: id }),
      },
    );
  }
}

/** All nodes are named alike: as kubectl prints them if that fits, and with their kind if that fits too. */
function titleOfNode({ sheet, layout }: MapDrawing, node: string, width: number): [kind: string, name: string] {
  const titles = layout.columns.map((column) => `Node ${nodeName(sheet, column.node ?? '', width)}`);
  const hasKind = titles.every((title) => textWidth(title, { size: 20, isBold: true }) + 2 <= width);
  return [hasKind ? 'Node' : '', nodeName(sheet, node, width)];
}

export const barColour = (state: ClusterState, machine: string | undefined): Colour =>
  isOff(state, machine) ? DEAD_BAR : NODE_BAR;

export const machineBar = (area: Rect, kind: string, name: string, fill: Colour, hasPlug: boolean): Drawing => [
  box(area, { radius: 12, fill }),
  named(point(area.x + 12, centre(area).y), kind, name, {
    width: area.width - 16 - (hasPlug ? PLUG_WIDTH : 0),
    size: 20,
    align: 'start',
    colour: ON_NODE_BAR,
    kindColour: ON_NODE_BAR,
  }),
];

/** Says whether there is one. Where the reader cannot act, only a pulled plug is drawn. */
export function addPlug(sheet: Sheet, machine: string, bar: Rect, options: BoxOptions = {}): boolean {
  const id = `plug/${machine}`;
  const isDead = isOff(sheet.state, machine);
  if (!sheet.state.machine(machine) || !(isDead || sheet.offers(id))) return false;
  const at = point(right(bar) - 23, centre(bar).y);
  const label = isDead ? SHARED.node.plugIn(machine) : SHARED.node.pullPlug(machine);
  sheet.add(
    id,
    [
      disc(at, 17, { fill: ON_NODE_BAR }),
      glyph(at, isDead ? GLYPHS.unplug : GLYPHS.plug, 21, barColour(sheet.state, machine)),
    ],
    {
      layer: 'control',
      glides: true,
      ...options,
      ...(sheet.offers(id) && { label, tooltip: label, action: { do: 'power', machine, isOn: isDead } }),
    },
  );
  return true;
}

/** The most important first. */
function headNotes({ sheet, contents }: MapDrawing, column: Column, verdict: string | undefined): Note[] {
  const { users, layers } = contents;
  const notes = troublesOf(sheet.state, column);
  if (verdict !== undefined) notes.push({ words: verdict, colour: SCHEDULER });
  // During an upgrade, its kubelet has another version than that of the first node.
  const version = versionOf(sheet.state, column.node);
  if (version !== undefined && version !== (versionOf(sheet.state, sheet.state.machineNames()[0]) ?? version))
    notes.push({ words: version, colour: WARN });
  if (layers.has('rules') && users?.isAsking && column.nodes.includes(entryOf(sheet.state, users) ?? ''))
    notes.push({ words: TEXT.node.entry, short: TEXT.node.entryShort, colour: SERVICE });
  if (column.zone !== undefined) notes.push({ words: column.zone, colour: SOFT });
  return notes;
}

const versionOf = (state: ClusterState, node: string | undefined): string | undefined =>
  state.object<Node>(`Node//${node}`)?.status?.nodeInfo?.kubeletVersion;

function troublesOf(state: ClusterState, { node, nodes }: Column): Note[] {
  if (node === undefined) {
    const statuses = nodes.map((one) => nodeStatus(state, one)).filter(({ colour }) => colour !== FAINT);
    return [...groupBy(statuses, ({ word }) => word)].map(([word, all]) => ({
      words: `${word}: ${all.length}`,
      colour: all[0].colour,
    }));
  }
  const machine = state.machine(node);
  if (machine === undefined) return [{ words: TEXT.node.missing, colour: BAD }];
  const { word, belief, colour } = nodeStatus(state, node);
  const stopped = AGENTS.find((agent) => machine.powered && !machine.running.includes(agent));
  const notes: Note[] = [];
  const ofNetwork = state.faults.flatMap(({ fault }) =>
    machine.powered && LINK_FAULTS.includes(fault.kind) && [fault.target].flat().includes(node) ? fault.kind : [],
  );
  if (ofNetwork.includes('partition')) notes.push({ words: TEXT.causes['wire-cut'], colour: BAD });
  else if (ofNetwork.length > 0) notes.push({ words: TEXT.node.slow, colour: WARN });
  if (stopped !== undefined) notes.push({ words: TEXT.node.stopped(stopped), colour: BAD });
  if (colour !== FAINT) notes.push({ words: word, colour });
  if (belief !== undefined && replicasOf(state, 'apiserver').some(({ running }) => running))
    notes.push({ words: belief, colour: SOFT });
  return notes;
}

const AGENTS = ['kubelet', 'containerd', 'kube-proxy'] as const;

export function columnLabel(state: ClusterState, column: Column): string {
  if (column.node !== undefined) return nodeLabel(state, column.node);
  const troubles = troublesOf(state, column).map(({ words }) => words);
  return [TEXT.node.folded(column.nodes.length), column.zone, ...troubles].filter(Boolean).join(', ');
}
