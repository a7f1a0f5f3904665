import type { Status } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { SavedFile } from '../../../model/laptop.ts';
import { withApplied } from '../../../model/protocol/applied.ts';
import { call, receive } from '../../api/client/client.ts';
import { type Answer, type Call, isSuccess } from '../../api/client/messages.ts';
import { kindOf } from '../../api/kinds/index.ts';
import { internalError, serviceUnavailable } from '../../api/status.ts';
import { part } from '../../kernel/parts.ts';
import { type Body, type Effect, type Env, type Step, send, timer } from '../../kernel/types.ts';
import type { LaptopContext } from '../laptop/part.ts';
import type { Laptop } from '../laptop/state.ts';
import { mappingIn, pathOf, refusalOf, remarksOn, writeFor } from './apply.ts';
import { canWait } from './saved-files.ts';
import type { KubectlState, Mapping, Outcome, Running, TypeCommand } from './state.ts';

/** A person waits for minutes, not for ten seconds. */
const TIMEOUT_MS = 60_000;
/** A patch that meets another version of the object is made anew, from the second time on after a pause. */
const MAX_RETRIES = 5;
const RETRY_AFTER_MS = 1000;
const RETRY = 'retry/';
const SERVER_SIDE = { query: { fieldManager: 'kubectl' }, contentType: 'application/apply-patch+yaml' };

type Tag =
  | { readonly raw: number; readonly after?: readonly Call[] }
  | { readonly apply: number; readonly step: 'discover' | 'get' | 'write' }
  /** Of a program in a terminal. */
  | { readonly process: string };

/**
 * kubectl on the user's own computer: a client of the API server like any other. `apply` reads each object, then
 * creates it or patches what changed. Source: staging/src/k8s.io/kubectl/pkg/cmd/apply/apply.go
 */
export const step: Step<KubectlState, Body> = (state, message, env) => {
  const { body } = message;
  if (body.type === 'apply') {
    const command = body;
    const file = /^kubectl apply -f (\w[\w.-]*\.(?:ya?ml|json))(?: |$)/.exec(command.text ?? '')?.[1];
    if (command.file) save(state, command.file, env);
    else if (file) state.appliedFiles = { ...state.appliedFiles, [file]: command.objects };
    const running: Running = { id: command.id, command, outcomes: [] };
    return next(state, running, env);
  }
  // Of another program on this computer, which listens for the answer itself.
  if ('relay' in body) return [send(state.client.server, body.relay)];
  if (body.type === 'raw') {
    const { id, call: what, after } = body;
    return call(state.client, env, what, { raw: id, ...(after && { after }) }, { timeoutMs: TIMEOUT_MS });
  }
  if (body.type === 'timer' && body.key.startsWith(RETRY)) {
    const running = state.running.get(body.key.slice(RETRY.length));
    return running === undefined ? [] : read(state, running, env);
  }
  if (body.type === 'saved') {
    save(state, body.file, env);
    return [];
  }
  if (body.type === 'typed') return takeTyped(state, body, env);
  if (body.type === 'edited' && state.laptop) {
    const { terminal, text } = body;
    return part('terminal').bring(contextOf(state, env), terminal, 'edit', text);
  }
  if (body.type === 'downloaded' && state.laptop) {
    const { terminal, status, text, onlyManifests = false } = body;
    return part('terminal').bring(contextOf(state, env), terminal, 'download', { status, text, onlyManifests });
  }
  const heard = state.laptop && part('terminal').hear(contextOf(state, env), message);
  if (heard !== undefined) return heard;
  const received = receive(state.client, message, env);
  const effects = received?.effects.concat(received.answers.flatMap((answer) => take(state, answer, env))) ?? [];
  if (body.type !== 'connectionLost' || !state.laptop) return effects;
  return [...effects, ...part('terminal').endStreams(contextOf(state, env), body.peer)];
};

