import type { Node, Pod } from '../../../../model/api/generated/types.ts';
import { objectsOf } from '../../../../model/cluster-state.ts';
import { isSystemKey } from '../../../../model/keys.ts';
import { SOFT } from '../../../kit/colours.ts';
import { bottom, centre, point, type Rect, right } from '../../../kit/geometry.ts';
import { note } from '../../../kit/sheet/controls.ts';
import { shifted } from '../../../kit/sheet/marks.ts';
import { BAR_HEIGHT } from '../../../kit/sheet/nodes.ts';
import { tileOf } from '../../../kit/sheet/pods.ts';
import type { Picture, Sheet } from '../../../kit/sheet/sheet.ts';
import { text } from '../../../kit/sheet/type.ts';
import { replicasOf } from '../../../kit/status.ts';
import { addArrows } from './arrows.ts';
import { addBoard } from './board.ts';
import { Cast } from './cast.ts';
import { addControlPlane } from './control-plane.ts';
import { EXAMPLES } from './examples.ts';
import { AGENTS, nodeWithJobs, type Plane, planeOf, SPOKES, traysOf } from './layout.ts';
import { addMoreNodes, addTrays, nodesToShow } from './nodes.ts';
import { addOwners } from './owners.ts';
import { addWaiting, namePods, statusOf } from './pod-words.ts';
import { addReports, hasReports } from './reports.ts';
import { addServices } from './services.ts';
import { addStaticPods, controlPlaneNode } from './static-pods.ts';
import { isCompact, streetLayoutOf } from './street-layout.ts';
import { TEXT } from './text.ts';
import { type Trail, trailOf } from './trail.ts';
import { addUsers, addUsersInBrief } from './users.ts';
import { addMessage, addWires, waysOf } from './wires.ts';

/** A dead node is noticed after ten seconds of watching. */
const CUSTOMERS_SPEED = 5;

export const picture: Picture = { draw, speed: 'story', examples: EXAMPLES };

function draw(sheet: Sheet): void {
  const cast = new Cast(sheet);
  const names = nodesToShow(sheet);
  if (cast.has('apiserver')) drawWithControlPlane(sheet, cast, names);
  else drawNodes(sheet, cast, names);
  describe(sheet, names, cast.has('apiserver'));
}

function drawNodes(sheet: Sheet, cast: Cast, names: readonly string[]): void {
  if (names.length === 0) sheet.lacks(TEXT.noNodes);
  // A story holds the clock, so customers would go on smiling after a pulled plug.
  if (sheet.focus.hasControls && !sheet.focus.guided) sheet.speed = CUSTOMERS_SPEED;
  const hasService = cast.isAskedFor('services');
  const layout = streetLayoutOf(sheet, cast.has('users'), hasService);
  const { top, height } = layout;
  if (height !== undefined) sheet.height = top + height;
  const trays = traysOf(sheet, names, top, [], { hasNames: true });
  const pods = addTrays(sheet, trays, cast);
  if (cast.has('users')) addUsers(sheet, layout, pods);
  else if (hasService) addServices(sheet, pods, top);
  if (pods.size <= 6 || !sheet.focus.figure) namePods(sheet, pods);
  if (isCompact(sheet) && hasService) addWaiting(sheet, point(176, top - 24), 298);
  else addWaiting(sheet, point(6, top - 24), sheet.by(300, 200));
  addMoreNodes(sheet, names.length, top - (isCompact(sheet) ? 24 : 90));
  const last = trays.every(({ name }) => sheet.state.machine(name)?.powered) ? trays.at(-1)?.area : undefined;
  // The note would cover what is said below a pod.
  const hasTrouble = [...pods.keys()]
    .flatMap((key) => sheet.state.object<Pod>(key) ?? [])
    .some((pod) => statusOf(sheet, pod));
  if (last !== undefined && pods.size > 0 && !hasTrouble)
    note(sheet, 'plug', point(right(last) - 24, bottom(last) - BAR_HEIGHT + 7), TEXT.tryPlug, {
      side: 'above',
      width: 190,
    });
  // Only on request, as they could give away the cause of a challenge. A slide has no height to spare.
  if (cast.isAskedFor('workloads') && !sheet.focus.guided?.isPresented) addOwners(sheet);
}

