/**
 * Calls the user's code, and checks what it declares and returns. docs/engineers/operators.md is the contract.
 * @translate notes
 */

import type { KubernetesObject } from '../../../../model/api/object.ts';
import { isFields } from '../../../../model/api/unvalidated.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import type { OperatorProblem } from '../../../../model/views/operator.ts';
import { EPOCH_SECONDS } from '../../../api/time.ts';
import { part } from '../../../kernel/parts.ts';
import { hash32 } from '../../../kernel/random.ts';
import { named, note } from './log.ts';
import { type Job, LIMITS, type Ran } from './sandbox/job.ts';
import type { Kinds, Operator, Program, Watched } from './state.ts';

/** What a reconcile asks for. */
export interface Wanted {
  readonly children: ReadonlyMap<string, KubernetesObject>;
  readonly status?: object | undefined;
  readonly resyncAfterSeconds?: number | undefined;
  readonly finalized: boolean;
}

/** The code has not kept the contract. */
class Mistake extends Error {}

const MOST_KINDS = 20;
const MOST_CHILDREN = 500;
const MOST_DEPTH = 40;
/** In virtual time, a run that uses all its steps takes a second. A short one takes none. */
const LONG_RUN = LIMITS.steps / 10;

type Clock = { readonly now: number; readonly wallNow: number };

export function readProgram(own: Operator, clock: Clock): Program | OperatorProblem {
  const { value, error } = runCode(own, clock, { seed: 0 });
  if (error) return { cause: 'code', ...error, text: error.text + hintFor(error.text) };
  return checked(
    () => lineDeclaring(own.code, 'watches'),
    () => programOf(isFields(value) ? value : {}),
  );
}

export function callHook(
  own: Operator,
  kinds: Kinds,
  parent: KubernetesObject,
  observed: Iterable<KubernetesObject>,
  clock: Clock,
): Wanted | OperatorProblem {
  const children = Object.fromEntries(kinds.children.map((one) => [groupKeyOf(one), {} as Record<string, object>]));
  for (const child of observed) {
    const { namespace, name } = child.metadata;
    const group = children[groupKeyOf(child)];
    if (group) group[namespace && !kinds.parent.namespaced ? `${namespace}/${name}` : name] = plain(child);
  }
  const finalizing = parent.metadata.deletionTimestamp !== undefined;
  const request = { parent: plain(parent), children, finalizing };
  const { value, error } = runCode(own, clock, { request, seed: hash32(parent.metadata.uid ?? '') }, keyIn(parent));
  if (error) return { cause: 'code', ...error, text: error.text + hintFor(error.text) };
  const hook = finalizing ? 'finalize' : 'sync';
  return checked(
    () => lineReturning(own.code, hook),
    () => wantedOf(value, hook, kinds, parent),
  );
}

const groupKeyOf = ({ kind, apiVersion }: Pick<Watched, 'kind' | 'apiVersion'>): string => `${kind}.${apiVersion}`;

/** As `kubectl get` shows it. */
const plain = (object: KubernetesObject): object => ({
  ...object,
  metadata: { ...object.metadata, managedFields: undefined },
});

function runCode(own: Operator, clock: Clock, job: Pick<Job, 'request' | 'seed'>, parent?: string): Ran {
  const ran = part('javascript').run({ ...job, code: own.code, now: EPOCH_SECONDS * 1000 + Math.floor(clock.wallNow) });
  for (const printed of ran.printed) note(own, { ...printed, parent });
  own.forDisplay = ran.printed;
  if (ran.steps > LONG_RUN) own.busyUntil = clock.now + Math.ceil((1000 * ran.steps) / LIMITS.steps);
  return ran;
}

