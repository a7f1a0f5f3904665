import type { Pod } from '../../../../model/api/generated/types.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import { endpointsOf } from '../../../../model/traffic/requests.ts';
import { isGood } from '../../../../model/traffic/served.ts';
import { BAD, GOOD, OUTLINE, SOFT } from '../../../kit/colours.ts';
import { type Point, point } from '../../../kit/geometry.ts';
import type { Colour } from '../../../kit/scene.ts';
import { type Drawing, shifted } from '../../../kit/sheet/marks.ts';
import { addPod, podName, tileBody } from '../../../kit/sheet/pods.ts';
import { cross, pill, pipe, thinLine, tick } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { REQUEST } from '../../../kit/sheet/traffic.ts';
import { TITLE, text } from '../../../kit/sheet/type.ts';
import { layoutOf, type PodPlace, podPlace, wayOn, wayStraight } from './layout.ts';
import { hidesPorts } from './service.ts';
import { TEXT } from './text.ts';
import { podOf, type Trip } from './trip.ts';

export interface Door {
  /** Where a request for this pod ends. */
  readonly at: Point;
  readonly listensOn?: number;
}

/** Returns the door of each pod, by its key. */
export function addPods(sheet: Sheet, trip: Trip): Map<string, Door> {
  const { pods, more } = trip;
  const style = { width: sheet.by(170, 120), lines: 2, colour: SOFT };
  if (more > 0) sheet.add('more', text(layoutOf(sheet).more, TEXT.more(more), style));
  if (pods.length === 0 && trip.service !== undefined) {
    const { tile, size } = podPlace(sheet, 0, 1);
    const at = sheet.by(point(tile.x, layoutOf(sheet).fork.y), tile);
    sheet.lines('to/none', thinLine(wayOn(sheet, at)));
    sheet.add('no-pods', [
      tileBody(at, size, 'pending', OUTLINE),
      text(shifted(at, 0, size / 2 + 22), TEXT.noPods, {
        width: sheet.by(170, 350),
        lines: sheet.by(4, 1),
        grows: 'down',
        colour: SOFT,
      }),
    ]);
  }
  return new Map(pods.map((pod, i) => [keyIn(pod), addTarget(sheet, trip, pod, podPlace(sheet, i, pods.length))]));
}

function askedPort({ port, last }: Trip, { spec }: Pod): number | string | undefined {
  const target = port === undefined ? last?.lastPort : (port.targetPort ?? port.port);
  return (
    spec.containers.flatMap(({ ports = [] }) => ports).find(({ name }) => name !== undefined && name === target)
      ?.containerPort ?? target
  );
}

function addTarget(sheet: Sheet, trip: Trip, pod: Pod, place: PodPlace): Door {
  const { last, stage, service } = trip;
  const key = keyIn(pod);
  const isLast = last !== undefined && podOf(last) === key;
  const isAsked = service !== undefined || (isLast && stage !== 'name');
  const asked = isAsked ? askedPort(trip, pod) : undefined;
  const ports = sheet.ask('openPorts', { pod: key, also: typeof asked === 'number' ? [asked] : [] });
  const isReady =
    service === undefined || endpointsOf(sheet.state, keyIn(service)).some((one) => one.pod === key && one.isReady);
  const isShut = isReady && asked !== undefined && (ports === undefined ? stage === 'door' : ports[0] !== asked);
  const open = hidesPorts(sheet) ? undefined : ports?.[0];
  const door = isShut ? place.closed : place.open;
  const front = sheet.by(shifted(door, -66), shifted(door, 0, -38));
  const isUsed = isReady && (stage === 'way' || stage === 'door' || stage === 'app');
  // Without a port to end at, the way goes on to the tile.
  const way = [...(service ? wayOn : wayStraight)(sheet, door), ...sheet.by([point(place.tile.x, door.y)], [])];
  if (isAsked) sheet.lines(`to/${key}`, isUsed ? pipe(way, stage === 'door' && isShut ? BAD : REQUEST) : thinLine(way));
  // Each pod keeps its own last answer, because a bead is still on its way when the next request has been answered.
  const own = trip.requests.findLast((one) => podOf(one) === key);
  const answer = own?.status !== undefined && stage === 'app' && isAsked && !isShut && isReady ? own : undefined;
  const remark: Remark | undefined = !isReady
    ? [TEXT.unready, BAD]
    : isShut
      ? [TEXT.shut, BAD]
      : answer && (isGood(answer) ? [TEXT.answered, GOOD] : [TEXT.erred, BAD]);

  addPod(sheet, pod, place.tile, place.size);
  const number = (at: Point, port: number | string, tone: 'good' | 'bad'): Drawing =>
    pill(at, String(port), {
      width: sheet.by(100, 92),
      size: TITLE,
      tone,
      isName: true,
      paint: { isDashed: tone === 'bad' },
    });
  sheet.add(
    `ports/${key}`,
    [
      open !== undefined && number(place.open, open, 'good'),
      isShut && number(place.closed, asked, 'bad'),
      answer &&
        (isGood(answer) ? tick : cross)(shifted(place.tile, place.size * 0.42, place.size * sheet.by(-0.42, 0.3))),
    ],
    { layer: 'control' },
  );
  sheet.add(`words/${key}`, wordsOf(sheet, pod, place, remark, open !== undefined));
  const isStopped = stage === 'door' ? isShut : stage === 'way' && isLast;
  if (isStopped) sheet.add(`cross/${key}`, cross(front));
  return { at: isStopped ? front : door, listensOn: open };
}

type Remark = readonly [words: string, colour: Colour];

/** A narrow sheet has one line below the name for what matters most. */
function wordsOf(sheet: Sheet, pod: Pod, place: PodPlace, remark: Remark | undefined, isListening: boolean): Drawing {
  const width = sheet.by(170, 228);
  const at = shifted(place.tile, 0, place.size / 2 + sheet.by(22, 19));
  const name = text(at, podName(sheet, keyIn(pod), width), { width, isBold: true, isName: true });
  const address = text(shifted(at, 0, 24), pod.status?.podIP ?? '', {
    width,
    isMono: true,
    isName: true,
    colour: SOFT,
  });
  if (sheet.isNarrow)
    return [name, remark ? text(shifted(at, 0, 24), remark[0], { width, colour: remark[1], isBold: true }) : address];
  const beside = { width: 160, lines: 2, align: 'end', isBold: true } as const;
  return [
    name,
    address,
    remark && text(shifted(place.closed, 22, -38), remark[0], { ...beside, colour: remark[1], grows: 'up' }),
    isListening && text(shifted(place.open, 14, 36), TEXT.listens, { ...beside, width: 146, grows: 'down' }),
  ];
}