/** kubectl has failed at a message: the command that it was for ends with that. */
export const failed: Step<KubectlState, Body> = (state, { body }, env) => {
  const status = internalError('kubectl panicked');
  const answer = { status: 500, body: status, cause: env.messageId, periodic: false };
  const tag = commandOf(state, body);
  if (tag === undefined) return [];
  if (!('apply' in tag)) return take(state, { ...answer, tag }, env);
  const id = String(tag.apply);
  state.applied.set(id, [...(state.running.delete(id)?.outcomes ?? []), { verb: 'failed', status }]);
  return [];
};

function commandOf(state: KubectlState, body: Body): Tag | undefined {
  if (body.type === 'apply') return tag(body.id, 'get');
  if (body.type === 'raw') return 'id' in body ? { raw: body.id } : undefined;
  return state.client.pending.delete(String(body.requestId))?.tag as Tag | undefined;
}

function takeTyped(state: KubectlState, { terminal, text, size, files, inherits }: TypeCommand, env: Env): Effect[] {
  const laptop = part('terminal');
  const context = openLaptop(state, env);
  return files ? laptop.copyFiles(context, terminal, files) : laptop.type(context, terminal, text, size, inherits);
}

/** Creates the laptop if necessary, and gives it the files that have been waiting for it. */
function openLaptop(state: KubectlState, env: Env): LaptopContext {
  const laptop = part('terminal');
  const waiting = state.laptop === undefined ? Object.entries(state.savedFiles ?? {}) : [];
  state.laptop ??= laptop.create();
  const context = contextOf(state, env);
  for (const [path, text] of waiting) laptop.saveFile(context, { path, text });
  if (state.appliedFiles) laptop.keepApplied(context, state.appliedFiles);
  delete state.appliedFiles;
  return context;
}

function save(state: KubectlState, file: SavedFile, env: Env): void {
  if (!canWait(state, file)) part('terminal').saveFile(openLaptop(state, env), file);
  const others = Object.entries(state.savedFiles ?? {}).filter(([path]) => path !== file.from);
  state.savedFiles = Object.fromEntries([...others, [file.path, file.text]]);
}

const contextOf = ({ laptop, client }: KubectlState, env: Env): LaptopContext => ({
  laptop: laptop as Laptop,
  client,
  env,
});

