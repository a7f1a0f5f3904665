/** What must hold for the map of any cluster. The truth is read from the objects and from the rules that a node prints. */
import type { EndpointSlice, Pod } from '../../model/api/generated/types.ts';
import { controllerOf } from '../../model/api/object.ts';
import { isSystemKey, keyOf, splitKey } from '../../model/objects/keys.ts';
import { objectsOf } from '../../model/state/cluster-state.ts';
import { BAD } from '../../scene/kit/colours.ts';
import {
  bottom,
  centre,
  distanceTo,
  inset,
  type Point,
  pathOf,
  point,
  pointAt,
  type Rect,
  rect,
  right,
} from '../../scene/kit/geometry.ts';
import { TYPE } from '../../scene/kit/scales.ts';
import { type Box, cellAt, type Mark, type Scene } from '../../scene/kit/scene.ts';
import { DEAD_BAR } from '../../scene/kit/sheet/colours.ts';
import { placed, pointsOfPath } from '../../scene/kit/sheet/marks.ts';
import { pictureFlaws } from '../pictures/flaws.ts';
import type { Watched } from '../scenes/clusters.ts';
import { crampedTexts, textOf, wireFlawsOf } from '../scenes/flaws.ts';
import { strayAgents } from './agents.ts';
import { isBelowNodes, missingRestarts, strayRecords } from './owners.ts';
import { waitsWithoutRings } from './waits.ts';

export const falseClaims = (scene: Scene, watched: Watched): string[] => [
  // The page has the map's sentence.
  ...pictureFlaws(scene, TYPE.xs - 0.01).filter((flaw) => !flaw.includes('no sentence')),
  ...wireFlawsOf(scene),
  ...crampedTexts(scene),
  ...misplacedPods(scene, watched),
  ...lostNodes(scene, watched),
  ...strayAgents(scene),
  ...wrongDrops(scene, watched),
  ...wrongRules(scene, watched),
  ...hiddenFaults(scene, watched),
  ...strayRecords(scene, watched),
  ...missingRestarts(scene, watched),
  ...unevenPods(scene),
  ...strayBeads(scene),
  ...beadsOnText(scene),
  ...waitsWithoutRings(scene, watched),
];

const named = ({ boxes }: Scene, prefix: string): Box[] => boxes.filter(({ id }) => id.startsWith(prefix));
const isInColumn = (box: Rect, column: Rect): boolean => box.x >= column.x - 1 && right(box) <= right(column) + 1;
const isInRow = (box: Rect, row: Rect): boolean => centre(box).y >= row.y && centre(box).y <= bottom(row);

function* misplacedPods(scene: Scene, { state }: Watched): Generator<string> {
  const ownersOf = (key: string): string[] => {
    const object = state.object(key);
    const owner = object && controllerOf(object);
    return owner ? [key, ...ownersOf(keyOf(owner.kind, object.metadata.namespace, owner.name))] : [key];
  };
  for (const key of state.keysOfKind('Pod')) {
    const [box, ...more] = scene.boxes.filter(({ pods }) => pods?.includes(key));
    if (box === undefined || more.length > 0) yield `${key} is not shown exactly once.`;
    if (box === undefined) continue;
    const node = state.object<Pod>(key)?.spec.nodeName;
    const own = scene.boxes.filter(({ id }) => id === `tray/node/${node}`);
    const isInHeading = box.id.startsWith('band//') && isSystemKey(key);
    const trays = own.length > 0 ? own : named(scene, 'tray/nodes/');
    if (node && !isInHeading && !trays.some((tray) => isInColumn(box, tray))) yield `${key} is not on ${node}.`;
    const row = scene.boxes.find(({ id }) => id === `ground/${ownersOf(key).at(-1)}`);
    if (row && !isInRow(box, row) && !isBelowNodes(scene.boxes, box)) yield `${key} is not in its owner's row.`;
    const count = box.pods?.length;
    const said = box.id.startsWith('band/') ? `${textOf([box])} ${box.label}` : textOf([box]);
    if (count !== 1 && !said.replace(/[,.]/g, '').includes(String(count)))
      yield `${box.id} does not say how many pods it stands for.`;
  }
}

