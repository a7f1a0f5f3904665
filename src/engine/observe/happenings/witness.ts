import type { EtcdEvent } from '../../components/etcd/messages.ts';
import type { ContainerdState } from '../../components/runtime/state.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { componentOf, hostOf, type Message } from '../../kernel/types.ts';
import type { RuleChange } from '../../os/network/packet-filter.ts';
import { sharersOf } from '../../packets/shared-rules.ts';
import { classify, classifyWrite } from '../narrate/index.ts';
import { speakerAt } from '../narrate/speakers.ts';
import { readyIn } from '../narrate/statuses.ts';
import { Causes } from './causes.ts';
import type { Happening, What, Write } from './happening.ts';
import { type Asked, RequestLog } from './requests.ts';

export interface Witnessed extends Asked {
  store(): { readonly revision: number } | undefined;
}

/** These are worth knowing even if a timer of the routine has sent them. */
const ALWAYS_SEEN: ReadonlySet<string> = new Set(['watchResponse', 'start', 'startContainer', 'writeVolume']);

/** Sees what happens in a run: message by message, and each thing once. */
export class Witness {
  private readonly cluster: Witnessed;
  private readonly kernel: Kernel;
  private readonly causes: Causes;
  private readonly requests: RequestLog;
  /** Earlier writes belong to the past, even if an API server hears of them only now. */
  private firstRevision: number;
  /** The newest revision of each of etcd's keys. Each of several API servers hears of every write. */
  private readonly heard: Map<string, number>;
  /** When etcd has committed each revision, from the first on. That is when the page shows it. */
  private committedAt: (number | undefined)[];
  private lastAct: number;
  /** To how many pods a node's rules lead, by node and Service. */
  private readonly led = new Map<string, number>();

  /** From now on, with what was done to the machines at this very moment. It misses no write that `previous` still awaits. */
  constructor(cluster: Witnessed, previous?: Witness) {
    const { kernel } = cluster;
    this.cluster = cluster;
    this.kernel = kernel;
    this.causes = new Causes(kernel);
    this.requests = new RequestLog(cluster, previous?.requests);
    this.firstRevision = previous?.firstRevision ?? this.revision;
    this.heard = new Map(previous?.heard);
    this.committedAt = [...(previous?.committedAt ?? [undefined])];
    this.lastAct = kernel.log.acts.findLast(({ sentAt }) => sentAt < kernel.now)?.id ?? 0;
  }

  private get revision(): number {
    return this.cluster.store()?.revision ?? 0;
  }

  /** What happened outside since it was asked last: faults and their ends, which no message brings. */
  acts(): Happening[] {
    const { acts } = this.kernel.log;
    const { lastAct } = this;
    if ((acts.at(-1)?.id ?? 0) <= lastAct) return [];
    this.lastAct = acts.at(-1)?.id ?? 0;
    return acts.flatMap((act) => {
      const what = act.id > lastAct ? OUTSIDE_ACTS[act.body.type] : undefined;
      return what === undefined ? [] : { what, at: act.dueAt, message: act, by: act.to, host: hostOf(act.to) };
    });
  }

  /** Call it with every message that is delivered. */
  see(message: Message): readonly Happening[] {
    const seen = this.broughtBy(message);
    const traffic = this.requests.look();
    if (traffic) seen.push({ what: 'traffic', at: this.kernel.now, message, by: 'users', isRoutine: true, traffic });
    return seen;
  }

  private broughtBy(message: Message): Happening[] {
    const { body, dueAt: at, from, periodic } = message;
    const seen = this.acts();
    this.noteCommits(message);
    // kubectl drain asks again by a timer, and each refusal counts.
    const isRoutine = periodic && !(body.type === 'apiResponse' && body.status === 429);
    if (isRoutine && !ALWAYS_SEEN.has(body.type)) return seen;
    if (body.type === 'watchResponse') {
      for (const event of body.events) if (this.isNew(event)) seen.push(this.written(event, message));
      return seen;
    }
    for (const { what, ...observation } of classify(message, this.kernel)) {
      if (what === undefined) continue;
      // Kubelets write their pods' volumes all the time.
      const happening = { ...observation, what, at, message, isRoutine: isRoutine || what === 'volume-written' };
      if (body.type === 'iptablesRestore')
        seen.push(...this.rules({ ...happening, sharers: sharersOf(this.kernel, from).length }, body.rules));
      else seen.push(what === 'container-started' ? this.started(happening) : happening);
    }
    return seen;
  }