/** Goes on with the next object of an apply, or ends it. */
function next(state: KubectlState, running: Running, env: Env): Effect[] {
  const { id, command, outcomes } = running;
  const object = command.objects[outcomes.length];
  if (object === undefined) {
    state.running.delete(String(id));
    state.applied.set(String(id), outcomes);
    const all = command.objects.map(({ kind, metadata }, i) => ({
      object: `${kind.toLowerCase()}/${metadata.name}`,
      message: (outcomes[i]?.status as Status | undefined)?.message ?? '',
    }));
    const accepted = all.flatMap(({ object, message }) => (message ? [] : object));
    const applied = { at: env.now, accepted, refused: all.filter(({ message }) => message) };
    state.forDisplay = { applies: withApplied(state.forDisplay?.applies, applied) };
    return [];
  }
  state.running.set(String(id), running);
  // The group of a custom resource has a dot.
  if (kindOf(object) || !/\..*\//.test(object.apiVersion)) return begin(state, running, env);
  return call(state.client, env, { method: 'GET', path: `/apis/${object.apiVersion}` }, tag(id, 'discover'), {
    timeoutMs: TIMEOUT_MS,
  });
}

function takeDiscovery(state: KubectlState, running: Running, answer: Answer, env: Env): Effect[] {
  if (!isSuccess(answer) && answer.status !== 404) return finish(state, running, failure(answer), env);
  const mapped: Running = { ...running, mapping: mappingIn(answer.body, objectOf(running).kind) };
  state.running.set(String(running.id), mapped);
  return begin(state, mapped, env);
}

const mappingOf = (running: Running): Mapping | undefined => running.mapping ?? kindOf(objectOf(running));

function begin(state: KubectlState, running: Running, env: Env): Effect[] {
  const refused = refusalOf(objectOf(running), mappingOf(running));
  return refused === undefined
    ? read(state, running, env)
    : finish(state, running, { verb: 'failed', status: refused }, env);
}

/** Asks for the live object. A server-side apply needs none, and sends the object at once. */
function read(state: KubectlState, running: Running, env: Env): Effect[] {
  const object = objectOf(running);
  const path = `${pathOf(object, running.command.namespace, mappingOf(running) as Mapping)}/${object.metadata.name}`;
  const [what, at] = running.command.isServerSide
    ? ([{ method: 'PATCH', path, ...SERVER_SIDE, body: object }, 'write'] as const)
    : ([{ method: 'GET', path }, 'get'] as const);
  return call(state.client, env, what, tag(running.id, at), { timeoutMs: TIMEOUT_MS });
}

const tag = (apply: number, at: 'discover' | 'get' | 'write'): Tag => ({ apply, step: at });
const objectOf = ({ command, outcomes }: Running): KubernetesObject =>
  command.objects[outcomes.length] as KubernetesObject;

function finish(state: KubectlState, { id, command, outcomes }: Running, outcome: Outcome, env: Env): Effect[] {
  // What is frozen is not searched for drafts, which would take quadratic time for a long list of objects.
  return next(state, { id, command: Object.freeze(command), outcomes: Object.freeze([...outcomes, outcome]) }, env);
}

function take(state: KubectlState, answer: Answer, env: Env): Effect[] {
  const where = answer.tag as Tag;
  if ('process' in where) return part('terminal').take(contextOf(state, env), where, answer);
  if ('raw' in where) {
    const body = answer.status === 0 ? connectionStatus(answer) : answer.body;
    state.answered.set(String(where.raw), { status: answer.status, body, warnings: answer.warnings });
    return (isSuccess(answer) ? (where.after ?? []) : []).flatMap((what, i) =>
      call(state.client, env, what, { raw: where.raw + 1 + i }, { timeoutMs: TIMEOUT_MS }),
    );
  }
  const running = state.running.get(String(where.apply)) as Running;
  if (where.step === 'discover') return takeDiscovery(state, running, answer, env);
  return where.step === 'get' ? takeLive(state, running, answer, env) : takeWritten(state, running, answer, env);
}

function takeLive(state: KubectlState, running: Running, answer: Answer, env: Env): Effect[] {
  if (!isSuccess(answer) && answer.status !== 404) return finish(state, running, failure(answer), env);
  const live = answer.status === 404 ? undefined : (answer.body as KubernetesObject);
  const write = writeFor(objectOf(running), running.command.namespace, live, mappingOf(running) as Mapping);
  if ('verb' in write) {
    const warnings = live && remarksOn(live, live);
    return finish(state, running, warnings?.length ? { ...write, warnings } : write, env);
  }
  if (live !== undefined) state.running.set(String(running.id), { ...running, live });
  return call(state.client, env, write, tag(running.id, 'write'), { timeoutMs: TIMEOUT_MS });
}

function takeWritten(state: KubectlState, running: Running, answer: Answer, env: Env): Effect[] {
  const { id, live, retries = 0 } = running;
  if (answer.status === 409 && live !== undefined && retries < MAX_RETRIES) {
    const again: Running = { ...running, retries: retries + 1 };
    state.running.set(String(id), again);
    return retries === 0 ? read(state, again, env) : [timer(`${RETRY}${id}`, RETRY_AFTER_MS)];
  }
  if (!isSuccess(answer)) return finish(state, running, failure(answer), env);
  const object = answer.body as KubernetesObject;
  const warnings = [...(answer.warnings ?? []), ...remarksOn(live, object)];
  const outcome: Outcome = { verb: answer.status === 201 ? 'created' : 'configured', object };
  return finish(state, running, warnings.length > 0 ? { ...outcome, warnings } : outcome, env);
}

function failure(answer: Answer): Outcome {
  return { verb: 'failed', status: (answer.status === 0 ? connectionStatus(answer) : answer.body) as object };
}

/** What kubectl says when no answer has come. */
export function connectionStatus({ error }: Pick<Answer, 'error'>): object {
  const why = {
    refused: 'The connection to the server was refused - did you specify the right host or port?',
    timeout:
      'Unable to connect to the server: net/http: request canceled (Client.Timeout exceeded while awaiting headers)',
    lost: 'error: the connection to the server was lost before it answered',
  };
  return serviceUnavailable(why[error ?? 'lost']);
}
