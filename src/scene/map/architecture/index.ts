/** The view `architecture`: the map's contents in a layout of their own, in which the components are the largest things. */

import english from '../../../languages/en/architecture.json' with { type: 'json' };
import { type ArchitecturePart, CHOSEN_PART, isArchitecturePart } from '../../../model/architecture.ts';
import { componentOf } from '../../../model/machines/address.ts';
import { isSystemKey } from '../../../model/objects/keys.ts';
import { involvedIn } from '../../../model/protocol/story.ts';
import { shownAs } from '../../../model/shown-parts.ts';
import { catalogue } from '../../../words/catalogue.ts';
import { SOFT } from '../../kit/colours.ts';
import type { Focus } from '../../kit/focus.ts';
import { clamp, point, right, type Size } from '../../kit/geometry.ts';
import { leastTypeFor } from '../../kit/least-type.ts';
import type { Box, SceneTable, View } from '../../kit/scene.ts';
import { drawBeads, sceneOf } from '../../kit/sheet/frame.ts';
import { withApps } from '../../kit/sheet/shared-prefix.ts';
import { Sheet } from '../../kit/sheet/sheet.ts';
import { SMALL, withType } from '../../kit/sheet/type.ts';
import { combined, isFar, isRecorded, isScripted } from '../../kit/staging.ts';
import { replicasOf } from '../../kit/status.ts';
import { hasRules } from '../contents/bars.ts';
import { contentsOf } from '../contents/index.ts';
import { hasPods } from '../contents/rows.ts';
import { type MapSheet, noteText } from '../drawing/shared.ts';
import { LINE } from '../measures.ts';
import type { Part } from '../parts.ts';
import { tableOf } from '../table.ts';
import { TEXT as MAP } from '../text.ts';
import { AGENTS, agentHero, CLIENTS, componentHero, statusOf } from './cast.ts';
import { FULL, layoutOf, type Shape } from './layout.ts';
import { addNodes, placePods } from './nodes.ts';
import { addPlane, majorityOf } from './plane.ts';
import { addApiRecords } from './records.ts';
import { PROGRAMS, WORDS } from './text.ts';
import { addBalancer, addTraffic } from './traffic.ts';
import { addWires } from './wires.ts';

const TEXT = catalogue('architecture', english);

const ALWAYS: readonly Part[] = ['apiserver', 'workloads', 'services', 'rule-dots', 'causes'];
const OPTIONAL = ['kubectl', 'users', 'etcd', ...CLIENTS, ...AGENTS] as const;
const CONTROLS = ['switch/', 'plug/'];
const LARGEST_TYPE = 26;
/** The wall cannot be scrolled, so the small print gives way until all components are in sight. */
const LEAST_FAR = 8;
const MOST_NODES = 8;
/** A room that is narrower than this is a figure's or a phone's. */
const SMALL_ROOM = 760;

