/**
 * The diagnosis. It collects what is not as it was asked for, traces each symptom to its cause, and makes one finding of
 * the symptoms that share a cause.
 */

import type { Pod } from '../../../model/api/generated/types.ts';
import { isAddOn } from '../../../model/apps/add-ons.ts';
import { groupBy } from '../../../model/lists.ts';
import { isSystemKey, keyIn } from '../../../model/objects/keys.ts';
import {
  type Diagnosis,
  type DiagnosisOptions,
  type Finding,
  HARMS,
  inOrderOfHarm,
  type Repair,
} from '../../../model/protocol/diagnosis.ts';
import { says } from '../../../model/says.ts';
import type { FindingFact } from '../../../words/facts.ts';
import { observeAutoscalers } from './autoscalers.ts';
import { observeBudgets, whyPodStays } from './budgets.ts';
import { CallGraph } from './call-graph.ts';
import { idOf, type Observation } from './cause.ts';
import { observeEvictions } from './evictions.ts';
import { Examination, type Examined } from './examination.ts';
import type { Evidence } from './failed-calls.ts';
import { observeFinalizers } from './finalizers.ts';
import { observeInfrastructure, observeOtherFaults } from './infrastructure.ts';
import { jobsIn, observeJob } from './jobs.ts';
import { observeOperators, observeRefusals } from './other-objects.ts';
import { observeStaleImages } from './own-images.ts';
import { withNamesake } from './references.ts';
import { observeRefusedPods } from './refusals.ts';
import { failingUsersIn, observeUsers, rootOf } from './requests.ts';
import { observeServices } from './services.ts';
import { causesAmong, longRunningIn, observeWorkload } from './workloads.ts';

/** With the repairs that are worth trying, by the ids of their findings. */
export interface FullDiagnosis extends Diagnosis {
  readonly candidates: ReadonlyMap<string, readonly Repair[]>;
  /** The ids of the faults that findings stand for. */
  readonly faults: ReadonlyMap<string, string | undefined>;
  /** The keys of the routes, Services and workloads that the users depend on. Call it before the cluster goes on. */
  reachOfUsers(): ReadonlySet<string>;
}

const MOST_DETAILS = 3;

export function diagnose(examined: Examined, { dismissedAt, pod }: DiagnosisOptions = {}): FullDiagnosis {
  const exam = new Examination(examined);
  const workloads = longRunningIn(exam);
  const jobs = jobsIn(exam);
  const lasting = workloads.filter((one) => !isSystemKey(keyIn(one)) && one.metadata.deletionTimestamp === undefined);
  const apps = [...jobs, ...lasting].filter((one) => !isAddOn(one)).length;
  // Most questions about one pod need neither of these.
  const observeAll = once(() => [
    // What keeps an operator from its work is the cause of what its children lack, so it comes first.
    ...observeOperators(exam),
    ...workloads.flatMap((workload) => observeWorkload(exam, workload)),
    ...observeServices(exam),
    ...jobs.flatMap((job) => observeJob(exam, job)),
    ...observeRefusedPods(exam),
    ...observeEvictions(exam),
    ...observeAutoscalers(exam),
    ...observeBudgets(exam),
    ...observeStaleImages(exam),
    ...observeFinalizers(exam),
    ...observeInfrastructure(exam),
    ...observeRefusals(exam, dismissedAt),
  ]);
  const graph = once(() => new CallGraph(exam));
  const evidence = (): Evidence => ({ exam, graph: graph(), observations: observeAll() });
  const traced = (pod === undefined ? observeAll() : observePod(exam, pod)).map((one): Observation => {
    const cause = one.cause.needs ? rootOf(evidence(), one.cause) : one.cause;
    const isHeldUp = one.harm === 'starts' && cause !== one.cause && cause.fact.say !== 'pods-start';
    return { ...one, cause: withNamesake(exam, cause), harm: isHeldUp ? 'waits' : one.harm };
  });
  if (pod === undefined) {
    traced.push(...failingUsersIn(exam).flatMap((users) => observeUsers(evidence(), users)));
    traced.push(...observeOtherFaults(exam, traced));
  }
  // The sort is stable, so the groups are in the order of their most harmful observations.
  const groups = groupBy(traced.sort(mostHarmfulFirst), ({ cause }) => idOf(cause));
  return {
    apps,
    findings: inOrderOfHarm([...groups].map(([id, same]) => findingOf(id, same, graph))),
    reachOfUsers: () => graph().reachOfUsers,
    faults: new Map([...groups].map(([id, [{ cause }]]) => [id, cause.fault])),
    candidates: new Map(
      [...groups].map(([id, same]) => [id, same.find(({ cause }) => cause.repairs?.length)?.cause.repairs ?? []]),
    ),
  };
}

function once<T extends object>(make: () => T): () => T {
  let made: T | undefined;
  return () => {
    made ??= make();
    return made;
  };
}

function observePod(exam: Examination, key: string): Observation[] {
  const pod = exam.object<Pod>(key);
  if (pod === undefined || pod.status?.phase === 'Succeeded') return [];
  const causes = [...causesAmong(exam, exam.workloadOf(pod), [pod]), whyPodStays(exam, pod) ?? []].flat();
  return causes.map((cause) => ({ cause, harm: 'waits' }));
}

const mostHarmfulFirst = (a: Observation, b: Observation): number => HARMS.indexOf(a.harm) - HARMS.indexOf(b.harm);

function findingOf(id: string, same: readonly Observation[], graph: () => CallGraph): Finding {
  const { cause, harm } = same[0] as Observation;
  const { subject, fact, isUnknown, failure, fault } = cause;
  const details = distinct(
    same.flatMap((one) => one.cause.details ?? []),
    detailId,
  )
    .filter((one) => detailId(one) !== detailId(fact))
    .slice(0, MOST_DETAILS);
  const pod = same.flatMap((one) => one.cause.through ?? []).find((key) => key.startsWith('Pod/'));
  return {
    id,
    subject,
    harm,
    fact,
    details: isUnknown ? [...details, { say: 'cause-unknown' }] : details,
    symptoms: distinct(
      same.flatMap(({ symptom }) => symptom ?? []),
      ({ of }) => of,
    ),
    chain: chainOf(same.find(({ at, symptom }) => at && symptom) ?? (same[0] as Observation), graph),
    ...(fault && { fault }),
    ...(pod && { pod }),
    ...(isUnknown && { isUnknown }),
    ...(failure && { failure }),
  };
}

/** One example of each kind of evidence is enough, but every refused object and every error of an operator counts. */
const detailId = (fact: FindingFact): string =>
  says(
    fact,
    'pods-refused',
    'login-refused',
    'app-refused',
    'object-refused',
    'objects-refused',
    'cloud-refused',
    'operator-held',
    'operator-stuck',
    'operator-denied',
    'operator-outdated',
    'operator-logs',
  )
    ? JSON.stringify(fact)
    : fact.say;

function distinct<T>(items: readonly T[], idOfItem: (item: T) => string): T[] {
  return [...groupBy(items, idOfItem).values()].map(([first]) => first as T);
}

function chainOf(
  { at, calling, entrance, cause: { subject, through = [] } }: Observation,
  graph: () => CallGraph,
): string[] {
  const way = [...(at ? graph().wayTo(at, entrance) : []), ...(calling ? [calling] : []), ...through];
  // A mistake in a workload's template ends the chain there, although it shows in a pod.
  const upToSubject = way.includes(subject) ? way.slice(0, way.indexOf(subject)) : way;
  return [...new Set([...upToSubject, subject])].reverse();
}
