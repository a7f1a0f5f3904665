import type { KubernetesObject } from '../model/api/object.ts';
import type { Frame, Mark, MessageView, UsersView } from '../model/cluster.ts';
import { hostOf } from '../model/machines/address.ts';
import type { Fact } from '../words/facts.ts';
import { ClusterQueries } from './cluster-queries.ts';
import { followGroupChange } from './inputs/acts/group-changes.ts';
import { Calls } from './inputs/calls/calls.ts';
import { type Crash, CrashRecovery } from './inputs/crash-recovery.ts';
import { EventLoop, type Position } from './inputs/event-loop.ts';
import { FaultScheduler } from './inputs/faults/fault-scheduler.ts';
import { Journal, type Past } from './inputs/journal.ts';
import { SharedWatches } from './inputs/shared-watches/groups.ts';
import type { InputState } from './inputs/state.ts';
import { isForBenchmark } from './inputs/users/request.ts';
import { RequestRunner } from './inputs/users/request-runner.ts';
import { takeLateAnswer } from './inputs/users/serving.ts';
import { newUsersState } from './inputs/users/state.ts';
import { talliesOf } from './inputs/users/tallies.ts';
import type { Kernel } from './kernel/kernel.ts';
import { type Moment, returnTo, takeMoment } from './kernel/moment.ts';
import { part, stopIfPartMissed } from './kernel/parts.ts';
import type { Message as KernelMessage, MessageOf } from './kernel/types.ts';
import { concernsAdministration } from './nodes/host.ts';
import { FrameBuilder, type Inspected } from './observe/frames.ts';
import { lightBody } from './observe/light-body.ts';
import { ranLinesIn } from './observe/ran-lines.ts';
import type { InstanceChange } from './os/node/administration.ts';
import { forgetNetworks } from './packets/machine-network.ts';
import type { Site } from './packets/site.ts';
import { resumeProbesOn } from './packets/steady-probes.ts';
import type { TypedRequest } from './packets/target.ts';
import type { FaultControls } from './programs/laptop/part.ts';
import { LAPTOP, type MachineLayout } from './setup/machines.ts';

declare module './os/node/administration.ts' {
  interface Administration {
    /** Does what a machine's operating system does beside its processes, such as watching their files. */
    delivered(site: Site, message: KernelMessage): void;
  }
}

/** The part of a frame that says what has happened since the one before. */
interface ClusterEvents extends Pick<Frame, 'happened' | 'captions' | 'marks' | 'failedMarks'> {
  readonly users: readonly Pick<UsersView, 'name' | 'seconds'>[];
}

interface Observer {
  readonly builder: FrameBuilder;
  readonly marks: Mark[];
  readonly failed: Mark[];
  report(builder: FrameBuilder, marks: readonly Mark[], failures: Pick<Frame, 'failedMarks'>): void;
}

/** Whether a command has failed; undefined while it is under way. */
export type HasFailed = (delivered: KernelMessage) => boolean | undefined;

/** A request that is not answered by then never will be: every client gives up before. */
const MAX_WAIT_MS = 120_000;

/** The middle layer of a cluster: it moves virtual time, and tells observers what has happened. */
export class ClusterClock extends ClusterQueries {
  readonly calls: Calls;
  readonly sharedWatches: SharedWatches;
  /** @internal */
  readonly journal: Journal;
  /** @internal */
  protected readonly faultScheduler: FaultScheduler;
  /** @internal */
  protected readonly loop: EventLoop;
  /** @internal */
  protected recovery: CrashRecovery | undefined;
  /** True during a replay after a crash, whose messages the observers have seen already. */
  private isReplaying = false;
  private readonly observers = new Set<Observer>();
  /** The commands that are under way. They concern only observers, and are no part of the cluster's state. */
  private readonly commands = new Map<Mark, HasFailed>();

  constructor(kernel: Kernel, _layout: MachineLayout, inputs: InputState, past?: Past) {
    super(kernel, inputs);
    const objectAt = (path: string): KubernetesObject | undefined => this.reader.objectAt(path);
    this.journal = new Journal(
      {
        kernel,
        inputs,
        store: () => this.store(),
        objectAt,
        terminal: (id) => this.terminal(id, Number.MAX_SAFE_INTEGER),
        linesOf: (terminal) => ranLinesIn(kernel, terminal),
      },
      past,
    );
    this.calls = new Calls(
      kernel,
      (mark) => this.mark(mark),
      (input) => this.recovery?.take(input) ?? input(),
      (message) => this.reader.view(message),
      () => this.journal.beforeAct(),
    );
    this.faultScheduler = new FaultScheduler(kernel, inputs, {
      mark: (mark) => this.mark(mark),
      tell: (fact, messageId) => this.tell(fact, messageId),
    });
    this.loop = new EventLoop(kernel, this.faultScheduler, () => this.store());
    this.bringUsers();
    this.sharedWatches = new SharedWatches(kernel);
    kernel.listener = this.sharedWatches;
    kernel.tap = (message) => this.delivered(message);
    kernel.log.lighten = lightBody;
  }