/** Each worker is either open or a tile, and the tiles stay in their box. */
function* lostNodes(scene: Scene, { state }: Watched): Generator<string> {
  const shown = named(scene, 'tray/node/').map(({ id }) => id.replace('tray/node/', ''));
  for (const { id, tiles, height } of scene.boxes) {
    if (tiles === undefined) continue;
    shown.push(...tiles.nodes);
    const end = cellAt(tiles, tiles.nodes.length - 1).y + tiles.pitch;
    if (tiles.x < 0 || tiles.y < 0 || end > height) yield `Tiles stick out of ${id}.`;
  }
  for (const name of state.machineNames())
    if (state.machine(name)?.role === 'worker' && shown.filter((one) => one === name).length !== 1)
      yield `${name} is not shown exactly once.`;
}

/** Each pipe has a drop to exactly those pods of its row that are ready endpoints. */
function* wrongDrops(scene: Scene, { state }: Watched): Generator<string> {
  for (const pipe of named(scene, 'pipe/')) {
    const key = pipe.id.replace(/^pipe\/|#.*/g, '');
    const { namespace, name } = splitKey(key);
    const ready = objectsOf<EndpointSlice>(state, state.slicesOfService(namespace, name))
      .flatMap(({ endpoints }) => endpoints ?? [])
      .flatMap(({ conditions, targetRef }) => (conditions?.ready ? `Pod/${namespace}/${targetRef?.name}` : []));
    const row = named(scene, 'ground/').find((one) => isInRow(pipe, one));
    const drops = named(scene, 'drop/').filter(({ aliases }) => aliases?.includes(`endpoints/${key}`));
    for (const { id, pods = [] } of scene.boxes.filter((box) => row && isInRow(box, row))) {
      const hasDrop = drops.some((drop) => drop.id.replace(/#.*/, '') === `drop/${id}`);
      if (pods.some((pod) => ready.includes(pod) !== hasDrop)) yield `The drops of ${key} are not its ready endpoints.`;
    }
  }
}

const IP = /\d+\.\d+\.\d+\.\d+/g;

function* wrongRules(scene: Scene, { cluster }: Watched): Generator<string> {
  for (const { action, label = '' } of named(scene, 'rules/')) {
    if (action?.do !== 'show-rules') continue;
    // A rule of nftables that rewrites the address stays with the line before it, which may name its chain.
    const lines = cluster.rules(action.node)?.text.split(/\n(?!\t\tmeta l4proto)/) ?? [];
    const ofEndpoints = new RegExp(
      `"${action.service}(:[\\w-]+)? -> |chain endpoint-\\w+-${action.service}/|chain (service|local)-\\w+-${action.service}/`,
    );
    const real = new Set(lines.flatMap((line) => (ofEndpoints.test(line) ? (line.match(IP) ?? []) : [])));
    const drawn = label.match(IP) ?? [];
    const more = Number(/, \p{L}+ (\d+) \p{L}+$/u.exec(label)?.[1] ?? 0);
    if (drawn.length + more !== real.size || !drawn.every((ip) => real.has(ip)))
      yield `"${label}" differs from the node's rules: ${[...real]}.`;
  }
}

const linesOf = (box: Box): Point[][] =>
  box.marks
    .map((mark) => placed(mark, point(-box.x, -box.y), 1))
    .flatMap((mark) => (mark.type === 'path' ? [pointsOfPath(mark.d)] : []));

/** A fault has words of its own, or what it has hit is red. */
function* hiddenFaults({ boxes }: Scene, { state }: Watched): Generator<string> {
  const red = boxes.filter(({ marks }) => [BAD, DEAD_BAR].some((colour) => JSON.stringify(marks).includes(colour)));
  for (const { id, fault } of state.faults) {
    const { kind, target } = fault;
    const shows = (box: Box): boolean =>
      [box.id, ...(box.aliases ?? [])].includes(`fault/${id}`) ||
      (kind === 'node-power-off' && /^(node|plug)\//.test(box.id) && box.id.endsWith(`/${target}`)) ||
      (kind.endsWith('-stop') && box.id.endsWith(`@${target}`)) ||
      (kind === 'component-crash' && String(target).startsWith(box.id));
    if (!red.some(shows)) yield `The fault ${kind} cannot be seen.`;
  }
}

const tilesOf = (scene: Scene): Box[] => named(scene, 'Pod/').filter(({ pods }) => pods);

function* unevenPods(scene: Scene): Generator<string> {
  for (const row of named(scene, 'ground/')) {
    const sizes = tilesOf(scene).flatMap((tile) => (isInRow(tile, row) ? Math.round(tile.width) : []));
    if (Math.max(...sizes) - Math.min(...sizes) > 1) yield `The pods of ${row.id} differ in size.`;
  }
}

/** A bead stays on what is drawn: pipes, rules and pods, or the lines to the API server. */
function* strayBeads({ beads = [], boxes, wires }: Scene): Generator<string> {
  const tracks = boxes.filter(({ id, pods }) => pods || /^(way|pipe|drop|stray|call|rules)\//.test(id));
  const marks = tracks.flatMap((box) => box.marks.map((mark) => placed(mark, point(-box.x, -box.y), 1)));
  const lines = tracks.flatMap(linesOf);
  const areas = marks.flatMap((mark) => (mark.type === 'rect' ? inset(mark, -2) : []));
  for (const { id, points, radius } of beads) {
    const isOnTrack = (at: Point): boolean =>
      areas.some((area) => holds(area, at)) ||
      [...lines, ...wires.map((wire) => wire.points)].some((line) => distanceTo(line, at) <= radius);
    const path = pathOf(points);
    if (!Array.from({ length: 41 }, (_, i) => pointAt(path, i / 40)).every(isOnTrack))
      yield `The bead ${id} leaves its track.`;
  }
}

/** Beads run above the cards and below all other boxes, so a sign on a pipe hides them. */
function* beadsOnText({ beads = [], boxes }: Scene): Generator<string> {
  const marksOf = (box: Box): Mark[] => box.marks.map((mark) => placed(mark, point(-box.x, -box.y), 1));
  const covers = boxes
    .filter(({ layer }) => layer === 'item' || layer === 'control')
    .flatMap(marksOf)
    .flatMap((mark) => (mark.type === 'rect' && mark.fill && !mark.fill.includes('transparent') ? mark : []));
  const isHidden = (text: Rect): boolean => covers.some((cover) => holds(inset(cover, -1), centre(text)));
  const texts = boxes.flatMap(marksOf).flatMap((mark) => {
    if (mark.type !== 'text') return [];
    const area = rect(mark.x, mark.y - 0.35 * mark.size, mark.width, 0.7 * mark.size);
    return isHidden(area) ? [] : { ...area, words: mark.text };
  });
  for (const { points, radius } of beads) {
    const path = pathOf(points);
    const steps = Math.ceil(path.length / radius);
    const places = Array.from({ length: steps + 1 }, (_, i) => pointAt(path, i / steps));
    const crossed = texts.find((text) => places.some((at) => holds(inset(text, 2 - radius), at)));
    if (crossed) yield `A bead crosses "${crossed.words}".`;
  }
}

const holds = (area: Rect, { x, y }: Point): boolean =>
  x >= area.x && x <= right(area) && y >= area.y && y <= bottom(area);

export const chainOn = (scene: Scene): string[] =>
  named(scene, 'chain/').map(({ label = '' }) => label.replaceAll('\u00a0', ' '));

/** The ids of the rows from top to bottom, and those of the columns from left to right. */
export const orderOf = (scene: Scene): string[] =>
  [
    ...named(scene, 'ground/').sort((one, other) => one.y - other.y),
    ...named(scene, 'tray/').sort((one, other) => one.x - other.x),
  ].map(({ id }) => id);
