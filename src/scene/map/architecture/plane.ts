/** The control plane: the API server, its clients above it, and etcd below it. */

import { viewOf } from '../../../model/views/components.ts';
import { listed } from '../../../words/lists.ts';
import { BAD, BAD_SURFACE, BRAND, GOOD, INK, ON_BRAND, SOFT, SURFACE, TRACK } from '../../kit/colours.ts';
import { controllerTitle } from '../../kit/controllers.ts';
import { bottom, centre, inset, point, type Rect, right } from '../../kit/geometry.ts';
import { NODE_BAR, ON_NODE_BAR, TRAY } from '../../kit/sheet/colours.ts';
import { GLYPHS } from '../../kit/sheet/glyphs.ts';
import { boundsOf, box, type Drawing, icon, shifted } from '../../kit/sheet/marks.ts';
import { PLUG_WIDTH } from '../../kit/sheet/nodes.ts';
import { badge } from '../../kit/sheet/shapes.ts';
import { text } from '../../kit/sheet/type.ts';
import { foremost, replicasOf } from '../../kit/status.ts';
import { isOff } from '../contents/columns.ts';
import { addPlug, plateShape } from '../drawing/nodes.ts';
import { leftOf, type MapSheet, noteText } from '../drawing/shared.ts';
import { fitting, LINE, widthOf } from '../measures.ts';
import { SHARED, TEXT } from '../text.ts';
import { addCard, addQuietSwitch, cornerOf, lookOf, tileShape, wordsShape } from './cards.ts';
import { type Client, componentHero, type Hero, isApiDown, upAmong } from './cast.ts';
import type { Card, EtcdLayout, PlaneLayout } from './layout.ts';
import { CONTROLLERS, PROGRAMS, WORDS } from './text.ts';

export function addPlane(map: MapSheet, plane: PlaneLayout): void {
  addGround(map, plane);
  if (plane.you) addYou(map, plane.you);
  for (const [part, card] of plane.clients) addClient(map, plane, part, card);
  addApiServer(map, plane.apiserver);
  if (plane.etcd) addEtcd(map, plane.etcd);
}

/** The plate has a plug only if all that stands on it is one machine. */
function addGround(map: MapSheet, { tray, plate }: PlaneLayout): void {
  const { state } = map.sheet;
  const machines = map.contents.plane?.machines ?? [];
  const hosts = new Set([...machines, ...replicasOf(state, 'etcd').map(({ host }) => host)]);
  const [only] = hosts.size === 1 ? hosts : [];
  const isDead = [...hosts].every((name) => isOff(state, name));
  map.sheet.backdrop('control-plane', box(tray, { radius: 18, fill: isDead ? BAD_SURFACE : TRAY }));
  if (only !== undefined && !map.contents.nodes.includes(only)) addPlug(map, only, plate);
  const title = state.machine(machines[0] ?? '')?.role === 'outside' ? TEXT.plane.hosted : SHARED.controlPlane.title;
  const style = { isDead, width: plate.width - PLUG_WIDTH - 24, says: isDead ? TEXT.node.isOff : undefined };
  const aliases = machines.filter((name) => !map.contents.nodes.includes(name)).map((name) => `node/${name}`);
  const isActive = aliases.some((id) => map.contents.roles.concerns(id));
  map.sheet.add('control-plane/plate', plateShape(plate, ['', title], style), { area: plate, aliases, isActive });
}

/** A person is no component, and has no card. */
function addYou({ sheet, contents }: MapSheet, area: Rect): void {
  const acts = contents.roles.acts('kubectl');
  const drawing = [
    box(area, { radius: 9, fill: acts ? BRAND : SURFACE, stroke: acts ? BRAND : SOFT, strokeWidth: 1.6 }),
    icon(centre(area), 'terminal', 22, acts ? ON_BRAND : INK),
    text(point(right(area) + 9, centre(area).y), TEXT.plane.you, {
      width: 190,
      size: 21,
      align: 'start',
      isBold: true,
    }),
  ];
  sheet.add('kubectl', drawing, { label: SHARED.you.kubectl, isActive: acts });
}

/** Only of a component that runs several times. */
function replicasText({ sheet }: MapSheet, { part }: Hero): string {
  const replicas = replicasOf(sheet.state, part);
  return replicas.length > 1 ? WORDS.replicas(upAmong(replicas), replicas.length) : '';
}

function addClient(map: MapSheet, plane: PlaneLayout, part: Client, card: Card): void {
  const hero = componentHero(map, part);
  const isManager = part === 'controller-manager';
  const usual = part === 'cloud-controller-manager' ? WORDS.optional : TEXT.jobs.scheduler;
  const trouble = hero.mood === 'stopped' ? WORDS.stopped : hero.mood === 'waits' && isApiDown(map) && WORDS.waits;
  const content = [
    tileShape(card.tile, hero),
    wordsShape(hero, card, isManager ? '' : trouble || usual),
    isManager && controllersShape(map, plane, hero, trouble),
  ];
  const job = isManager ? WORDS.controllers(listed(Object.values(CONTROLLERS))) : usual;
  addCard(map.sheet, hero, card.area, content, [replicasText(map, hero), job]);
  addQuietSwitch(map.sheet, hero, cornerOf(card.area));
}

