/** You, the parts of the control plane, the cards in the API server, and the agents of each node. */

import type { Lease } from '../../../model/api/generated/types.ts';
import { shortHost } from '../../../model/short-host.ts';
import { type ComponentView, isLeader } from '../../../model/views/components.ts';
import { ageText, virtualTime } from '../../kit/api-time.ts';
import { roleOf } from '../../kit/cards/part.ts';
import { BAD, BAD_SURFACE, GROUND_CONTROL, hueOf, INVERSE, mix, OUTLINE, SOFT, SURFACE } from '../../kit/colours.ts';
import { centre, columns, point, type Rect, rect } from '../../kit/geometry.ts';
import { GLYPHS } from '../../kit/sheet/glyphs.ts';
import { box, disc, glyph, icon, shifted } from '../../kit/sheet/marks.ts';
import { part, partColours } from '../../kit/sheet/shapes.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { SMALL, text, widestOf } from '../../kit/sheet/type.ts';
import { foremost, nodeLabel, nodeStatus, replicasOf } from '../../kit/status.ts';
import { type Card, cardsOf } from '../contents/cards.ts';
import type { Column } from '../contents/columns.ts';
import { COMPONENT_NAMES, type Component, outageOf } from '../contents/components.ts';
import type { Placed } from '../layout.ts';
import { AGENT_PITCH, GAP } from '../measures.ts';
import { cardWidth, PART_HEIGHT, planeLayoutOf } from '../plane-layout.ts';
import { SHARED, TEXT } from '../text.ts';
import { addControlWires } from './control-wires.ts';
import { AGENTS, addPlug, barColour, machineBar } from './nodes.ts';
import { fitting, type MapDrawing, partOf, selecting } from './shared.ts';

const CLOSE_UPS: Readonly<Record<Component, string>> = {
  apiserver: 'api-server',
  etcd: 'etcd',
  scheduler: 'scheduler',
  'controller-manager': 'controllers',
  'cloud-controller-manager': 'cloud-controllers',
};

const CARD_INDENT = 38;

export function addControlPlane(map: MapDrawing, room: Rect): void {
  const { sheet, layout } = map;
  const all = cardsOf(sheet, cardWidth(room, layout.isPlaneBeside) - CARD_INDENT);
  const plane = planeLayoutOf(sheet.state, room, layout.isPlaneBeside, all.length);
  // The first card is the cause of the others, so it stays.
  const cards = all
    .toSpliced(plane.cards.length > 1 ? 1 : 0, all.length - plane.cards.length)
    .map((card, i) => ({ ...card, area: plane.cards[i] as Rect }));
  sheet.backdrop('control-plane', box(plane.frame, { fill: GROUND_CONTROL, stroke: OUTLINE, strokeWidth: 1.5 }));
  for (const { name, area } of plane.machines) addMachine(map, name, area, plane.machines.length);
  for (const [spoke, area] of plane.spokes)
    if (spoke === 'kubectl') addYou(map, area);
    else addComponent(map, spoke, area);
  addComponent(map, 'apiserver', plane.apiserver);
  for (const card of cards) addCard(sheet, card, card === cards.at(-1));
  for (const column of layout.columns) addAgents(map, column);
  addControlWires(map, plane, cards);
}

function addMachine({ sheet, layout }: MapDrawing, name: string | undefined, area: Rect, among: number): void {
  const { state } = sheet;
  const isColumn = name !== undefined && layout.columns.some(({ node }) => node === name);
  const hasPlug = name !== undefined && !isColumn && addPlug(sheet, name, area);
  const title = name !== undefined && among > 1 ? shortHost(name) : SHARED.controlPlane.title;
  sheet.add(
    name === undefined || isColumn ? `machine/${name ?? ''}` : `node/${name}`,
    machineBar(area, '', title, barColour(state, name), hasPlug),
    {
      area,
      layer: 'card',
      label: name === undefined ? title : nodeLabel(state, name),
      selects: name === undefined ? undefined : selecting(`Node//${name}`),
      opens: 'control-plane',
    },
  );
}

function addYou({ sheet, contents }: MapDrawing, area: Rect): void {
  const mode = contents.roles.acts('kubectl') ? 'acting' : 'idle';
  sheet.add('kubectl', part(area, 'kubectl', TEXT.plane.you, { mode, icon: 'terminal', size: SMALL }), {
    area,
    label: sheet.offers('kubectl') ? SHARED.you.terminal : SHARED.you.kubectl,
    action: { do: 'terminal' },
  });
}

function addComponent(map: MapDrawing, component: Component, area: Rect): void {
  const { sheet, contents } = map;
  const replicas = replicasOf(sheet.state, component);
  const outage = replicas.length === 0 ? SHARED.notRunning : outageOf(sheet.state, component);
  const acts = contents.roles.acts(component);
  // The API server is never filled, as its cards lie on it.
  const mode = outage ? 'down' : acts && component !== 'apiserver' ? 'acting' : 'idle';
  const { ink, accent, paint } = partColours(hueOf(component), mode);
  const name = COMPONENT_NAMES[component];
  const job = outage ?? (component === 'controller-manager' ? silenceOf(map) : undefined) ?? TEXT.jobs[component];
  const indent = area.width >= 270 ? 42 : 10;
  const style = { width: area.width - indent - 4, align: 'start' } as const;
  const address = foremost(replicas)?.address;
  const drawing = [
    box(area, { radius: 12, ...paint, strokeWidth: acts ? 4 : 2 }),
    indent > 10 &&
      icon(
        shifted(area, 22, PART_HEIGHT / 2),
        component === 'cloud-controller-manager' ? 'cloud' : component,
        25,
        accent,
      ),
    text(shifted(area, indent, 17), name, { ...style, size: 20, isBold: true, colour: ink }),
    text(shifted(area, indent, 40), job, { ...style, colour: mode === 'idle' ? SOFT : ink }),
  ];
  sheet.add(component, drawing, {
    area,
    layer: 'card',
    label: `${name}, ${job}`,
    selects: address === undefined ? undefined : { type: 'component', address },
    opens: `control-plane/${CLOSE_UPS[component]}`,
    isActive: acts,
  });
  if (replicas.length > 1)
    addReplicas(sheet, name, replicas, rect(area.x + GAP, area.y + PART_HEIGHT - 2, area.width - 2 * GAP, 26));
}

