/** The engine's interface to the worker: no DOM, no timers, no promises. Programs in Node use index.ts. */

import { type MachineCommand, Refusal } from '../model/act.ts';
import type { KubernetesObject } from '../model/api/object.ts';
import type { RestRequest, RestResponse } from '../model/api/rest.ts';
import type { SavedChoices } from '../model/choices.ts';
import type {
  ActiveFault,
  ApplyResult,
  Cause,
  ClusterOptions,
  Consequences,
  EtcdCommand,
  Fault,
  FollowedRequest,
  Frame,
  Mark,
  MessageView,
  NodeRules,
  ObjectRef,
  RequestLike,
  RuleCounts,
  Status,
  Tally,
  TerminalSize,
  TerminalView,
  Trace,
  UsersSpec,
  UsersView,
} from '../model/cluster.ts';
import type { NodeDetails, PodDetails, PortTree } from '../model/node-details.ts';
import { isLarge } from '../model/sizes.ts';
import type { SchedulingDecision } from '../model/views/scheduler.ts';
import type { Fact } from '../words/facts.ts';
import type { Call, WatchEvent } from './api/client/messages.ts';
import { lineOf } from './api/line-of.ts';
import { readManifests, withRemarks } from './api/manifests.ts';
import { badRequest } from './api/status.ts';
import type { YamlDocument } from './api/yaml.ts';
import { holdsAtLeast } from './components/apiserver/capacity.ts';
import type { ApiServerProcess } from './components/apiserver/state.ts';
import type { Store } from './components/etcd/state.ts';
import { switchOn, takeShortcuts } from './components/kubeadm/bootstrap.ts';
import type { Outcome as Applied, KubectlState, RawOutcome } from './components/kubectl/state.ts';
import type { ActTarget } from './inputs/acts/act-target.ts';
import { deletionOf } from './inputs/acts/acts.ts';
import { followGroupChange, submitGroupChange, takeGroupAnswer } from './inputs/acts/group-changes.ts';
import { callOf, responseOf } from './inputs/acts/rest.ts';
import { Calls } from './inputs/calls/calls.ts';
import { type Crash, CrashRecovery } from './inputs/crash-recovery.ts';
import { EventLoop, type Position } from './inputs/event-loop.ts';
import { FaultScheduler } from './inputs/faults/fault-scheduler.ts';
import { LAPTOP, type MachineLayout } from './inputs/setup/machines.ts';
import { type ClusterParts, type InputState, momentParts, newParts } from './inputs/setup/parts.ts';
import { SharedWatches } from './inputs/shared-watches/groups.ts';
import type { Kernel } from './kernel/kernel.ts';
import { type Moment, returnTo, takeMoment } from './kernel/moment.ts';
import { type PackedSnapshot, pack } from './kernel/pack.ts';
import { digestOf, takeSnapshot } from './kernel/snapshot.ts';
import { type BaseBody, hasType, type Message as KernelMessage } from './kernel/types.ts';
import { ClusterReader } from './observe/cluster-reader.ts';
import { FrameBuilder, type Inspected } from './observe/frames.ts';
import { nodeDetails, serviceRules } from './observe/inside/node.ts';
import { podDetails } from './observe/inside/pod.ts';
import { lightBody } from './observe/light-body.ts';
import { administration } from './programs/laptop/administration.ts';
import { type FilePlace, hasLaptop, laptopPart } from './programs/laptop/part.ts';
import { isAtWork, viewTerminal } from './programs/laptop/screen.ts';
import { networkOf } from './traffic/packets/machine-network.ts';
import { viewRules } from './traffic/packets/rules-view.ts';
import type { Site } from './traffic/packets/site.ts';
import { factOfUsers, type UsersAct } from './traffic/users/acts.ts';
import { beginUsers, endUsers } from './traffic/users/begin.ts';
import { sumOf } from './traffic/users/counting.ts';
import { followRequest } from './traffic/users/following.ts';
import { RequestRunner } from './traffic/users/request-runner.ts';
import { isAskingAt } from './traffic/users/scripts.ts';
import { newUsersState } from './traffic/users/state.ts';
import { checkUsers, targetOf } from './traffic/users/target.ts';
import { viewUsers } from './traffic/users/viewing.ts';

