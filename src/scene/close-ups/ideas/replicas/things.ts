/** What exists: the pods or other objects that the controller counts, and the pod that has just gone. */

import type { Pod } from '../../../../model/api/generated/types.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import type { PodLife } from '../../../../model/pictures/past.ts';
import { podState } from '../../../../model/pods/pod-status.ts';
import { glyphFor } from '../../../kit/app-glyphs.ts';
import { BAD, BRAND, SOFT } from '../../../kit/colours.ts';
import { centre, type Point, point, type Rect, rect } from '../../../kit/geometry.ts';
import { attemptOf, remove } from '../../../kit/sheet/acts.ts';
import { washed } from '../../../kit/sheet/colours.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { around, box, shifted } from '../../../kit/sheet/marks.ts';
import { addMore, addPod, appTile, fewOf, grid, podName, shortPodName, tile, tileOf } from '../../../kit/sheet/pods.ts';
import { cross, pill } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { isNews } from '../../../kit/sheet/slow-motion.ts';
import { TEXT as KIT } from '../../../kit/sheet/text.ts';
import { BODY, text, widestOf } from '../../../kit/sheet/type.ts';
import { type Loop, TOLD_MS } from './loop.ts';
import { TEXT } from './text.ts';

export const groupOf = (sheet: Sheet): Rect => sheet.by(rect(236, 56, 580, 286), rect(6, 290, 468, 244));
const roomIn = ({ x, y, width, height }: Rect): Rect => rect(x + 14, y + 70, width - 28, height - 80);

/** Returns the top of the first pod that a click deletes. */
export function addThings(sheet: Sheet, loop: Loop): Point | undefined {
  const { things, thingCount, comparison, correction, restarted } = loop;
  const room = roomIn(groupOf(sheet));
  const missing = comparison ? Math.max(0, comparison.desired - Math.max(comparison.actual, thingCount)) : 0;
  const count = Math.max(thingCount, comparison?.actual ?? 0) + missing;
  if (count === 0) return undefined;
  const hasNames = count <= sheet.by(5, 4);
  const cells = grid(room, count, { largest: 144, below: hasNames ? 34 : 0, gap: hasNames ? 20 : 14 });
  const { size, places } = cells;
  const isNew = (key: string): boolean => correction?.did === 'created' && correction.pods.includes(key);
  const shown = fewOf(things, places.length, (one) => isNew(keyIn(one)) || keyIn(one) === restarted);
  const hasApp = widestOf(shown.map((one) => podName(sheet, keyIn(one)))) <= size + 16;
  for (const [i, at] of places.entries()) {
    const thing = shown[i];
    const key = thing && keyIn(thing);
    const isAwaited = key !== undefined && loop.awaited?.includes(key);
    if (thing === undefined || key === undefined || isAwaited) {
      const gap = [
        box(around(at, size), { radius: size * 0.26, stroke: BAD, isDashed: true }),
        size > 90 && text(at, TEXT.missing, { width: size - 8, colour: BAD, isBold: true }),
      ];
      sheet.add(`place/${i}`, i < count - missing && !isAwaited ? tile(at, size, appTile(loop.app)) : gap);
      continue;
    }
    if (thing.kind === 'Pod') addDeletablePod(sheet, loop, thing as Pod, at, size);
    else {
      const look = { ...appTile(undefined), glyph: GLYPHS.fileText };
      sheet.add(key, tile(at, size, look), { label: key, selects: { type: 'object', key } });
    }
    if (!hasNames) continue;
    const isPod = thing.kind === 'Pod';
    const style = { width: size + 16, isBold: true, isName: true };
    sheet.add(
      `name/${key}`,
      text(shifted(at, 0, size / 2 + 22), hasApp ? podName(sheet, key) : shortPodName(key), style),
      { glides: isPod },
    );
    const isRestarted = key === restarted;
    const isOld = loop.isUpdating ? sheet.apps.styleOf(thing as Pod).isOld : undefined;
    if (!isRestarted && !isNew(key) && isOld === undefined) continue;
    const hasRestarted = isRestarted && !loop.hasJustCrashed && podState(thing as Pod).look !== 'crash-loop';
    const age = isOld ? TEXT.old : TEXT.new;
    const words = !isRestarted ? age : hasRestarted ? TEXT.restarted : TEXT.crashed;
    const paint = isRestarted
      ? { tone: 'warn' as const }
      : isOld
        ? { colour: SOFT }
        : { colour: BRAND, paint: { stroke: BRAND } };
    const tag = pill(shifted(at, 0, size / 2 - 12), words, { width: isRestarted ? 160 : size + 16, ...paint });
    sheet.add(`news/${key}`, tag, { layer: 'control', glides: isPod });
  }
  addMore(sheet, 'more', cells);
  const last = places[shown.length - 1];
  return shown[0]?.kind === 'Pod' && last
    ? shifted(last, sheet.by(size / 4, 0), sheet.by(-size / 2 - 2, size / 2 + 38))
    : undefined;
}

