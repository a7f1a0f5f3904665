/** Three callers, each further away, and the gate through which each gets in or at which it is turned away. */

import type { Service } from '../../../../model/api/generated/types.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import { BAD, BRAND, GOOD, INK, mix, SOFT, SURFACE, WARN } from '../../../kit/colours.ts';
import { type Point, point } from '../../../kit/geometry.ts';
import { GOOD_SURFACE } from '../../../kit/sheet/colours.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { around, box, curve, line, shifted } from '../../../kit/sheet/marks.ts';
import { addPod, appTile, tile } from '../../../kit/sheet/pods.ts';
import { badge, cross, person, pipe, serviceSign, thinLine, tick } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { addSender, callerFor, podsBehind } from '../../../kit/sheet/traffic.ts';
import { BODY, text } from '../../../kit/sheet/type.ts';
import { TEXT } from './text.ts';
import { hasCloud, isHeadless, isOpen, type Way } from './ways.ts';

const corners = (...numbers: readonly number[]): Point[] =>
  numbers.flatMap((x, i) => (i % 2 === 0 ? point(x, numbers[i + 1] as number) : []));

const WIDE = {
  caller: (i: number) => point(76, 168 + i * 150),
  gate: (i: number) => point(470, 168 + i * 150),
  gateSize: [230, 94] as readonly [number, number],
  service: point(732, 318),
  pod: (i: number, count: number) => point(896, 318 + (i - (count - 1) / 2) * 130),
  /** The first caller is within it, and the other gates are in it. */
  wall: corners(300, 92, 950, 92, 950, 534, 470, 534, 470, 238, 10, 238, 10, 92, 300, 92),
  title: point(934, 116),
  /** A headless Service and DNS stand beside the way, and the caller's question takes a line of its own. */
  aside: { service: point(630, 494), dns: point(630, 406), question: corners(76, 168, 76, 222, 560, 222, 560, 406) },
};

const NARROW: typeof WIDE = {
  caller: (i) => point(84 + i * 158, 236),
  gate: (i) => point(84 + i * 158, 396),
  gateSize: [144, 100],
  service: point(242, 514),
  pod: (i, count) => point(242 + (i - (count - 1) / 2) * 130, 610),
  wall: corners(4, 300, 4, 112, 163, 112, 163, 396, 477, 396, 477, 656, 4, 656, 4, 300),
  title: point(466, 634),
  aside: { service: point(384, 552), dns: point(394, 468), question: corners(84, 236, 142, 236, 142, 440, 394, 440) },
};

/** A load balancer is no part of the cluster. */
const WALL_BEHIND_BALANCER = WIDE.wall.toSpliced(3, 1, ...corners(606, 534, 606, 396, 470, 396));

export function addGates(sheet: Sheet, service: Service, ways: readonly Way[]): void {
  const places = sheet.by(WIDE, NARROW);
  const key = keyIn(service);
  const direction = sheet.by('across', 'down');
  const { pods, more } = podsBehind(sheet, key, 2);
  const colour = sheet.apps.of(key)?.colour ?? BRAND;
  sheet.backdrop('cluster', [
    line(isHeadless(service) || sheet.isNarrow ? places.wall : WALL_BEHIND_BALANCER, {
      fill: mix(BRAND, 10),
      stroke: SOFT,
      strokeWidth: 4,
      radius: 22,
    }),
    text(places.title, TEXT.cluster, { width: 100, size: BODY, colour: SOFT, isBold: true, align: 'end' }),
  ]);
  const podAt = new Map(pods.map((pod, i) => [keyIn(pod), places.pod(i, pods.length)]));
  for (const pod of pods) addPod(sheet, pod, podAt.get(keyIn(pod)) as Point, sheet.by(80, 64));
  if (pods.length === 0)
    sheet.add('no-pods', tile(places.pod(0, 1), 64, appTile(undefined, 'pending')), { label: TEXT.noPods });
  if (more > 0)
    sheet.add(
      'more',
      text(sheet.by(point(896, 456), point(100, 610)), `+${more}`, { width: 90, colour: SOFT, isBold: true }),
    );
  if (more === 0 && pods.length > 0 && !sheet.isNarrow)
    sheet.add(
      'its-pods',
      text(shifted(places.pod(pods.length - 1, pods.length), 0, 60), TEXT.pods(pods.length), {
        width: 100,
        colour: SOFT,
      }),
    );
  const isDirect = isHeadless(service);
  const sign = isDirect ? places.aside.service : places.service;
  sheet.add(key, serviceSign(sheet, key, sign, sheet.by(180, isDirect ? 170 : 200)), {
    label: `Service ${service.metadata.name}`,
    selects: { type: 'object', key },
  });
  const hub = sheet.by(shifted(places.service, 80), places.service);
  if (!isDirect) for (const [pod, at] of podAt) sheet.lines(`to/${pod}`, pipe(curve(hub, at, direction), colour));
  for (const [i, way] of ways.entries()) {
    const isAtWall =
      way.name === 'internet' && way.address === undefined && !way.isPending && !isDirect && !sheet.isNarrow;
    const from = places.caller(i);
    const gate = shifted(places.gate(i), isAtWall ? 136 : 0);
    const [half, halfDown] = sheet.by([places.gateSize[0] / 2, 0], [0, places.gateSize[1] / 2]) as [number, number];
    const isAside = isDirect && way.name === 'inside';
    // The Service's own address is no stop on the way, so it stands on the Service.
    const isStraight = way.name === 'inside' && !isDirect && !sheet.isNarrow && way.address !== undefined;
    const exit = isAside || isStraight ? gate : shifted(gate, half, halfDown);
    const isIn = isOpen(way) && pods.length > 0;
    const stop = way.address === undefined ? shifted(gate, sheet.by(-26, 0), sheet.by(0, -26)) : gate;
    const end = way.isPending ? shifted(gate, -half, -halfDown) : stop;
    const onward = (pod: Point): Point[] =>
      isDirect
        ? curve(exit, pod, direction)
        : [...curve(exit, sheet.by(shifted(sign, -80), sign), direction), ...curve(hub, pod, direction)];
    sheet.lines(`from/${way.name}`, pipe([from, end], isIn ? colour : BAD));
    const inner = isDirect
      ? [...podAt.values()].map(onward)
      : [curve(exit, sheet.by(shifted(sign, -80), sign), direction)];
    if (way.address !== undefined)
      sheet.lines(
        `in/${way.name}`,
        inner.map((points) => (isIn ? pipe(points, colour) : thinLine(points))),
      );
    addCaller(sheet, key, way, from, isIn);
    if (way.address === undefined && !way.isPending) addShut(sheet, way, gate, stop);
    else if (isStraight)
      sheet.add(
        'gate/inside',
        [
          (isIn ? tick : cross)(gate),
          text(shifted(sign, 0, 46), way.address ?? '', { width: 150, colour: SOFT, isName: true }),
        ],
        { label: `${TEXT.gate.inside}: ${way.address}` },
      );
    else addGate(sheet, way, isAside ? places.aside.dns : gate, isDirect, isIn);
    if (isAside) sheet.lines('question', line(places.aside.question, { stroke: SOFT, strokeWidth: 4, isDotted: true }));
    for (const request of way.requests) {
      const pod = podAt.get(request.pod ?? '') ?? (isDirect ? exit : hub);
      sheet.bead(request, request.status === undefined ? [from, end] : [from, ...onward(pod)], colour);
    }
  }
}

