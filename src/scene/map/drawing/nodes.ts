/** The columns: each has a head that stays in sight, and a tray for its pods. */

import { LINK_FAULTS } from '../../../model/machines/links.ts';
import { shortHost } from '../../../model/machines/short-host.ts';
import type { ClusterState } from '../../../model/protocol/cluster-state.ts';
import { entryOf } from '../../../model/traffic/requests.ts';
import { BAD, BAD_SURFACE, BRAND, CANVAS, FAINT, mix, OUTLINE, SOFT, WARN } from '../../kit/colours.ts';
import { textWidth } from '../../kit/drawing/measure.ts';
import { bottom, centre, inset, point, type Rect, rect, right } from '../../kit/geometry.ts';
import { groupBy } from '../../kit/group-by.ts';
import { verdictOnNode } from '../../kit/node-verdicts.ts';
import type { Colour } from '../../kit/scene.ts';
import { DEAD_BAR, NODE_BAR, ON_NODE_BAR, SCHEDULER, SERVICE, TRAY } from '../../kit/sheet/colours.ts';
import { boundsOf, box, type Drawing, line, marksOf, shifted } from '../../kit/sheet/marks.ts';
import { addNodePlug, nodeBar, PLUG_WIDTH } from '../../kit/sheet/nodes.ts';
import type { BoxOptions } from '../../kit/sheet/sheet.ts';
import { named, SMALL, text } from '../../kit/sheet/type.ts';
import { foremost, isBooting, nodeLabel, nodeStatus, replicasOf } from '../../kit/status.ts';
import { type Column, isOff } from '../contents/columns.ts';
import type { Contents } from '../contents/index.ts';
import type { Note } from '../contents/notes.ts';
import { decisionFor, judgedPod, type Verdict, verdictOn } from '../contents/verdicts.ts';
import { spokenVersions, versionNotes } from '../contents/versions.ts';
import { LINE, NODE_HEAD } from '../measures.ts';
import { SHARED, TEXT } from '../text.ts';
import { type MapDrawing, noteText, selecting } from './shared.ts';

/** The rows' colours show through a little. */
const TRAY_OPACITY = 72;
const FOLDED_BAR = '#5b6573';

export function addNodes(map: MapDrawing): void {
  const { sheet, contents, layout } = map;
  const { state } = sheet;
  const { isPlain } = contents;
  const isPinned = !isPlain && !contents.isCompact && !layout.street;
  const pod = contents.layers.has('capacity') || (sheet.focus.step && !isPlain) ? judgedPod(sheet) : undefined;
  const decision = pod && decisionFor(sheet, pod);
  const ground = rect(0, 0, right(layout.agents) + 4, layout.headEnd - 2);
  const trays = layout.columns.map((column) => ({
    ...column,
    isDead: column.nodes.every((node) => isOff(state, node)),
  }));
  if (isPinned) sheet.backdrop('head', box(ground, { radius: 0, fill: CANVAS }), { isPinned });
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
    const bar = { ...area, y: layout.hasBarsBelow ? bottom(area) - NODE_HEAD : area.y, height: NODE_HEAD };
    const verdict = pod && decision && verdictOn(pod, decision, column);
    const hasPlug = node !== undefined && addPlug(map, node, bar, isPinned);
    const title =
      node === undefined
        ? machineBar(bar, '', TEXT.node.folded(nodes.length), isDead ? DEAD_BAR : FOLDED_BAR, false)
        : nodeBar(
            sheet,
            node,
            bar,
            hasPlug || (!contents.isCompact && !sheet.focus.guided?.isPresented && trays.some((one) => one.isDead))
              ? PLUG_WIDTH
              : 0,
            true,
            !isPlain && troublesOf(state, column).some(({ colour }) => colour === BAD),
          );
    const isInTitle = ({ words }: Note): boolean =>
      marksOf(title).some((mark) => mark.type === 'text' && mark.text.includes(words));
    const lines = isPlain ? 0 : Math.floor((head.height - NODE_HEAD) / LINE);
    const notes = headNotes(map, column, verdict)
      .filter((note) => note.words !== column.zone || !isInTitle(note))
      .filter((note) => note.words !== column.zone || namesZones(map))
      .filter((note) => !contents.isCompact || fitsIn(note, area.width - 6))
      .slice(0, lines);
    const isChosen = nodes.includes(decision?.node ?? '');
    sheet.add(
      id,
      [
        isPinned &&
          box(rect(area.x, area.y + 20, area.width, head.height - 20), {
            radius: 0,
            fill: mix(fill, TRAY_OPACITY, CANVAS),
          }),
        isPinned && [area.x, right(area)].map((x) => line([point(x, area.y + 20), point(x, bottom(head))], outline)),
        title,
        (isChosen || contents.roles.concerns(id)) &&
          box(inset(bar, -2), { stroke: isChosen ? SCHEDULER : BRAND, strokeWidth: 3 }),
        notes.map((note, i) =>
          noteText(point(centre(area).x, bottom(bar) + 14 + i * LINE), note, area.width - 6, 'middle'),
        ),
      ],
      {
        // A newcomer may click anywhere on a node, and pipes pass behind its name.
        area: isPlain ? area : head,
        handle: rect(0, bar.y - area.y, head.width - (hasPlug ? PLUG_WIDTH : 0), (isPlain ? bar : head).height),
        layer: isPlain ? 'item' : 'card',
        glides: true,
        isPinned,
        label: [columnLabel(state, contents, column), verdict?.words].filter(Boolean).join(', '),
        ...(node === undefined
          ? {
              action: (isPlain || contents.isCompact) && sheet.focus.guided ? undefined : { do: 'open', view: 'fleet' },
              aliases: ['more-nodes'],
              tooltip: nodes.slice(0, 30).join(', '),
            }
          : { selects: selecting(`Node//${node}`), opens: id }),
      },
    );
  }
}

