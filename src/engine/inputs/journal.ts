/**
 * Remembers what the user has lately done to a cluster, and how the cluster was before. Experiments replay that with one
 * thing left out. It is no part of the cluster's value, so a snapshot has none of it.
 */
import type { KubernetesObject } from '../../model/api/object.ts';
import type { Fault, UsersSpec } from '../../model/cluster.ts';
import type { Act } from '../../model/protocol/act.ts';
import { hasWrittenPastApi, type RanLine } from '../../model/protocol/ran-line.ts';
import type { TerminalView } from '../../model/protocol/terminal.ts';
import { LARGE } from '../../model/runs/sizes.ts';
import { withoutCost } from '../../model/work.ts';
import type { ApiRequest, ApiResponse, Call } from '../api/client/messages.ts';
import type { Store } from '../components/etcd/state.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { type Moment, takeMoment } from '../kernel/moment.ts';
import { hostOf, type Message } from '../kernel/types.ts';
import { LAPTOP } from '../setup/machines.ts';
import type { InputState } from './state.ts';

/** Acts that follow each other more quickly share the moment before the first. */
const LEAST_APART_MS = 5_000;
const MOST_STARTS = 16;
const MOST_ENTRIES = 1_000;
/** So many requests may wait for their answers. An older one will never get any. */
const MOST_OPEN = 20;

/** A request to the API server that has changed something. An object that was created has no `before`. */
export interface Write {
  readonly is: 'write';
  readonly call: Pick<Call, 'method' | 'path' | 'query' | 'contentType' | 'body'>;
  readonly before?: KubernetesObject | undefined;
  readonly after?: KubernetesObject | undefined;
}

export type TerminalAct = Extract<Act, { readonly act: 'type' | 'leaveEditor' | 'download' }>;

/** Something that a terminal was given. What it has led to is in the terminal's own record of its lines. */
export interface Input {
  readonly is: 'input';
  readonly act: TerminalAct;
  /** How many characters the terminal had shown before. */
  readonly shown: number;
  /** Otherwise it belongs to a command that had begun already. */
  readonly isAtPrompt: boolean;
  /** The node on which the terminal's shell ran. */
  readonly host?: string | undefined;
}

export type Done =
  | Write
  | Input
  /** It is always repeated, and never blamed. */
  | { readonly is: 'act'; readonly act: Extract<Act, { readonly act: 'etcd' | 'machine' | 'copyFiles' | 'saveFile' }> }
  | { readonly is: 'fault'; readonly id: string; readonly fault: Fault }
  | { readonly is: 'heal'; readonly id?: string | undefined }
  | { readonly is: 'ask'; readonly users: UsersSpec }
  | { readonly is: 'stopAsking'; readonly name?: string | undefined };

export type Entry = Done & { readonly at: number; readonly messageId: number };

/** All lists are oldest first, and never change. */
export interface Past {
  /** Moments just before an act, from which a replay can start. */
  readonly starts: readonly Moment[];
  readonly entries: readonly Entry[];
  readonly open: readonly (Entry & Write & { readonly request: string })[];
}

/** What the journal reads of its cluster. */
interface Source {
  readonly kernel: Kernel;
  readonly inputs: InputState;
  store(): Store | undefined;
  objectAt(path: string): KubernetesObject | undefined;
  terminal(id: string): TerminalView;
  linesOf(terminal: string): readonly RanLine[];
}

const NO_PAST: Past = { starts: [], entries: [], open: [] };

export class Journal {
  past: Past;
  /** A copy in which an experiment runs needs no past of its own. */
  isOff = false;
  private readonly source: Source;

  constructor(source: Source, past: Past = NO_PAST) {
    this.source = source;
    this.past = past;
  }

  /** A moment of such a cluster costs too much, and so does a replay. */
  get isTooLarge(): boolean {
    const { kernel, store } = this.source;
    return kernel.machines.size > LARGE.machines || (store()?.keys.size ?? 0) > LARGE.objectsForExperiments;
  }

  /** Call it before an act has changed anything. */
  beforeAct(): void {
    const { kernel, inputs } = this.source;
    const { starts, entries } = this.past;
    const last = starts.at(-1);
    if (this.isOff || kernel.current !== 0 || (last && kernel.now - last.dump.now < LEAST_APART_MS)) return;
    if (this.isTooLarge) {
      this.forget();
      return;
    }
    // The acts since the last start have only read.
    const isUnused =
      last !== undefined && ![...entries, ...this.past.open].some((one) => follows(one, last) && this.mayMatter(one));
    const moment = withoutCost(() => takeMoment(kernel, inputs));
    this.keep([...(isUnused ? starts.slice(0, -1) : starts), moment].slice(-MOST_STARTS), entries);
  }