function addCaller(sheet: Sheet, service: string, { name, users }: Way, at: Point, isIn: boolean): void {
  const sender = users?.spec.from ?? callerFor(sheet, service) ?? '';
  const isNode = name === 'inside' && users !== undefined && !sender.startsWith('Pod/');
  if (name !== 'inside') sheet.add(`caller/${name}`, person(at, !isIn, 1.25));
  else if (isNode || sender.startsWith('Pod/')) addSender(sheet, sender, at, sheet.by(76, 68));
  else sheet.add('sender', tile(at, 68, appTile(undefined, 'pending')));
  const who = isNode ? TEXT.aNode : TEXT.who[name];
  const style = { size: BODY, isBold: true, lines: sheet.by(2, 3), grows: 'up' } as const;
  sheet.add(
    `who/${name}`,
    sheet.isNarrow
      ? text(shifted(at, 0, -58), who, { ...style, size: 19, width: 144 })
      : text(shifted(at, 50, -28), who, { ...style, width: 216, align: 'start' }),
  );
  if (isIn && !sheet.isNarrow)
    sheet.add(
      `verdict/${name}`,
      text(shifted(at, 50, 28), TEXT.getsIn, { width: 200, size: BODY, isBold: true, colour: GOOD, align: 'start' }),
    );
}

function addShut(sheet: Sheet, { name }: Way, gate: Point, stop: Point): void {
  const words = name === 'node' ? TEXT.noPort : TEXT.noAddress;
  const style = { size: BODY, isBold: true, colour: BAD };
  sheet.add(`gate/${name}`, [
    box(around(gate, sheet.by(16, 110), sheet.by(96, 16)), { fill: INK }),
    cross(stop, 19),
    sheet.isNarrow
      ? [
          box(around(shifted(gate, 0, -78), 146, 56), { fill: SURFACE }),
          text(shifted(gate, 0, -78), words, { ...style, size: 19, width: 140, lines: 2 }),
        ]
      : text(shifted(gate, -22, 34), words, { ...style, width: 300, align: 'end' }),
  ]);
}

function addGate(
  sheet: Sheet,
  { name, address = '', isPending }: Way,
  at: Point,
  isDirect: boolean,
  isIn: boolean,
): void {
  const [width, height] = sheet.by(WIDE, NARROW).gateSize;
  const isRented = name === 'internet' && hasCloud(sheet) && !sheet.isNarrow;
  const usual =
    name === 'node' && !sheet.isNarrow ? TEXT.portOnNodes(address) : isRented ? TEXT.rented : TEXT.gate[name];
  const title = isPending ? (hasCloud(sheet) ? TEXT.creating : TEXT.noCloud) : isDirect ? TEXT.byDns : usual;
  const detail = isPending
    ? '<pending>'
    : isDirect
      ? 'headless'
      : name === 'node'
        ? sheet.by(TEXT.likeDocker, `:${address}`)
        : address;
  const corner = shifted(at, -width / 2 + sheet.by(0, 16), sheet.by(0, -height / 2));
  const paint = isPending
    ? { fill: SURFACE, stroke: SOFT, isDashed: true }
    : { fill: isIn ? GOOD_SURFACE : SURFACE, stroke: isIn ? GOOD : SOFT };
  sheet.add(
    `gate/${name}`,
    [
      box(around(at, width, height), { radius: 18, ...paint }),
      text(shifted(at, sheet.by(6, 0), -14), title, {
        width: width - sheet.by(36, 8),
        size: sheet.by(BODY, 19),
        lines: 2,
        isBold: true,
      }),

      text(shifted(at, sheet.by(6, 0), 30), detail, { width: width - 6, colour: SOFT, isName: true }),

      isIn ? tick(corner) : isPending && hasCloud(sheet) ? badge(corner, GLYPHS.hourglass, WARN) : cross(corner),
    ],
    { label: `${title}: ${detail}` },
  );
}
