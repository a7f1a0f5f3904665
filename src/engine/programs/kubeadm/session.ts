/** What all commands of kubeadm share. */
import type { Status } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Answer, Call } from '../../api/client/messages.ts';
import { userIn } from '../../os/node/credentials.ts';
import type { Fields } from '../../os/node/documents.ts';
import { type Flags, StartError } from '../../os/node/flags.ts';
import { readKubeconfig } from '../../os/node/kubeconfig.ts';
import { KUBERNETES_DIRECTORY } from '../../os/node/pki.ts';
import { install } from '../../os/shell/file-system.ts';
import { pause } from '../../os/shell/tools/basics.ts';
import type { Io, Run } from '../../os/shell/world.ts';
import { askMachine, type Identity, request, runCommand, type TerminalWorld } from '../laptop/program.ts';
import type { NodeFacts, Order } from './orders.ts';

export type Work<Result = void> = Run<Result>;

export const KUBELET_CONF = `${KUBERNETES_DIRECTORY}/kubelet.conf`;
export const ADMIN_CONF = `${KUBERNETES_DIRECTORY}/admin.conf`;
/** The least duration of a phase, so that a story can tell the phases apart. */
const PHASE_MS = 1_500;

export class Session {
  /** Who its requests come from. */
  identity: Identity | undefined;
  /** The phases that run, and whether that is the whole command. */
  plan: { readonly isWhole: boolean; readonly phases: readonly string[] } = { isWhole: true, phases: [] };
  readonly isDryRun: boolean;
  /** The wall time at which the command began. */
  readonly startedAt: number;
  /** The files that a dry run has kept to itself. */
  private readonly unwritten = new Map<string, string>();
  private readonly told = new Set<string>();

  constructor(
    readonly io: Io<TerminalWorld>,
    /** With those that the file of `--config` stands for. */
    readonly flags: Flags,
    readonly operands: readonly string[],
    /** Those of `--config`, by their kind. */
    readonly documents: Readonly<Record<string, Fields>>,
    /** Of kubeadm itself. */
    readonly version: string,
    /** As the node was when the command began. */
    readonly node: NodeFacts,
  ) {
    this.isDryRun = flags.isOn('dry-run');
    this.startedAt = io.world.wallNow;
  }

  say(text: string): void {
    this.io.out(`${text}\n`);
  }

  /** For a heading that several phases share. */
  sayOnce(text: string): void {
    if (!this.told.has(text)) this.say(text);
    this.told.add(text);
  }

  /** True in a dry run, which only says what it would do. */
  wouldOnly(action: string): boolean {
    if (this.isDryRun) this.say(`[dryrun] Would ${action}`);
    return this.isDryRun;
  }

  read = (path: string): string | undefined => this.unwritten.get(path) ?? this.io.world.readFile(path);

  write(files: Readonly<Record<string, string>>): void {
    if (!this.isDryRun) {
      install(this.io.world, files);
      return;
    }
    for (const [path, text] of Object.entries(files)) {
      this.unwritten.set(path, text);
      if (/\.(yaml|env)$/.test(path)) this.wouldOnly(`write file "${path}" with content:\n${text.trimEnd()}`);
    }
  }

  *ask(order: Order): Work<NodeFacts> {
    return yield* askNode(this.io, order);
  }

  /** Runs one of the node's own programs. */
  *shell(source: string): Work<{ out: string; code: number }> {
    return yield* runCommand(source, this.node.name);
  }

  /** Lets the story tell what the next steps are for. */
  *announce(phase: string): Work {
    if (this.isDryRun || this.told.has(phase)) return;
    this.told.add(phase);
    yield* pause(this.io, PHASE_MS);
    yield* this.ask({ phase });
  }

  /** Asks once a second; false if the time runs out. */
  *until(seconds: number, isDone: () => Work<boolean>): Work<boolean> {
    for (const end = this.io.world.now + seconds * 1000; this.io.world.now < end; yield* pause(this.io, 1_000))
      if (yield* isDone()) return true;
    return false;
  }

  /** Takes its identity from a kubeconfig, unless it has one already. */
  connect(usual = ADMIN_CONF): void {
    const path = this.io.path(this.flags.text('kubeconfig') ?? usual);
    if (this.identity !== undefined || this.unwritten.has(path)) return;
    const credentials = readKubeconfig(this.io.world, path);
    this.identity = { user: userIn(undefined, credentials.certificate), credentials };
  }

  *attempt(call: Call, as = this.identity): Work<Answer> {
    if (call.method !== 'GET' && this.wouldOnly(`perform ${call.method} on ${call.path}`))
      return { status: 200, body: call.body } as Answer;
    return yield* request({ ...call, agent: 'kubeadm' }, as, 10_000);
  }

  *call<Body>(call: Call, as = this.identity): Work<Body> {
    return bodyOf(yield* this.attempt(call, as), call) as Body;
  }

  /** Leaves an object that exists as it is, unless it `replaces` it. */
  *create(object: KubernetesObject, replaces = false): Work {
    const { apiVersion, kind, metadata } = object;
    const group = apiVersion === 'v1' ? '/api/v1' : `/apis/${apiVersion}`;
    const path = `${group}${metadata.namespace ? `/namespaces/${metadata.namespace}` : ''}/${kind.toLowerCase()}s`;
    if (this.wouldOnly(`create or update the ${kind} "${metadata.name}"`)) return;
    const call = { method: 'POST', path, body: object } as const;
    const answer = yield* this.attempt(call);
    if (answer.status !== 409) bodyOf(answer, call);
    else if (replaces) yield* this.call({ method: 'PUT', path: `${path}/${metadata.name}`, body: object });
  }

  *patch(path: string, body: object): Work {
    yield* this.call({ method: 'PATCH', path, contentType: 'application/strategic-merge-patch+json', body });
  }
}

function bodyOf({ status, body }: Answer, { path }: Call): unknown {
  if (status >= 200 && status < 300) return body;
  throw new StartError(status === 0 ? `"${path}": connect: connection refused` : `${(body as Status).message}`);
}

export function* askNode({ world }: Io<TerminalWorld>, order: Order): Work<NodeFacts> {
  const facts = yield* askMachine(world.wallNow, { kind: 'kubeadm', ...order }, world.host);
  if (!facts) throw new StartError(`${world.host} does not answer, or has no container runtime`);
  return facts;
}