const fitsIn = ({ words, short = words, colour }: Note, width: number): boolean =>
  textWidth(short, { size: SMALL, isBold: colour !== SOFT }) <= width;

export const barColour = (state: ClusterState, machine: string | undefined): Colour =>
  isOff(state, machine) ? DEAD_BAR : NODE_BAR;

/** The version stands beside the name if there is room. Otherwise it takes a second line, if it is needed. */
export function machineBar(
  area: Rect,
  kind: string,
  name: string,
  fill: Colour,
  hasPlug: boolean,
  version?: { readonly words: string; readonly isNeeded: boolean },
): Drawing {
  const start = point(area.x + 12, centre(area).y);
  const width = area.width - 16 - (hasPlug ? PLUG_WIDTH : 0);
  const style = { width, align: 'start', colour: ON_NODE_BAR, kindColour: ON_NODE_BAR } as const;
  const bar = box(area, { radius: 12, fill });
  const title = named(start, kind, name, { ...style, size: 20 });
  if (version === undefined) return [bar, title];
  const beside = text(shifted(start, width - 6, 0), version.words, { ...style, size: SMALL, align: 'end' });
  if (boundsOf(beside).x > right(boundsOf(title)) + 8) return [bar, title, beside];
  if (!version.isNeeded) return [bar, title];
  return [
    bar,
    named(shifted(start, 0, -10), kind, name, { ...style, size: SMALL }),
    text(shifted(start, 0, 10), version.words, { ...style, size: SMALL }),
  ];
}

/** Says whether there is one. Where the reader cannot act, only a pulled plug is drawn. */
export function addPlug({ sheet, contents }: MapDrawing, machine: string, bar: Rect, isPinned = false): boolean {
  const isDead = isOff(sheet.state, machine);
  // A figure's users come in by the control plane's machine, so its plug would seem to stop the app.
  const isSpared = contents.isCompact && !contents.nodes.includes(machine);
  const works = !isSpared && contents.hasPlugs && sheet.offers(`plug/${machine}`);
  if (!sheet.state.machine(machine) || !(works || (isDead && !contents.isCompact))) return false;
  const label = isDead ? SHARED.node.plugIn(machine) : SHARED.node.pullPlug(machine);
  const control: BoxOptions = { label, tooltip: label, action: { do: 'power', machine, isOn: isDead } };
  addNodePlug(sheet, machine, bar, { glides: true, isPinned, ...(works && !contents.isPlain && control) });
  return true;
}

