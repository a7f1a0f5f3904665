import type { Status } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { ApiRequest, ApiResponse } from '../../api/client/messages.ts';
import { kindOf } from '../../api/kinds/index.ts';
import type { EtcdEvent, RaftMessage } from '../../components/etcd/messages.ts';
import type { ContainerdState } from '../../components/runtime/state.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { type Address, componentOf, hasType, hostOf, type Message, type MessageOf } from '../../kernel/types.ts';
import type { RuleChange } from '../../os/network/packet-filter.ts';
import { sharersOf } from '../../packets/shared-rules.ts';
import { cloudObjects } from '../message-types/cloud.ts';
import { splitPath } from '../path.ts';
import type { Happening, What } from './happening.ts';
import { keyOf } from './scene.ts';
import { readyIn, written } from './written.ts';

/** Sees what happens in a run: message by message, and each thing once. */
export class Witness {
  private readonly kernel: Kernel;
  private revision: number;
  private readonly heard = new Set<string>();
  private lastAct: number;
  /** To how many pods a node's rules lead, by node and Service. */
  private readonly led = new Map<string, number>();

  /** From now on, with what was done to the machines at this very moment. */
  constructor(kernel: Kernel, revision: number) {
    this.kernel = kernel;
    this.revision = revision;
    kernel.log.keepsFloods = true;
    this.lastAct = kernel.log.acts.findLast(({ sentAt }) => sentAt < kernel.now)?.id ?? 0;
  }

  /** What happened outside since it was asked last: faults and their ends, which no message brings. */
  *acts(): Generator<Happening> {
    const { acts } = this.kernel.log;
    if ((acts.at(-1)?.id ?? 0) <= this.lastAct) return;
    for (const act of acts) {
      if (act.id <= this.lastAct) continue;
      const what = DEEDS[act.body.type];
      if (what !== undefined) yield { what, at: act.dueAt, message: act, by: act.to, host: hostOf(act.to) };
    }
    this.lastAct = acts.at(-1)?.id ?? 0;
  }

  *of(message: Message): Generator<Happening> {
    const { body, dueAt: at, from, to, periodic } = message;
    // kubectl drain asks again by a timer, and each refusal counts.
    if (periodic && !(body.type === 'apiResponse' && body.status === 429)) return;
    const onNode = { at, message, by: from, host: hostOf(to) };
    switch (body.type) {
      case 'watchResponse':
        for (const event of body.events) yield* this.write(message, event);
        return;
      case 'apiResponse':
        yield* this.refusal(message, body);
        return;
      case 'cniResult': {
        const { ip } = body;
        if (ip !== undefined) yield { ...onNode, what: 'address-given', detail: ip };
        return;
      }
      case 'pullImage':
        yield { ...onNode, what: 'image-asked', detail: body.image };
        return;
      case 'startContainer':
        yield { ...onNode, ...this.started(to, body.containerId) };
        return;
      case 'runPodSandboxResponse':
        if (body.ip) yield { ...onNode, by: `cni@${onNode.host}`, what: 'address-given', detail: body.ip };
        for (const { containerId } of body.started ?? [])
          yield { ...onNode, by: to, ...this.started(from, containerId) };
        return;
      case 'iptablesRestore':
        yield* this.rules({ ...onNode, sharers: sharersOf(this.kernel, from).length }, body.rules);
        return;
      case 'machineNews':
        if (body.isNewData) this.revision = 0;
        if (body.fact) yield { ...onNode, what: 'machine-news', by: body.about ?? from, fact: body.fact };
        return;
      case 'processExited':
        yield { ...onNode, what: 'process-ended', by: body.address };
        return;
      case 'start':
        if (componentOf(to) !== 'cni') yield { ...onNode, what: 'process-started' };
        return;
      case 'connectionLost':
      case 'connectionRefused':
        yield { ...onNode, what: 'cut-off', by: to, detail: body.peer };
        return;
      case 'cloudRequest':
      case 'cloudResponse':
      case 'backendChanged':
        yield { ...onNode, what: 'cloud', key: cloudObjects(body).at(-1) };
        return;
      case 'raft':
        if (isFirstOfTerm(body)) yield { ...onNode, what: 'etcd-led', host: hostOf(from) };
        return;
    }
  }

  /** A container of a pod, and whether it ran before. */
  private started(runtime: Address, containerId: string): Pick<Happening, 'what' | 'key' | 'detail'> {
    const state = this.kernel.state<ContainerdState>(runtime);
    const container = state?.containers.get(containerId);
    const { namespace, name } = (container && state?.sandboxes.get(container.podSandboxId)?.config) ?? {};
    const what = (container?.config.attempt ?? 0) > 0 ? 'container-restarted' : 'container-started';
    return { what, key: `Pod/${namespace}/${name}`, detail: container?.config.image };
  }