  advance(ms: number): void {
    this.advanceTo(this.now + ms);
  }

  /** When a planned fault starts, a fault ends or chaos strikes next. */
  get nextFaultAt(): number | undefined {
    return this.faultScheduler.next()?.at;
  }

  /**
   * Moves time to the target, or until `stop` returns true after a message or a scheduled event. Returns whether it
   * reached the target.
   */
  advanceTo(target: number, stop?: (message: KernelMessage) => boolean): boolean {
    const arrived = (this.recovery ?? this.loop).advanceTo(target, stop);
    this.publish();
    return arrived;
  }

  /**
   * Advances to a position of the same run, so that a replayed act finds the cluster exactly as it was the first time.
   */
  advanceToPosition({ at, after }: Position): void {
    const { kernel } = this;
    if (kernel.delivered < after) this.advanceTo(at, () => kernel.delivered >= after);
    (at > this.now && this.recovery ? this.recovery : this.loop).arrive(at);
  }

  /** Delivers exactly one message and says which. */
  step(): MessageView | undefined {
    const message = this.loop.deliverNext();
    this.publish();
    return message && this.reader.view(message);
  }

  runUntil(predicate: (cluster: this) => boolean, maxMs: number): boolean {
    const done = this.loop.until(() => predicate(this), maxMs);
    this.publish();
    return done;
  }

  settle(maxMs = 3_600_000): boolean {
    return this.runUntil(() => this.settled, maxMs);
  }

  /** @internal */
  protected waitFor<T>(take: () => T | undefined, requests = 1): T | undefined {
    const result = this.loop.waitFor(take, requests * MAX_WAIT_MS);
    this.publish();
    return result;
  }

  /**
   * From now on, a component that throws is restarted, and `tell` is called. By default the error is thrown, which is
   * what tests want.
   */
  outlive(tell: (crash: Crash) => void = () => {}): this {
    const { kernel, loop } = this;
    const replay = (from: Moment, again: () => void): void => this.replay(from, again);
    this.recovery = new CrashRecovery({ kernel, loop, moment: () => this.moment(), replay }, tell);
    return this;
  }

  /** This moment, in memory: far cheaper than a snapshot, and `continueFrom` goes on from it. */
  moment(): Moment {
    const moment = { ...takeMoment(this.kernel, this.inputs), past: this.journal.past };
    this.recovery?.keep(moment);
    return moment;
  }

  private replay(from: Moment, again: () => void): void {
    const nothing = Object.fromEntries(Object.keys(this.inputs).map((name) => [name, undefined]));
    Object.assign(this.inputs, nothing, returnTo(this.kernel, from));
    forgetNetworks(this.kernel);
    this.bringUsers();
    this.isReplaying = true;
    again();
    this.isReplaying = false;
  }

  private bringUsers(): void {
    const { users } = this.inputs;
    this.loop.requestRunner = users && new RequestRunner(users, this.site);
  }

  /** @internal */
  protected requestRunner(): RequestRunner {
    this.inputs.users ??= newUsersState();
    this.loop.requestRunner ??= new RequestRunner(this.inputs.users, this.site);
    return this.loop.requestRunner;
  }

  observe(listener: (frame: Frame) => void, inspected?: Inspected): () => void {
    const users = (since: number): Frame['users'] => (this.inputs.users === undefined ? undefined : this.users(since));
    return this.addObserver(inspected, (builder, marks, failures) =>
      listener(Object.assign(builder.take(marks, this.inputs.faults, this.inputs.planned, users), failures)),
    );
  }

  /** Reports what happens, but not the state of the cluster, and so costs far less than `observe`. */
  observeEvents(listener: (events: ClusterEvents) => void): () => void {
    return this.addObserver(
      () => [],
      (builder, marks, failures) => {
        const state = this.inputs.users;
        const users = state?.users.map((one) => ({ name: one.name, seconds: talliesOf(one, state).seconds })) ?? [];
        listener({ ...builder.takeEvents(), marks, ...failures, users });
      },
    );
  }