  note(done: Done, messageId: number): void {
    this.add({ ...done, at: this.source.kernel.now, messageId });
  }

  /** Call it just before the input is sent to its terminal. */
  noteInput(act: TerminalAct): void {
    if (this.past.starts.length === 0) return;
    const view = this.source.terminal(act.terminal);
    const input = { is: 'input', act, shown: shownIn(view), isAtPrompt: isAtPrompt(view), host: view.host } as const;
    this.note(input, this.source.kernel.nextMessageId);
  }

  /** The users that are asking now, as an act would have to start them. */
  get askingUsers(): UsersSpec[] {
    const asking = this.source.inputs.users?.users.filter(({ isAsking, script }) => isAsking && !script) ?? [];
    return asking.map(({ spec }) => spec);
  }

  /** Takes note of a message from or to the user's computer. */
  delivered({ id, from, to, body, sentAt }: Message): void {
    if (this.past.starts.length === 0) return;
    if (body.type === 'apiRequest' && hostOf(from) === LAPTOP) this.sent(body, from, sentAt, id);
    else if (body.type === 'apiResponse' && hostOf(to) === LAPTOP) this.answered(body, to);
  }

  forget(): void {
    this.past = NO_PAST;
  }

  private mayMatter(entry: Entry): boolean {
    if (entry.is !== 'input') return true;
    const { terminal } = entry.act;
    const lines = linesFrom(entry, this.source.linesOf(terminal));
    return lines.some(hasWrittenPastApi) || !isAtPrompt(this.source.terminal(terminal));
  }

  private sent(request: ApiRequest, from: string, at: number, messageId: number): void {
    const { method, path, query, contentType, body, requestId } = request;
    if (method === 'GET' || query?.dryRun) return;
    const call = { method, path, query, contentType, body };
    const before = this.source.objectAt(path);
    const write = { is: 'write', call, before, at, messageId, request: `${from} ${requestId}` } as const;
    const others = this.past.open.filter((one) => one.request !== write.request);
    this.past = { ...this.past, open: [...others, write].slice(-MOST_OPEN) };
  }

  private answered({ requestId, status, body }: ApiResponse, to: string): void {
    const write = this.past.open.find(({ request }) => request === `${to} ${requestId}`);
    if (write === undefined) return;
    this.past = { ...this.past, open: this.past.open.filter((one) => one !== write) };
    if (status < 200 || status >= 300) return;
    const { call, before } = write;
    const answer = body as KubernetesObject | undefined;
    if (call.method === 'DELETE' || call.path.endsWith('/eviction')) {
      if (before !== undefined) this.add(write);
      return;
    }
    // The answer has no later write of a controller in it, but it may be a Scale, or in another version.
    const isWhole = before === undefined || (answer?.kind === before.kind && answer.apiVersion === before.apiVersion);
    const after = isWhole ? answer : this.source.objectAt(call.path);
    // A review is answered with an object that is not stored.
    if (after?.metadata?.uid !== undefined) this.add({ ...write, after });
  }

  private add(entry: Entry): void {
    const { starts, entries } = this.past;
    if (starts.length > 0) this.keep(entries.length < MOST_ENTRIES ? starts : starts.slice(1), [...entries, entry]);
  }

  private keep(starts: readonly Moment[], entries: readonly Entry[]): void {
    const [first] = starts;
    const kept = first === undefined ? [] : entries.filter((entry) => follows(entry, first));
    this.past = { ...this.past, starts, entries: kept };
  }
}

export const shownIn = ({ from, text }: TerminalView): number => from + text.length;

/** A terminal that is closed, or not open yet, opens with a prompt. */
export const isAtPrompt = ({ id, all, waitsFor, isClosed, hasUnread }: TerminalView): boolean =>
  !hasUnread && (waitsFor === 'command' || isClosed || !all.includes(id));

/** Those of a terminal's lines that an input has begun or was meant for, and all later ones. */
export function linesFrom(input: Pick<Input, 'shown' | 'isAtPrompt'>, lines: readonly RanLine[]): readonly RanLine[] {
  const last = lines.findLastIndex(({ outputFrom }) => outputFrom <= input.shown);
  return lines.slice(input.isAtPrompt ? last + 1 : Math.max(0, last));
}

const follows = ({ messageId }: Entry, { dump }: Moment): boolean => messageId >= dump.nextMessageId;

declare module '../kernel/moment.ts' {
  interface Moment {
    /** @internal */
    readonly past?: Past;
  }
}