/** A kubelet renews its Lease every ten seconds. */
const OVERDUE_SECONDS = 12;

/** For how long the node controller has been waiting for a node that it still takes for Ready. */
function silenceOf({ sheet: { state }, layout }: MapDrawing): string | undefined {
  const ages = layout.columns.map(({ node = '' }) => {
    const isSilent = state.machine(node)?.running.includes('kubelet') === false && nodeStatus(state, node).isReady;
    const renewedAt = virtualTime(state.object<Lease>(`Lease/kube-node-lease/${node}`)?.spec?.renewTime);
    return isSilent && renewedAt !== undefined ? Math.floor((state.now - renewedAt) / 1000) : 0;
  });
  const seconds = Math.max(0, ...ages);
  return seconds > OVERDUE_SECONDS ? TEXT.plane.silent(seconds) : undefined;
}

function addReplicas(sheet: Sheet, name: string, replicas: readonly ComponentView[], strip: Rect): void {
  for (const [i, area] of columns(strip, replicas.length, 4).entries()) {
    const replica = replicas[i] as ComponentView;
    const { address, component, host, running } = replica;
    const colour = running ? hueOf(component) : BAD;
    const role = roleOf(replica);
    const sign = !running ? GLYPHS.x : isLeader(replica) ? GLYPHS.crown : GLYPHS.check;
    const drawing = [
      box(area, {
        radius: 7,
        fill: running ? SURFACE : BAD_SURFACE,
        stroke: colour,
        strokeWidth: isLeader(replica) ? 2.5 : 1,
      }),
      widestOf([role]) < area.width
        ? text(centre(area), role, { width: area.width, colour })
        : glyph(centre(area), sign, 18, colour),
    ];
    const label = `${SHARED.on(name, host)}, ${role}`;
    sheet.add(address, drawing, { area, label, tooltip: label, selects: { type: 'component', address } });
  }
}

function addCard(sheet: Sheet, { number, words, writer, entry, area }: Placed<Card>, isNewest: boolean): void {
  const hue = hueOf(writer);
  const at = point(area.x + 17, centre(area).y);
  const style = { width: area.width - CARD_INDENT, align: 'start' } as const;
  const from = TEXT.cards.from(entry.program ?? TEXT.writers[writer]);
  const source = fitting(style.width, `${from}, ${TEXT.cards.ago(ageText(sheet.state.now, entry.at))}`, from);
  const drawing = [
    box(area, { radius: 9, fill: mix(hue, isNewest ? 16 : 8), stroke: isNewest ? hue : undefined, strokeWidth: 1.5 }),
    disc(at, 13, { fill: hue }),
    text(at, String(number), { width: 26, isBold: true, colour: INVERSE }),
    text(shifted(at, 19, -11), words, { ...style, isBold: true }),
    text(shifted(at, 19, 11), source, { ...style, colour: SOFT }),
  ];
  sheet.add(`card/${number}`, drawing, {
    area,
    glides: true,
    label: `${number}. ${words}, ${from}`,
    selects: selecting(entry.key),
  });
}

function addAgents({ sheet, contents, layout }: MapDrawing, { node, area: column }: Placed<Column>): void {
  const machine = sheet.state.machine(node ?? '');
  if (machine === undefined) return;
  const strip = partOf(column, layout.agents);
  const lineAt = (i: number): Rect => rect(strip.x, strip.y + 2 + i * AGENT_PITCH, strip.width, AGENT_PITCH - 5);
  const lower = strip.height > 3 * AGENT_PITCH ? [lineAt(1), lineAt(2)] : columns(lineAt(1), 2, 5);
  for (const [i, agent] of AGENTS.entries()) {
    const area = lower[i] ?? lineAt(0);
    const address = `${agent}@${node}`;
    const isDown = !machine.running.includes(agent);
    const acts = contents.roles.agentActs(address, sheet.focus);
    const { ink, paint } = partColours(hueOf(agent), isDown ? 'down' : acts ? 'acting' : 'idle');
    const drawing = [
      box(area, { radius: 10, ...paint, strokeWidth: isDown ? 1.5 : 2, isDashed: isDown }),
      text(centre(area), agent === 'containerd' ? TEXT.plane.runtime : agent, {
        width: area.width - 4,
        isBold: true,
        colour: ink,
      }),
    ];
    sheet.add(address, drawing, {
      area,
      glides: true,
      label: `${SHARED.on(agent, machine.name)}, ${isDown ? SHARED.down : SHARED.running}`,
      selects: { type: 'component', address },
      opens: `node/${node}`,
      isActive: acts,
    });
  }
}