export type { Act, Outcome } from '../model/act.ts';
export type { RestRequest, RestResponse } from '../model/api/rest.ts';
export type * from '../model/cluster.ts';
export type { SchedulingDecision } from '../model/views/scheduler.ts';
export type { WatchEvent } from './api/client/messages.ts';
export { outlineOf } from './api/manifests.ts';
export { lineOfField } from './api/yaml.ts';
export type { OutcomePoll } from './inputs/acts/act-target.ts';
export { perform } from './inputs/acts/acts.ts';
export { GroupError } from './inputs/acts/group-changes.ts';
export { unanswered } from './inputs/calls/calls.ts';
export { isLastPiece, type Piece } from './inputs/calls/pieces.ts';
export { ReadOnlyCall } from './inputs/calls/read-only-call.ts';
export type { Crash } from './inputs/crash-recovery.ts';
export type { Position } from './inputs/event-loop.ts';
export { FAULT_KINDS, FaultError } from './inputs/faults/catalogue.ts';
export { randomFault } from './inputs/faults/chaos.ts';
export { OptionsError } from './inputs/setup/options.ts';
export { type Choice, choicesUpTo } from './kernel/choices.ts';
export type { Moment } from './kernel/moment.ts';
export type { PackedSnapshot as Snapshot } from './kernel/pack.ts';
export { hash32, mix } from './kernel/random.ts';
export { nearestTick } from './kernel/time.ts';
export { controllerLoop } from './observe/controller-loop.ts';
export { requestPath } from './observe/request-path.ts';
export { Lookahead } from './observe/story/lookahead.ts';

/** A message as programs see it. The types of the bodies are not part of the package's interface. */
export type Message<B extends BaseBody = BaseBody> = KernelMessage<B>;

/** What came of a request of `testRequests`. */
export interface TestedRequest {
  /** Whether a process has accepted the connection. */
  readonly isOpen: boolean;
  readonly status: number | null;
  readonly body?: string;
  readonly lookUp?: { readonly records: readonly string[] };
}

declare module './programs/laptop/administration.ts' {
  interface Administration {
    /** Does what a machine's operating system does beside its processes, such as watching their files. */
    delivered(site: Site, message: KernelMessage): void;
    /** Throws a `Refusal`. Gives the machine's name, and the id of the message that its consequences follow from. */
    changeMachines(site: Site, command: MachineCommand): { name: string; messageId: number };
  }
}

const KUBECTL = `kubectl@${LAPTOP}`;
const USERS = 'users@outside';
/** A request that is not answered by then never will be: every client gives up before. */
const MAX_WAIT_MS = 120_000;

/** At about 20 kB for each pod, this leaves a tab enough memory for the run's past. */
const PAGE_OBJECT_LIMIT = 10_000;

/** A large cluster has room for its 20,000 pods, their replacements and the objects of its nodes. */
const LARGE_OBJECT_LIMIT = 40_000;

/** A cluster for a page. With `choices` it generates the names and addresses that a saved run had. */
export const createCluster = (options: ClusterOptions = {}, choices?: SavedChoices): SimulatedCluster =>
  forPage(newParts(options, choices));

/**
 * The same, a little at a time. Each call of the result boots on until `stop` says true, and returns how far that has
 * come, from 0 to 1, or the cluster.
 */
export function bootCluster(
  options: ClusterOptions,
  choices?: SavedChoices,
): (stop: () => boolean) => number | SimulatedCluster {
  const parts = newParts(options, choices, switchOn);
  const [kernel] = parts;
  const start = kernel.now;
  return (stop) => (start === 0 || kernel.advanceTo(0, stop) ? forPage(parts) : 1 - kernel.now / start);
}

function forPage(parts: ClusterParts): SimulatedCluster {
  const cluster = new SimulatedCluster(...parts);
  if (cluster.options.shortcuts) takeShortcuts(cluster.kernel);
  cluster.kernel.objectLimit = isLarge(cluster.options) ? LARGE_OBJECT_LIMIT : PAGE_OBJECT_LIMIT;
  return cluster;
}

export const continueFrom = (moment: Moment): SimulatedCluster => new SimulatedCluster(...momentParts(moment));

/** A cluster: it takes acts, moves virtual time and answers queries. It reports facts, not sentences. */
export class SimulatedCluster implements ActTarget {
  readonly kernel: Kernel;
  readonly calls: Calls;
  readonly sharedWatches: SharedWatches;
  private readonly inputs: InputState;
  private readonly reader: ClusterReader;
  private readonly faultScheduler: FaultScheduler;
  private readonly loop: EventLoop;
  private recovery: CrashRecovery | undefined;
  /** True during a replay after a crash, whose messages the observers have seen already. */
  private isReplaying = false;
  private readonly site: Site;
  private readonly observers = new Set<{ builder: FrameBuilder; listener: (frame: Frame) => void; marks: Mark[] }>();