/** The most important first. */
export function headNotes(
  { sheet, contents }: Omit<MapDrawing, 'layout'>,
  column: Column,
  verdict: Verdict | undefined,
): Note[] {
  const { users, layers } = contents;
  const notes = troublesOf(sheet.state, column);
  const own = contents.nodeNotes?.get(column.node ?? '');
  if (own !== undefined) notes.push(own);
  if (verdict !== undefined) notes.push({ ...verdict, colour: SCHEDULER });
  const keptBy = verdictOnNode(foremost(replicasOf(sheet.state, 'cluster-autoscaler')), column.node ?? '')?.pod;
  if (keptBy !== undefined)
    notes.push({ words: TEXT.node.keptBy(keptBy.slice(keptBy.indexOf('/') + 1)), short: TEXT.node.kept, colour: SOFT });
  const versions = versionNotes(sheet.state, column.nodes, contents.upgradeTarget);
  if (contents.upgradeTarget) notes.push(...versions);
  if (layers.has('rules') && users?.isAsking && column.nodes.includes(entryOf(sheet.state, users) ?? ''))
    notes.push({ words: TEXT.node.entry, short: TEXT.node.entryShort, colour: SERVICE });
  if (column.node === undefined && column.nodes.length <= 2)
    notes.push(...column.nodes.map((node) => ({ words: shortHost(node), colour: SOFT })));
  if (column.zone !== undefined) notes.push({ words: column.zone, colour: SOFT });
  if (showsSharedVersion({ sheet, contents })) notes.push(...versions);
  return notes;
}

/** A version that all nodes share is shown in free play, and in lessons about the whole architecture. */
export function showsSharedVersion({ sheet, contents }: Omit<MapDrawing, 'layout'>): boolean {
  const { guided, only } = sheet.focus;
  if (contents.upgradeTarget || contents.isCompact || contents.isPlain || only) return false;
  return !guided || (contents.layers.has('components') && !guided.isPresented);
}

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
  const { word, belief, colour, isReady } = nodeStatus(state, node);
  const isUp = machine.powered && !isBooting(state, node);
  const stopped = AGENTS.find((agent) => isUp && !machine.running.includes(agent));
  const notes: Note[] = [];
  const ofNetwork = state.faults.flatMap(({ fault }) =>
    machine.powered && LINK_FAULTS.includes(fault.kind) && [fault.target].flat().includes(node) ? fault.kind : [],
  );
  if (ofNetwork.includes('partition')) notes.push({ words: TEXT.causes['wire-cut'], colour: BAD });
  else if (ofNetwork.length > 0) notes.push({ words: TEXT.node.slow, colour: WARN });
  if (stopped !== undefined) notes.push({ words: TEXT.node.stopped(stopped), colour: BAD });
  if (colour !== FAINT) notes.push({ words: word, colour });
  if (!replicasOf(state, 'apiserver').some(({ running }) => running)) return notes;
  if (isReady && (belief !== undefined || ofNetwork.includes('partition') || stopped === 'kubelet'))
    notes.push({ words: TEXT.node.stillReady, short: SHARED.node.apiSays('Ready'), colour: SOFT });
  else if (belief !== undefined) notes.push({ words: belief, colour: SOFT });
  return notes;
}

const AGENTS = ['kubelet', 'containerd', 'kube-proxy'] as const;

export function columnLabel(state: ClusterState, contents: Contents, column: Column): string {
  const { isCompact, isPlain, rows, upgradeTarget } = contents;
  const versions = spokenVersions(state, column.nodes, upgradeTarget);
  const drawnOn = (node: string): number =>
    rows.flatMap(({ shown }) => shown).filter(({ key }) => state.podsOnNode(node).includes(key)).length;
  if (column.node !== undefined) {
    const pods = isCompact || isPlain ? drawnOn(column.node) : undefined;
    return [nodeLabel(state, column.node, pods), ...versions].join(', ');
  }
  const troubles = troublesOf(state, column).map(({ words }) => words);
  return [TEXT.node.folded(column.nodes.length), column.zone, ...troubles, ...versions].filter(Boolean).join(', ');
}

/** A projector leaves out a zone that all nodes share. */
const namesZones = ({ sheet, layout }: MapDrawing): boolean =>
  !sheet.focus.guided?.isPresented || new Set(layout.columns.map(({ zone }) => zone)).size > 1;
