/** Carries out the plan of an import, and says what has come of it. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import type { ImportPlan, ImportResult, Omission, SourceLine, Trouble } from '../../model/import/protocol.ts';
import { distinct } from '../../model/lists.ts';
import { keyIn, splitKey } from '../../model/objects/keys.ts';
import { countOf } from '../../model/objects/workload-count.ts';
import { podState } from '../../model/pods/pod-status.ts';
import type { Act, Outcome } from '../../model/protocol/act.ts';
import { annotating } from '../../model/protocol/annotating.ts';
import { PATIENCE_MS, Performer, type StepHost } from '../../runs/steps/performer.ts';
import { mistakeIn } from './answers-file.ts';
import { differencesOf } from './cluster/compare.ts';
import { correctionsOf } from './corrections.ts';
import { awaitsLiveness, killedOf } from './liveness.ts';
import { describingAsHealthy, firstToAssume, replacing } from './scripts.ts';
import { silentOf } from './silent.ts';
import { type Stuck, stuckOf } from './stuck.ts';

/** Time for a definition to be established, and for a new namespace to get its service account. */
const BETWEEN_ACTS_MS = 250;
/** A cluster in which something fails again and again never settles, so it gets this long without progress. */
const LONGEST_MS = 120_000;
const LONGEST_DELAY_SECONDS = 600;
const HOOK_STUCK_MS = 30_000;
const LOOK_EVERY_MS = 5_000;
/** Each container that is assumed to be healthy may let the next one start, and fail. */
const MOST_ROUNDS = 6;

export function runImport(host: StepHost, plan: ImportPlan, isBrief = false): ImportResult {
  const performer = new Performer(host, {});
  const deployed = deploy(host, performer, plan, isBrief);
  const { edits, ...corrections } = correctionsOf(host.cluster, plan.answers);
  const refusals = Object.entries(edits).flatMap(([key, annotations]) => {
    const { error } = perform(host, performer, annotating(key, annotations));
    return error ? mistakeIn({}, `The annotations cannot be changed: ${error.message}`) : [];
  });
  return { ...deployed, ...corrections, wrongAnswers: [...corrections.wrongAnswers, ...refusals] };
}

function deploy(
  host: StepHost,
  performer: Performer,
  plan: ImportPlan,
  isBrief: boolean,
): Omit<ImportResult, 'entrances' | 'wrongAnswers'> {
  const differences = plan.copy && differencesOf(host.cluster, plan.copy);
  const beginnings: number[] = [];
  const refused: Omission[] = [];
  const mayAssume = plan.needs.some(({ kind, isAssumed }) => kind === 'scripts' && isAssumed);
  const assumed = new Map<string, Trouble>();
  const assume = (doubtful: readonly Stuck[], then: readonly Act[]): void => {
    for (const { trouble } of doubtful) {
      const { why, containers = [] } = assumed.get(trouble.key) ?? { why: trouble.why };
      assumed.set(trouble.key, {
        ...trouble,
        why,
        containers: distinct([...containers, ...(trouble.containers ?? [])]),
      });
    }
    for (const act of [...describingAsHealthy(host.cluster, doubtful), ...then]) perform(host, performer, act);
  };
  const eager = plan.steps.flatMap(({ acts, isEager }) => (isEager ? acts : []));
  for (const { acts, places, undo, isOptional } of plan.steps)
    for (const act of acts) {
      if (places) beginnings.push(host.cluster.now);
      // Helm may delete a hook as soon as it has failed, so those are noted while they exist.
      let deleted: readonly Stuck[] = [];
      const look = (): void => {
        const hooks = undo ? hooksIn(host.cluster).filter(isDeletedOnFailure) : [];
        if (hooks.length === 0) return;
        const failing = firstToAssume(stuckOf(host.cluster, hooks));
        if (failing.length > 0) deleted = failing;
      };
      let outcome = perform(host, performer, act, look, undo && eager);
      for (let round = 0; outcome.error && undo && mayAssume && round < MOST_ROUNDS; round++) {
        const left = firstToAssume(stuckOf(host.cluster, hooksIn(host.cluster), true));
        const hooks = left.length > 0 ? left : deleted;
        if (hooks.length === 0) break;
        assume(hooks, [undo]);
        deleted = [];
        outcome = perform(host, performer, act, look, eager);
      }
      if (!isOptional) refused.push(...refusalsOf(outcome, places));
    }
  if (differences) {
    if (beginnings.length > 0 && !isBrief) awaitStart(host.cluster, performer, () => false);
    return { differences, beginnings, refused, ready: 0, unready: [], assumed: [] };
  }
  if (isBrief) return { beginnings, refused, ready: 0, unready: [], assumed: [...assumed.values()] };
  const readyAt = new Map<string, number>();
  for (let round = 0; ; round++) {
    awaitStart(host.cluster, performer, () => mayAssume && awaitsLiveness(host.cluster, readyAt));
    const present = plan.workloads
      .map(splitKey)
      .flatMap(({ kind, namespace, name }) => host.cluster.get(kind, namespace, name) ?? []);
    const stuck = stuckOf(host.cluster, present);
    const ready = present.filter((one) => !stuck.some(({ workload }) => workload === one));
    const killed = killedOf(host.cluster, ready);
    const spared = ready.filter((one) => !killed.some(({ workload }) => workload === one));
    const doubtful =
      mayAssume && round < MOST_ROUNDS ? firstToAssume([...stuck, ...killed, ...silentOf(host.cluster, spared)]) : [];
    if (doubtful.length === 0) {
      const unready = stuck.map(({ trouble }) => trouble);
      // For these, the assumption has not been enough.
      for (const { key } of unready) assumed.delete(key);
      return {
        beginnings,
        refused,
        ready: countOf(ready.map(keyIn)).workloads,
        unready,
        assumed: [...assumed.values()],
      };
    }
    assume(doubtful, doubtful.flatMap(replacing));
  }
}