  constructor(kernel: Kernel, _layout: MachineLayout, inputs: InputState) {
    this.kernel = kernel;
    this.inputs = inputs;
    this.calls = new Calls(kernel, (mark) => this.mark(mark));
    this.reader = new ClusterReader(kernel);
    this.faultScheduler = new FaultScheduler(kernel, inputs, {
      mark: (mark) => this.mark(mark),
      tell: (fact, messageId) => this.tell(fact, messageId),
    });
    this.loop = new EventLoop(kernel, this.faultScheduler, this.reader);
    this.site = {
      kernel,
      get: (kind, namespace, name) => this.reader.get(kind, namespace, name),
      list: (kind, namespace) => this.reader.list(kind, namespace),
    };
    this.bringUsers();
    this.sharedWatches = new SharedWatches(kernel);
    kernel.listener = this.sharedWatches;
    kernel.tap = (message) => this.delivered(message);
    kernel.log.lighten = lightBody;
  }

  get now(): number {
    return this.kernel.now;
  }

  get options(): ClusterOptions {
    return this.inputs.options;
  }

  /** How often kind or minikube has removed a cluster that had somebody's work in it. */
  get workRemoved(): number {
    return this.inputs.workRemoved ?? 0;
  }

  get faults(): readonly ActiveFault[] {
    return this.inputs.faults;
  }

  /** Whether the API server refuses new pods because the cluster has reached `kernel.objectLimit`. */
  get isFull(): boolean {
    const { objectLimit, processes } = this.kernel;
    if (objectLimit === undefined || (this.store()?.keys.size ?? 0) < objectLimit) return false;
    return [...processes.values()].some(
      ({ component, state }) =>
        component === 'apiserver' && holdsAtLeast((state as ApiServerProcess).server, objectLimit),
    );
  }

  get settled(): boolean {
    return this.kernel.pending === 0;
  }

  // --- acts ------------------------------------------------------------------------------------------------------

  apply(manifests: string | object | readonly object[], { namespace = 'default' } = {}): ApplyResult[] {
    const read = this.parse(manifests);
    if ('error' in read) return withRemarks(read, []);
    const id = this.submitApply(read.objects, namespace);
    const results = this.waitFor(() => this.applied(id), read.objects.length);
    return withRemarks(read, results ?? [{ verb: 'failed', status: badRequest('kubectl gave up waiting') }]);
  }

  /** Reads manifests without applying them: the objects, or what is wrong and on which line. */
  parse(manifests: string | object | readonly object[]): ReturnType<typeof readManifests> {
    if (typeof manifests === 'string') return readManifests(manifests);
    const objects = Array.isArray(manifests) ? manifests : [manifests];
    return { objects: objects as KubernetesObject[], sources: [] };
  }

  /** Hands objects to kubectl without waiting; ask `applied` for the results. `line` is the command that does the same. */
  submitApply(objects: readonly KubernetesObject[], namespace: string, line?: string): number {
    const id = this.inputs.nextCommand++;
    const names = objects.map((object) => `${object.kind?.toLowerCase()}/${object.metadata?.name}`);
    const text =
      line ?? `kubectl apply ${names.slice(0, 3).join(' ')}${names.length > 3 ? ` and ${names.length - 3} more` : ''}`;
    const message = this.kernel.submit(KUBECTL, { type: 'apply', id, objects, namespace, text });
    this.mark({ at: this.now, kind: 'act', fact: { say: 'command', command: text }, messageId: message.id });
    return id;
  }

  /** The results of an apply, which can be taken once; undefined while it is under way. */
  applied(id: number): ApplyResult[] | undefined {
    const outcomes = this.kubectl().applied.delete(String(id)) as readonly Applied[] | undefined;
    return outcomes?.map((outcome) => ({ ...outcome, status: outcome.status as Status | undefined }));
  }

  /** The line of the text that a result is about. */
  lineOf(result: ApplyResult, source: YamlDocument | undefined): number {
    return lineOf(result, source);
  }

