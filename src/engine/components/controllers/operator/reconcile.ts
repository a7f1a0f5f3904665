/**
 * One reconcile of one parent: call the code with what is observed, and write what differs.
 * @translate notes
 */

import { controllerOf, type KubernetesObject } from '../../../../model/api/object.ts';
import { keyIn, splitKey } from '../../../../model/objects/keys.ts';
import type { OperatorProblem } from '../../../../model/views/operator.ts';
import { type Answer, isSuccess, objectKey } from '../../../api/client/index.ts';
import { errorOf } from '../../../api/client/log-lines.ts';
import type { Table } from '../../../kernel/table.ts';
import { type ControllerContext, DONE, type Outcome, type Progress } from '../controller.ts';
import type { InformerName } from '../informers.ts';
import { asking } from '../object-calls.ts';
import { callHook, lineNamingKind, type Wanted } from './code.ts';
import { DISCOVER } from './kinds.ts';
import { named, note, problemOf, report } from './log.ts';
import { informerOf, type Kinds, type Memory, type Operator, PARENTS } from './state.ts';
import { CALM_MS, continued, fightOver, goesOn, isRestless, PAUSE_MS } from './streaks.ts';
import {
  childWrites,
  contentHashOf,
  deletion,
  finalizerOf,
  finalizerWrite,
  hashOf,
  isReplaced,
  kindOf,
  type Purpose,
  type Situation,
  STATUS,
  statusOf,
  statusWrites,
  type Write,
} from './writes.ts';

/** How long the controller waits for its own write to appear in its cache. */
const CACHE_MS = 1_000;
const LONGEST_RESYNC_MS = 365 * 86_400_000;

/** What a reconcile keeps while its requests are under way. */
interface Round {
  readonly parent: string;
  readonly purposes: readonly Purpose[];
  readonly spec: number;
  readonly children: number;
}

export const storeOf = (context: ControllerContext, name: string): Table<KubernetesObject> | undefined =>
  context.store(name as InformerName);

export function sync(own: Operator, key: string, context: ControllerContext): Outcome {
  const { kinds, program } = own;
  const parent = storeOf(context, PARENTS)?.get(key);
  if (parent === undefined) own.parents.delete(key);
  if (parent === undefined || kinds === undefined || program === undefined) return DONE;
  const { uid = '', finalizers = [], deletionTimestamp } = parent.metadata;
  const known = own.parents.get(key);
  const memory: Memory = known?.uid === uid ? known : { uid, written: {} };
  own.parents.set(key, memory);
  // After a long run, the parents that do not fail come first.
  if (context.now <= own.busyUntil && memory.problem) return { retry: 'busy' };
  if (context.now < own.busyUntil) return { requeueAfterMs: own.busyUntil - context.now };
  const observed = childrenOf(kinds, uid, (name) => storeOf(context, name));
  const situation: Situation = { manager: own.name, kinds, parent, observed, memory };

  const isHeld = finalizers.includes(finalizerOf(own.name));
  if (deletionTimestamp !== undefined && !isHeld) {
    own.parents.delete(key);
    return DONE;
  }
  if (isHeld !== program.finalizes) return sending(situation, [finalizerWrite(situation, program.finalizes)]);
  if (isBehind(situation, context.now)) return { requeueAfterMs: CACHE_MS };

  const wanted = callHook(own, kinds, parent, observed.values(), context);
  if ('cause' in wanted) return failing(own, key, keyIn(parent), wanted);
  const written = Object.entries(memory.written).filter(([one]) => one === STATUS || wanted.children.has(one));
  remember(own, key, { wanted: [...wanted.children.keys()], written: Object.fromEntries(written) });
  const taken = takenName(situation, wanted, context);
  if (taken) return failing(own, key, keyIn(parent), taken);
  if (deletionTimestamp !== undefined && wanted.finalized)
    return sending(situation, [finalizerWrite(situation, false)]);
  const { resyncAfterSeconds = 0 } = wanted;
  if (resyncAfterSeconds > 0)
    context.enqueueAfter(key, Math.min(Math.max(1, resyncAfterSeconds) * 1000, LONGEST_RESYNC_MS), { periodic: true });
  // While the garbage collector deletes or releases the children, they are left to it.
  const isCollected = finalizers.some((one) => one === 'foregroundDeletion' || one === 'orphan');
  const writes = [...(isCollected ? [] : childWrites(situation, wanted)), ...statusWrites(situation, wanted)];
  return paced(own, key, situation, writes, context);
}