/** One that fails ends the installation of its chart. */
const hooksIn = (cluster: SimulatedCluster): KubernetesObject[] =>
  ['Job', 'Pod'].flatMap((kind) => cluster.list(kind)).filter(({ metadata }) => metadata.annotations?.['helm.sh/hook']);

const isDeletedOnFailure = ({ metadata }: KubernetesObject): boolean =>
  /hook-failed/.test(metadata.annotations?.['helm.sh/hook-delete-policy'] ?? '');

function perform(
  host: StepHost,
  performer: Performer,
  act: Act,
  look?: () => void,
  eager: readonly Act[] = [],
): Outcome {
  const terminal = (since = Number.MAX_SAFE_INTEGER): ReturnType<SimulatedCluster['terminal']> =>
    host.cluster.terminal('terminal' in act ? act.terminal : '', since);
  const before = terminal();
  let outcome: Outcome | undefined;
  host.input(act, (answer) => {
    outcome = answer;
  });
  performer.pass(BETWEEN_ACTS_MS);
  const isOver = (): boolean => {
    look?.();
    return outcome !== undefined && (act.act !== 'type' || terminal().waitsFor === 'command');
  };
  for (let round = 0; round < MOST_ROUNDS && eager.length > 0 && !performer.pass(HOOK_STUCK_MS, isOver); round++)
    for (const one of eager)
      if (one.act === 'patch' && host.cluster.get(one.ref.kind, one.ref.namespace ?? null, one.ref.name))
        perform(host, performer, one);
  if (!performer.pass(PATIENCE_MS, isOver)) return { error: { message: 'timed out waiting for the condition' } };
  if (act.act !== 'type' || terminal().status === 0) return outcome as Outcome;
  const { text } = terminal(before.from + before.text.length);
  return { error: { message: /^Error: (.*)\n/ms.exec(text)?.[1] ?? text } };
}

function refusalsOf({ error, results = [], lines = [] }: Outcome, places: readonly SourceLine[] = []): Omission[] {
  if (error) return [{ why: 'refused', path: places[0]?.path ?? '', detail: error.message }];
  return results.flatMap(({ verb, status }, i): Omission[] => {
    const { path = '', line, start, object } = places[i] ?? {};
    const offset = start === undefined ? 0 : (lines[i] ?? start) - start;
    const message = status?.message ?? '';
    const detail =
      object?.name && !message.includes(`"${object.name}"`) ? `${message} (${object.kind}/${object.name})` : message;
    return verb === 'failed' ? [{ why: 'refused', path, line: line && line + offset, detail }] : [];
  });
}

/** Waits for as long as further containers get ready, as those of a StatefulSet do one after the other. */
function awaitStart(cluster: SimulatedCluster, performer: Performer, isProbing: () => boolean): void {
  const seen = new Set<string>();
  for (
    let since = cluster.now, end = since + PATIENCE_MS;
    (isProbing() || isStarting(cluster, since)) && cluster.now < end;
  ) {
    performer.pass(LOOK_EVERY_MS);
    const before = seen.size;
    for (const { metadata, status } of cluster.list('Pod') as Pod[])
      for (const { name, ready } of [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])])
        if (ready && !metadata.labels?.['job-name']) seen.add(`${metadata.uid} ${name}`);
    if (seen.size > before) since = cluster.now;
  }
}

/** A probe that begins late counts as routine work, but is waited for. */
function isStarting(cluster: SimulatedCluster, since: number): boolean {
  const delays = (cluster.list('Pod') as Pod[])
    .filter((pod) => podState(pod).look === 'not-ready')
    .flatMap(({ spec }) => spec.containers)
    .map((one) => (one.startupProbe?.initialDelaySeconds ?? 0) + (one.readinessProbe?.initialDelaySeconds ?? 0));
  const limit = since + LONGEST_MS + 1000 * Math.min(Math.max(0, ...delays), LONGEST_DELAY_SECONDS);
  return !(cluster.settled && delays.length === 0) && cluster.now < limit;
}