function hintFor(error: string): string {
  if (/keyword: (export|import)|'(require|module|exports)' is not defined/.test(error))
    return ' (the code is a plain script, without imports or exports)';
  if (/'Buffer' is not defined/.test(error))
    return ' (use btoa and atob; a Secret also takes plain text in stringData)';
  if (/'crypto' is not defined/.test(error)) return ' (use Math.random, which repeats its numbers for the same parent)';
  return /'(fetch|setTimeout|setInterval|process|window|document)' is not defined/.test(error)
    ? ' (the sandbox has only the language itself and console.log)'
    : '';
}

/** A mistake in a value has no line of its own, so it is given one. */
function checked<Value>(lineOf: () => number, read: () => Value): Value | OperatorProblem {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof Mistake)) throw error;
    return { cause: 'code', text: error.message, line: lineOf() };
  }
}

export function lineDeclaring(code: string, name: string): number {
  const declaration = new RegExp(`\\b(function|const|let|var) ${name}\\b`);
  return (
    Math.max(
      0,
      code.split('\n').findIndex((line) => declaration.test(line)),
    ) + 1
  );
}

/** The first line that gives a child this kind. */
export function lineNamingKind(code: string, kind: string): number | undefined {
  const at = code.split('\n').findIndex((line) => /\bkind: *['"](\w+)/.exec(line)?.[1] === kind);
  return at < 0 ? undefined : at + 1;
}

/** The last `return` before the next function, however it is indented; without one, the declaration. */
function lineReturning(code: string, name: string): number {
  const first = lineDeclaring(code, name);
  const rest = code.split('\n').slice(first);
  const end = rest.findIndex((line) => /^(function |const \w+ = .*=>)/.test(line));
  return first + 1 + rest.slice(0, end < 0 ? undefined : end).findLastIndex((line) => /\breturn\b/.test(line));
}

function programOf({ watches, sync, finalize }: Record<string, unknown>): Program {
  /** @translate nothing */
  const example = "const watches = { parent: 'Website', children: ['Deployment'] };";
  if (!isFields(watches)) throw new Mistake(`the code has to say which kinds it watches, for example: ${example}`);
  onlyFields(watches, 'watches', ['parent', 'children', 'namespace']);
  const { parent, children = [], namespace } = watches;
  if (!isName(parent)) throw new Mistake(`watches.parent must be the name of a kind, for example: ${example}`);
  if (!Array.isArray(children) || !children.every(isName) || children.length > MOST_KINDS)
    throw new Mistake(`watches.children must be a list of at most ${MOST_KINDS} kinds, for example: ${example}`);
  if (namespace !== undefined && !isSegment(namespace)) throw new Mistake('watches.namespace must be a name');
  if (typeof sync !== 'number') throw new Mistake('the code has to declare: function sync({ parent, children })');
  for (const [name, count] of Object.entries({ sync, finalize }))
    if (Number(count) > 1) throw new Mistake(`${name} gets one object: write function ${name}({ parent, children })`);
  return { parent, children, namespace, finalizes: finalize !== undefined };
}

function wantedOf(result: unknown, hook: string, kinds: Kinds, parent: KubernetesObject): Wanted {
  if (!isFields(result))
    throw new Mistake(`${hook} must return an object such as { children: [], status: {} }, not ${shown(result)}`);
  if (depthOf(result) > MOST_DEPTH) throw new Mistake(`the result is nested more than ${MOST_DEPTH} levels deep`);
  onlyFields(result, `the result of ${hook}`, ['children', 'status', 'resyncAfterSeconds', 'finalized']);
  const { children: list = [], status, resyncAfterSeconds, finalized = false } = result;
  if (!Array.isArray(list)) throw new Mistake(`children must be a list of objects, not ${shown(list)}`);
  if (list.length > MOST_CHILDREN) throw new Mistake(`a parent can have ${MOST_CHILDREN} children, not ${list.length}`);
  if (status !== undefined && !isFields(status)) throw new Mistake(`status must be an object, not ${shown(status)}`);
  if (resyncAfterSeconds !== undefined && typeof resyncAfterSeconds !== 'number')
    throw new Mistake(`resyncAfterSeconds must be a number, not ${shown(resyncAfterSeconds)}`);
  if (typeof finalized !== 'boolean') throw new Mistake(`finalized must be true or false, not ${shown(finalized)}`);
  const children = new Map<string, KubernetesObject>();
  for (const [i, item] of list.entries()) {
    const child = childOf(item, `children[${i}]`, kinds, parent);
    const key = keyIn(child);
    if (children.has(key)) throw new Mistake(`children[${i}] is ${named(key)} for the second time`);
    children.set(key, child);
  }
  return { children, status, resyncAfterSeconds, finalized };
}

/** The child as it is applied: in its parent's namespace, and owned by it. */
function childOf(item: unknown, where: string, kinds: Kinds, parent: KubernetesObject): KubernetesObject {
  if (!isFields(item)) {
    const hint = item ? '' : ' (to leave a child out, end the list with .filter(Boolean))';
    throw new Mistake(`${where} must be an object, not ${shown(item)}${hint}`);
  }
  const { kind, metadata, status: _status, ...rest } = item;
  if (!isName(kind)) throw new Mistake(`${where}.kind is missing`);
  const watched = kinds.children.find((one) => one.kind === kind);
  if (watched === undefined) throw new Mistake(`${where} has the kind ${kind}, which is not in watches.children`);
  const { apiVersion } = watched;
  if ((item.apiVersion ?? apiVersion) !== apiVersion)
    throw new Mistake(
      `${where}.apiVersion must be "${apiVersion}" for the kind ${kind}, not ${shown(item.apiVersion)}`,
    );
  if (!isFields(metadata) || metadata.name === undefined) throw new Mistake(`${where}.metadata.name is missing`);
  if (!isSegment(metadata.name)) throw new Mistake(`${where}.metadata.name cannot be ${shown(metadata.name)}`);
  const home = parent.metadata.namespace;
  const namespace = watched.namespaced ? (metadata.namespace ?? home) : undefined;
  if (home !== undefined && namespace !== home)
    throw new Mistake(
      `${where} must be in the namespace ${home}, because only a parent whose kind has scope: Cluster can own anything outside it`,
    );
  if (watched.namespaced && !isSegment(namespace))
    throw new Mistake(`${where}.metadata.namespace is needed, because its parent has no namespace`);
  const { name, uid } = parent.metadata;
  const owner = {
    apiVersion: parent.apiVersion,
    kind: parent.kind,
    name,
    uid,
    controller: true,
    blockOwnerDeletion: true,
  };
  // A child that is returned as it was observed has the server's own fields.
  const { uid: _uid, resourceVersion: _version, generation: _generation, creationTimestamp: _at, ...own } = metadata;
  const owned = { ...own, ...(watched.namespaced && { namespace }), ownerReferences: [owner] };
  return { ...rest, apiVersion, kind, metadata: owned } as unknown as KubernetesObject;
}

function onlyFields(value: object, what: string, known: readonly string[]): void {
  const other = Object.keys(value).find((field) => !known.includes(field));
  if (other !== undefined) throw new Mistake(`${what} has no field ${shown(other)}, only ${known.join(', ')}`);
}

const isName = (value: unknown): value is string => typeof value === 'string' && /^.{1,300}$/.test(value);

/** Whether it can stand in a path. The API server has the last word on names. */
const isSegment = (value: unknown): value is string => isName(value) && !/[/%?#]|^\.\.?$/.test(value);

function depthOf(value: unknown): number {
  if (typeof value !== 'object' || value === null) return 0;
  return 1 + Object.values(value).reduce((most: number, field) => Math.max(most, depthOf(field)), 0);
}

/** @translate subjects */
function shown(value: unknown): string {
  if (typeof value === 'object' && value !== null) return Array.isArray(value) ? 'a list' : 'an object';
  return String(JSON.stringify(value)).slice(0, 80);
}
