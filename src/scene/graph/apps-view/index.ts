/**
 * The Apps view: your objects, and how they connect. Requests run from left to right, or downwards in a larger app. Ownership is nesting, and a
 * namespace is a frame.
 */

import { isSystemKey } from '../../../model/keys.ts';
import { countOf } from '../../../model/workload-count.ts';
import { bottom, clamp, rect, type Size } from '../../kit/geometry.ts';
import type { Scene, View } from '../../kit/scene.ts';
import { withFaults } from '../../kit/wires.ts';
import { type Attempt, attempterOf } from './attempts.ts';
import { type AppsContext, appsContextOf } from './context.ts';
import { type Fragment, moved } from './figure.ts';
import { fits, framesIn, type Linked, linkedOf, PHONE } from './fit.ts';
import { FRAME_HEAD } from './frame.ts';
import { legendItems, legendStrip } from './legend.ts';
import { type Arrangement, type Margins, marginsOf, USERS } from './margins.ts';
import { monitoringNote } from './monitoring.ts';
import { namespacesOf } from './namespaces.ts';
import { ANCHOR } from './ports.ts';
import { markPreviewed, previewBanner } from './preview.ts';
import { STRIP } from './strips.ts';
import { WORDS } from './text.ts';
import { arriving, cardOpenToLeft, LIST_ROOM, leaving, usersCard, usersWire } from './users.ts';

const GAP = 8;

/**
 * Where a larger app does not fit, what stands around it shrinks, and its cards lose their port numbers. Only then does the stage zoom
 * out, at most until text has 10 px. An app that needs more is scrolled instead. The steps are wide, so that a warning below a card
 * seldom changes the scale.
 */
const ZOOMS = [1, 0.92, 0.84];
/** An app that is so many times as high as the stage will not fit. */
const HOPELESS = 1.8;

export const appsView: View = (state, focus, size) => {
  const context = appsContextOf(state, focus);
  const scene = sceneOf(context, size);
  // Calls that run downwards need less width.
  const other = scene.width > size.width && !context.isLarge ? appsContextOf(state, focus, true) : undefined;
  const narrower = other?.isLarge ? sceneOf(other, size) : scene;
  return withFaults(narrower.width < scene.width ? narrower : scene, state, context.hasControls);
};

function sceneOf(context: AppsContext, size: Size): Scene {
  const { focus } = context;
  const draw = drawerOf(context);
  const usual = draw(size, 'usual') as Attempt<Scene>;
  const mayShrink = context.isLarge && focus.isLive && size.width >= PHONE && usual.height < HOPELESS * size.height;
  // A preview's banner has its place only in the usual arrangement.
  const arrangements = focus.preview === undefined ? (['rows', 'column'] as const) : (['usual'] as const);
  const whole = mayShrink && !fits(usual, size) ? shrunk(draw, size, arrangements) : undefined;
  return whole ?? usual.draw();
}

type Draw = (size: Size, how: Arrangement) => Attempt<Scene> | undefined;

function shrunk(draw: Draw, { width, height }: Size, arrangements: readonly Arrangement[]): Scene | undefined {
  for (const zoom of ZOOMS)
    for (const how of arrangements) {
      const room = { width: Math.floor(width / zoom), height: Math.floor(height / zoom) };
      const scene = draw(room, how);
      if (scene && fits(scene, room)) return { ...scene.draw(), zoom };
    }
  return undefined;
}

