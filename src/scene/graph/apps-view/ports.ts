/** A Service as a port on the left edge of its workload: closed, or open with its selector and its endpoints. */
import type { Pod, Service } from '../../../model/api/generated/types.ts';
import { isBeingDeleted } from '../../../model/api/object.ts';
import { destinationsOf, endpointsOf } from '../../../model/requests.ts';
import { BAD, BAD_SURFACE, FAINT, hueOf, INK, mix, OUTLINE, SURFACE, WIRE } from '../../kit/colours.ts';
import { CARD, DOWN, ground } from '../../kit/drawing/boxes.ts';
import { centred, chip, code, either, type Item, icon, optional, row, SMALL } from '../../kit/drawing/row.ts';
import { centre, point, type Rect, rect, right } from '../../kit/geometry.ts';
import type { Box, Mark, Paint, Wire } from '../../kit/scene.ts';
import { TEXT } from '../../kit/text.ts';
import { portsOf } from '../diagram/ports.ts';
import { changeChip } from './changes.ts';
import type { AppsContext } from './context.ts';
import { note, objectBox, ownNameOf, paintOf } from './figure.ts';
import { WORDS } from './text.ts';
import type { Port } from './units.ts';

const HUE = hueOf('kube-proxy');
export const SERVICE: Paint = { fill: mix(HUE, 7), stroke: mix(HUE, 45) };
export const PORT_HEIGHT = 42;
/** Calls arrive this far below the top of a port, and leave as far below the top of a card. */
export const ANCHOR = PORT_HEIGHT / 2;

export const typeOf = ({ spec }: Service): string =>
  spec.clusterIP === 'None' ? TEXT.lists.headless : (spec.type ?? '');

export const portText = (service: Service): string => portsOf(service, [], 1);

export const isOpenToOutside = ({ spec }: Service): boolean => spec.type === 'LoadBalancer' || spec.type === 'NodePort';

export function portBox(context: AppsContext, port: Port, area: Rect, words: readonly Mark[]): Box {
  const { id, key, service, differsIn } = port;
  const endpoints = endpointsOf(context.state, key);
  const ready = TEXT.lists.endpoints(endpoints.filter(({ isReady }) => isReady).length, endpoints.length);
  const paint = differsIn === undefined ? paintOf(context, key, SERVICE) : DOWN;
  return { ...objectBox(context, key, area, [ground(area, 8, paint), ...words], [typeOf(service), ready]), id };
}

/** It says its name only where there is room, and a narrow one is only its sign. */
export function closedPort(context: AppsContext, port: Port, area: Rect, isNamed: boolean): Box {
  const { service } = port;
  const to = area.width - 4;
  const numbers = [portText(service), portText(service).split(' ')[0] ?? ''];
  const [all, first] = numbers.map((words) => code(words, { size: SMALL, isName: false })) as [Item, Item];
  const words =
    area.width < 50
      ? centred(0, area.width, ANCHOR, [icon('service', HUE)])
      : [
          ...row(7, to, 13, [isNamed ? ownNameOf(context, service, SMALL) : note('Service')]),
          ...row(
            7,
            to,
            29,
            [isNamed && note(isOpenToOutside(service) ? typeOf(service) : 'Service'), optional(1, all, first)],
            [],
            3,
          ),
        ];
  return portBox(context, port, area, words);
}

/** A label looks the same in a selector and on the pods that it matches. */
export function labelChip(name: string, value: string, isWrong = false): Item {
  const paint = isWrong ? { fill: BAD_SURFACE, stroke: BAD } : { fill: mix(HUE, 14) };
  const words = `${name.replace(/^.*\//, '…/')}=${value}`;
  return chip(code(words, { size: SMALL, colour: isWrong ? BAD : INK, isName: false }), paint, 17, 4);
}

const MOST_LABELS = 3;
const LABEL_PITCH = 19;
const selectorOf = ({ service }: Port): [string, string][] => Object.entries(service.spec.selector ?? {});

/** How much of an open port is above its first address. */
export const headHeight = (port: Port): number => 80 + LABEL_PITCH * Math.min(MOST_LABELS, selectorOf(port).length);

