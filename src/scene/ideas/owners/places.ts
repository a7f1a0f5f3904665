/** A workload's pods: alike, or each on its disk, or each on its node. */
import { shortHost } from '../../../model/short-host.ts';
import { keyOfObject } from '../../apps.ts';
import { INK, ON_APP, SOFT } from '../../colours.ts';
import { type Point, point, type Rect, rect } from '../../geometry.ts';
import { doing, remove } from '../kit/acts.ts';
import { CONTROLLER, NODE_BAR, ON_NODE_BAR, TRAY, washed } from '../kit/colours.ts';
import { GLYPHS } from '../kit/glyphs.ts';
import { around, box, glyph, line, shifted } from '../kit/marks.ts';
import { addMore, addPod, appTile, fewOf, shortPodName, tileOf } from '../kit/pods.ts';
import { cylinder } from '../kit/shapes.ts';
import type { Sheet } from '../kit/sheet.ts';
import { TEXT as KIT } from '../kit/text.ts';
import { text } from '../kit/type.ts';
import type { Place, Row } from './rows.ts';
import { TEXT } from './text.ts';

const SIZE = 62;

export function addPlaces(sheet: Sheet, row: Row, area: Rect): void {
  const { kind, places, successor } = row;
  const most = sheet.by(4, 3);
  const matters = ({ pod, exclusion }: Place) => exclusion || pod === undefined || pod.metadata.uid === successor?.uid;
  const shown = fewOf(places, places.length > most ? most - 1 : most, matters);
  const pitch = area.width / Math.max(3, Math.min(most, places.length));
  const placeAt = (i: number): Point => point(area.x + (i + 0.5) * pitch, area.y + (kind === 'Deployment' ? 58 : 44));
  for (const [i, place] of shown.entries()) {
    const at = shifted(placeAt(i), 0, kind === 'DaemonSet' ? 12 : 0);
    if (place.node !== undefined) addNode(sheet, place.node, rect(at.x - pitch / 2 + 3, area.y + 8, pitch - 6, 132));
    if (place.claim !== undefined) addDisk(sheet, row, place, at);
    addOne(sheet, row, place, at, pitch);
  }
  if (shown.length < places.length)
    addMore(sheet, `more/${kind}`, {
      size: SIZE,
      places: [],
      more: { count: places.length - shown.length, at: placeAt(shown.length) },
    });
}

function addOne(
  sheet: Sheet,
  { kind, successor, lives }: Row,
  { pod, name, node, claim, exclusion }: Place,
  at: Point,
  pitch: number,
): void {
  const id = `place/${kind}/${name ?? node ?? pod?.metadata.name}`;
  const caption = name ?? (node === undefined && pod ? shortPodName(keyOfObject(pod)) : '');
  const isNew = pod !== undefined && pod.metadata.uid === successor?.uid;
  const style = { width: pitch - 6, isMono: true, isName: true, isBold: isNew, colour: isNew ? CONTROLLER : SOFT };
  if (claim === undefined) sheet.add(`name/${id}`, text(shifted(at, 0, SIZE / 2 + 22), caption, style));
  if (pod === undefined) {
    // A dashed tile would be a pod that exists and waits for a node.
    sheet.add(
      id,
      exclusion
        ? glyph(at, GLYPHS.ban, 46, SOFT)
        : text(at, TEXT.notCreated, { width: SIZE + 10, lines: 2, colour: SOFT }),
    );
    return;
  }
  if (isNew) sheet.lines(`new/${id}`, box(around(at, SIZE + 13), { radius: 22, stroke: CONTROLLER, strokeWidth: 4 }));
  const { state } = tileOf(sheet, pod);
  const life = lives.find(({ uid }) => uid === pod.metadata.uid);
  const isStarting = state === 'unready' && life?.createdAt && life.changes.every(({ look }) => look !== 'running');
  addPod(sheet, pod, at, SIZE, {
    tile: { state: isStarting ? 'starting' : state },
    ...(sheet.canAct && { action: doing(remove(keyOfObject(pod)), 'delete'), label: KIT.deletePod(pod.metadata.name) }),
  });
}

/** The disk carries the name, because it stays while the pod is gone. */
function addDisk(sheet: Sheet, { app }: Row, { claim = '', name = '' }: Place, at: Point): void {
  sheet.lines(`mount/${claim}`, line([shifted(at, 0, SIZE / 2), shifted(at, 0, 50)], { stroke: INK, strokeWidth: 5 }));
  sheet.add(
    claim,
    [
      cylinder(rect(at.x - 42, at.y + 44, 84, 58), { fill: washed(appTile(app).colour), stroke: SOFT }),
      text(shifted(at, 0, 83), name, { width: 76, colour: ON_APP, isMono: true, isName: true }),
    ],
    { label: TEXT.diskOf(name), selects: { type: 'object', key: claim } },
  );
}

function addNode(sheet: Sheet, name: string, { x, y, width, height }: Rect): void {
  const short = shortHost(name);
  sheet.backdrop(
    `node/${name}`,
    [
      box(rect(x, y, width, height), { radius: 16, fill: TRAY }),
      box(rect(x, y + height - 36, width, 36), { radius: 12, fill: NODE_BAR }),
      text(point(x + width / 2, y + height - 18), short, {
        width: width - 8,
        colour: ON_NODE_BAR,
        isBold: true,
        isName: true,
      }),
    ],
    { label: `${KIT.node} ${name}`, selects: { type: 'object', key: `Node//${name}` } },
  );
}
