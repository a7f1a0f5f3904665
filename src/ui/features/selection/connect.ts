/** Makes the users or a workload call a workload, and creates its Service if there is none. */

import type { Service } from '../../../model/api/generated/types.ts';
import { callsOf } from '../../../model/apps/app-map.ts';
import { dataServerAt } from '../../../model/apps/known-images.ts';
import { tcpPortsOf } from '../../../model/apps/users-port.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { storeOf } from '../../../model/objects/object-store.ts';
import type { Act } from '../../../model/protocol/act.ts';
import { targetOf } from '../../../model/protocol/command-line.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { sh } from '../../../model/text/shell-word.ts';
import { mainUsers } from '../../../model/traffic/requests.ts';
import { ANY_NODE, WITH_CALLS } from '../../../model/views/users.ts';
import { patch, refOf } from '../../../scene/kit/sheet/acts.ts';
import { TEXT } from '../../kit/free-play-text.ts';
import { dismissMenu } from '../../session/dismissed-menu.ts';
import type { Session } from '../../session/session.ts';
import { PER_SECOND } from '../../session/users.ts';
import { documents, service } from '../create/manifests.ts';
import { freeName } from '../create/things.ts';
import type { Offer } from './choice.ts';
import { carryOut } from './last-act.ts';
import { isPublished, mainContainer, portOf, servicesOf, type Workload } from './workloads.ts';

export const USERS = 'users';

export type Change = Pick<Offer, 'acts'>;

export function connect(session: Session, from: string, to: string): void {
  const change = connecting(session.mirror, from, to);
  session.view.setState({ connecting: null });
  dismissMenu(session);
  if (typeof change === 'string') session.view.setState({ refusal: { act: 'patch', message: change } });
  else if (change !== undefined) void carryOut(session, change);
}

/** A text says why there is nothing to do. Undefined if one of the two is gone. */
export function connecting(state: ClusterState, from: string, to: string): Change | string | undefined {
  const called = state.object<Workload>(to);
  const caller = state.object<Workload>(from);
  if (called === undefined || (caller === undefined && from !== USERS)) return undefined;
  const services = servicesOf(state, called);
  if (caller && callsAlready(state, from, called))
    return TEXT.connect.callsAlready(caller.metadata.name, called.metadata.name);
  const existing = (caller ? undefined : services.find(isPublished)) ?? services[0];
  const exposed = existing ? undefined : exposing(state, called, caller ? 'ClusterIP' : 'NodePort');
  const target = existing ?? exposed?.service;
  if (target === undefined) return TEXT.connect.noLabels(called.metadata.name);
  const call = caller ? calling(state, caller, target).acts : [asking(target)];
  return { acts: [...(exposed?.acts ?? []), ...call] };
}

/** False for the users, who can always be sent elsewhere. */
export function callsAlready(state: ClusterState, from: string, called: Workload): boolean {
  const caller = state.object<Workload>(from);
  const services = servicesOf(state, called).map(keyIn);
  return caller !== undefined && callsOf(storeOf(state), caller).some((call) => services.includes(call.service));
}

/** Undefined if its pods have no labels. */
export function exposing(
  state: ClusterState,
  workload: Workload,
  type: 'ClusterIP' | 'NodePort',
): (Change & { readonly service: Service }) | undefined {
  const { metadata, spec } = workload;
  const { namespace = 'default' } = metadata;
  const selector = spec.selector?.matchLabels ?? spec.template?.metadata?.labels ?? {};
  if (Object.keys(selector).length === 0) return undefined;
  // A workload's name may have dots and begin with a digit, and a Service's may not.
  const wanted = metadata.name.replaceAll('.', '-').replace(/^\d/, 'svc-$&');
  const name = freeName(state, wanted.slice(0, 60), ['Service'], namespace);
  const port = portOf(workload);
  const made = service(name, port, { namespace, selector, type }) as Service;
  const title = `${name}-service.yaml`;
  return {
    service: { ...made, metadata: { name, namespace } },
    acts: [{ act: 'apply', text: documents(made), title }],
  };
}

/** Users come from outside where the Service has a port there, and otherwise from a node. */
export function asking(target: Service, perSecond = PER_SECOND): Act {
  const from = isPublished(target) ? {} : { from: ANY_NODE };
  return {
    act: 'ask',
    users: { to: keyIn(target), ...from, via: ANY_NODE, perSecond, ...WITH_CALLS, waits: true },
  };
}

/** An app learns an address from a variable, so its pods are replaced. */
function calling(state: ClusterState, caller: Workload, target: Service): Change {
  const { name, namespace } = target.metadata;
  const { port = 80 } = tcpPortsOf(target)[0] ?? {};
  const host = namespace === caller.metadata.namespace ? name : `${name}.${namespace}`;
  const prefix = name.toUpperCase().replaceAll('-', '_');
  const variable = dataServerAt({ port })
    ? { name: `${prefix}_HOST`, value: `${host}:${port}` }
    : { name: `${prefix}_URL`, value: `http://${host}:${port}` };
  const container = mainContainer(caller)?.name;
  const key = keyIn(caller);
  const line = sh`kubectl set env ${targetOf(refOf(key))} -c ${container ?? ''} ${variable.name}=${variable.value}`;
  const acts = [
    patch(
      key,
      { spec: { template: { spec: { containers: [{ name: container, env: [variable] }] } } } },
      'strategic',
      line,
    ),
  ];
  const users = mainUsers(state.users);
  if (users?.isAsking && !users.isScript && !users.spec.followsCalls)
    acts.push({ act: 'ask', users: { ...users.spec, name: users.name, ...WITH_CALLS } });
  return { acts };
}
