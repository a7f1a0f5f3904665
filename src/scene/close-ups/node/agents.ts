/** The API server above a node, and the three processes on the node that do its work. */

import { hostOf } from '../../../model/machines/address.ts';
import { endpointsOf } from '../../../model/traffic/requests.ts';
import { viewOf } from '../../../model/views/components.ts';
import { listed } from '../../../words/lists.ts';
import { ACTING_SURFACE, BAD, BAD_SURFACE, BRAND, FAINT, INK, LINE, SOFT, SURFACE, WARN } from '../../kit/colours.ts';
import { ABSENT, acting, CARD, DOWN, ground } from '../../kit/drawing/boxes.ts';
import {
  chip,
  code,
  either,
  group,
  icon,
  optional,
  row,
  SMALL,
  stepNumber,
  text,
  title,
} from '../../kit/drawing/row.ts';
import type { Rect } from '../../kit/geometry.ts';
import { TEXT } from '../../kit/node-text.ts';
import type { Box } from '../../kit/scene.ts';
import { foremost, replicasOf } from '../../kit/status.ts';
import { TEXT as SCENE } from '../../kit/text.ts';
import type { NodeContext } from './context.ts';
import { CardWriter, note, type Slot } from './sheet.ts';

/** A bar with the last thing that this node and the API server have told each other in the current step. */
export function apiServerBar({ state, focus, node, roles }: NodeContext, area: Rect): Box {
  const shown = foremost(replicasOf(state, 'apiserver'));
  const isDown = shown?.running !== true;
  const ink = isDown ? BAD : BRAND;
  const said = focus.step?.messages.findLast(
    ({ from, to, traffic }) => ['request', 'watch'].includes(traffic) && [from, to].map(hostOf).includes(node),
  );
  const number = roles.numberOf('apiserver');
  const stopped = Object.entries(TEXT.parts).flatMap(([part, name]) =>
    foremost(replicasOf(state, part))?.running === false ? name : [],
  );
  const trouble = stopped.length > 0 && TEXT.stopped(listed(stopped));
  const heading = [
    icon('apiserver', ink),
    title(SCENE.apiServer.title, 14, ink),
    number !== undefined && stepNumber(number, 18),
    optional(1, text(isDown ? SCENE.notRunning : TEXT.apiServer, { size: SMALL, colour: isDown ? BAD : SOFT })),
  ];
  const message = said && chip(code(said.label, { size: SMALL }), { fill: ACTING_SURFACE });
  const warning = trouble && chip(note(trouble, BAD), { fill: BAD_SURFACE });
  return {
    id: 'apiserver',
    layer: 'card',
    ...area,
    term: 'API server',
    opens: 'control-plane',
    marks: [
      ground(area, 9, isDown ? DOWN : acting(CARD)),
      ...row(12, area.width - 6, area.height / 2, heading, [message, warning], 8),
    ],
    label: [SCENE.apiServer.title, isDown ? SCENE.down : SCENE.running, trouble].filter(Boolean).join(', '),
    selects: shown && { type: 'component', address: shown.address },
  };
}

type Agent = 'kubelet' | 'containerd' | 'kube-proxy';

const JOBS = { kubelet: TEXT.kubelet, containerd: TEXT.containerd, 'kube-proxy': TEXT.proxy };

/** `service`: the key of the Service whose endpoints kube-proxy shows. */
export function agentBox(context: NodeContext, agent: Agent, slot: Slot, service?: string): Box {
  const { state, roles, focus, node, isPowered } = context;
  const address = `${agent}@${node}`;
  const isRunning = isPowered && state.component(address)?.running === true;
  const acts = isRunning && roles.agentActs(address, focus);
  const number = acts ? roles.numberOf(agent) : undefined;
  const isDeaf = viewOf(state.component(address), 'kube-proxy')?.hears === false;
  const stopped = agent === 'kube-proxy' && isPowered ? TEXT.proxyDown : SCENE.notRunning;
  const trouble = !isRunning ? stopped : isDeaf ? TEXT.proxyDeaf : undefined;
  // Without power, the node's red plate says why nothing runs.
  const alarm = isPowered ? BAD : SOFT;
  const { long, short } = JOBS[agent];
  const says = trouble === undefined ? either(1, note(long), note(short)) : note(trouble, isRunning ? WARN : alarm);
  const sign = icon(!isRunning ? 'warning' : agent === 'kube-proxy' ? 'filter' : agent, isRunning ? BRAND : alarm);
  const heading = [sign, title(agent, 14, isRunning ? INK : alarm)];
  const badge = [number !== undefined && stepNumber(number, 18)];
  const sheet = new CardWriter(slot, 10);
  sheet.line([...heading, service !== undefined && says], badge);
  if (service === undefined) sheet.line([says], [], 18);
  else endpointLine(context, sheet, service);
  const working = acts ? { ...acting(CARD), fill: ACTING_SURFACE } : CARD;
  const stoppedPaint = isPowered ? DOWN : ABSENT;
  const label = `${SCENE.on(agent, node)}, ${trouble ?? long}`;
  const selects = { type: 'component', address } as const;
  return sheet.finish(
    { id: address, layer: 'card', label, term: agent, isActive: acts, selects },
    isRunning ? working : stoppedPaint,
  )[0];
}

const ENDPOINT_WIDTH = 125;

/** What the EndpointSlices say: an address stays there while it is not ready. */
function endpointLine({ state }: NodeContext, sheet: CardWriter, service: string): void {
  const all = endpointsOf(state, service).toSorted((one, other) => (one.ip < other.ip ? -1 : 1));
  const ready = all.filter(({ isReady }) => isReady).length;
  const name = note('EndpointSlice');
  if (all.length === 0 || all.length * ENDPOINT_WIDTH > sheet.width) {
    const summary = all.length === 0 ? TEXT.noEndpoints : TEXT.pod.ready(ready, all.length);
    sheet.line([name, note(summary, INK)], [], 24);
    return;
  }
  const chips = all.map(({ ip, isReady }) => {
    const address = code(ip, { size: SMALL, colour: isReady ? INK : FAINT });
    if (!isReady) return chip(group([address, note(TEXT.notReady, INK)]), { stroke: WARN, isDashed: true });
    const paint = { fill: SURFACE, stroke: LINE };
    return either(2, chip(group([address, note(TEXT.ready)]), paint), chip(address, paint));
  });
  sheet.line([optional(1, name), ...chips], [], 24);
}