  private noteCommits({ body, to, dueAt }: Message): void {
    if (body.type === 'machineNews' && body.isNewData) {
      // etcd counts its revisions anew.
      this.firstRevision = 0;
      this.heard.clear();
      this.committedAt = new Array(this.revision + 1);
    }
    const latest = componentOf(to) === 'etcd' ? this.revision : -1;
    while (this.firstRevision + this.committedAt.length <= latest) this.committedAt.push(dueAt);
  }

  private isNew({ kv: { modRevision, key, value }, periodic }: EtcdEvent): boolean {
    if (periodic || value?.kind === undefined) return false;
    if (modRevision < this.firstRevision || modRevision <= (this.heard.get(key) ?? -1)) return false;
    this.heard.set(key, modRevision);
    return true;
  }

  private written(event: EtcdEvent, message: Message): Happening {
    const { kv, prev, cause } = event;
    const observation = classifyWrite(event, this.kernel, message.to) ?? { by: message.to };
    const { what, change, presence, by, actor, key = '', before, object: after } = observation;
    const write: Write = {
      at: this.committedAt[kv.modRevision - this.firstRevision] ?? message.sentAt,
      message: cause,
      delivered: this.kernel.delivered,
      key,
      revision: kv.modRevision,
      change,
      presence,
      who: (componentOf(by).endsWith('controller-manager') && actor) || speakerAt(by),
      isByUser: componentOf(by) === 'kubectl',
      object: kv.value,
      before,
      after,
      replaced: prev ?? undefined,
    };
    this.requests.note(write);
    const isRoutine = what === undefined || message.periodic;
    const about = { at: message.dueAt, message, write, causeId: cause, isRoutine };
    const happening = { ...observation, ...about, what: what ?? 'object-changed' };
    return isRoutine ? happening : this.causes.trace(happening);
  }

  /** A call names only a container's id. The runtime knows its pod, and whether it ran before. */
  private started(happening: Happening): Happening {
    const state = this.kernel.state<ContainerdState>(`containerd@${happening.host}`);
    const container = state?.containers.get(happening.detail ?? '');
    const { namespace, name } = (container && state?.sandboxes.get(container.podSandboxId)?.config) ?? {};
    const started = { ...happening, key: `Pod/${namespace}/${name}`, detail: container?.config.image };
    if (state === undefined || !container?.config.attempt) return started;
    const { podUid, config, podSandboxId } = container;
    const previous = [...state.containers.values()].find(
      (one) => one.podUid === podUid && one.config.name === config.name && one.config.attempt === config.attempt - 1,
    );
    const restart = {
      podUid,
      isOutOfMemory: previous?.reason === 'OOMKilled',
      isChanged: previous !== undefined && previous.config.hash !== config.hash,
      isAfterBoot: previous !== undefined && previous.podSandboxId !== podSandboxId,
    };
    return { ...started, what: 'container-restarted', restart };
  }

  /** Rules are written anew whenever a list changes: news is where they lead. */
  private *rules(about: Happening, { set, remove, full }: RuleChange): Generator<Happening> {
    if (full !== undefined) {
      yield about;
      return;
    }
    for (const [name, { service, slices }] of set) {
      const place = `${about.host} ${name}`;
      const ready = slices.reduce((sum, slice) => sum + readyIn(slice), 0);
      const wasReady = this.led.get(place);
      this.led.set(place, ready);
      if (ready !== wasReady) yield { ...about, key: `Service/${name}`, object: service, ready, wasReady };
    }
    for (const name of remove) yield { ...about, key: `Service/${name}`, ready: 0 };
  }
}

/** What is done to the machines themselves. */
const OUTSIDE_ACTS: Readonly<Record<string, What>> = {
  fault: 'fault',
  heal: 'healed',
  plan: 'planned',
  usersAsk: 'users',
  usersStop: 'users',
};
