import { keyOf } from '../../../model/objects/keys.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { CANVAS, SOFT, SURFACE } from '../colours.ts';
import type { Crop, Focus } from '../focus.ts';
import { clamp, type Point, pathOf, point, pointAt, type Rect, rect, type Size } from '../geometry.ts';
import { type Action, type Box, cellAt, type Mark, type Scene, type Tiles, type View } from '../scene.ts';
import { combined, includes, isFar, isRecorded, roomAround, secretsIn } from '../staging.ts';
import { beadMs, MOST_BEADS } from '../travel.ts';
import { button } from './controls.ts';
import { cropOf } from './crop.ts';
import { GLYPHS } from './glyphs.ts';
import { around, boundsOf, box, disc, glyph, placed } from './marks.ts';
import { withApps } from './shared-prefix.ts';
import { NARROW, type Picture, Sheet, WIDE } from './sheet.ts';
import { exists, sayMissing } from './subjects.ts';
import { TEXT } from './text.ts';
import { SMALL, TITLE, text, typeSize, withType } from './type.ts';

/** At this scale the smallest type has 14 px. A room that is smaller still is panned. */
const LEAST_SCALE = 14.01 / SMALL;
/** Above an open editor or terminal, a smaller picture says more than a part of one. */
const LOW_ROOM_SCALE = 0.5;
/** A scene that is read from afar is enlarged, so that type of 12 px can be read. */
const FAR_SCALE = 12 / SMALL;
/** Such a scene has type of this size wherever that fits. */
const FAR_TYPE = 22;
/** A picture that must fit takes the arrangement for phones only below this scale. */
const FITTED_WIDE_SCALE = 0.6;
/** In a shared room it does so as soon as the wide one's type would be too small, even when cropped. */
const SHARED_WIDE_SCALE = 0.66;
/** In a shared room, a larger upright picture would dwarf what stands beside it. */
const MOST_UPRIGHT_SCALE = 1;
/** On the stage, the buttons for examples and the command stand above the picture. */
const BAR = 36;
/** The margin below it. */
const BELOW = 12;
/** A sheet that follows its room counts as wide from this width on. */
const LEAST_WIDE = 790;
const SQUARE = 0.75;
const MARGIN = 0.985;

export const pictureView =
  (picture: Picture, subject: string): View =>
  (state, focus, size) => {
    const { fit, isShared, hasPanel } = roomAround(focus);
    const top = focus.isLive && focus.hasControls && includes(focus, 'examples') ? BAR : 0;
    const room = { width: size.width, height: size.height - (top && top + BELOW) };
    const wide = scaleFor(WIDE, room);
    const narrow = scaleFor(NARROW, room);
    const own = picture.sizeIn?.(room, new Sheet(state, focus, false));
    const prefersNarrow = fit
      ? room.width < NARROW.width || (narrow > wide && wide <= (isShared ? SHARED_WIDE_SCALE : FITTED_WIDE_SCALE))
      : room.width < WIDE.width * LEAST_SCALE || (narrow > wide && !hasPanel);
    const isNarrow = own ? own.width < LEAST_WIDE : prefersNarrow;
    const most = { width: (MARGIN * room.width) / LEAST_SCALE, height: (MARGIN * room.height) / LEAST_SCALE };
    const isSquare = isShared && room.width >= NARROW.width && room.height > SQUARE * room.width;
    const sheet = withType(isFar(focus) && !isNarrow ? FAR_TYPE : typeSize(), () =>
      drawn(
        picture,
        state,
        isSquare ? { ...focus, staging: combined(focus.staging, { room: { isSquare } }) } : focus,
        isNarrow,
        keyIn(state, subject),
        fit ? undefined : most,
        own,
      ),
    );
    if (!focus.isLive) drawBeads(sheet);
    const crop = fit && !own && sheet.lack === undefined ? cropOf(sheet, focus.memory?.crop) : undefined;
    const inner = isShared && !isNarrow && !own ? { ...room, width: room.width - 2 * gutterIn(room) } : room;
    const scale = Math.max(
      fit ? (fit === 'crop' ? FAR_SCALE : 0) : hasPanel && !isNarrow ? LOW_ROOM_SCALE : LEAST_SCALE,
      Math.min(scaleFor(crop ?? sheet, inner), isNarrow && isShared ? MOST_UPRIGHT_SCALE : Infinity),
    );
    const scene = sceneOf(sheet, picture, room, top, scale, crop);
    const { speed = 1 } = focus;
    const slow = sheet.by(TEXT.slowMotion, TEXT.slow);
    const fast = sheet.by(TEXT.fastClock(speed), `${speed}×`);
    if (scene.live && sheet.isSlowed && isShared)
      return { ...scene, live: { ...scene.live, slowMotion: TEXT.slowMotion } };
    if (focus.isLive && sheet.isSlowed) {
      const sign = clock(slow, TEXT.slowMotion, top === 0);
      const corner = isFar(focus) && point(scene.width - sign.width, scene.height - sign.height);
      return { ...scene, boxes: [...scene.boxes, { ...sign, ...corner }] };
    }
    return top > 0 && speed > 1 ? { ...scene, boxes: [...scene.boxes, clock(fast, TEXT.fastClock(speed))] } : scene;
  };

