import type { Effect, HeldBack, HeldRule } from '../../../model/protocol/held-back.ts';
import type { UsersView } from '../../../model/views/users.ts';
import type { MachineState } from '../../components/machine/state.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { hostOf } from '../../kernel/types.ts';
import { endpointsIn, restoreRules } from '../../os/network/packet-filter.ts';
import { sharersOf } from '../../packets/shared-rules.ts';
import { briefObjectOf } from '../frames.ts';
import type { Happening, Write } from '../happenings/happening.ts';

/** A kubelet reports that it is creating a pod's containers at most so long before it asks the runtime for them. */
const PREPARES_MS = 400;

/** Reading the users' figures is costly, and the nodes write their rules at nearly the same time. */
const FARED_MS = 250;

/** The first write to each object that a picture does not have yet, by the object's key. */
export type HiddenWrites = ReadonlyMap<string, Write>;

/** What the cluster has done during a story, and how much of that its steps have come to. */
export class Effects {
  private readonly kernel: Kernel;
  private readonly users: () => readonly UsersView[];
  /** How the users fared when rules were last written. */
  private fared: { readonly at: number; readonly served: HeldRule['served'] } | undefined;
  /** A picture has had the users as they were at this time. */
  private usersShownUntil = 0;
  /** In the order of their revisions. */
  private writes: Write[] = [];
  /** What happened on nodes. Most of it is never held back, so it is worked out on demand. */
  private readonly onNodes = new WeakMap<Happening, () => Effect>();
  /** By key: the newest revision that a step has told, and the newest that has had its turn, told or not. */
  private readonly told = new Map<string, number>();
  private readonly passed = new Map<string, number>();
  /** A picture has had the writes to pods that no step tells, up to this time. */
  private podsShownUntil = 0;
  private readonly startedPods = new Set<string>();
  /** By node: the last two times at which its rules were written. */
  private readonly rulesWritten = new Map<string, readonly [before: number, last: number]>();

  constructor(kernel: Kernel, users: () => readonly UsersView[]) {
    this.kernel = kernel;
    this.users = users;
    for (const node of kernel.machines.keys()) {
      const at = kernel.state<MachineState>(`machine@${node}`)?.packetFilterAt ?? 0;
      this.rulesWritten.set(node, [at, at]);
    }
  }

  /** etcd has other data, and counts its revisions anew. */
  forgetWrites(): void {
    this.writes = [];
    for (const map of [this.told, this.passed]) map.clear();
  }

  record(write: Write): void {
    this.writes.push(write);
  }

  /** Call it as soon as it has happened. */
  note(happening: Happening): void {
    const { what, key = '', host: node = '', detail = '' } = happening;
    const name = key.slice(key.indexOf('/') + 1);
    if (what === 'image-asked') this.onNodes.set(happening, () => ({ of: 'pull', node, image: detail }));
    if (what === 'rules-written') this.noteRules(happening, node, name);
    if (what !== 'container-started' || this.startedPods.has(key)) return;
    this.startedPods.add(key);
    this.onNodes.set(happening, () => ({ of: 'start', node, pod: name }));
  }

  private noteRules(happening: Happening, node: string, service: string): void {
    const { at, by } = happening;
    const [before = 0, last = 0] = this.rulesWritten.get(node) ?? [];
    const writtenAt = last === at ? before : last;
    this.rulesWritten.set(node, [writtenAt, at]);
    const { forDisplay, packetFilter } = this.kernel.state<MachineState>(`machine@${node}`) ?? {};
    const rules = forDisplay?.get(`${at} ${service}`)?.rules;
    if (rules === undefined || !packetFilter) return;
    const full = { config: packetFilter.config, node: packetFilter.node };
    const nodes = [node, ...sharersOf(this.kernel, by).map(hostOf)];
    if (this.fared === undefined || at > this.fared.at + FARED_MS)
      this.fared = { at, served: Object.fromEntries(this.users().map(({ name, served }) => [name, served ?? null])) };
    const { fared } = this;
    this.onNodes.set(happening, (): HeldRule => {
      const filter = rules && restoreRules(null, { full, large: false, set: [[service, rules]], remove: [] });
      const shown = (filter && endpointsIn(filter)[service]) ?? null;
      return {
        of: 'rule',
        nodes,
        service,
        writtenAt,
        shown,
        ...(fared.at > this.usersShownUntil && { served: fared.served }),
      };
    });
  }

