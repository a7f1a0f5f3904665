/**
 * The Apps view: your objects, and how they connect. Requests run from left to right, or downwards in a larger app. Ownership is nesting, and a
 * namespace is a frame.
 */
import { isSystemKey } from '../../model/keys.ts';
import { bottom, clamp, rect, type Size } from '../geometry.ts';
import type { Scene, View } from '../scene.ts';
import { withFaults } from '../wires.ts';
import { type AppsContext, appsContextOf } from './context.ts';
import { moved } from './figure.ts';
import { framesIn, linkedOf, PHONE } from './fit.ts';
import { FRAME_HEAD } from './frame.ts';
import { legendStrip } from './legend.ts';
import { namespacesOf } from './namespaces.ts';
import { ANCHOR } from './ports.ts';
import { markPreviewed, previewBanner } from './preview.ts';
import { controlStrip, foldedNamespaces, nodeStrip, STRIP } from './strips.ts';
import { WORDS } from './text.ts';
import { arriving, cardOpenToLeft, LIST_ROOM, leaving, usersCard, usersWire } from './users.ts';

const GAP = 8;
/** The stage has its credit in the lower right corner. */
const [FOOT, CREDIT] = [14, 80];
/** The legend of a larger app stands beside it. */
const LEGEND = 22;
const USERS: Size = { width: 164, height: 132 };
const USERS_STRIP = 44;
/** In a narrower room the users stand above the frames. */
const LEAST_BESIDE = 1100;
/** Beside a lesson's tasks, a lower room has only the apps. */
const LEAST_WITH_NODES = 420;

/** The stage zooms out this far to show a larger app whole, which leaves text at 10 px. One that needs more is scrolled instead. */
const LEAST_ZOOM = 0.84;
/** The steps are wide, so that a warning below a card seldom changes the scale. */
const ZOOMS = [0.92, LEAST_ZOOM];
/** An app that is so many times as high as the stage will not fit. */
const HOPELESS = 1.6;

export const appsView: View = (state, focus, size) => {
  const context = appsContextOf(state, focus);
  const usual = sceneOf(context, size);
  const mayZoom = context.isLarge && focus.isLive && size.width >= PHONE && usual.height < HOPELESS * size.height;
  const whole = mayZoom && !fits(usual, size) ? zoomedOut(context, size, usual) : undefined;
  return withFaults(whole ?? usual, state, context.hasControls);
};

const fits = ({ width, height }: Size, room: Size): boolean => width <= room.width && height <= room.height;

function zoomedOut(context: AppsContext, { width, height }: Size, usual: Size): Scene | undefined {
  // Where the users stood above the app, a wider room puts them beside it.
  const saved = (zoom: number): number =>
    width < LEAST_BESIDE && width / zoom >= LEAST_BESIDE ? USERS_STRIP + GAP : 0;
  for (const zoom of ZOOMS.filter((one) => one === LEAST_ZOOM || (usual.height - saved(one)) * one <= height)) {
    const room = { width: Math.floor(width / zoom), height: Math.floor(height / zoom) };
    const scene = sceneOf(context, room);
    if (fits(scene, room)) return { ...scene, zoom };
  }
  return undefined;
}