/** It stands in the bar above the sheet. Where there is no bar, it needs a ground. */
function clock(words: string, label: string, hasGround = false): Box {
  const style = { width: 400, size: 15, colour: SOFT, isBold: true, align: 'start' } as const;
  const marks = [glyph(point(10, 10), GLYPHS.clock, 18, SOFT), ...text(point(26, 10), words, style)];
  const area = { x: 16, y: hasGround ? 0 : 8, width: boundsOf(marks).width + 2, height: 20 };
  if (hasGround) marks.unshift(box({ ...area, x: 0, y: 0 }, { radius: 6, fill: CANVAS }));
  return { id: 'fast-clock', layer: 'control', ...area, marks, isFixed: true, label };
}

/** In a shared room, only scenery comes closer than this to the room's sides. */
const gutterIn = ({ width }: Size): number => clamp((width - 680) / 9, 0, 24);

const scaleFor = (sheet: Size, room: Size): number =>
  MARGIN * Math.min(room.width / sheet.width, room.height / sheet.height);

/** The height at which a picture fills a width. */
export const pictureHeight = (width: number): number => {
  const sheet = width < WIDE.width * LEAST_SCALE ? NARROW : WIDE;
  return Math.ceil(Math.max(LEAST_SCALE, width / sheet.width) * sheet.height);
};

/** The kind may be written in lower case, as kubectl takes it, and the namespace may be left out. */
export function keyIn(state: ClusterState, subject: string): string | undefined {
  if (subject === '') return undefined;
  const [written = '', ...names] = subject.split('/');
  const kind = state.kinds().find((one) => one.toLowerCase() === written.toLowerCase()) ?? written;
  if (names.length > 1) return keyOf(kind, names[0], names[1] ?? '');
  return state.keysOfKind(kind).find((key) => key.endsWith(`/${names[0]}`)) ?? keyOf(kind, '', names[0] ?? '');
}

export function drawn(
  picture: Picture,
  state: ClusterState,
  focus: Focus,
  isNarrow: boolean,
  subject?: string,
  room?: Size,
  size?: Size,
): Sheet {
  const sheet = new Sheet(state, focus, isNarrow, subject);
  sheet.room = room;
  sheet.width = size?.width ?? sheet.width;
  sheet.height = size?.height ?? sheet.height;
  if (sheet.choice('preparing') !== undefined) {
    sheet.add(
      'preparing',
      text(point(sheet.width / 2, sheet.height / 2), TEXT.preparing, { width: 440, colour: SOFT }),
    );
    sheet.say(TEXT.preparing);
    return sheet;
  }
  let id = 'lack';
  try {
    if (picture.drawGone?.(sheet)) return sheet;
    if (subject !== undefined && !exists(sheet, subject)) sayMissing(sheet, subject);
    else
      withApps(
        () => sheet.apps,
        () => picture.draw(sheet),
      );
  } catch (error) {
    // Anybody's manifests reach this code, and the rest of the page must outlive a case that it has missed.
    id = 'failure';
    sheet.lack = TEXT.failed(error instanceof Error ? error.message : String(error));
  }
  if (sheet.lack !== undefined) drawLack(sheet, id, sheet.lack, picture);
  return sheet;
}