  /** Hands one REST call to kubectl without waiting; ask `answered` for the answer. */
  submitRequest(call: Call, command?: string): number {
    const id = this.inputs.nextCommand++;
    const text = command ?? `${call.method} ${call.path}`;
    const { id: messageId } = this.kernel.submit(KUBECTL, { type: 'raw', id, call, text });
    if (command !== undefined) this.mark({ at: this.now, kind: 'act', fact: { say: 'command', command }, messageId });
    return id;
  }

  /** Types into a terminal, and opens it if necessary. Read the output with `terminal`. */
  submitTyped(terminal: string, text: string, size?: TerminalSize): void {
    if (!hasLaptop()) throw new Refusal('the terminal has not been loaded');
    const isCommand = this.terminal(terminal).waitsFor === 'command';
    const { id } = this.kernel.submit(KUBECTL, { type: 'typed', terminal, text, ...(size && { size }) });
    const [command = ''] = text.trim().split('\n');
    if (isCommand && command !== '')
      this.mark({ at: this.now, kind: 'act', fact: { say: 'command', command }, messageId: id });
  }

  /** Leaves the editor that is open at a terminal; without text nothing is saved. */
  submitEdited(terminal: string, text?: string): void {
    if (this.terminal(terminal).editor === undefined) throw new Refusal(`no editor is open at terminal ${terminal}`);
    this.kernel.submit(KUBECTL, { type: 'edited', terminal, ...(text !== undefined && { text }) });
  }

  /** Brings what a command has asked of an address outside the model. */
  submitDownload(terminal: string, status: number, text: string): void {
    if (this.terminal(terminal).download === undefined) throw new Refusal(`terminal ${terminal} waits for no download`);
    this.kernel.submit(KUBECTL, { type: 'downloaded', terminal, status, text });
  }

  /** Copies files into the laptop's home directory, by their paths from there. */
  submitFiles(terminal: string, files: Readonly<Record<string, string>>): void {
    if (!hasLaptop()) throw new Refusal('the terminal has not been loaded');
    this.kernel.submit(KUBECTL, { type: 'typed', terminal, text: '', files });
  }

  /** What the last word of a line may become at a terminal. */
  completions(terminal: string, line: string): readonly string[] {
    if (!hasLaptop()) return [];
    const part = laptopPart();
    return part.complete(this.kubectl().laptop ?? part.create(), terminal, line, this.site);
  }

  /** A terminal, with its output from the character at `since` on. */
  terminal(id: string, since = 0): TerminalView {
    return viewTerminal(this.kubectl().laptop, id, since);
  }

  /** The text of a file on a node, or in one of its containers. It needs the terminal to be loaded. */
  nodeFile(path: string, place: FilePlace): string | undefined {
    return laptopPart().nodeFile(this.site, this.kubectl().laptop, path, place);
  }

  /** The last command lines of a terminal, oldest first. */
  commandHistory(terminal: string): readonly string[] {
    return this.kubectl().laptop?.terminals.get(terminal)?.history ?? [];
  }

  /** The text of a file on the laptop, by its absolute path or its name in the home directory. */
  laptopFile(path: string): string | undefined {
    return this.kubectl().laptop?.files.get(path.startsWith('/') ? path : `/home/user/${path}`)?.text;
  }

  answered(id: number): RawOutcome | undefined {
    return this.kubectl().answered.delete(String(id));
  }

  /** Changes etcd's membership without waiting; poll `groupChanged`. Throws a `GroupError` for an invalid command. */
  submitGroupChange(command: EtcdCommand): number {
    const id = this.inputs.nextCommand;
    const { text, messageId } = submitGroupChange(this.kernel, id, command);
    this.inputs.nextCommand++;
    this.mark({ at: this.now, kind: 'act', fact: { say: 'command', command: text }, messageId });
    return id;
  }

  /** etcd's answer, which can be taken once: empty on success, undefined while the change is under way. */
  groupChanged(id: number): string | undefined {
    return takeGroupAnswer(this.kernel, id);
  }

  /** Adds or removes a machine. Throws a `Refusal` that says why it cannot. */
  changeMachines(command: MachineCommand): void {
    if (!administration.changeMachines)
      throw new Refusal('the code that adds and removes machines has not been loaded');
    const { name, messageId } = administration.changeMachines(this.site, command);
    this.mark({
      at: this.now,
      kind: 'act',
      fact: { say: 'machine-changed', machine: name, how: command.do },
      messageId,
    });
    if (command.do === 'remove' && this.get('Node', null, name))
      this.submitRequest(deletionOf(`/api/v1/nodes/${name}`, {}));
  }