function drawWithControlPlane(sheet: Sheet, cast: Cast, names: readonly string[]): void {
  const trail = trailOf(sheet);
  const cloud = 'cloud-controller-manager';
  const hasCloud = cast.has(cloud) && (replicasOf(sheet.state, cloud).length > 0 || cast.isAskedFor(cloud));
  const plane = planeOf(sheet, hasCloud ? { ...trail, slots: 5 } : trail, hasCloud);
  const agents = AGENTS.filter((agent) => cast.has(agent) || (cast.isGrowing && agent === 'kubelet'));
  const own = controlPlaneNode(sheet);
  const trays = traysOf(sheet, own ? [own] : names, plane.nodesTop, agents, { isFullWidth: own !== undefined });
  const busy =
    (agents.length === 1 && trail.cards.findLast(({ what }) => what === 'placed')?.nodes[0]) ||
    nodeWithJobs(sheet, names);
  // A long trail has the words that the agents' jobs would take.
  const hasJobs = agents.length === 1 || trail.cards.length < 4 || !cast.has('kubectl');
  const pods = addTrays(sheet, trays, cast, hasJobs && sheet.choice('pipes') === undefined ? busy : undefined);
  if (own && trays[0]) addStaticPods(sheet, trays[0]);
  addControlPlane(sheet, plane, cast, trail);
  addBoard(sheet, plane, cast, trail);
  if (hasReports(sheet, cast, trail)) addReports(sheet, plane, trays);
  const arrows = addArrows({ sheet, plane, trays }, cast, trail);
  const ways = waysOf(sheet, plane, trays, cast);
  addWires(sheet, ways, arrows);
  addMessage(sheet, plane, trays, [...arrows.toReversed(), ...ways], cast);
  if (cast.has('users')) addUsersInBrief(sheet, plane, cast, pods);
  if (cast.shown === undefined && !own) addMoreNodes(sheet, names.length, plane.nodesTop - 24);
  if (cast.isGrowing) addHelp(sheet, plane, trail, [...pods.values()].at(-1));
}

/** For somebody who sees Kubernetes for the first time: what a pod is, and what to try. */
function addHelp(sheet: Sheet, { spokes }: Plane, { cards }: Trail, pod: Rect | undefined): void {
  const app = sheet.apps.all.find(({ isSystem }) => !isSystem);
  const corner = sheet.by(point(spokes.etcd.x + 14, 30), point(spokes.etcd.x, spokes.etcd.y + 14));
  const style = { width: sheet.by(220, 174), lines: 2, align: 'start', grows: 'down' } as const;
  if (!sheet.isNarrow && !sheet.focus.guided)
    sheet.add('question', text(shifted(corner, 0, -10), TEXT.question, { ...style, size: 28, isBold: true }));
  if (app === undefined) {
    const target = sheet.by(point(right(spokes.kubectl) - 38, 25), point(centre(spokes.kubectl).x, 114));
    note(sheet, 'add', target, TEXT.tryRun, { side: sheet.by('right', 'below'), width: sheet.by(300, 180), lines: 2 });
    return;
  }
  sheet.add('legend', text(shifted(corner, 0, sheet.by(66, 0)), TEXT.whatPodIs, { ...style, lines: 3, colour: SOFT }));
  if (pod !== undefined && cards[0]?.what === 'wanted' && cards.at(-1)?.what === 'running')
    note(
      sheet,
      'delete',
      sheet.by(point(centre(pod).x, bottom(pod) + 2), point(right(pod) + 2, centre(pod).y)),
      TEXT.tryDelete,
      { side: sheet.by('below', 'right'), width: 130 },
    );
}

function describe(sheet: Sheet, nodes: readonly string[], hasPlane: boolean): void {
  const off = nodes.filter((name) => sheet.state.machine(name)?.powered === false);
  const down = (['apiserver', ...SPOKES] as const).find((name) => {
    const replicas = replicasOf(sheet.state, name);
    return replicas.length > 0 && !replicas.some(({ running }) => running);
  });
  const silent = nodes.find((name) =>
    sheet.state
      .object<Node>(`Node//${name}`)
      ?.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'Unknown'),
  );
  if (off[0] !== undefined)
    sheet.say(
      TEXT.lostPower(off[0], off.length),
      sheet.speed === CUSTOMERS_SPEED ? TEXT.afterCut(silent !== undefined) : '',
    );
  else if (!hasPlane) describePods(sheet, nodes);
  else if (down !== undefined) sheet.say(TEXT.isDown(TEXT.names[down]), TEXT.keepRunning);
  else if (silent !== undefined) sheet.say(TEXT.outOfTouch(silent), TEXT.mayRun);
  else sheet.say(TEXT.lead, TEXT.rest);
}

function describePods(sheet: Sheet, nodes: readonly string[]): void {
  const keys = nodes.flatMap((node) => sheet.state.podsOnNode(node)).filter((key) => !isSystemKey(key));
  const failing = objectsOf<Pod>(sheet.state, keys).find((pod) => tileOf(sheet, pod).state === 'failing');
  if (failing && sheet.speed === CUSTOMERS_SPEED) sheet.say(TEXT.podFails(statusOf(sheet, failing) ?? ''), TEXT.askPod);
  else sheet.say(TEXT.nodesLead);
}
