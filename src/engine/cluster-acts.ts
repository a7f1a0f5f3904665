import type { KubernetesObject } from '../model/api/object.ts';
import type { RestRequest, RestResponse } from '../model/api/rest.ts';
import type {
  ActiveFault,
  ApplyResult,
  EtcdCommand,
  Failure,
  Fault,
  ObjectRef,
  Status,
  TerminalSize,
  UsersSpec,
} from '../model/cluster.ts';
import { isPlainPath, type SavedFile } from '../model/laptop.ts';
import { type MachineCommand, Refusal } from '../model/protocol/act.ts';
import { followingCalls } from '../model/views/users.ts';
import type { Call, WatchEvent } from './api/client/messages.ts';
import { lineOf } from './api/line-of.ts';
import { readManifests, withRemarks } from './api/manifests.ts';
import { badRequest } from './api/status.ts';
import type { YamlDocument } from './api/yaml.ts';
import { ClusterClock, type HasFailed } from './cluster-clock.ts';
import { KUBECTL } from './cluster-queries.ts';
import { stateOfMoment } from './cluster-state.ts';
import type { ActTarget } from './inputs/acts/act-target.ts';
import { deletionOf } from './inputs/acts/acts.ts';
import { submitGroupChange, takeGroupAnswer } from './inputs/acts/group-changes.ts';
import { callOf, responseOf } from './inputs/acts/rest.ts';
import type { Done } from './inputs/journal.ts';
import { factOfUsers, type UsersAct } from './inputs/users/acts.ts';
import { beginUsers, endUsers } from './inputs/users/begin.ts';
import { newUsersState } from './inputs/users/state.ts';
import type { Moment } from './kernel/moment.ts';
import { part } from './kernel/parts.ts';
import type { AnswerWork, Audience, Step } from './observe/answer/answer.ts';
import type { ForecastWork, PrognosisWork } from './observe/diagnosis/forecast.ts';
import { checkUsers } from './packets/check-users.ts';
import type { Site } from './packets/site.ts';
import { targetOf } from './packets/target.ts';
import { canWait } from './programs/api-client/saved-files.ts';
import type { Outcome as Applied, RawOutcome } from './programs/api-client/state.ts';

/** What came of a request of `testRequests`. */
export interface TestedRequest {
  /** Whether a process has accepted the connection. */
  readonly isOpen: boolean;
  readonly status: number | null;
  readonly body?: string;
  readonly lookUp?: { readonly records: readonly string[] };
  readonly failure?: Failure;
}

declare module './os/node/administration.ts' {
  interface Administration {
    /** Throws a `Refusal`. Gives the machine's name, and the id of the message that its consequences follow from. */
    changeMachines(site: Site, command: MachineCommand): { name: string; messageId: number };
  }
}

const USERS = 'users@outside';

export const continueFrom = (moment: Moment): SimulatedCluster => new SimulatedCluster(...stateOfMoment(moment));

/** A cluster: it takes acts, and through its lower layers moves time and answers queries. It reports facts, not sentences. */
export class SimulatedCluster extends ClusterClock implements ActTarget {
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
  submitApply(
    objects: readonly KubernetesObject[],
    namespace: string,
    line?: string,
    isServerSide?: boolean,
    file?: SavedFile,
  ): number {
    if (file !== undefined) this.checkSaving(file);
    this.journal.beforeAct();
    const id = this.inputs.nextCommand++;
    const names = objects.map((object) => `${object.kind?.toLowerCase()}/${object.metadata?.name}`);
    const text =
      line ?? `kubectl apply ${names.slice(0, 3).join(' ')}${names.length > 3 ? ` and ${names.length - 3} more` : ''}`;
    const message = this.kernel.submit(KUBECTL, {
      type: 'apply',
      id,
      objects,
      namespace,
      text,
      ...(isServerSide && { isServerSide }),
      ...(file && { file }),
    });
    if (file !== undefined) this.journal.note({ is: 'act', act: { act: 'saveFile', ...file } }, message.id);
    this.mark({ at: this.now, kind: 'act', fact: { say: 'command', command: text }, messageId: message.id }, () =>
      this.kubectl()
        .applied.get(String(id))
        ?.some(({ verb }) => verb === 'failed'),
    );
    return id;
  }

  /** The results of an apply, which can be taken once; undefined while it is under way. */
  applied(id: number): ApplyResult[] | undefined {
    const outcomes = this.takeOutcome(() => this.kubectl().applied.delete(String(id))) as
      | readonly Applied[]
      | undefined;
    return outcomes?.map((outcome) => ({ ...outcome, status: outcome.status as Status | undefined }));
  }

  /** The line of the text that a result is about. */
  lineOf(result: ApplyResult, source: YamlDocument | undefined): number {
    return lineOf(result, source);
  }

