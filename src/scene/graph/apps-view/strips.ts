/** What the view folds to one line each: the control plane above, and other namespaces and the nodes below. */

import type { Node, Pod } from '../../../model/api/generated/types.ts';
import { objectsOf } from '../../../model/cluster-state.ts';
import { splitKey } from '../../../model/keys.ts';
import { countOf } from '../../../model/workload-count.ts';
import { readyOf } from '../../kit/apps.ts';
import { BAD, BRAND, GROUND_CONTROL, hueOf, INK, mix } from '../../kit/colours.ts';
import { acting, button, CARD, DOWN, ground, INSET } from '../../kit/drawing/boxes.ts';
import type { IconName } from '../../kit/drawing/icons.ts';
import { centred, group, icon, optional, pod, row, stepNumber, title } from '../../kit/drawing/row.ts';
import { columns, type Rect, rect, right } from '../../kit/geometry.ts';
import { programBoxes } from '../../kit/outside-programs.ts';
import type { Box } from '../../kit/scene.ts';
import { foremost, nodeLabel, nodeStatus, replicasOf, statusItem } from '../../kit/status.ts';
import { TEXT } from '../../kit/text.ts';
import { troubleOf } from '../../kit/trouble.ts';
import { toldNodeOf } from './changes.ts';
import type { AppsContext } from './context.ts';
import { type Fragment, nameOf, note } from './figure.ts';
import type { Namespace } from './namespaces.ts';
import { WORDS } from './text.ts';

export const STRIP = 32;
const [GAP, CREATE] = [8, 92];

const PARTS: readonly (readonly [component: string, name: string, sign: IconName, width: number])[] = [
  ['etcd', 'etcd', 'etcd', 100],
  ['scheduler', TEXT.scheduler.title, 'scheduler', 136],
  ['controller-manager', TEXT.controllers.title, 'controller-manager', 196],
];

export function controlStrip(context: AppsContext, area: Rect): Box[] {
  // In a narrow strip the parts are only their signs.
  const isNarrow = area.width < 820;
  const cell = (x: number, width: number): Rect => rect(x, area.y, width, STRIP);
  const yours = yourBoxes(context, cell(area.x, (context.hasControls ? CREATE + GAP : 0) + (isNarrow ? 40 : 100)));
  let end = area.x + area.width;
  const parts = PARTS.toReversed().map(([component, name, sign, width]) => {
    const taken = isNarrow ? 32 : width;
    end -= taken + GAP;
    return partBox(context, component, name, sign, cell(end + GAP, taken));
  });
  const kubectl = yours.at(-1) as Box;
  const programs = programBoxes(
    context.state.addresses(),
    context.roles,
    cell(right(kubectl) + GAP, isNarrow ? 0 : 160),
  );
  const start = right(programs.at(-1) ?? kubectl) + GAP;
  return [
    ...yours,
    ...programs,
    partBox(context, 'apiserver', TEXT.apiServer.title, 'apiserver', cell(start, Math.max(30, end - start))),
    ...parts.toReversed(),
  ];
}

export const CONTROL_COLUMN = 3 * STRIP + 2 * GAP;

/** The same in three short lines. */
export function controlColumn(context: AppsContext, area: Rect): Box[] {
  const line = (i: number): Rect => rect(area.x, area.y + i * (STRIP + GAP), area.width, STRIP);
  const cells = columns(line(2), PARTS.length, GAP);
  return [
    ...yourBoxes(context, line(0)),
    partBox(context, 'apiserver', TEXT.apiServer.title, 'apiserver', line(1)),
    ...PARTS.map(([component, name, sign], i) => partBox(context, component, name, sign, cells[i] as Rect)),
  ];
}

/** The Create button, and kubectl in the rest of the area. */
function yourBoxes({ hasControls, roles }: AppsContext, area: Rect): Box[] {
  const taken = hasControls ? CREATE + GAP : 0;
  const place = { ...area, x: area.x + taken, width: area.width - taken };
  const kubectl: Box = {
    ...{ id: 'kubectl', layer: 'card', ...place, term: 'kubectl' },
    marks: [
      ground(place, 8, roles.acts('kubectl') ? acting(CARD, INK) : CARD),
      ...centred(4, place.width - 4, STRIP / 2, [icon('terminal', INK), optional(1, title('kubectl', 13))]),
    ],
    label: hasControls ? TEXT.you.terminal : TEXT.you.kubectl,
    action: hasControls ? { do: 'terminal' } : undefined,
  };
  const look = { icon: 'plus', isPrimary: true } as const;
  const create = button('create', { ...area, width: CREATE }, TEXT.you.create, { do: 'create' }, look);
  return hasControls ? [create, kubectl] : [kubectl];
}