function sceneOf(context: AppsContext, size: Size): Scene {
  const { previewed, focus, real } = context;
  const banner = focus.preview === undefined ? 0 : STRIP + GAP;
  const { open, folded } = namespacesOf(context);
  const margin = size.width < PHONE ? GAP : 16;
  const inner = size.width - 2 * margin;
  const isPresented = focus.guided?.isPresented === true;
  const isBare = focus.isNarrowed || isPresented;
  const hasUsers =
    !isPresented &&
    context.shows('users') &&
    (!focus.isNarrowed || context.users !== undefined) &&
    !previewed.has(context.entrance ?? '') &&
    (context.entrance !== undefined || context.users !== undefined || context.service !== undefined);
  const isBeside = size.width >= LEAST_BESIDE;
  const top = (isBare ? GAP : 2 * GAP + STRIP) + banner + (hasUsers && !isBeside ? USERS_STRIP + GAP : 0);
  const left = margin + (hasUsers && isBeside ? USERS.width + 14 : 0);
  // A larger app needs the height, so the other namespaces stand below its users.
  const column = context.isLarge && hasUsers && isBeside && foldedNamespaces(context, folded, USERS.width);
  const isInColumn = column && top + USERS.height + LIST_ROOM + column.height + 2 * STRIP <= size.height;
  const others = isInColumn ? column : foldedNamespaces(context, isBare ? [] : folded, inner);
  const hasNodes = !isBare || size.height >= LEAST_WITH_NODES;
  const foot = context.isLarge ? LEGEND : FOOT;
  const below = (others.height > 0 && !isInColumn ? others.height + GAP : 0) + (hasNodes ? GAP + STRIP : 0) + foot;
  const room = { width: size.width - margin - left, height: Math.max(USERS.height, size.height - top - below) };
  const linked = linkedOf(context, open, room.width < PHONE);
  const frames = moved(framesIn(context, linked, room), left, top);
  // An app that needs the height also takes that of the nodes, which are then counted below the other namespaces.
  const gained = isInColumn && frames.height > room.height ? GAP + STRIP : 0;
  const end = top + Math.max(room.height, frames.height - gained);
  const way = frames.boxes.find(({ id }) => id === context.wayIn);
  const card = context.isLarge ? way && cardOpenToLeft(way, frames) : way;
  const entrance = card ?? way;
  const level = context.isLarge && !card ? top + FRAME_HEAD - 4 : undefined;
  const forked = frames.wires.filter(({ from }) => from === 'users');
  const fork = forked[0]?.points[0];
  const users = isBeside
    ? rect(
        margin,
        clamp((fork?.y ?? level ?? (entrance?.y ?? top) + ANCHOR) - USERS.height / 2, top, end - USERS.height),
        USERS.width,
        USERS.height,
      )
    : rect(margin, top - USERS_STRIP - GAP, inner, USERS_STRIP);
  const drawn = new Set(open.flatMap(({ apps }) => apps.map(({ key }) => key)));
  const bannerArea = rect(margin, 2 * GAP + STRIP, inner, STRIP);
  const offered = context.services.find((key) => key === context.selected && !isSystemKey(key));
  const boxes = [
    ...(isBare ? [] : controlStrip(context, rect(margin, GAP, inner, STRIP))),
    ...(hasUsers
      ? usersCard(
          context,
          users,
          context.entrance ?? offered ?? context.service,
          isBeside && bottom(users) + LIST_ROOM <= end,
        )
      : []),
    ...(banner > 0 ? [previewBanner(previewed.size, bannerArea)] : []),
    ...frames.boxes.map((box) => markPreviewed(box, previewed, real)),
    ...moved(others, margin, isInColumn ? end - others.height : end + GAP).boxes,
    ...(hasNodes
      ? nodeStrip(context, rect(margin, end + below - STRIP - foot, gained ? USERS.width : inner, STRIP), drawn)
      : []),
  ];
  const ofUsers =
    fork || !entrance
      ? forked.toReversed()
      : [{ ...usersWire(context, context.wayIn ?? '', arriving(entrance, level)), to: entrance.id }];
  const wires = [
    ...frames.wires.filter((wire) => !forked.includes(wire)),
    ...(hasUsers ? ofUsers : []).map((wire) => ({
      ...wire,
      points: [...leaving(users, wire.points[0]?.y ?? 0, isBeside), ...wire.points],
    })),
  ];
  const graphs = [...new Set(linked.map(({ graph }) => graph))];
  if (context.isLarge)
    boxes.push(legendStrip(context, graphs, wires, rect(margin, end + below - foot, inner - CREDIT, foot)));
  const width = Math.max(size.width, left + frames.width + margin);
  const situation = { lead: WORDS.large.lead(drawn.size), rest: WORDS.large.rest };
  return {
    width,
    height: end + below,
    boxes,
    wires,
    ...(context.isLarge && context.hasControls && { situation }),
  };
}