  /** Rules are written anew whenever a list changes: news is where they lead. */
  private *rules(about: Omit<Happening, 'what'>, { set, remove, full }: RuleChange): Generator<Happening> {
    if (full !== undefined) {
      yield { ...about, what: 'rules-written' };
      return;
    }
    for (const [name, { service, slices }] of set) {
      const place = `${about.host} ${name}`;
      const ready = slices.reduce((sum, slice) => sum + readyIn(slice), 0);
      const wasReady = this.led.get(place);
      this.led.set(place, ready);
      if (ready !== wasReady)
        yield { ...about, what: 'rules-written', key: `Service/${name}`, object: service, ready, wasReady };
    }
    for (const name of remove) yield { ...about, what: 'rules-written', key: `Service/${name}`, ready: 0 };
  }

  /** Each of several API servers hears of every write; the first is the witness. */
  private *write(message: Message, event: EtcdEvent): Generator<Happening> {
    const { modRevision, key: place } = event.kv;
    if (modRevision < this.revision || event.periodic || event.kv.value?.kind === undefined) return;
    if (modRevision > this.revision) this.heard.clear();
    this.revision = modRevision;
    if (this.heard.has(place)) return;
    this.heard.add(place);
    const before = event.prev?.value;
    const after = event.type === 'put' ? event.kv.value : undefined;
    const news = written({ before, after });
    const request = requestBehind(this.kernel, event.cause);
    if (news === undefined) return;
    const object = (after ?? before) as KubernetesObject;
    const { user = '', path = '', agent } = (request?.body ?? {}) as Partial<ApiRequest>;
    // On the way of a request the API server may write other objects, such as the budget of an evicted pod.
    const isAskedFor =
      componentOf(request?.from ?? '') !== 'kubectl' ||
      (splitPath(path)?.kind ?? object.kind) === object.kind ||
      kindOf(object) === undefined;
    const by = (isAskedFor && request?.from) || message.to;
    const isByUser = componentOf(by) === 'kubectl' && agent !== 'kubeadm';
    const what = isByUser ? 'desired-state-stored' : news.what;
    const isEviction = isByUser && path.endsWith('/eviction');
    const counts = what === 'endpoints-listed' && { ready: readyIn(after), wasReady: readyIn(before) };
    const about = { at: message.dueAt, message, by, actor: actorOf(user), key: keyOf(object), object: after, before };
    yield { ...news, ...about, ...counts, ...(isEviction && { detail: 'eviction' }), what };
  }

  private *refusal(message: Message, { status, body }: ApiResponse): Generator<Happening> {
    if (status < 400 || componentOf(message.to) === 'load-balancer') return;
    const request = requestBehind(this.kernel, message.cause);
    const { message: detail, details } = (body ?? {}) as Partial<Status>;
    const budget = details?.causes?.find(({ reason }) => reason === 'DisruptionBudget');
    if (request === undefined || !(REFUSALS.has(status) || budget)) return;
    const { path, user } = request.body;
    const parts = splitPath(path);
    if (parts?.kind === 'Event') return;
    const key = parts && `${parts.kind}/${parts.namespace}/${parts.name}`;
    yield {
      what: budget ? 'eviction-refused' : 'refused',
      at: message.dueAt,
      message,
      by: message.from,
      host: hostOf(request.from),
      key,
      detail: budget?.message ?? detail,
      actor: actorOf(user),
    };
  }
}

/** A leader begins its term with an empty entry. */
const isFirstOfTerm = ({ kind, entries = [], term }: RaftMessage): boolean =>
  kind === 'append' && entries.length === 1 && entries[0]?.command.type === 'empty' && entries[0].term === term;

/** What is done to the machines themselves. */
const DEEDS: Readonly<Record<string, What>> = {
  fault: 'fault',
  heal: 'healed',
  plan: 'planned',
  usersAsk: 'users',
  usersStop: 'users',
};

/** That somebody may not, or has asked for nonsense: all others are asked again, and answered. */
const REFUSALS: ReadonlySet<number> = new Set([400, 403, 405, 422]);

const SERVICE_ACCOUNT = 'system:serviceaccount:kube-system:';

const actorOf = (user: string): string | undefined =>
  user.startsWith(SERVICE_ACCOUNT) ? user.slice(SERVICE_ACCOUNT.length) : undefined;

/** From a write or an answer back to the request that it serves, as its client sent it. */
export function requestBehind(kernel: Kernel, id: number): MessageOf<'apiRequest'> | undefined {
  let message = kernel.message(id);
  for (let hops = 0; message !== undefined && hops < 8; hops++) {
    // What a load balancer passes on is somebody else's.
    if (hasType(message, 'apiRequest') && componentOf(message.from) !== 'load-balancer') return message;
    message = kernel.message(message.cause);
  }
  return undefined;
}