/** By their keys, in the order of their names. */
export function childrenOf(
  kinds: Kinds,
  uid: string,
  storeNamed: (name: string) => Table<KubernetesObject> | undefined,
): Map<string, KubernetesObject> {
  const all = kinds.children.flatMap((one) => storeNamed(informerOf(one))?.by('controller', uid) ?? []);
  return new Map(all.map((child) => [keyIn(child), child] as const).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Whether the caches do not show the last writes yet. Their watch events will bring the key back. */
function isBehind({ parent, observed, memory }: Situation, now: number): boolean {
  return Object.entries(memory.written).some(([key, { at, version }]) => {
    const seen = key === STATUS ? parent : observed.get(key);
    return now - at < CACHE_MS && Number(seen?.metadata.resourceVersion ?? 0) < version;
  });
}

/** It never takes over an object that somebody else has made. */
function takenName(
  { kinds, observed }: Situation,
  wanted: Wanted,
  context: ControllerContext,
): OperatorProblem | undefined {
  for (const [key, child] of wanted.children) {
    const there = observed.has(key)
      ? undefined
      : storeOf(context, informerOf(kindOf(kinds, child)))?.get(objectKey(child));
    if (there === undefined) continue;
    const owner = controllerOf(there);
    const whose = owner ? `belongs to ${owner.kind} ${owner.name}` : 'was not made by this controller';
    return { cause: 'request', text: `${named(key)} already exists and ${whose}; delete it, or choose another name` };
  }
  return undefined;
}

const specHashOf = (parent: KubernetesObject): number =>
  hashOf({ ...parent, status: undefined, metadata: parent.metadata.deletionTimestamp });

/** Sends the writes, unless the parent has to wait for its turn because it does not come to rest. */
function paced(own: Operator, key: string, situation: Situation, writes: Write[], context: ControllerContext): Outcome {
  const { now } = context;
  const { parent, memory } = situation;
  const streak = goesOn(memory.streak, specHashOf(parent), now) ? memory.streak : undefined;
  const wait = (afterMs: number, waitsUntil?: number): Outcome => {
    remember(own, key, { streak: streak && { ...streak, waitsUntil } });
    context.enqueueAfter(key, afterMs, { periodic: true });
    return DONE;
  };
  if (isRestless(streak)) {
    const { waitsUntil = now + PAUSE_MS } = streak;
    if (writes.length === 0) return wait(CALM_MS);
    if (now < waitsUntil) return wait(waitsUntil - now, waitsUntil);
  }
  remember(own, key, { streak, problem: writes.length > 0 ? memory.problem : undefined });
  return writes.length === 0 ? DONE : sending(situation, writes);
}

function sending({ parent, observed }: Situation, writes: readonly Write[]): Outcome {
  const round: Round = {
    parent: keyIn(parent),
    purposes: writes.map(({ call: _call, ...purpose }) => purpose),
    spec: specHashOf(parent),
    children: hashOf([...observed.values()].map(({ metadata }) => metadata.resourceVersion)),
  };
  return asking(
    writes.map(({ call }) => call),
    round,
  );
}

/** @translate subjects */
const DONE_AS: Readonly<Record<Purpose['does'], (object: string) => string>> = {
  create: (object) => `created ${object}`,
  update: (object) => `updated ${object}`,
  delete: (object) => `deleted ${object}`,
  status: (object) => `wrote ${object}`,
  'add-finalizer': (object) => `added ${object}`,
  'remove-finalizer': (object) => `removed ${object}`,
};

/** @translate subjects */
const objectOf = ({ does, key }: Purpose): string =>
  does === 'status' ? 'the status' : does.endsWith('-finalizer') ? `the finalizer ${key}` : named(key);

/** Takes the answers to a reconcile's requests. */
export function resume(
  own: Operator,
  key: string,
  progress: Progress,
  answers: readonly Answer[],
  context: ControllerContext,
): Outcome {
  const round = progress as unknown as Round;
  const { parent, purposes } = round;
  const memory = own.parents.get(key);
  if (memory === undefined) return DONE;
  const written = { ...memory.written };
  const changes: Purpose[] = [];
  const failures: (readonly [Purpose, Answer])[] = [];
  let problem: OperatorProblem | undefined;
  for (const [i, purpose] of purposes.entries()) {
    const answer = answers[i] as Answer;
    const { does, asked, before, other } = purpose;
    if (!isSuccess(answer)) {
      if (answer.status !== 404 || !/^(delete|remove-finalizer)$/.test(does)) failures.push([purpose, answer]);
      continue;
    }
    const object = answer.body as KubernetesObject;
    const isKept = does === 'create' || does === 'update' || does === 'status';
    const stored = does === 'status' ? hashOf(statusOf(object)) : isKept ? contentHashOf(object) : 0;
    if (isKept)
      written[purpose.key] = { asked, stored, version: Number(object.metadata.resourceVersion), at: context.now };
    else delete written[purpose.key];
    if (does === 'status') problem = droppedFields(own, parent, answer);
    // The definition may have got a status subresource since discovery.
    if (does === 'status' && stored === before) context.setTimer(DISCOVER, 0);
    if (stored === before) continue;
    changes.push(purpose);
    const done = DONE_AS[does](objectOf(purpose));
    /** @translate subjects */
    note(own, { parent, text: other ? `${done}, which ${other} had changed` : done });
  }
  const [change] = changes;
  const streak = change ? continued(memory.streak, changes, round, context.now) : memory.streak;
  if (isRestless(streak)) {
    const isKnown = memory.problem?.cause === 'fight' && (change === undefined || change.does === 'status');
    problem = isKnown ? memory.problem : change && report(own, { ...fightOver(change), parent });
    context.enqueueAfter(key, CALM_MS, { periodic: true });
  }
  remember(own, key, { written, problem, streak: streak && { ...streak, waitsUntil: undefined } });
  const did = change?.does;
  if (did === 'create' || did === 'update' || did === 'delete') {
    const keys = changes.filter(({ does }) => does === did).map((one) => one.key);
    remember(own, key, { forDisplay: { did, keys, at: context.now } });
  }
  if (failures.length > 0) return afterFailures(own, key, round, failures, context);
  return problem?.cause === 'status' ? { retry: problem.text } : DONE;
}

/** The server leaves out of a status what the definition's schema does not have, and only warns. */
function droppedFields(own: Operator, parent: string, { warnings = [] }: Answer): OperatorProblem | undefined {
  const fields = warnings.flatMap((warning) => /^unknown field "(status.*)"$/.exec(warning)?.[1] ?? []);
  if (fields.length === 0) return undefined;
  const text = `the API server dropped ${fields.join(', ')}, which the schema of the CustomResourceDefinition does not have`;
  return report(own, { cause: 'status', text, parent });
}

function afterFailures(
  own: Operator,
  key: string,
  round: Round,
  failures: readonly (readonly [Purpose, Answer])[],
  context: ControllerContext,
): Outcome {
  const { kinds } = own;
  const uid = own.parents.get(key)?.uid ?? '';
  const observed = kinds && childrenOf(kinds, uid, (name) => storeOf(context, name));
  const replacements = failures.flatMap(([{ does, key: child }, answer]) => {
    const isImmutable =
      answer.status === 422 && /field is immutable|pod updates may not|Forbidden: existing/.test(errorOf(answer));
    const live = observed?.get(child);
    return kinds && live && does === 'update' && isReplaced(child) && isImmutable ? deletion(kinds, child, live) : [];
  });
  if (replacements.length > 0) {
    const purposes = replacements.map(({ call: _call, ...purpose }) => purpose);
    return asking(
      replacements.map(({ call }) => call),
      { ...round, purposes },
    );
  }
  if (failures.some(([, { status }]) => status === 404)) context.setTimer(DISCOVER, 0);
  // A conflict only means that the cache was behind.
  const [purpose, answer] = failures.find(([, { status }]) => status !== 409) ?? [];
  if (purpose === undefined || answer === undefined) return { retry: 'conflict' };
  const verb = purpose.does === 'status' ? 'write' : purpose.does.replace('-finalizer', '');
  const problem = problemOf(answer, `${verb} ${objectOf(purpose)}`);
  const line = problem.cause === 'request' ? lineNamingKind(own.code, splitKey(purpose.key).kind) : undefined;
  return failing(own, key, round.parent, { ...problem, ...(line && { line }) });
}

function failing(own: Operator, key: string, parent: string, problem: OperatorProblem): Outcome {
  remember(own, key, { problem: report(own, { ...problem, parent }) });
  return { retry: problem.text };
}

function remember(own: Operator, key: string, more: Partial<Memory>): void {
  // A snapshot leaves out what is undefined, so only a fixed order gives its copy the same digest.
  const { uid, written, wanted, streak, problem, forDisplay } = { ...(own.parents.get(key) as Memory), ...more };
  own.parents.set(key, { uid, written, wanted, streak, problem, forDisplay });
}