  /** When a picture of the cluster would first have it. */
  timeOf(happening: Happening): number {
    // A new leader of etcd announces itself the moment that it has won.
    return happening.write?.at ?? (happening.what === 'etcd-led' ? happening.message.sentAt : happening.at);
  }

  /** These have had their turn in the story. A step that tells of a write shows all earlier ones to the same object too. */
  pass(happenings: readonly Happening[], areTold: boolean): void {
    for (const { key, revision } of writesOf(happenings))
      for (const newest of areTold ? [this.passed, this.told] : [this.passed])
        newest.set(key, Math.max(revision, newest.get(key) ?? 0));
  }

  /** A step tells of this object as it is at that time. */
  tellUpTo(key: string, at: number): void {
    const write = this.writes.findLast((one) => one.key === key && one.at <= at);
    for (const newest of [this.passed, this.told])
      newest.set(key, Math.max(write?.revision ?? 0, newest.get(key) ?? 0));
  }

  /**
   * The writes of what is still to be told, and all that no step tells from the first of those on, such as a status or an
   * Event, because it may follow from them. `own` counts as told.
   */
  hiddenBefore(later: readonly Happening[], own: readonly Happening[] = []): HiddenWrites {
    const ownWrites = new Map(writesOf(own).map(({ key, revision }) => [key, revision]));
    const isAfter = (newest: ReadonlyMap<string, number>, { key, revision }: Write): boolean =>
      revision > Math.max(newest.get(key) ?? 0, ownWrites.get(key) ?? 0);
    const awaited = new Set(writesOf(later).filter((one) => isAfter(this.told, one)));
    const calls = later.filter((one) => this.onNodes.has(one));
    const since = [...awaited, ...calls].reduce((first, { at }) => Math.min(first, at), Number.POSITIVE_INFINITY);
    const podsSince = Math.min(since, this.preparedSince(calls));
    const hidden = new Map<string, Write>();
    for (let i = this.writes.length - 1; (this.writes[i]?.at ?? Number.NEGATIVE_INFINITY) >= podsSince; i--) {
      const write = this.writes[i] as Write;
      if (write.at < since && !write.key.startsWith('Pod/')) continue;
      if (awaited.has(write) || isAfter(this.passed, write)) hidden.set(write.key, write);
    }
    return hidden;
  }

  /** A step has ended at that time, and these are still to be told. */
  noteShown(at: number, later: readonly Happening[]): void {
    this.podsShownUntil = Math.min(at, this.preparedSince(later));
  }

  /** A step tells how the users fare at that time, so no later picture may go back behind it. */
  showUsers(at: number): void {
    this.usersShownUntil = at;
  }

  /** When the kubelets began with the pods for which they make these calls. */
  private preparedSince(happenings: readonly Happening[]): number {
    const calls = happenings.filter((one) => one.what !== 'rules-written' && this.onNodes.has(one));
    const first = calls.reduce((least, { at }) => Math.min(least, at), Number.POSITIVE_INFINITY);
    return Math.max(this.podsShownUntil, first - PREPARES_MS);
  }

  /** What a picture leaves out before that time, as long as these have not been told. */
  heldBack(later: readonly Happening[], until: number): HeldBack[] {
    const writes = [...this.hiddenBefore(later).values()].map(
      ({ key, at, replaced }): HeldBack => ({
        of: 'write',
        key,
        shown: replaced === undefined ? null : briefObjectOf(replaced),
        from: at,
        until,
      }),
    );
    // A kubelet begins with an image or a container some time before its call arrives.
    const calls = later
      .toSorted((a, b) => a.at - b.at)
      .flatMap((one) => {
        const from = one.what === 'rules-written' ? one.at : 0;
        const effect = from < until ? this.onNodes.get(one)?.() : undefined;
        return effect === undefined ? [] : { ...effect, from, until };
      });
    return [...writes.filter(({ from }) => from < until), ...calls];
  }
}

const writesOf = (happenings: readonly Happening[]): Write[] => happenings.flatMap(({ write }) => write ?? []);
