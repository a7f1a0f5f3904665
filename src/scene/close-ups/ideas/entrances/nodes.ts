/** What each node does with a request from outside, by its own rules: the two values of externalTrafficPolicy. */
import type { Pod, Service } from '../../../../model/api/generated/types.ts';
import { shortHost } from '../../../../model/machines/short-host.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import { endpointsOf } from '../../../../model/traffic/requests.ts';
import { BAD, BRAND, SOFT } from '../../../kit/colours.ts';
import { type Point, point, rect } from '../../../kit/geometry.ts';
import { NODE_BAR, ON_NODE_BAR, TRAY } from '../../../kit/sheet/colours.ts';
import { around, box, curve, shifted } from '../../../kit/sheet/marks.ts';
import { workersOf } from '../../../kit/sheet/nodes.ts';
import { addPod, fewOf } from '../../../kit/sheet/pods.ts';
import { cross, person, pill, pipe, thinLine } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { TRAFFIC } from '../../../kit/sheet/traffic.ts';
import { BODY, named, text } from '../../../kit/sheet/type.ts';
import { TEXT } from './text.ts';
import { usersOf } from './ways.ts';

const MOST_NODES = 3;

export function nodesToShow(sheet: Sheet, service: Service): string[] {
  const hosts = new Set(endpointsOf(sheet.state, keyIn(service)).map(({ node }) => node));
  const workers = workersOf(sheet);
  const telling = [workers.find((one) => hosts.has(one)), workers.find((one) => !hosts.has(one))];
  return fewOf(workers, MOST_NODES, (one) => telling.includes(one));
}

export function addNodes(sheet: Sheet, service: Service): void {
  const key = keyIn(service);
  const nodes = nodesToShow(sheet, service);
  const colour = sheet.apps.of(key)?.colour ?? BRAND;
  const isLocal = service.spec?.externalTrafficPolicy === 'Local';
  const nodePort = service.spec?.ports?.[0]?.nodePort;
  /** `along` is the distance from the users. */
  const at = (node: string, along: readonly [number, number]): Point => {
    const lane = nodes.indexOf(node) - (nodes.length - 1) / 2;
    return sheet.by(point(along[0], 312 + lane * 150), point(240 + lane * 158, along[1]));
  };
  const [USER, DOOR, EXIT, POD] = [
    [70, 190],
    [410, 380],
    [510, 420],
    [850, 596],
  ] as const;
  const endpoints = endpointsOf(sheet.state, key).filter(({ isReady }) => isReady);
  const wayOn = (from: string, to: string): Point[] => curve(at(from, EXIT), at(to, POD), sheet.by('across', 'down'));
  for (const node of nodes) {
    const user = at(node, USER);
    const door = at(node, DOOR);
    const tray = sheet.by(rect(door.x - 100, door.y - 64, 636, 128), rect(door.x - 75, door.y - 42, 150, 314));
    sheet.backdrop(`node/${node}`, box(tray, { radius: 18, fill: TRAY }));
    const room = { width: sheet.by(186, 140), colour: ON_NODE_BAR };
    sheet.add(
      `Node//${node}`,
      [
        box(around(door, sheet.by(200, 150), sheet.by(128, 84)), { radius: 18, fill: NODE_BAR }),
        named(shifted(door, 0, -16), TRAFFIC.node, shortHost(node), { ...room, kindColour: ON_NODE_BAR }),
        nodePort !== undefined && text(shifted(door, 0, 16), TEXT.port(String(nodePort)), { ...room, size: BODY }),
      ],
      { label: `${TRAFFIC.node} ${node}`, selects: { type: 'object', key: `Node//${node}` } },
    );
    const own = endpoints.filter((one) => one.node === node);
    const pod = sheet.state.object<Pod>(own[0]?.pod ?? '');
    if (pod !== undefined) addPod(sheet, pod, at(node, POD), 80);
    else sheet.add(`empty/${node}`, text(at(node, POD), TEXT.noPodHere, { width: 140, lines: 2, colour: SOFT }));
    if (own.length > 1)
      sheet.add(
        `more/${node}`,
        text(shifted(at(node, POD), sheet.by(68, 50), sheet.by(0, -54)), `+${own.length - 1}`, {
          width: 50,
          colour: SOFT,
          isName: true,
        }),
      );
    const [tree] = sheet.questions.ask({ ask: 'serviceRules', node, service: key.slice('Service/'.length) }) ?? [];
    const targets = new Set(tree?.pickers.find((one) => one.isLocal === isLocal)?.endpoints.map((one) => one.node));
    const isDropped = tree !== undefined && targets.size === 0;
    const stop = shifted(door, sheet.by(-120, 0), sheet.by(0, -60));
    sheet.add(`user/${node}`, person(user, isDropped, 1.25));
    sheet.lines(
      `to/${node}`,
      tree === undefined ? thinLine([user, door]) : pipe([user, isDropped ? stop : door], isDropped ? BAD : colour),
    );
    for (const target of nodes)
      if (targets.has(target)) sheet.lines(`on/${node}/${target}`, pipe(wayOn(node, target), colour, 13));
    if (isDropped)
      sheet.add(`dropped/${node}`, [
        cross(stop, 19),
        pill(at(node, [640, 490]), TEXT.dropped, { tone: 'bad', width: sheet.by(240, 148), lines: 4 }),
      ]);
    const users = usersOf(sheet, service).find(({ spec }) => spec.via === node);
    for (const request of (users && sheet.ask('requests', { users: users.name, most: 6 })) ?? []) {
      const target = request.places.findLast((place) => !place.includes('/')) ?? '';
      const onward = nodes.includes(target) ? wayOn(node, target) : [door];
      sheet.bead(request, request.status === undefined ? [user, stop] : [user, ...onward], colour);
    }
  }
}
