/** The children of a custom resource, each with how it is doing. */

import { splitKey } from '../../../../model/objects/keys.ts';
import { traitsOf } from '../../../../model/objects/kinds.ts';
import { aroundName } from '../../../../words/around-name.ts';
import { glyphFor } from '../../../kit/app-glyphs.ts';
import { BAD, INK, SOFT, SURFACE, WARN } from '../../../kit/colours.ts';
import { textWidth } from '../../../kit/drawing/measure.ts';
import { centre, type Point, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import type { Colour } from '../../../kit/scene.ts';
import { doing, remove } from '../../../kit/sheet/acts.ts';
import { note } from '../../../kit/sheet/controls.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { around, box, disc, glyph, shifted } from '../../../kit/sheet/marks.ts';
import { addMore, appTile, fewOf, grid, type TileState, tile } from '../../../kit/sheet/pods.ts';
import { grouping } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { BODY, SMALL, text } from '../../../kit/sheet/type.ts';
import { summaryOf } from '../../../kit/summaries.ts';
import { isDown, troubleOf } from '../../../kit/trouble.ts';
import { OPERATOR as TEXT } from './text.ts';

const SIGNS: Readonly<Record<string, string>> = {
  Service: GLYPHS.arrowLeftRight,
  Secret: GLYPHS.keyRound,
  PersistentVolumeClaim: GLYPHS.hardDrive,
  Namespace: GLYPHS.folder,
  CronJob: GLYPHS.clock,
};

const shortKind = (kind: string): string => (kind === 'PersistentVolumeClaim' ? 'PVC' : kind);
const hasPods = (kind: string): boolean => traitsOf(kind).pods !== undefined || kind === 'Pod';

export interface Child {
  readonly key: string;
  readonly state: TileState | 'missing';
  /** What stands below its name. */
  readonly word?: string | undefined;
  readonly colour?: Colour | undefined;
  readonly isTroubled?: boolean | undefined;
}

export const missingChild = (key: string): Child => ({ key, state: 'missing', word: TEXT.missing, colour: BAD });
export const deletedChild = (key: string): Child => ({ key, state: 'gone', word: TEXT.deleted, colour: SOFT });

/** It is judged as in the Apps view. A CronJob is as well as its newest Job. */
export function childOf(sheet: Sheet, key: string): Child {
  const object = sheet.state.object(key);
  if (object === undefined) return deletedChild(key);
  const { kind, metadata } = object;
  if (metadata.deletionTimestamp !== undefined) return { key, state: 'gone', word: 'Terminating', colour: SOFT };
  if (kind === 'CronJob') {
    const newest = sheet.state
      .ownedBy(metadata.uid ?? '')
      .toSorted()
      .at(-1);
    const run = newest === undefined ? undefined : childOf(sheet, newest);
    return run?.isTroubled ? { ...run, key } : { key, state: 'ready' };
  }
  const summary = summaryOf(sheet.state, object);
  const { counts, short } = summary ?? {};
  if (counts?.of === 'done' && counts.actual >= counts.desired) return { key, state: 'done', word: short };
  const app = hasPods(kind) ? sheet.apps.of(key) : undefined;
  const trouble = summary?.isBad ? short : app && troubleOf(sheet, app);
  if (trouble !== undefined)
    return {
      key,
      state: isDown(summary, trouble) ? 'failing' : 'unready',
      word: trouble,
      colour: BAD,
      isTroubled: true,
    };
  if (counts?.of === 'ready') {
    const colour = counts.actual < counts.desired ? WARN : INK;
    return { key, state: 'ready', word: TEXT.ready(counts.actual, counts.desired), colour };
  }
  if (kind === 'PersistentVolumeClaim' && short === 'Pending')
    return { key, state: 'pending', word: short, colour: WARN };
  return { key, state: 'ready', word: /^(Job|Pod|PersistentVolumeClaim)$/.test(kind) ? short : undefined };
}

interface PlacedChild {
  readonly child: Child;
  readonly at: Point;
  readonly size: number;
}

export function addChildren(sheet: Sheet, parent: string, children: readonly Child[], canDelete: boolean): void {
  const area = sheet.by(rect(340, 14, 614, 316), rect(6, 420, 468, 236));
  sheet.backdrop('children', grouping(area, aroundName(TEXT.childrenOf), parent));
  const room = rect(area.x + 14, area.y + sheet.by(88, 56), area.width - 28, area.height - sheet.by(96, 64));
  const all = children.toSorted((a, b) => (a.key < b.key ? -1 : 1));
  const isDeletable = ({ key, state }: Child): boolean =>
    canDelete && state !== 'missing' && state !== 'gone' && sheet.offers(`remove/${key}`);
  if (all.length === 0) {
    sheet.add('none', text(centre(room), TEXT.none, { width: room.width, size: BODY, colour: SOFT }));
    return;
  }
  if (all.length > sheet.by(4, 3)) {
    const { selection } = sheet.focus;
    for (const place of rowsByKind(sheet, rect(room.x, area.y + 52, room.width, area.height - 62), all)) {
      addTile(sheet, place);
      // A small tile has no room for a bin, so only the selected one gets it.
      if (selection?.type === 'object' && selection.key === place.child.key && isDeletable(place.child))
        addBin(sheet, place.child.key, point(right(area) - 30, area.y + 28));
    }
    return;
  }
  const pitch = room.width / Math.max(sheet.by(3, 2), all.length);
  const size = sheet.by(100, 72);
  const bins = all.flatMap((child, i) => {
    const at = point(centre(room).x + (i - (all.length - 1) / 2) * pitch, room.y + size / 2);
    addTile(sheet, { child, at, size });
    addName(sheet, child, shifted(at, 0, size / 2 + 18), pitch - 6);
    return isDeletable(child) ? addBin(sheet, child.key, shifted(at, -size / 2, -size / 2 + sheet.by(6, 14))) : [];
  });
  const last = bins.at(-1);
  if (last && !sheet.isNarrow && all.length > 1 && parent.length < 12)
    note(sheet, 'delete', shifted(last, 0, -20), TEXT.tryDelete, { side: 'above', width: 240 });
}

function addTile(sheet: Sheet, { child: { key, state, word }, at, size }: PlacedChild): void {
  const { kind, name } = splitKey(key);
  const label = `${kind} ${name}${word === undefined ? '' : `: ${word}`}`;
  const app = hasPods(kind) ? sheet.apps.of(key) : undefined;
  const sign = SIGNS[kind] ?? (hasPods(kind) ? glyphFor(name) : GLYPHS.fileText);
  const look = app ? appTile(app) : { ...appTile(undefined), glyph: sign };
  sheet.add(
    key,
    state === 'missing'
      ? box(around(at, size), { radius: size * 0.26, stroke: BAD, isDashed: true })
      : tile(at, size, { ...look, state }),
    { label, tooltip: label, ...(sheet.state.object(key) && { selects: { type: 'object', key } }) },
  );
}

function addName(sheet: Sheet, { key, word, colour }: Child, at: Point, width: number): void {
  const { kind, name } = splitKey(key);
  const style = { width, isName: true };
  // A reason such as ImagePullBackOff can be broken between its words.
  const isLong = textWidth(word ?? '', { size: SMALL, isBold: true }) > width;
  const state = isLong ? word?.replace(/(?<=[a-z])(?=[A-Z])/g, ' ') : word;
  sheet.add(`name/${key}`, [
    text(at, shortKind(kind), { ...style, isBold: true }),
    text(shifted(at, 0, 24), name, { ...style, colour: SOFT, isMono: true }),
    state !== undefined && text(shifted(at, 0, 48), state, { ...style, colour, isBold: true, lines: 2, grows: 'down' }),
  ]);
}

function addBin(sheet: Sheet, key: string, at: Point): Point {
  const { kind, name } = splitKey(key);
  const label = TEXT.delete(kind, name);
  const sign = [disc(at, 18, { fill: SURFACE, stroke: INK, strokeWidth: 2 }), glyph(at, GLYPHS.trash, 22, INK)];
  sheet.add(`remove/${key}`, sign, { layer: 'control', label, tooltip: label, action: doing(remove(key), 'delete') });
  return at;
}

const MOST_NAMED = 3;

/** Beside each tile stands the end of its name, which is what tells it from the others, and how it is doing. */
function namedRow(sheet: Sheet, room: Rect, members: readonly Child[]): PlacedChild[] {
  const pitch = room.width / members.length;
  const size = Math.min(room.height, members.length < MOST_NAMED ? 56 : 40);
  return members.map((child, i) => {
    const at = point(room.x + i * pitch + size / 2, centre(room).y);
    const { name } = splitKey(child.key);
    const words = members.length === 1 ? (child.word ?? name) : name.replace(/.*-(?=.)/, '');
    const colour = child.word === undefined ? SOFT : child.colour;
    const style = { width: pitch - size - 10, align: 'start', isName: true, colour } as const;
    sheet.add(`name/${child.key}`, text(shifted(at, size / 2 + 6), words, style));
    return { child, at, size };
  });
}

/** Many children stand in one row for each kind, behind its name. More kinds than that share the last row. */
function rowsByKind(sheet: Sheet, room: Rect, all: readonly Child[]): PlacedChild[] {
  const kinds = [...new Set(all.map(({ key }) => splitKey(key).kind))];
  const count = Math.min(kinds.length, Math.floor(room.height / 52));
  const height = room.height / count;
  const indent = 170;
  return kinds.slice(0, count).flatMap((kind, i) => {
    const own = i < count - 1 ? [kind] : kinds.slice(i);
    const members = all.filter(({ key }) => own.includes(splitKey(key).kind));
    const y = room.y + i * height;
    const style = { width: indent - 16, align: 'start', isBold: true, isName: true } as const;
    sheet.add(
      `kind/${kind}`,
      text(point(room.x + 8, y + height / 2), shortKind(kind) + (own.length > 1 ? ', …' : ''), style),
    );
    if (members.length <= MOST_NAMED && !sheet.isNarrow)
      return namedRow(sheet, rect(room.x + indent, y + 4, room.width - indent, height - 8), members);
    const width = Math.min(room.width - indent, members.length * 72);
    const cells = grid(rect(room.x + indent, y + 4, width, height - 8), members.length, { largest: 60 });
    addMore(sheet, `more/${kind}`, cells);
    const shown = fewOf(members, cells.places.length, ({ state }) => state !== 'ready' && state !== 'done');
    return cells.places.map((at, n) => ({ child: shown[n] as Child, at, size: cells.size }));
  });
}