  /** Hands one REST call to kubectl without waiting; ask `answered` for the answer. */
  submitRequest(call: Call, command?: string, after: readonly Call[] = []): number {
    if (call.method !== 'GET') this.journal.beforeAct();
    const id = this.inputs.nextCommand;
    this.inputs.nextCommand += 1 + after.length;
    const text = command ?? `${call.method} ${call.path}`;
    const { id: messageId } = this.kernel.submit(KUBECTL, {
      type: 'raw',
      id,
      call,
      text,
      ...(after.length > 0 && { after }),
    });
    if (command !== undefined)
      this.mark({ at: this.now, kind: 'act', fact: { say: 'command', command }, messageId }, () => {
        const answer = this.kubectl().answered.get(String(id));
        return answer && (answer.status < 200 || answer.status >= 300);
      });
    return id;
  }

  /** Whether a request has succeeded, and one of the so many that were to follow it has no answer yet. */
  isAwaiting(id: number, after: number): boolean {
    const answers = this.kubectl().answered;
    const { status = 0 } = answers.get(String(id)) ?? {};
    if (status < 200 || status >= 300) return false;
    return Array.from({ length: after }, (_, i) => answers.has(String(id + 1 + i))).includes(false);
  }

  /** Types into a terminal, and opens it if necessary. Read the output with `terminal`. */
  submitTyped(terminal: string, text: string, size?: TerminalSize, inherits?: string): void {
    // While the terminal is missing, the input waits and time goes on.
    part('terminal');
    this.journal.beforeAct();
    this.journal.noteInput({ act: 'type', terminal, text, size, inherits });
    const isCommand = this.terminal(terminal).waitsFor === 'command';
    const typed = { type: 'typed', terminal, text, ...(size && { size }), ...(inherits && { inherits }) } as const;
    const { id } = this.kernel.submit(KUBECTL, typed);
    const [command = ''] = text.trim().split('\n');
    if (!isCommand || command === '' || command === '\x03') return;
    // A shell keeps only the status of its last command, and the mark names the first line.
    const isWhole = text.trim() === command && text.endsWith('\n') && !command.startsWith('#');
    let hasArrived = false;
    const hasFailed: HasFailed = ({ id: delivered, body }) => {
      hasArrived ||= delivered === id;
      // Ctrl-C is the usual end of a watch.
      if (body.type === 'typed' && body.terminal === terminal && body.text === '\x03') return false;
      const { waitsFor, status, isClosed } = this.terminal(terminal, Number.MAX_SAFE_INTEGER);
      if (!hasArrived || (waitsFor !== 'command' && !isClosed)) return undefined;
      return status !== 0;
    };
    this.mark(
      { at: this.now, kind: 'act', fact: { say: 'command', command }, messageId: id, isTyped: true },
      isWhole ? hasFailed : undefined,
    );
  }

  /** Leaves the editor that is open at a terminal; without text nothing is saved. */
  submitEdited(terminal: string, text?: string): void {
    if (this.terminal(terminal).editor === undefined) throw new Refusal(`no editor is open at terminal ${terminal}`);
    this.journal.beforeAct();
    this.journal.noteInput({ act: 'leaveEditor', terminal, text });
    this.kernel.submit(KUBECTL, { type: 'edited', terminal, ...(text !== undefined && { text }) });
  }

  /** Brings what a command has asked of an address outside the model. With `onlyManifests`, a clone fetches no other files. */
  submitDownload(terminal: string, status: number, text: string, onlyManifests?: boolean): void {
    if (this.terminal(terminal).download === undefined) throw new Refusal(`terminal ${terminal} waits for no download`);
    const url = onlyManifests ? undefined : this.terminal(terminal).download;
    this.journal.noteInput({ act: 'download', terminal, status, text, url });
    this.kernel.submit(KUBECTL, {
      type: 'downloaded',
      terminal,
      status,
      text,
      ...(onlyManifests && { onlyManifests }),
    });
  }

  /** Copies files into the laptop's home directory, by their paths from there. */
  submitFiles(terminal: string, files: Readonly<Record<string, string>>): void {
    part('terminal');
    const { id } = this.kernel.submit(KUBECTL, { type: 'typed', terminal, text: '', files });
    this.journal.note({ is: 'act', act: { act: 'copyFiles', terminal, files } }, id);
  }

  /** Saves a file of the page's editor on the laptop. */
  submitSaved(file: SavedFile): void {
    this.checkSaving(file);
    const { id } = this.kernel.submit(KUBECTL, { type: 'saved', file });
    this.journal.note({ is: 'act', act: { act: 'saveFile', ...file } }, id);
  }