/** Works out once what does not depend on the room. */
function drawerOf(context: AppsContext): Draw {
  const { previewed, focus } = context;
  const { open, folded } = namespacesOf(context);
  const hasUsers =
    focus.guided?.isPresented !== true &&
    context.shows('users') &&
    (!focus.isNarrowed || context.users !== undefined) &&
    !previewed.has(context.entrance ?? '') &&
    (context.entrance !== undefined || context.users !== undefined || context.service !== undefined);
  const monitoring = monitoringNote(context);
  const links = new Map<boolean, Linked[]>();
  const attempt = attempterOf(context);
  const hasLegend = context.isLarge || monitoring !== undefined;
  const completed = (figure: Fragment, linked: readonly Linked[], margins: Margins, size: Size, room: Size): Scene => {
    const { margin, top, left } = margins;
    const frames = moved(figure, left, top);
    const end = top + Math.max(room.height, frames.height);
    const users = hasUsers ? usersOf(context, frames, margins, end) : { boxes: [], wires: [] };
    const wires = [...frames.wires.filter(({ from }) => from !== 'users'), ...users.wires];
    const drawn = new Set(open.flatMap(({ apps }) => apps.map(({ key }) => key)));
    const legend = context.isLarge ? legendItems(context, [...new Set(linked.map(({ graph }) => graph))], wires) : [];
    const banner = rect(margin, 2 * GAP + STRIP, size.width - 2 * margin, STRIP);
    const around = margins.boxes(end, drawn);
    const boxes = [
      ...around.filter(({ y }) => y < top),
      ...users.boxes,
      ...(focus.preview === undefined ? [] : [previewBanner(previewed.size, banner)]),
      ...frames.boxes.map((box) => markPreviewed(box, previewed, context.real)),
      ...around.filter(({ y }) => y >= top),
      ...(hasLegend ? [legendStrip([...legend, monitoring], margins.legend(end))] : []),
    ];
    const situation = { lead: WORDS.large.lead(countOf([...drawn]).workloads), rest: WORDS.large.rest };
    return {
      ...sizeWith(margins, room, frames),
      boxes,
      wires,
      ...(context.isLarge && context.hasControls && { situation }),
    };
  };
  return (size, how) => {
    const margins = marginsOf(context, { folded, hasUsers, hasLegend }, size, how);
    if (margins === undefined) return undefined;
    const { margin, top, left, below } = margins;
    const room = { width: size.width - margin - left, height: Math.max(USERS.height, size.height - top - below) };
    const isPhone = room.width < PHONE;
    const linked = links.get(isPhone) ?? linkedOf(context, open, isPhone);
    links.set(isPhone, linked);
    const frames = framesIn(context, linked, room, how !== 'usual', attempt);
    return { ...sizeWith(margins, room, frames), draw: () => completed(frames.draw(), linked, margins, size, room) };
  };
}

const sizeWith = ({ margin, top, left, below }: Margins, room: Size, frames: Size): Size => ({
  width: left + Math.max(room.width, frames.width) + margin,
  height: top + Math.max(room.height, frames.height) + below,
});

/** The Users card, level with the entrance where it stands beside the frames, and its lines. */
function usersOf(
  context: AppsContext,
  frames: Fragment,
  margins: Margins,
  end: number,
): Pick<Fragment, 'boxes' | 'wires'> {
  const { margin, top, stacked } = margins;
  const isBeside = margins.users === undefined;
  const way = frames.boxes.find(({ id }) => id === context.wayIn);
  const card = context.isLarge ? way && cardOpenToLeft(way, frames) : way;
  const entrance = card ?? way;
  const level = context.isLarge && !card ? top + FRAME_HEAD - 4 : undefined;
  const forked = frames.wires.filter(({ from }) => from === 'users');
  const fork = forked[0]?.points[0];
  const middle = fork?.y ?? level ?? (entrance?.y ?? top) + ANCHOR;
  const area =
    margins.users ?? rect(margin, clamp(middle - USERS.height / 2, top, end - USERS.height), USERS.width, USERS.height);
  const offered = context.services.find((key) => key === context.selected && !isSystemKey(key));
  const hasList = isBeside && bottom(area) + LIST_ROOM <= end - stacked;
  const wires =
    fork || !entrance
      ? forked.toReversed()
      : [{ ...usersWire(context, context.wayIn ?? '', arriving(entrance, level)), to: entrance.id }];
  return {
    boxes: usersCard(context, area, context.entrance ?? offered ?? context.service, hasList),
    wires: wires.map((wire) => ({
      ...wire,
      points: [...leaving(area, wire.points[0]?.y ?? 0, isBeside), ...wire.points],
    })),
  };
}