  request(request: RestRequest): RestResponse {
    const call = callOf(request);
    if ('kind' in call) return responseOf({ status: call.code as number, body: call });
    const id = this.submitRequest(call);
    return responseOf(this.waitFor(() => this.answered(id)));
  }

  /** Sends a request without moving time; the answer comes while time moves. */
  submit(request: RestRequest, onAnswer: (response: RestResponse) => void): void {
    this.calls.open(request, (piece) => piece.is === 'answer' && onAnswer(piece.response));
  }

  /** Opens a watch without moving time. Events arrive as time moves. Returns a function that stops the watch. */
  watch(request: RestRequest, onEvent: (event: WatchEvent) => void, onEnd?: () => void): () => void {
    return this.calls.watch(request, onEvent, onEnd);
  }

  delete(ref: ObjectRef, options: object = {}): Status | object {
    const path = this.pathOf(ref);
    if (path === undefined) return badRequest(`there is no kind named ${ref.kind}`);
    return this.request(deletionOf(path, options)).body as object;
  }

  inject(fault: Fault): string {
    return this.startFault(fault).id;
  }

  /** Starts a fault, now or after `inMs`. Throws a `FaultError` that says what is wrong with it; nothing has happened then. */
  startFault(fault: Fault): ActiveFault {
    return this.faultScheduler.start(fault);
  }

  /** Faults that wait for their time. */
  get planned(): readonly ActiveFault[] {
    return this.inputs.planned;
  }

  /**
   * Heals one fault, or all. Healing a chaos fault also heals the faults that it started. Throws a `FaultError` for an
   * id that is not active.
   */
  heal(id?: string): void {
    this.faultScheduler.heal(id);
  }

  /** Starts users that send requests to an app. Throws a `Refusal` if the specification is invalid. */
  ask(users: UsersSpec): void {
    checkUsers(users, this.kernel);
    this.actOfUsers({ type: 'usersAsk', users }, () => beginUsers(this.requestRunner().usersState, users, this.now));
  }

  /** Sends one request for each of the users, and waits for what comes of them. Call it on a `fork`. */
  testRequests(users: readonly UsersSpec[], patienceMs: number): TestedRequest[] {
    const ends = users.map((spec) => {
      const target = targetOf(spec, this.site);
      return 'because' in target ? undefined : this.requestRunner().test(target, patienceMs);
    });
    this.loop.until(() => ends.every((end) => !end || end()), patienceMs + 1);
    return ends.map((end) => end?.() ?? { isOpen: false, status: null });
  }

  private requestRunner(): RequestRunner {
    this.inputs.users ??= newUsersState();
    this.loop.requestRunner ??= new RequestRunner(this.inputs.users, this.site);
    return this.loop.requestRunner;
  }

  /** Stops the users of that name, or all users. Requests that were already sent still complete. */
  stopAsking(name?: string): void {
    const body = { type: 'usersStop', ...(name !== undefined && { name }) } as const;
    this.actOfUsers(body, () => endUsers(this.inputs.users ?? newUsersState(), name));
  }

  private actOfUsers(act: UsersAct, run: () => void): void {
    const { id: messageId } = this.kernel.act(USERS, act, run);
    this.mark({ at: this.now, kind: 'act', fact: factOfUsers(act), messageId });
  }

  /** Whether users send requests just now. */
  get isAsked(): boolean {
    return this.inputs.users?.users.some((users) => isAskingAt(users, this.now)) ?? false;
  }

  /** Whether a command runs in a terminal, or has just been typed. */
  get isTypedIn(): boolean {
    const last = this.kernel.log.acts.at(-1);
    if (last?.body.type === 'typed' && last.dueAt >= this.now) return true;
    const { laptop } = this.kubectl();
    return laptop !== undefined && isAtWork(laptop);
  }

  /** The users' counts and their requests in flight, including requests that have ended since `since`. */
  users(since = this.now): UsersView[] {
    return this.inputs.users === undefined ? [] : viewUsers(this.inputs.users, this.site, since);
  }

  /** What has become of the requests of all users together. */
  usersTotal(): Tally {
    return sumOf(this.inputs.users?.users.map(({ total }) => total) ?? []);
  }