  private checkSaving(file: SavedFile): void {
    const state = this.kubectl();
    if (canWait(state, file)) return;
    const { create, whyNotSaved } = part('terminal');
    const isValid = [file.path, file.from ?? file.path].every(isPlainPath);
    const why = isValid ? whyNotSaved(state.laptop ?? create(), file.path) : 'Invalid argument';
    if (why !== undefined) throw new Refusal(`${file.path}: ${why}`);
  }

  answered(id: number): RawOutcome | undefined {
    return this.takeOutcome(() => this.kubectl().answered.delete(String(id)));
  }

  /** Changes etcd's membership without waiting; poll `groupChanged`. Throws a `GroupError` for an invalid command. */
  submitGroupChange(command: EtcdCommand): number {
    const id = this.inputs.nextCommand;
    const { text, messageId } = submitGroupChange(this.kernel, id, command);
    this.inputs.nextCommand++;
    this.journal.note({ is: 'act', act: { act: 'etcd', command } }, messageId);
    this.mark({ at: this.now, kind: 'act', fact: { say: 'command', command: text }, messageId });
    return id;
  }

  /** etcd's answer, which can be taken once: empty on success, undefined while the change is under way. */
  groupChanged(id: number): string | undefined {
    return this.takeOutcome(() => takeGroupAnswer(this.kernel, id));
  }

  /** Adds or removes a machine. Throws a `Refusal` that says why it cannot. */
  changeMachines(command: MachineCommand): void {
    const { name, messageId } = part('administration').changeMachines(this.site, command);
    this.journal.note({ is: 'act', act: { act: 'machine', command } }, messageId);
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
    // A planned fault sends no message yet.
    this.recovery?.forget();
    this.journal.beforeAct();
    const { nextMessageId } = this.kernel;
    const started = this.faultScheduler.start(fault);
    this.journal.note({ is: 'fault', id: started.id, fault }, nextMessageId);
    return started;
  }

  /**
   * Heals one fault, or all. Healing a chaos fault also heals the faults that it started. Throws a `FaultError` for an
   * id that is not active.
   */
  heal(id?: string): void {
    this.recovery?.forget();
    const { nextMessageId } = this.kernel;
    this.faultScheduler.heal(id);
    this.journal.note({ is: 'heal', id }, nextMessageId);
  }

  /** Starts users that send requests to an app. Throws a `Refusal` if the specification is invalid. */
  ask(users: UsersSpec): void {
    checkUsers(users, this.kernel);
    const spec = followingCalls(users, this.options);
    this.actOfUsers({ type: 'usersAsk', users: spec }, { is: 'ask', users: spec }, () =>
      beginUsers(this.requestRunner().usersState, spec, this.now),
    );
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

  /** Runs the steps of requests to apps that are due, for a caller that delivers the messages itself. */
  runRequests(): void {
    this.loop.requestRunner?.run();
  }

  /** Stops the users of that name, or all users. Requests that were already sent still complete. */
  stopAsking(name?: string): void {
    const body = { type: 'usersStop', ...(name !== undefined && { name }) } as const;
    this.actOfUsers(body, { is: 'stopAsking', name }, () => endUsers(this.inputs.users ?? newUsersState(), name));
  }

  /** A replay from an earlier moment would bring an outcome back that has been taken. */
  private takeOutcome<T>(take: () => T | undefined): T | undefined {
    const outcome = take();
    if (outcome !== undefined) this.recovery?.take(take);
    return outcome;
  }

  private actOfUsers(act: UsersAct, done: Done, run: () => void): void {
    const { id: messageId } = this.kernel.act(USERS, act, run);
    this.journal.note(done, messageId);
    this.mark({ at: this.now, kind: 'act', fact: factOfUsers(act), messageId });
  }

  /** Tries in copies what will become of the findings, and what repairs them. Step through it to the end. */
  prognoses(): PrognosisWork {
    return part('diagnosis').prognosesIn(this.forecast());
  }

  /** The same, after experiments have found the changes that are to blame. */
  forecast(): ForecastWork {
    return part('diagnosis').forecastOf(this.fork());
  }

  /** @internal */
  copyOf(moment: Moment): SimulatedCluster {
    const copy = continueFrom(moment);
    copy.journal.isOff = true;
    return this.recovery === undefined ? copy : copy.outlive();
  }

  /** Tries in copies what these steps lead to, from now or from an earlier moment. Step through it to the end. */
  answerTo(steps: readonly Step[], from = this.moment(), audience?: Audience): AnswerWork {
    return part('answers').answerOf(this.copyOf(from), steps, audience);
  }

  /** An independent copy of the cluster. */
  fork(): SimulatedCluster {
    const copy = continueFrom(this.moment());
    return this.recovery === undefined ? copy : copy.outlive();
  }
}
