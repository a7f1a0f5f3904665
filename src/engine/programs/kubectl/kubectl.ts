import type { Status } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { type Feature, hasFeature } from '../../../model/versions/features.ts';
import { type Answer, type Call, TLS_FAILED } from '../../api/client/messages.ts';
import { isApiServer } from '../../os/node/credentials.ts';
import { askMachine, type Identity, type Invocation, type Run, request } from '../laptop/program.ts';
import { Failure, refusalOf, wrong } from './failure.ts';
import type { Flags } from './flags.ts';
import { type Access, accessOf } from './kubeconfig.ts';
import { logExchange, logStart } from './verbose.ts';

/** One command of kubectl at work: what was typed, and its way to the server. */
export class Kubectl {
  private access: Access | undefined;
  /** Its configuration names another address than the usual one, and an API server has that address. */
  private isReached = false;

  /** The server's warnings that were printed: each is printed once. */
  private readonly warned = new Set<string>();

  constructor(
    readonly invocation: Invocation,
    /** Without `kubectl`: `rollout status`. */
    readonly command: string,
    readonly flags: Flags,
  ) {}

  get args(): readonly string[] {
    return this.flags.args;
  }

  /** Whether this version of kubectl has the feature. */
  has(feature: Feature): boolean {
    return hasFeature(this.invocation.version, feature);
  }

  out(text: string): void {
    this.invocation.out(text);
  }

  err(text: string): void {
    this.invocation.err(text);
  }

  /** In a terminal the word is yellow. */
  warn(text: string): void {
    this.err(`${this.invocation.isSeen ? '\x1b[33;1mWarning:\x1b[0m' : 'Warning:'} ${text}\n`);
  }

  /** A usage error: what was wrong, and where to read more. */
  usage(message: string): Failure {
    return new Failure(`error: ${message}\nSee 'kubectl ${this.command} -h' for help and examples`);
  }

  /** `get` or `describe` without a kind. */
  nothingNamed(): string {
    return `You must specify the type of resource to ${this.command}. Use "kubectl api-resources" for a complete list of supported resources.\n`;
  }

  *context(): Run<Access> {
    if (this.access === undefined) {
      this.access = yield* accessOf(this.invocation, this.flags);
      logStart(this.invocation, this.flags);
    }
    return this.access;
  }

  *namespace(): Run<string> {
    return (yield* this.context()).namespace;
  }

  /** Asks the server, and gives back whatever it answers; ends the command when it cannot be reached. */
  *ask(call: Call, timeoutMs?: number): Run<Answer> {
    const identity = yield* this.reach();
    const since = this.invocation.now();
    const answer = yield* request(call, identity, timeoutMs ?? (this.flags.duration('request-timeout') || undefined));
    logExchange(this.invocation, this.flags, call, answer, since);
    for (const warning of answer.warnings ?? []) {
      if (!this.warned.has(warning)) this.warn(warning);
      this.warned.add(warning);
    }
    if (answer.status === 0) throw unreachable(answer, (yield* this.context()).server);
    if (answer.status === TLS_FAILED) throw new Failure(`Unable to connect to the server: ${statusOf(answer).message}`);
    return answer;
  }

  /** Asks the server; ends the command when it refuses. `doing` says with which file: `creating "web.yaml"`. */
  *call<Body = KubernetesObject>(call: Call, doing?: string): Run<Body> {
    const answer = yield* this.ask(call);
    if (answer.status >= 400) throw refusalOf(statusOf(answer), doing);
    return answer.body as Body;
  }

  *get<Body = KubernetesObject>(path: string, query?: Call['query'], accept?: string): Run<Body> {
    return yield* this.call<Body>({ method: 'GET', path, ...(query && { query }), ...(accept && { accept }) });
  }

  /** The identity for its requests. Ends the command if the configured server cannot be reached. */
  *reach(): Run<Identity> {
    const { server, identity } = yield* this.context();
    if (isApiServer(server) || this.isReached) return identity;
    const [, host = server] = /^\w+:\/\/([^/]+)/.exec(server) ?? [];
    const name = host.replace(/:\d+$/, '');
    const { host: node, now } = this.invocation;
    const found = server.startsWith('https') && (yield* askMachine(now(), { kind: 'apiServer', name }, node));
    this.isReached = found === 'server';
    if (this.isReached) return identity;
    if (found === 'machine' || name === 'localhost' || /^[\d.]+$/.test(name))
      throw new Failure(`The connection to the server ${host} was refused - did you specify the right host or port?`);
    throw new Failure(`Unable to connect to the server: dial tcp: lookup ${name}: no such host`);
  }
}

export function statusOf({ body, status }: Answer): Status {
  if (typeof body === 'object' && body !== null) return body as Status;
  const reason = status === 404 ? 'NotFound' : undefined;
  const message = status === 404 ? 'the server could not find the requested resource' : String(body);
  return { kind: 'Status', apiVersion: 'v1', message, code: status, ...(reason && { reason }) } as Status;
}

function unreachable({ error }: Answer, server: string): Failure {
  const host = server.replace('https://', '');
  if (error === 'refused')
    return new Failure(`The connection to the server ${host} was refused - did you specify the right host or port?`);
  if (error === 'timeout') return new Failure('Unable to connect to the server: net/http: TLS handshake timeout');
  return wrong(`unexpected EOF from https://${host}`);
}
