/** Makes the users or a workload call a workload, and creates its Service if there is none. Users prefer its Ingress. */

import type { Service } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { callsOf } from '../../../model/apps/app-map.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { storeOf } from '../../../model/objects/object-store.ts';
import type { Act } from '../../../model/protocol/act.ts';
import { targetOf } from '../../../model/protocol/command-line.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { sh } from '../../../model/text/shell-word.ts';
import { mainUsers } from '../../../model/traffic/requests.ts';
import { ANY_NODE, WITH_CALLS } from '../../../model/views/users.ts';
import { refOf } from '../../../scene/kit/sheet/acts.ts';
import { TEXT } from '../../kit/free-play-text.ts';
import { dismissMenu } from '../../session/dismissed-menu.ts';
import type { Session } from '../../session/session.ts';
import { PER_SECOND } from '../../session/users.ts';
import { addressLeadingTo } from '../requests/some-address.ts';
import type { Change } from './choice.ts';
import { callingFromJob, isOwnJob } from './jobs.ts';
import { carryOut } from './last-act.ts';
import { patchingPods } from './manifests.ts';
import { addressOf, wayTo } from './services.ts';
import { isPublished, mainContainer, servicesOf, type Workload } from './workloads.ts';

export const USERS = 'users';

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
  const caller = state.object(from);
  if (called === undefined || (caller === undefined && from !== USERS)) return undefined;
  if (caller && callsAlready(state, from, called))
    return TEXT.connect.callsAlready(caller.metadata.name, called.metadata.name);
  const address = caller ? undefined : addressLeadingTo(state, servicesOf(state, called).map(keyIn));
  if (address !== undefined) {
    const { to: url, host } = address;
    const users = { to: url, ...(host !== '' && { host }), via: ANY_NODE, perSecond: PER_SECOND };
    return { acts: [{ act: 'ask', users }] };
  }
  const way = wayTo(state, called, caller ? 'ClusterIP' : 'NodePort');
  if (way === undefined) return TEXT.connect.noLabels(called.metadata.name);
  if (caller === undefined) return { acts: [...way.acts, asking(way.service)] };
  const call = isOwnJob(caller) ? callingFromJob(caller, way.service) : calling(state, caller, way.service);
  return { ...call, acts: [...way.acts, ...call.acts] };
}

/** False for the users, who can always be sent elsewhere. */
export function callsAlready(state: ClusterState, from: string, called: Workload): boolean {
  const caller = state.object<Workload>(from);
  const services = servicesOf(state, called).map(keyIn);
  return caller !== undefined && callsOf(storeOf(state), caller).some((call) => services.includes(call.service));
}

/** Users come from outside where the Service has a port there, and otherwise from a node. */
export function asking(target: Service, perSecond = PER_SECOND): Act {
  const from = isPublished(target) ? {} : { from: ANY_NODE };
  return {
    act: 'ask',
    users: { to: keyIn(target), ...from, via: ANY_NODE, perSecond, waits: true },
  };
}

/** An app learns an address from a variable, so its pods are replaced. */
function calling(state: ClusterState, caller: KubernetesObject, target: Service): Change {
  const variable = addressOf(target, caller.metadata.namespace);
  const container = mainContainer(caller)?.name;
  const line = sh`kubectl set env ${targetOf(refOf(keyIn(caller)))} -c ${container ?? ''} ${variable.name}=${variable.value}`;
  const acts = [patchingPods(caller, { containers: [{ name: container, env: [variable] }] }, line)];
  const users = mainUsers(state.users);
  if (users?.isAsking && !users.isScript && !users.spec.followsCalls)
    acts.push({ act: 'ask', users: { ...users.spec, name: users.name, ...WITH_CALLS } });
  return { acts };
}
