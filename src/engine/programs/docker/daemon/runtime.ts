/** The daemon drives the nodes' runtime with a kubelet's messages, and stands in for the machine around that runtime. */
import type { ContainerdBody } from '../../../components/runtime/state.ts';
import { step } from '../../../components/runtime/step.ts';
import { type Address, type Body, type Effect, send } from '../../../kernel/types.ts';
import type { PortForwardResponse } from '../../../os/cri/messages.ts';
import { OWN_PREFIX } from '../../../os/shell/assumptions.ts';
import { NO_ANSWER } from '../../../os/shell/network.ts';
import { CLIENT, type Daemon, respond } from './state.ts';

/** What the runtime takes for its machine. The requests of containers go there, and come from there. */
export const BRIDGE = 'machine@laptop';

/** Hands the runtime a message and does all that follows at once. The result is its answer to the daemon, if any. */
export function tell(daemon: Daemon, body: ContainerdBody, from: Address = daemon.env.self): Body | undefined {
  const { state, message, env, effects } = daemon;
  state.runtime.subscriber = env.self;
  const sent: Send[] = [];
  for (const effect of step(state.runtime, { ...message, from, body }, env)) {
    // No component of a cluster may start on the laptop, so effects on processes are dropped.
    if (effect.effect === 'timer' || effect.effect === 'cancel') effects.push(effect);
    if (effect.effect !== 'send') continue;
    if (effect.to === CLIENT) toClient(daemon, effect);
    else sent.push(effect);
  }
  // These may call the runtime again, so they come after all of its own timers and output.
  for (const effect of sent) {
    if (effect.to === BRIDGE) toBridge(daemon, effect);
    if (effect.body.type === 'containerEvent' && effect.body.container) daemon.onExit(effect.body.container);
  }
  return sent.find((one) => one.to === env.self && one.body.type === `${body.type}Response`)?.body;
}

type Send = Extract<Effect, { effect: 'send' }>;

function toClient(daemon: Daemon, effect: Send): void {
  const { state } = daemon;
  const { body } = effect;
  switch (body.type) {
    case 'execSyncResponse': {
      const refused = body.error?.replace(/.*?(?=OCI runtime)/, '');
      respond(daemon, body.requestId, refused ? { refused } : { exitCode: body.exitCode }, effect.delayMs);
      break;
    }
    case 'portForwardResponse': {
      // docker-proxy has accepted the connection already, so a closed port of the container only cuts it.
      const { status = NO_ANSWER, body: text = '', headers } = body.page ?? {};
      respond(daemon, body.requestId, { status, text, ...(headers && { headers }) });
      break;
    }
    case 'readLogsResponse': {
      // The end of the container answers all others.
      const waiter = state.waiters.find(({ requestId }) => requestId === body.requestId);
      if (waiter === undefined || state.runtime.containers.get(waiter.containerId)?.state !== 'RUNNING') break;
      state.waiters = state.waiters.filter((one) => one !== waiter);
      respond(daemon, body.requestId, {});
      break;
    }
    default:
      daemon.effects.push(effect);
  }
}

function toBridge(daemon: Daemon, { body, delayMs }: Send): void {
  if (body.type === 'connect')
    daemon.effects.push(send(daemon.env.self, { type: 'dockerPacket', connect: body }, { delayMs }));
  if (body.type === 'portForwardResponse') answerContainer(daemon, body);
  if (body.type === 'machineRequest') {
    const { requestId, caller } = body;
    const result = {
      out: '',
      err: `${OWN_PREFIX}this tool needs a node, and the container runs on the laptop.\n`,
      code: 1,
    };
    tell(daemon, { type: 'machineResponse', reply: true, requestId, result, ...(caller && { caller }) });
  }
}

function answerContainer(daemon: Daemon, { requestId, page }: PortForwardResponse): void {
  const { address, question } = daemon.state.runtime.asks.get(String(requestId)) ?? {};
  const asked = address ?? (question?.for === 'http' ? question.url.host : '');
  const outcome = page ? 'answered' : 'refused';
  tell(daemon, { type: 'connectAnswer', reply: true, requestId, outcome, address: asked, ...page });
}
