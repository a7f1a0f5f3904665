/** What must hold for the map of any cluster. The truth is read from the objects and from the rules that a node prints. */
import type { EndpointSlice, Pod } from '../../model/api/generated/types.ts';
import { controllerOf } from '../../model/api/object.ts';
import { isSystemKey, keyOf, splitKey } from '../../model/objects/keys.ts';
import { objectsOf } from '../../model/protocol/cluster-state.ts';
import { bottom, centre, type Rect, right } from '../kit/geometry.ts';
import type { Box, Scene } from '../kit/scene.ts';
import type { Watched } from '../testing/clusters.ts';
import { flawsOf, textOf } from '../testing/flaws.ts';

export const falseClaims = (scene: Scene, watched: Watched): string[] => [
  ...flawsOf({ ...scene, boxes: scene.boxes.filter(({ id }) => id !== 'beads') }),
  ...misplacedPods(scene, watched),
  ...wrongDrops(scene, watched),
  ...wrongRules(scene, watched),
  ...hiddenFaults(scene, watched),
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
    if (row && !isInRow(box, row)) yield `${key} is not in its owner's row.`;
    const count = countedBy(box, scene);
    if (count !== 1 && !textOf([box]).replace(/[,.]/g, '').includes(String(count)))
      yield `${box.id} does not say how many pods it stands for.`;
  }
}

const hasRedText = ({ marks }: Box): boolean =>
  marks.some((mark) => mark.type === 'text' && mark.colour === 'var(--bad)');

/** A band's heading that reports trouble speaks for its whole row. */
function countedBy(box: Box, { boxes }: Scene): number {
  const row = box.id.startsWith('band/') && hasRedText(box) && boxes.find(({ id }) => id === `ground/${box.id}`);
  return (row ? boxes.filter((one) => isInRow(one, row)) : [box]).flatMap(({ pods = [] }) => pods).length;
}

/** A row's drops belong to the bar that they touch. Without any, one of its Services must have no ready pod in it. */
function* wrongDrops(scene: Scene, { state }: Watched): Generator<string> {
  const drops = new Map(named(scene, 'drop/').map((drop) => [drop.id.slice('drop/'.length), drop]));
  const bars = scene.boxes.filter(({ id, opens }) => id.startsWith('line/') || opens?.startsWith('idea/request/'));
  let top = 0;
  for (const row of named(scene, 'ground/')) {
    const items = scene.boxes.filter((box) => box.pods && isInRow(box, row));
    const dropped = items.flatMap(({ id, pods = [] }) => (drops.has(id) ? pods : []));
    const drop = items.map(({ id }) => drops.get(id)).find(Boolean);
    const own = bars.filter((bar) => (drop ? Math.abs(bottom(bar) - drop.y) < 4 : bar.y >= top && bar.y < bottom(row)));
    top = bottom(row);
    const agrees = ({ id }: Box): boolean => {
      const { namespace, name } = splitKey(id.replace(/^line\/|#.*/g, ''));
      const ready = objectsOf<EndpointSlice>(state, state.slicesOfService(namespace, name))
        .flatMap(({ endpoints }) => endpoints ?? [])
        .flatMap(({ conditions, targetRef }) => (conditions?.ready ? `Pod/${namespace}/${targetRef?.name}` : []));
      return items.every(({ pods = [] }) => pods.every((key) => ready.includes(key) === dropped.includes(key)));
    };
    if ((drop || own.length > 0) && !own.some(agrees)) yield `The drops of ${row.id} are not its ready endpoints.`;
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

function* hiddenFaults({ boxes }: Scene, { state }: Watched): Generator<string> {
  const isRed = (id: string): boolean => boxes.some((box) => box.id === id && hasRedText(box));
  for (const { id, fault } of state.faults)
    if (!isRed(fault.kind === 'node-power-off' ? `node/${fault.target}` : '') && !isRed(`fault/${id}`))
      yield `The fault ${fault.kind} cannot be seen.`;
}

/** The ids of the rows from top to bottom, and those of the columns from left to right. */
export const orderOf = (scene: Scene): string[] =>
  [
    ...named(scene, 'ground/').sort((one, other) => one.y - other.y),
    ...named(scene, 'tray/').sort((one, other) => one.x - other.x),
  ].map(({ id }) => id);