  /**
   * A request with its whole path and the rules that it matched: the latest to have ended, or one of the latest
   * thousand by id.
   */
  follow(id?: number | RequestLike): FollowedRequest | undefined {
    return this.inputs.users && followRequest(this.inputs.users, this.site, this.faults, id);
  }

  // --- time ------------------------------------------------------------------------------------------------------

  advance(ms: number): void {
    this.advanceTo(this.now + ms);
  }

  /** When a planned fault starts, a fault ends or chaos strikes next. */
  get nextDeedAt(): number | undefined {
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
   * From now on, a component that throws is restarted, and `tell` is called. By default the error is thrown, which is
   * what tests want.
   */
  outlive(tell: (crash: Crash) => void = () => {}): this {
    const { kernel, loop } = this;
    const replay = (from: Moment, again: () => void): void => this.replay(from, again);
    this.recovery = new CrashRecovery({ kernel, loop, moment: () => this.moment(), replay }, tell);
    return this;
  }

  private replay(from: Moment, again: () => void): void {
    const nothing = Object.fromEntries(Object.keys(this.inputs).map((name) => [name, undefined]));
    Object.assign(this.inputs, nothing, returnTo(this.kernel, from));
    this.bringUsers();
    this.isReplaying = true;
    again();
    this.isReplaying = false;
  }

  private bringUsers(): void {
    const { users } = this.inputs;
    this.loop.requestRunner = users && new RequestRunner(users, this.site);
  }

  /** The current position in the run: the time, and how many messages have been delivered. */
  get position(): Position {
    return { at: this.now, after: this.kernel.delivered };
  }

  /**
   * Advances to a position of the same run, so that a replayed act finds the cluster exactly as it was the first time.
   */
  advanceToPosition({ at, after }: Position): void {
    const { kernel } = this;
    if (kernel.delivered < after) this.advanceTo(at, () => kernel.delivered >= after);
    this.loop.arrive(at);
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

  private waitFor<T>(take: () => T | undefined, requests = 1): T | undefined {
    const result = this.loop.waitFor(take, requests * MAX_WAIT_MS);
    this.publish();
    return result;
  }

  // --- reading ---------------------------------------------------------------------------------------------------

  get(kind: string, namespace: string | null, name: string): KubernetesObject | undefined {
    return this.reader.get(kind, namespace, name);
  }

  list(kind: string, namespace?: string): KubernetesObject[] {
    return this.reader.list(kind, namespace);
  }

  /** etcd's data: of the member that has applied most, on its disk if it does not run. */
  store(): Store | undefined {
    return this.reader.store();
  }

  schedulingDecision(namespace: string, pod: string): SchedulingDecision | undefined {
    return this.reader.schedulingDecision(namespace, pod);
  }

  /** The node's packet filter as `iptables-save` prints it; throws a `FaultError` for a machine that does not exist. */
  iptablesSave(node: string): string {
    return this.reader.iptablesSave(node);
  }

  /** The node's rules by Service and as text, in kube-proxy's mode; undefined for a machine that does not exist. */
  rules(node: string): NodeRules | undefined {
    return this.kernel.machines.has(node) ? viewRules(this.kernel, node) : undefined;
  }

  /** A node's routes, veth pairs and images; undefined while it has no power. */
  nodeDetails(node: string): NodeDetails | undefined {
    return nodeDetails(this.kernel, node);
  }

  /** A node's rules for a Service (`namespace/name`), with what their last change replaced. */
  serviceRules(node: string, service: string): PortTree[] {
    return serviceRules(this.kernel, node, service);
  }

  /** What a node knows of a pod (`namespace/name`); without a node, how a pod that is gone has ended. */
  podDetails(pod: string, node?: string): PodDetails | undefined {
    return podDetails(this.kernel, pod, node);
  }

  ruleCounts(node: string): RuleCounts {
    const counters = this.kernel.machines.has(node) ? networkOf(this.kernel, node).state?.counters : undefined;
    return Object.fromEntries(counters?.entries() ?? []);
  }

  /** Events about an object, oldest first. */
  eventsOf(ref: ObjectRef): KubernetesObject[] {
    return this.reader.eventsOf(ref);
  }

  /** What a container has written so far, as its node's log file has it; empty when there is none. */
  logs(namespace: string, pod: string, container?: string): string {
    return this.reader.logs(namespace, pod, container);
  }

  /** What the model has taken for granted about a container, because it cannot run it: a sentence each. */
  assumptions(namespace: string, pod: string, container?: string): readonly string[] {
    return this.reader.assumptions(namespace, pod, container);
  }

  /** REST path of an object; undefined for a kind that is not served. */
  pathOf(ref: ObjectRef): string | undefined {
    return this.reader.pathOf(ref);
  }

  /** The complete chain of causes of a message, or of the last write of an object: nearest first. */
  why(target: ObjectRef | number): Cause[] {
    return this.reader.why(target);
  }

  /** What a message, an act or the writes of an object caused, oldest first. */
  effects(target: ObjectRef | number): Consequences {
    return this.reader.effects(target);
  }

  /** A trace of everything that followed from the root cause of the target; undefined when the log no longer has it. */
  trace(target: ObjectRef | number): Trace | undefined {
    return this.reader.trace(target);
  }

  /** A message that is in flight or still in the log. */
  message(id: number): ReturnType<ClusterReader['message']> {
    return this.reader.message(id);
  }

  private kubectl(): KubectlState {
    return this.kernel.state<KubectlState>(KUBECTL) as KubectlState;
  }

  snapshot(): PackedSnapshot {
    return pack(takeSnapshot(this.kernel, this.inputs, { withDisks: true }));
  }

  /** This moment, in memory: far cheaper than a snapshot, and `continueFrom` goes on from it. */
  moment(): Moment {
    const moment = takeMoment(this.kernel, this.inputs);
    this.recovery?.keep(moment);
    return moment;
  }

  /** An independent copy of the cluster. */
  fork(): SimulatedCluster {
    const copy = continueFrom(this.moment());
    return this.recovery === undefined ? copy : copy.outlive();
  }

  /** Equal for equal clusters. It includes each fault's English sentence, because the digests of released runs do. */
  digest(sentenceOf: (fault: Fault) => string): string {
    const told = (active: ActiveFault) => {
      const { id, fault, ...rest } = active;
      return { id, fault, sentence: sentenceOf(fault), ...rest };
    };
    const { faults, planned } = this.inputs;
    return digestOf(
      takeSnapshot(this.kernel, { ...this.inputs, faults: faults.map(told), planned: planned.map(told) }),
    );
  }

  // --- observing -------------------------------------------------------------------------------------------------

  observe(listener: (frame: Frame) => void, inspected?: Inspected): () => void {
    const observer = { builder: new FrameBuilder(this.kernel, () => this.store(), inspected), listener, marks: [] };
    this.observers.add(observer);
    return () => this.observers.delete(observer);
  }

  private delivered(message: KernelMessage): void {
    this.sharedWatches.delivered(message);
    followGroupChange(this.kernel, message);
    if (hasType(message, 'connect')) this.requestRunner().take(message);
    if (message.body.type === 'machineRequest' && hasLaptop())
      laptopPart().answerMachineRequest(this.site, message, this.kubectl().laptop);
    if (hasType(message, 'machineNews') && message.body.replaced) this.forgetMachines(message.body.replaced);
    else administration.delivered?.(this.site, message);
    if (this.isReplaying) return;
    for (const { builder } of this.observers) builder.delivered(message);
    this.calls.delivered(message);
  }

  /** Faults and users end with the machines that they were about. */
  private forgetMachines(replaced: 'work' | 'nothing'): void {
    Object.assign(this.inputs, { faults: [], planned: [], chaos: [] });
    delete this.inputs.users;
    this.bringUsers();
    if (replaced === 'work') this.inputs.workRemoved = this.workRemoved + 1;
  }

  /** Adds a caption for something that a user did to the machines, for which there is no message. */
  private tell(fact: Fact, messageId: number): void {
    if (this.isReplaying) return;
    const caption = { at: this.now, messageId, component: 'machine', fact, objects: [] };
    for (const { builder } of this.observers) builder.say(caption);
  }

  private mark(mark: Mark): void {
    if (this.isReplaying) return;
    for (const { marks } of this.observers) marks.push(mark);
  }

  /** Gives every observer a frame with what changed since its last. */
  publish(): void {
    this.calls.timePassed();
    for (const observer of this.observers) {
      const { faults, planned } = this.inputs;
      const users = (since: number) => (this.inputs.users === undefined ? undefined : this.users(since));
      observer.listener(observer.builder.take(observer.marks.splice(0), faults, planned, users));
    }
  }
}