function addDeletablePod(sheet: Sheet, loop: Loop, pod: Pod, at: Point, size: number): void {
  const key = keyIn(pod);
  const attempt = attemptOf(remove(key), 'delete');
  const choices = { ...attempt.choices, ...(loop.controller === undefined && { bare: key }) };
  const { state } = tileOf(sheet, pod);
  // A pod that has never been ready is still starting.
  const phases = loop.lives.find(({ uid }) => uid === pod.metadata.uid);
  const isStarting = state === 'unready' && phases?.createdAt && phases.changes.every(({ look }) => look !== 'running');
  const isRestarted = key === loop.restarted;
  const { isOld } = sheet.apps.styleOf(pod);
  const own = isStarting || (isRestarted && state === 'unready') ? 'starting' : state;
  addPod(sheet, pod, at, size, {
    tile: {
      state: isRestarted && loop.hasJustCrashed ? 'failing' : own,
      ...(isOld && { colour: washed(tileOf(sheet, pod).colour) }),
    },
    ...(sheet.offers(key) && { action: { do: 'acts', ...attempt, choices }, label: KIT.deletePod(pod.metadata.name) }),
  });
}

/** The pod that was deleted last falls out of the group. */
export function addGone(
  sheet: Sheet,
  { app, lives, things }: Pick<Loop, 'app' | 'lives' | 'things'>,
  isKept = false,
): void {
  const [gone] = lives
    .filter(({ deletedAt }) => deletedAt !== undefined && (isKept || isNews(sheet, deletedAt, TOLD_MS)))
    .sort((a, b) => (b.deletedAt ?? 0) - (a.deletedAt ?? 0)) as (PodLife | undefined)[];
  if (gone === undefined) return;
  const [at, size] = sheet.by([point(890, 236), 92] as const, [point(40, 574), 60] as const);
  const id = things.some((one) => keyIn(one) === gone.key) ? `gone/${gone.uid}` : gone.key;
  const name = shortPodName(gone.key);
  sheet.add(id, tile(at, size, { ...appTile(app, 'gone'), ...(!app && { glyph: glyphFor(name, gone.image) }) }), {
    glides: true,
    label: `${name}: ${TEXT.deleted}`,
  });
  sheet.add('gone', [
    text(sheet.by(shifted(at, 0, -70), point(8, 622)), TEXT.deleted, {
      width: 130,
      isBold: true,
      align: sheet.by('middle', 'start'),
    }),
    text(sheet.by(shifted(at, 0, 68), point(8, 646)), podName(sheet, gone.key, 130), {
      width: 130,
      colour: SOFT,
      isName: true,
      align: sheet.by('middle', 'start'),
    }),
  ]);
}

/** The place of a bare pod that is gone. */
export function addEmptyPlace(sheet: Sheet): void {
  const at = shifted(centre(roomIn(groupOf(sheet))), 0, -22);
  sheet.add('empty', [
    box(around(at, 120), { radius: 31, stroke: BAD, isDashed: true }),
    cross(at, 26),
    text(shifted(at, 0, 86), TEXT.notReplaced, { width: 420, size: BODY, colour: BAD, isBold: true }),
  ]);
}