  private addObserver(inspected: Inspected | undefined, report: Observer['report']): () => void {
    const observer = {
      builder: new FrameBuilder(this.kernel, () => this.store(), inspected),
      report,
      marks: [],
      failed: [],
    };
    this.observers.add(observer);
    return () => this.observers.delete(observer);
  }

  /** Gives every observer a frame with what changed since its last. */
  publish(): void {
    this.calls.timePassed();
    for (const { builder, marks, failed, report } of this.observers)
      report(builder, marks.splice(0), failed.length > 0 ? { failedMarks: failed.splice(0) } : {});
  }

  private delivered(message: KernelMessage): void {
    const { body } = message;
    const { type } = body;
    this.sharedWatches.delivered(message);
    followGroupChange(this.kernel, message);
    if (isForBenchmark(message)) this.requestRunner().takeResponse(message.body);
    if (type === 'connect' && !this.calls.leaves(message)) this.requestRunner().take(message as MessageOf<'connect'>);
    if (type === 'lateAnswer') takeLateAnswer(this.requestRunner(), body);
    if (type === 'machineRequest') this.answerMachineRequest(message, body.host ?? hostOf(message.to));
    if (type === 'machineNews' && body.replaced) this.forgetMachines(body.replaced);
    else if (type === 'machineNews' && body.instance) this.followCloud(body.instance);
    else if (concernsAdministration(this.kernel, message)) part('administration').delivered(this.site, message);
    if (this.kernel.visited.size > 0) {
      for (const node of this.kernel.visited) resumeProbesOn(this.kernel, node);
      this.kernel.visited.clear();
    }
    stopIfPartMissed();
    if (this.isReplaying) return;
    if (this.observers.size > 0) for (const { builder } of this.observers) builder.delivered(message);
    this.calls.delivered(message);
    if (type === 'apiRequest' || type === 'apiResponse') this.journal.delivered(message);
    if (this.commands.size > 0 && hostOf(message.to) === LAPTOP) this.endCommands(message);
  }

  private answerMachineRequest(message: KernelMessage, host: string): void {
    // A script can change a node or etcd long after the act that started it.
    this.kernel.heartbeats?.interrupt();
    this.kernel.visited.add(host);
    const send = (request: TypedRequest): void => this.requestRunner().sendFromTerminal(request, message);
    part('terminal').answerMachineRequest(this.site, message, send, this.faultControls(message), this.kubectl().laptop);
  }

  /** A fault that a command starts or ends is a consequence of that command. */
  private faultControls({ id: cause }: KernelMessage): FaultControls {
    return {
      active: () => this.inputs.faults,
      start: (fault) => this.faultScheduler.start(fault, cause),
      heal: (id) => this.faultScheduler.heal(id, cause),
    };
  }

  private endCommands(delivered: KernelMessage): void {
    for (const [mark, hasFailed] of this.commands) {
      const isFailure = hasFailed(delivered);
      if (isFailure !== undefined) this.commands.delete(mark);
      if (isFailure) for (const { failed } of this.observers) failed.push({ ...mark, failedAt: this.now });
    }
  }

  private followCloud(change: InstanceChange): void {
    part('optional-components').followCloud(this.site, change);
    if (change.launched === undefined) this.faultScheduler.forgetMachine(change.name);
  }

  /** Faults, users and deferred Events end with the machines that they were about. */
  private forgetMachines(replaced: 'work' | 'nothing'): void {
    Object.assign(this.inputs, { faults: [], planned: [], chaos: [] });
    delete this.inputs.users;
    this.journal.forget();
    const { backlog } = this.kernel;
    for (const subject of backlog?.subjects() ?? []) backlog?.remove(subject);
    this.bringUsers();
    if (replaced === 'work') this.inputs.workRemoved = this.workRemoved + 1;
  }

  /** Adds a caption for something that a user did to the machines, for which there is no message. */
  private tell(fact: Fact, messageId: number): void {
    if (this.isReplaying) return;
    const caption = { at: this.now, messageId, component: 'machine', fact, objects: [] };
    for (const { builder } of this.observers) builder.say(caption);
  }

  /** @internal */
  protected mark(mark: Mark, hasFailed?: HasFailed): void {
    if (this.isReplaying) return;
    if (hasFailed) this.commands.set(mark, hasFailed);
    for (const { marks } of this.observers) marks.push(mark);
  }
}