function drawLack(sheet: Sheet, id: string, sentence: string, { examples: [example] }: Picture): void {
  for (const list of [sheet.boxes, sheet.wires, sheet.beads]) list.length = 0;
  const x = sheet.width / 2;
  const y = sheet.height / 2;
  const tile = point(x, y - 130);
  sheet.add(
    id,
    [
      box(around(tile, 96), { radius: 25, stroke: SOFT, isDashed: true }),
      glyph(tile, GLYPHS.search, 42, SOFT),
      text(point(x, y), sentence, { width: Math.min(680, sheet.width - 32), lines: 5, size: TITLE, isName: true }),
    ],
    { label: sentence },
  );
  if (example !== undefined && includes(sheet.focus, 'examples'))
    button(sheet, 'example', point(x, y + 125), TEXT.showExample, { do: 'example', example }, { isPrimary: true });
  sheet.say(sentence);
}

/** A still picture shows each bead where it is at the cluster's time. */
export function drawBeads(sheet: Sheet): void {
  const marks = sheet.beads.flatMap(({ sentAt, points, radius, colour }) => {
    const way = pathOf(points);
    const share = (sheet.state.now - sentAt) / beadMs(way.length / radius);
    return share > 0 && share < 1 ? disc(pointAt(way, share), radius, { fill: colour, stroke: SURFACE }) : [];
  });
  sheet.lines('beads', marks.slice(0, MOST_BEADS));
}

const marksOfTiles = (tiles: Tiles): Mark[] =>
  tiles.looks.flatMap((look, i) => {
    const { x, y } = cellAt(tiles, i);
    return look.map((mark) => placed(mark, point(-x, -y), 1));
  });

export function sceneOf(
  sheet: Sheet,
  { speed, examples }: Pick<Picture, 'speed' | 'examples'>,
  room: Size,
  top: number,
  scale: number,
  crop?: Crop,
): Scene {
  const shown = crop ?? { x: 0, y: 0, width: sheet.width, height: sheet.height };
  const width = Math.max(room.width, Math.ceil(shown.width * scale));
  const height = Math.max(room.height, Math.ceil(shown.height * scale));
  const origin = point(
    Math.round((width - shown.width * scale) / 2 - shown.x * scale),
    top + Math.round((height - shown.height * scale) / 2 - shown.y * scale),
  );
  const at = ({ x, y }: Point): Point => point(origin.x + x * scale, origin.y + y * scale);
  const actionOf = (action: Action): Action => {
    if (action.do === 'drag') return { ...action, stops: action.stops.map((stop) => ({ ...stop, ...at(stop) })) };
    return action.do === 'type' ? { ...action, size: action.size * scale } : action;
  };
  const scaled = (area: Rect): Rect => rect(area.x * scale, area.y * scale, area.width * scale, area.height * scale);
  const tilesIn = ({ id }: Box): Partial<Box> | undefined => {
    const tiles = sheet.tiles.get(id)?.(scale);
    // The player of a recording knows only marks.
    return tiles && (isRecorded(sheet.focus) ? { marks: marksOfTiles(tiles) } : { tiles });
  };
  const boxOf = (one: Box): Box => ({
    ...one,
    ...at(one),
    width: Math.max(1, one.width * scale),
    height: Math.max(1, one.height * scale),
    marks: one.marks.map((mark) => placed(mark, one, scale)),
    ...tilesIn(one),
    ...(one.handle && { handle: scaled(one.handle) }),
    ...(one.action && { action: actionOf(one.action) }),
    ...(one.arrival && { arrival: { ...one.arrival, via: one.arrival.via.map(at) } }),
  });
  const beads = sheet.beads.map((bead) => ({ ...bead, points: bead.points.map(at), radius: bead.radius * scale }));
  return {
    width,
    height: height + top,
    boxes: sheet.boxes.map(boxOf),
    wires: sheet.wires.map(({ own, ...wire }) => ({
      ...wire,
      points: wire.points.map(at),
      width: wire.width * scale,
      ...(own && { own: [at(own[0]), at(own[1])] as const }),
    })),
    queries: sheet.questions.queries,
    situation: secretsIn(sheet.focus).answer ? undefined : sheet.situation,
    ...(sheet.focus.isLive && {
      live: {
        speed: sheet.speed ?? speed,
        beads,
        crop,
        shown: sheet.shown,
        examples: sheet.focus.hasControls ? examples : [],
      },
    }),
  };
}