/** A controller that acts and has no chip takes the place of the last line. */
function controllersShape(
  { sheet }: MapSheet,
  { chips, more }: PlaneLayout,
  hero: Hero,
  trouble: string | false,
): Drawing {
  const acting = hero.mood === 'acts' ? (sheet.focus.step?.controllers ?? []) : [];
  const works = hero.mood === 'works' || hero.mood === 'acts';
  const chip = (area: Rect, name: string, acts: boolean): Drawing => [
    box(area, { radius: 8, fill: acts ? BRAND : works ? NODE_BAR : TRACK }),
    text(centre(area), name, { width: area.width, isName: true, colour: acts ? ON_BRAND : works ? ON_NODE_BAR : SOFT }),
  ];
  const other = acting.find((actor) => !(actor in CONTROLLERS));
  const isStopped = hero.mood === 'stopped';
  const last = fitting(more.width, [trouble || WORDS.moreControllers, WORDS.more]);
  return [
    chips.map(({ actor, name, area }) => chip(area, name, acting.includes(actor))),
    other === undefined
      ? text(centre(more), last, { width: more.width, colour: isStopped ? BAD : SOFT, isBold: isStopped })
      : chip(
          inset(more, Math.max(0, (more.width - widthOf(controllerTitle(other)) - 20) / 2), 0),
          controllerTitle(other),
          true,
        ),
  ];
}

function addApiServer(map: MapSheet, card: Card): void {
  const hero = componentHero(map, 'apiserver');
  const trouble = hero.mood === 'stopped' ? WORDS.stopped : hero.mood === 'waits' ? TEXT.plane.cannotStore : undefined;
  const title = wordsShape(hero, card);
  const x = right(boundsOf(title)) + 14;
  const width = right(card.words) - x;
  const style = { width, lines: 2, align: 'start', colour: trouble ? BAD : SOFT, isBold: Boolean(trouble) } as const;
  const remark = text(point(x, centre(card.words).y), trouble ?? replicasText(map, hero), style);
  const content = [tileShape(card.tile, hero), title, width > 60 && remark.every(({ whole }) => !whole) && remark];
  addCard(map.sheet, hero, card.area, content, [replicasText(map, hero), trouble ? '' : TEXT.jobs.apiserver]);
  addQuietSwitch(map.sheet, hero, shifted(cornerOf(card.area), -5, 5));
}

/** Empty with one member. */
export function majorityOf({ sheet: { state } }: MapSheet): { readonly words: string; readonly isLost: boolean } {
  const members = replicasOf(state, 'etcd');
  const { needed = Math.floor(members.length / 2) + 1 } = viewOf(foremost(members), 'etcd')?.quorum ?? {};
  const up = upAmong(members);
  return { words: members.length > 1 ? WORDS.majority(up, members.length, needed) : '', isLost: up < needed };
}

function addEtcd(map: MapSheet, { area, name, nameSize, job, members: places, majority: room }: EtcdLayout): void {
  const { sheet } = map;
  const hero = componentHero(map, 'etcd');
  const majority = majorityOf(map);
  const members = replicasOf(sheet.state, 'etcd').map(({ address, host, running }, i) => {
    const spokenName = places.length > 1 ? SHARED.on(SHARED.etcd.member, host) : hero.spokenName;
    const id = places.length > 1 ? address : hero.id;
    const member: Hero = { ...hero, id, spokenName, addresses: [address], mood: running ? hero.mood : 'stopped' };
    return { member, tile: places[i] as Rect };
  });
  const said = majority.words || (hero.mood === 'stopped' ? WORDS.stopped : '');
  const style = { width: room.width, align: 'start', colour: majority.isLost ? BAD : SOFT, isName: true } as const;
  const lines = room.height > LINE ? said.split(/(?<=,) |(?<=，)/) : [said];
  const content = [
    text(leftOf(name), PROGRAMS.etcd, { ...style, ...name, size: nameSize, isBold: true, colour: lookOf(hero).ink }),
    noteText(leftOf(job), { words: WORDS.stores, colour: SOFT }, job.width),
    members.map(({ member, tile }) => [
      tileShape(tile, member),
      (member.mood === 'works' || member.mood === 'acts') &&
        badge(point(right(tile) - 4, bottom(tile) - 6), GLYPHS.check, GOOD, 10),
    ]),
    lines.map((one, i) => text(shifted(leftOf(room), 0, (i - (lines.length - 1) / 2) * LINE), one, style)),
    majority.isLost && box(area, { radius: 14, stroke: BAD, strokeWidth: 3 }),
  ];
  addCard(sheet, hero, area, content, [WORDS.stores, majority.words]);
  for (const { member, tile } of members) addQuietSwitch(sheet, member, point(right(tile) - 1, tile.y + 2));
}
