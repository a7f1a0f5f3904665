/** Why the users' requests have failed, from what has really stopped each of them. */

import { isReady } from '../../../model/api/conditions.ts';
import type { Pod, Service } from '../../../model/api/generated/types.ts';
import { isBeingDeleted, type KubernetesObject } from '../../../model/api/object.ts';
import { groupBy } from '../../../model/lists.ts';
import { keyIn, splitKey } from '../../../model/objects/keys.ts';
import type { RequestCause } from '../../../words/facts.ts';
import { isLookUp } from '../../inputs/users/request.ts';
import type { Request } from '../../inputs/users/state.ts';
import { nameOf, rejectingServiceOf } from '../diagnosis/cause.ts';
import type { Write } from '../happenings/happening.ts';
import type { Copy, Look } from './look.ts';

/** A request, or a call on its behalf, that has failed by itself and not because a further call has. */
interface Loss {
  readonly at: number;
  readonly cause: RequestCause | undefined;
}

/** A cause of so many losses is named without a "mostly". */
const NEARLY_ALL = 0.9;
/** Rules that still lead to a deleted pod after so long are out of date for another reason. */
const RULES_FOLLOW_MS = 5_000;
/** A program that does not listen after so long is not merely starting. */
const STARTING_MS = 60_000;

export class Failures {
  private readonly losses = new Map<number, Loss>();
  /** A request never changes, and the copy remembers it through many samples. */
  private readonly seen = new WeakSet<Request>();
  private readonly start: Look;
  private readonly workloadOf: (object: KubernetesObject) => KubernetesObject;
  private readonly writes: readonly Write[];

  /** `writes` grows with the recording. */
  constructor(start: Look, workloadOf: (object: KubernetesObject) => KubernetesObject, writes: readonly Write[]) {
    this.writes = writes;
    this.start = start;
    this.workloadOf = workloadOf;
  }

  /** Notes the losses of these users that the copy still remembers. */
  sample(copy: Copy, names: readonly string[]): void {
    const state = copy.usersState();
    if (state === undefined) return;
    const ids = state.users.flatMap(({ id, name }) => (names.includes(name) ? id : []));
    for (const request of [...state.over.values(), ...state.underWay.values()]) {
      if (this.seen.has(request) || !ids.includes(rootOf(request).users)) continue;
      this.seen.add(request);
      this.note(copy, request);
    }
  }

  /** A request, with the calls that have ended and what a proxy has passed on for it. */
  private note(copy: Copy, request: Request): void {
    const { id, failure, sentAt, calls = [], inner } = request;
    const isOwn = failure !== undefined && failure.because !== 'call-failed' && failure.because !== 'too-late';
    if (isOwn && sentAt >= this.start.at && !this.losses.has(id))
      this.losses.set(id, { at: sentAt, cause: this.causeOf(copy, request) });
    for (const call of calls) this.note(copy, call);
    if (inner) this.note(copy, inner);
  }

  /** The cause of most losses from that time on, if they have one. */
  mainCause(since = 0): RequestCause | undefined {
    const losses = [...this.losses.values()].filter(({ at }) => at >= since);
    const groups = [...groupBy(losses, ({ cause }) => JSON.stringify(cause)).values()];
    const most = groups.find(({ length }) => length > losses.length / 2);
    const cause = most?.[0].cause;
    return most && cause && (most.length < NEARLY_ALL * losses.length ? { ...cause, isMostly: true } : cause);
  }

  private causeOf(copy: Copy, request: Request): RequestCause | undefined {
    const { failure, target, endpoint } = request;
    if (failure === undefined || failure.because === 'dns-busy') return undefined;
    if (failure.because === 'no-name') return { is: 'no-name', name: failure.name };
    const node = failure.because === 'no-power' ? failure.machine : undefined;
    if (node === target.from) return undefined;
    if (isLookUp(request)) return { is: 'dns', ...(node && { node }) };
    if (node !== undefined && node === target.first) return { is: 'entry', node };
    if (node !== undefined) return endpoint?.pod && endpoint.node === node ? { is: 'dead-node', node } : undefined;
    if (failure.because === 'no-route') return this.oldAddressOf(copy, request);
    if (failure.because === 'nobody-listens' || failure.because === 'nobody-there' || failure.because === 'reset')
      return this.passingPodAt(failure.address, request.sentAt);
    // Rules that nobody updates may reject requests for a Service that has endpoints.
    const isRejected = failure.because === 'rejected' && copy.kernel.processes.has(`kube-proxy@${failure.machine}`);
    const service = isRejected || failure.because === 'no-backend' ? rejectingServiceOf(failure) : undefined;
    return service === undefined ? undefined : { is: 'no-endpoints', service: nameOf(service) };
  }

  /** The pod with that address was just stopping or starting. */
  private passingPodAt(address: string, at: number): RequestCause | undefined {
    const [ip] = address.split(':');
    const writes = (this.writes as Write<Pod>[]).filter(
      ({ object }) => object.kind === 'Pod' && object.status?.podIP === ip,
    );
    const deletion = writes.find(({ object, after }) => !after || isBeingDeleted(object));
    if (deletion && Math.abs(at - deletion.at) <= RULES_FOLLOW_MS) return { is: 'stopping' };
    const start = writes.find(({ object, before }) => isReady(object) && !(before && isReady(before)));
    const isUnprobed = start?.object.spec.containers.every((one) => !one.readinessProbe && !one.startupProbe);
    return start && isUnprobed && !deletion && at - start.at <= STARTING_MS ? { is: 'starting' } : undefined;
  }

  /** The sender has kept the address of a Service that has been created again since. */
  private oldAddressOf(copy: Copy, { target }: Request): RequestCause | undefined {
    const old = this.start.list<Service>('Service').find(({ spec }) => spec?.clusterIP === target.destination);
    const now = old && (copy.list('Service') as Service[]).find((one) => keyIn(one) === keyIn(old));
    if (now === undefined || now.spec?.clusterIP === target.destination) return undefined;
    const sender = (copy.list('Pod') as Pod[]).find((pod) => keyIn(pod) === target.sender);
    const app = sender && splitKey(keyIn(this.workloadOf(sender))).name;
    return app === undefined ? undefined : { is: 'old-address', app, service: nameOf(keyIn(now)) };
  }
}

/** The request for whose sake a proxy or a program has sent this one. A call counts for the users of its root. */
function rootOf(request: Request): Request {
  const waiting = request.outer ?? request.script?.waiting;
  return waiting === undefined ? request : rootOf(waiting);
}
