/** The architecture as every introduction draws it. A story plays in it one message at a time. */
import type { Node } from '../../../model/api/generated/types.ts';
import { shortHost } from '../../../model/short-host.ts';
import { bottom, point, right } from '../../geometry.ts';
import { replicasOf } from '../../status.ts';
import { note } from '../kit/controls.ts';
import { BAR_HEIGHT } from '../kit/nodes.ts';
import type { Picture, Sheet } from '../kit/sheet.ts';
import { Cast } from './cast.ts';
import { addControlPlane } from './control-plane.ts';
import { EXAMPLES } from './examples.ts';
import { AGENTS, planeOf, SPOKES, traysOf } from './layout.ts';
import { addMoreNodes, addTray, nodesToShow } from './nodes.ts';
import { TEXT } from './text.ts';
import { addUsers, addUsersInBrief } from './users.ts';
import { addMessage, addWires, waysOf } from './wires.ts';

export const picture: Picture = { draw, speed: 'story', examples: EXAMPLES };

function draw(sheet: Sheet): void {
  const cast = new Cast(sheet);
  const plane = planeOf(sheet);
  const hasPlane = cast.has('apiserver');
  const top = hasPlane ? plane.bus + 20 : sheet.by(270, 300);
  const names = nodesToShow(sheet);
  if (names.length === 0 && !hasPlane) sheet.lacks(TEXT.noNodes);
  const trays = traysOf(
    sheet,
    names,
    top,
    AGENTS.some((agent) => cast.has(agent)),
  );
  const pods = new Map(trays.flatMap((tray, i) => [...addTray(sheet, tray, cast, i === 0 || trays.length < 3)]));
  if (hasPlane) {
    addControlPlane(sheet, plane, cast);
    const ways = waysOf(sheet, plane, trays, cast);
    addWires(sheet, ways);
    addMessage(sheet, plane, trays, ways, cast);
    if (cast.has('users')) addUsersInBrief(sheet, sheet.by(point(70, plane.quoteBelow), point(462, 24)));
  } else if (cast.has('users')) addUsers(sheet, top, pods);
  if (cast.shown === undefined) addMoreNodes(sheet, names.length, hasPlane ? plane.quoteBelow : top - 22);
  const last = trays.at(-1);
  if (last !== undefined && pods.size > 0 && !sheet.isNarrow && cast.shown === undefined)
    note(sheet, 'plug', point(right(last.area) - 24, bottom(last.area) - BAR_HEIGHT + 4), TEXT.tryPlug, {
      side: 'above',
      width: 190,
    });
  describe(sheet, names, hasPlane);
}

function describe(sheet: Sheet, nodes: readonly string[], hasPlane: boolean): void {
  const off = nodes.find((name) => sheet.state.machine(name)?.powered === false);
  const down = (['apiserver', ...SPOKES] as const).find((name) => {
    const replicas = replicasOf(sheet.state, name);
    return replicas.length > 0 && !replicas.some(({ running }) => running);
  });
  const silent = nodes.find((name) =>
    sheet.state
      .object<Node>(`Node//${name}`)
      ?.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'Unknown'),
  );
  if (off !== undefined) sheet.say(TEXT.lostPower(shortHost(off)));
  else if (!hasPlane) sheet.say(TEXT.nodesLead);
  else if (down !== undefined) sheet.say(TEXT.isDown(TEXT.names[down]), TEXT.keepRunning);
  else if (silent !== undefined) sheet.say(TEXT.outOfTouch(shortHost(silent)), TEXT.mayRun);
  else sheet.say(TEXT.lead, TEXT.rest);
}