export const architectureView: View = (state, focus, room) => {
  const sheet = new Sheet(state, ownFocus(focus), false);
  const shown = OPTIONAL.filter((part) => isShown(sheet, focus, part));
  const parts = new Set([...ALWAYS, ...shown.map((part) => (part === 'cloud-controller-manager' ? 'cloud' : part))]);
  const contents = contentsOf(sheet, { parts, shows: (key) => !isSystemKey(key) });
  const map: MapSheet = { sheet, contents, drawn: { red: new Set(), records: new Map(), spots: new Map() } };
  const shape: Shape = {
    hasYou: parts.has('kubectl'),
    clients: CLIENTS.filter((part) => shown.includes(part)),
    members: parts.has('etcd') ? replicasOf(state, 'etcd').length : 0,
    workloads: contents.rows.filter(hasPods).length,
    nodes: contents.nodes.slice(0, MOST_NODES),
    agents: AGENTS.filter((part) => parts.has(part)),
    hasTop: parts.has('users') || parts.has('cloud'),
  };
  const scale = scaleFor(focus, room);
  const size = { width: Math.floor(room.width / scale), height: Math.floor(room.height / scale) };
  withType(SMALL, () =>
    withApps(
      () => sheet.apps,
      () => draw(map, shape, size),
    ),
  );
  if (!focus.isLive) drawBeads(sheet);
  const { live, ...scene } = sceneOf(sheet, { speed: 'story', examples: [] }, room, 0, scale);
  const chosen = sheet.choice(CHOSEN_PART);
  const lead = isArchitecturePart(chosen) ? TEXT.does[chosen].replace(/\*\*|`/g, '') : TEXT.choose;
  const boxes = scene.boxes.map(
    (box): Box => (box.id === 'beads' ? { ...box, layer: 'frame' } : withoutOtherActions(box)),
  );
  const situation = { lead, rest: '' };
  if (isRecorded(focus)) return { ...scene, boxes, live, situation };
  return { ...scene, boxes, beads: live?.beads, table: tableWithComponents(map, shape), situation };
};

function draw(map: MapSheet, shape: Shape, size: Size): void {
  const { sheet, contents } = map;
  const layout = layoutOf(shape, size);
  sheet.width = layout.width;
  sheet.height = layout.height;
  const rows = contents.rows.filter(hasPods);
  const bars = contents.rows.flatMap((row) => row.bars.map((bar) => ({ row, bar })));
  const piped = bars.filter(({ bar }) => hasRules(bar.service));
  const served = piped.find(({ bar }) => bar.key === contents.users?.service) ?? piped[0];
  const pods = layout.nodes.flatMap((node) => placePods(rows, node));
  addPlane(map, layout.plane);
  addApiRecords(map, layout.plane.records, rows, served);
  addNodes(map, layout.nodes, pods);
  addTraffic(map, layout, served, pods);
  addWires(map, layout, addBalancer(map, layout));
  const more = contents.nodes.length - shape.nodes.length;
  if (more === 0) return;
  const at = point(right(layout.top), layout.height + LINE / 2);
  sheet.add('more-nodes', noteText(at, { words: MAP.node.folded(more), colour: SOFT }, layout.top.width, 'end'));
  sheet.height += LINE;
}

function scaleFor(focus: Focus, room: Size): number {
  const usual = Math.min(leastTypeFor(focus, room), room.width < SMALL_ROOM ? 14 : Infinity);
  const least = isFar(focus) ? LEAST_FAR : usual;
  return clamp(SMALL * Math.min(room.width / FULL.width, room.height / FULL.height), least, LARGEST_TYPE) / SMALL;
}

/** The only controls are switches and plugs: all of them with the choice `switches`, or else those that a lesson names. */
function ownFocus(focus: Focus): Focus {
  const { choices, staging } = focus;
  const hasAll = choices?.switches === 'on';
  const named = (staging?.controls?.featured ?? []).filter((name) => CONTROLS.some((start) => name.startsWith(start)));
  const touch = hasAll ? CONTROLS.map((start) => `${start}*`) : named;
  return {
    ...focus,
    choices: { ...choices, names: 'plain' },
    step: isShownStep(focus) ? focus.step : undefined,
    numbered: undefined,
    only: undefined,
    selection: null,
    hasControls: touch.length > 0,
    staging: combined(staging, {
      parts: { smallPrint: false },
      room: { isSteady: false },
      controls: { featured: touch, allowed: isScripted(focus) ? touch : undefined },
    }),
  };
}

/** A lesson passes over the steps of the parts that it does not show. */
const isShownStep = ({ step, only }: Focus): boolean =>
  only === undefined || (step ? involvedIn(step) : []).some((actor) => only.includes(shownAs(componentOf(actor))));

/** A `show` with `workers` lists the whole picture. Any other only says whose steps are told. */
function isShown({ state }: Sheet, { only, staging }: Focus, part: (typeof OPTIONAL)[number]): boolean {
  const names = [part, shownAs(part), ...(isArchitecturePart(part) ? [PROGRAMS[part]] : [])];
  if (names.filter((name) => staging?.hides?.(name)).length > 0) return false;
  if (only?.includes('workers') && !only.includes(shownAs(part))) return false;
  if (part === 'users') return state.users.length > 0;
  return part === 'kubectl' || AGENTS.some((agent) => agent === part) || replicasOf(state, part).length > 0;
}

/** Only the components, their switches and the plugs respond to a click. A plug stays on its plate, which is not pinned. */
function withoutOtherActions({ selects: _selects, opens: _opens, isPinned: _isPinned, action, ...box }: Box): Box {
  const responds = action?.do === 'choose' || CONTROLS.some((start) => box.id.startsWith(start));
  return action && responds ? { ...box, action } : box;
}

function tableWithComponents(map: MapSheet, { clients, members, nodes, agents }: Shape): SceneTable {
  const columns = nodes.map((node) => ({ id: `node/${node}`, node, nodes: [node] }));
  const { head, rows } = tableOf(map.sheet, map.contents, {
    columns,
    podsByColumn: (row) => (column) => row.shown.filter(({ node }) => node === column.node),
  });
  const rowOf = (id: ArchitecturePart, status: string, onNodes: readonly string[]): SceneTable['rows'][number] => ({
    id,
    cells: [PROGRAMS[id], status, '', ...onNodes, ''],
  });
  const ofPlane = (['apiserver', ...(members > 0 ? (['etcd'] as const) : []), ...clients] as const).map((part) => {
    const status = [statusOf(componentHero(map, part)), part === 'etcd' && majorityOf(map).words];
    return rowOf(
      part,
      status.filter(Boolean).join(', '),
      nodes.map(() => ''),
    );
  });
  const ofNodes = agents.map((part) =>
    rowOf(
      part,
      '',
      nodes.map((node) => statusOf(agentHero(map, part, node))),
    ),
  );
  return {
    caption: WORDS.table.caption,
    head: head.with(0, WORDS.table.subject),
    rows: [...ofPlane, ...ofNodes, ...rows],
  };
}