function partBox(
  { state, roles, previewed }: AppsContext,
  component: string,
  name: string,
  sign: IconName,
  area: Rect,
): Box {
  const process = foremost(replicasOf(state, component));
  const isDown = process?.running !== true;
  const hue = hueOf(component);
  const isServer = component === 'apiserver';
  const paint = isServer ? { fill: GROUND_CONTROL, stroke: mix(BRAND, 40) } : CARD;
  const number = roles.numberOf(component);
  const words = [
    icon(sign, isDown ? BAD : hue),
    optional(1, title(name, 13)),
    isServer && (isDown || previewed.size === 0) && optional(3, note(isDown ? TEXT.notRunning : WORDS.holds)),
  ];
  const label = `${name}, ${isDown ? TEXT.down : TEXT.running}`;
  return {
    ...{ id: component, layer: 'card', ...area, label, tooltip: label, opens: 'control-plane' },
    marks: [
      ground(area, 8, isDown ? DOWN : roles.acts(component) ? acting(paint, hue) : paint),
      ...row(area.width < 60 && number === undefined ? area.width / 2 - 8 : 8, area.width - 6, STRIP / 2, words, [
        number !== undefined && optional(2, stepNumber(number, hue, undefined, 18)),
      ]),
    ],
    selects: process && { type: 'component', address: process.address },
  };
}

const LEAST_NODE = 130;
const MOST_GLYPHS = 12;

/** A node shows the pods of the open namespaces. Where the nodes do not fit, they are counted. */
export function nodeStrip(context: AppsContext, area: Rect, drawn: ReadonlySet<string>): Box[] {
  const { state, apps, roles } = context;
  const nodes = objectsOf<Node>(state, state.keysOfKind('Node'));
  if (nodes.length === 0) return [];
  if (nodes.length * (LEAST_NODE + GAP) > area.width) {
    const ready = nodes.filter((node) => readyOf(node) === 'True').length;
    const label = WORDS.nodes(ready, nodes.length);
    const words = [optional(1, icon('machine')), title(label, 13, ready < nodes.length ? BAD : INK)];
    const marks = [ground(area, 8, CARD), ...row(10, area.width - 8, STRIP / 2, words)];
    return [{ id: 'nodes', layer: 'card', ...area, marks, label, action: { do: 'open', view: 'machines' } }];
  }
  return columns(area, nodes.length, GAP).map((cell, i): Box => {
    const name = nodes[i]?.metadata.name ?? '';
    const id = `node/${name}`;
    const pods = objectsOf<Pod>(state, state.podsOnNode(name)).filter(
      (one) => drawn.has(apps.ofPod(one)?.key ?? '') && toldNodeOf(context, one),
    );
    const count = note(TEXT.pods(pods.length));
    const glyphs =
      pods.length > MOST_GLYPHS
        ? optional(2, count)
        : optional(
            2,
            group(
              pods.map((one) => pod(apps.styleOf(one), 11)),
              2,
            ),
            count,
          );
    const paint = state.machine(name)?.powered === false ? DOWN : roles.concerns(id) ? acting(CARD, INK) : CARD;
    const words = row(
      10,
      cell.width - 8,
      STRIP / 2,
      [optional(3, icon('machine')), nameOf(name, 13), pods.length > 0 && glyphs],
      [statusItem(nodeStatus(state, name), 12)],
    );
    return {
      ...{
        id,
        layer: 'card',
        ...cell,
        marks: [ground(cell, 8, paint), ...words],
        label: nodeLabel(state, name),
        opens: id,
      },
      selects: { type: 'object', key: `Node//${name}` },
    };
  });
}

const CHIP = 26;
const WIDEST_CHIP = 220;

/** Each opens its frame. Namespaces that the cluster makes and leaves empty are left out. */
export function foldedNamespaces(
  context: AppsContext,
  folded: readonly Namespace[],
  width: number,
  hasHeading = true,
): Fragment {
  const shown = folded.filter(
    ({ name, apps }) => apps.length > 0 || !['kube-public', 'kube-node-lease'].includes(name),
  );
  if (shown.length === 0) return { width: 0, height: 0, boxes: [], wires: [] };
  const concerned = new Set(context.focus.step?.objects.map((key) => splitKey(key).namespace));
  const heading = note(WORDS.namespace.others);
  const boxes: Box[] = hasHeading
    ? [{ id: 'namespaces', layer: 'frame', ...rect(0, 0, heading.width + 4, CHIP), marks: heading.draw(2, CHIP / 2) }]
    : [];
  let [x, y] = [hasHeading ? heading.width + 4 + GAP : 0, 0];
  for (const { name, apps, services } of shown) {
    const trouble = apps.map((app) => troubleOf(context, app)).find(Boolean);
    const words = [trouble && icon('warning', BAD, 13), nameOf(name, 12), apps.length > 0 && note(`${apps.length}`)];
    const wide = Math.min(WIDEST_CHIP, width, group(words, 6).width + 18);
    if (x + wide > width) [x, y] = [0, y + CHIP + 4];
    const area = rect(x, y, wide, CHIP);
    x += wide + 6;
    const label = [
      WORDS.namespace.show(
        name,
        WORDS.namespace.holds({ ...countOf(apps.map(({ key }) => key)), services: services.length }),
      ),
      trouble,
    ]
      .filter(Boolean)
      .join(', ');
    boxes.push({
      ...{ id: `Namespace//${name}`, layer: 'card', ...area, label, tooltip: label },
      marks: [ground(area, 8, concerned.has(name) ? acting(INSET, INK) : INSET), ...row(9, wide - 8, CHIP / 2, words)],
      action: { do: 'choose', name: `namespace/${name}`, value: 'open' },
    });
  }
  return { width: Math.max(...boxes.map(right)), height: y + CHIP, boxes, wires: [] };
}