/** The label that differs comes first, so that it is never left out. */
export const shownLabels = (port: Port): [string, string][] =>
  selectorOf(port)
    .sort(([one], [other]) => Number(other === port.differsIn) - Number(one === port.differsIn))
    .slice(0, MOST_LABELS);

/** `rows` are the boxes of the pods that have a row. Each address stands level with its pod. */
export function openPort(
  context: AppsContext,
  port: Port,
  area: Rect,
  rows: readonly Box[],
): { boxes: Box[]; wires: Wire[] } {
  const { state, changes } = context;
  const { service, key, differsIn } = port;
  const [from, to] = [14, area.width - 6];
  const labels = shownLabels(port);
  const more = selectorOf(port).length - labels.length;
  const endpoints = endpointsOf(state, key);
  const address = code(`${service.spec.clusterIP}${portText(service)}`, { size: SMALL, colour: FAINT });
  const short = note(`${typeOf(service)} ${portText(service)}`);
  const count = note(TEXT.filter.endpoints(endpoints.length));
  const box = portBox(context, port, area, [
    ...row(from, to, 17, [optional(1, note('Service')), ownNameOf(context, service, 13)]),
    ...row(from, to, 34, [service.spec.clusterIP === 'None' ? short : either(1, address, short)]),
    ...row(from, to, 53, [note(WORDS.service.selects)], [more > 0 && optional(1, note(`+${more}`))]),
    ...labels.flatMap(([name, value], i) =>
      row(from, to, 71 + LABEL_PITCH * i, [labelChip(name, value, name === differsIn)]),
    ),
    ...row(from, to, headHeight(port) - 8, [
      endpoints.length > 0 && rows.length > 0 ? either(1, note(WORDS.service.lists), note('EndpointSlice')) : count,
    ]),
  ]);
  const lines = endpoints.flatMap(({ ip, pod, isReady }) => {
    const level = rows.find(({ id }) => id === pod);
    return level === undefined ? [] : addressLine(context, box, level, ip, isReady, key);
  });
  return {
    boxes: [
      { ...box, handle: rect(0, 0, area.width, PORT_HEIGHT) },
      ...lines.map((line) => line.box),
      ...changeChip(changes.get(key), box),
    ],
    wires: lines.flatMap(({ wires }) => wires),
  };
}

function addressLine(
  context: AppsContext,
  port: Box,
  pod: Box,
  ip: string,
  isReady: boolean,
  service: string,
): { box: Box; wires: Wire[] } {
  const { state, users, apps } = context;
  const { y } = centre(pod);
  const area = rect(port.x + 14, y - 11, port.width - 20, 22);
  const object = state.object<Pod>(pod.id);
  const word =
    object && isBeingDeleted(object)
      ? WORDS.service.terminating
      : isReady
        ? WORDS.service.ready
        : WORDS.service.notReady;
  const marks = [
    ground(area, 6, isReady ? CARD : { fill: SURFACE, stroke: OUTLINE, isDashed: true }),
    ...row(
      5,
      area.width - 5,
      11,
      [optional(isReady ? 1 : 2, code(ip, { size: SMALL, colour: isReady ? INK : FAINT }))],
      [isReady ? optional(2, note(word)) : note(word)],
      4,
    ),
  ];
  const box: Box = { id: `${port.id}#${pod.id}`, layer: 'item', ...area, marks, tooltip: `${ip}: ${word}` };
  if (!isReady) return { box, wires: [] };
  const reached =
    users?.isAsking && (users.service === service || users.route)
      ? destinationsOf(state, users).find((one) => one.pod === pod.id)
      : undefined;
  const colour = reached?.isBad ? BAD : (apps.of(pod.id)?.colour ?? WIRE);
  const look = reached ? ({ carries: 'requests', colour, width: 3 } as const) : { colour: WIRE, width: 1.3 };
  const start = point(port.x, port.y + ANCHOR);
  const inward = [start, point(start.x + 6, start.y), point(start.x + 6, y), point(area.x, y)];
  const onward = [point(right(area), y), point(pod.x, y)];
  return {
    box,
    wires: [
      ...(reached ? [{ id: `to/${box.id}`, from: port.id, to: box.id, points: inward, ...look }] : []),
      { id: `from/${box.id}`, from: box.id, to: pod.id, points: onward, end: 'arrow', ...look },
    ],
  };
}
