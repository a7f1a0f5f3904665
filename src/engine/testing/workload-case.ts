import type { Event } from '../../model/api/generated/types.ts';
import metricsServer from '../../model/install-files/metrics-server.yaml?raw';
import { type ClusterOptions, createCluster, type SimulatedCluster } from '../index.ts';
import { type FieldCase, type FieldStep, fieldOf, play } from './field-case.ts';

type Named = readonly [kind: string, namespace: string, name: string];

/** What is done in questions about workloads, beside the steps of all field cases. */
interface WorkloadStep extends Omit<FieldStep, 'events'> {
  readonly list?: readonly [kind: string, namespace: string];
  readonly events?: readonly [kind: string, name: string];
  readonly patch?: Named;
  readonly body?: object;
  readonly delete?: Named;
  readonly evict?: readonly [namespace: string, pod: string];
  readonly force?: boolean;
  /** False: applied as by `kubectl apply --validate=false`. */
  readonly validate?: boolean;
  readonly kubectl?: readonly string[];
  /** Its kind and its target. */
  readonly fault?: string;
  readonly addon?: 'metrics-server';
}

export interface WorkloadCase extends Omit<FieldCase, 'steps'> {
  readonly options?: ClusterOptions;
  readonly steps: readonly WorkloadStep[];
}

let plain: SimulatedCluster | undefined;

/** Plays a case on a new cluster and tells what each step says. */
export function playWorkloadCase({ given, steps, options }: WorkloadCase): string[] {
  plain ??= createCluster();
  const cluster = options ? createCluster(options) : plain.fork();
  return steps.flatMap(
    (step) => act(cluster, given, step) ?? look(cluster, step) ?? play(cluster, given, step as FieldStep),
  );
}

const refOf = ([kind, namespace, name]: Named) => ({ kind, namespace, name });

function act(cluster: SimulatedCluster, given: readonly string[], step: WorkloadStep): string[] | undefined {
  if (step.validate === false)
    return [cluster.run(`kubectl apply --validate=false -f - <<END\n${given[step.apply ?? 0]}\nEND`).text.trimEnd()];
  if (step.kubectl)
    return cluster
      .run(`kubectl ${step.kubectl.join(' ')}`)
      .text.trimEnd()
      .split('\n');
  if (step.evict) return [evict(cluster, ...step.evict)];
  if (step.patch) {
    const headers = { 'content-type': 'application/merge-patch+json' };
    const { status, body } = cluster.request({
      method: 'PATCH',
      path: cluster.pathOf(refOf(step.patch)) ?? '',
      headers,
      body: step.body,
    });
    return status === 200 ? [] : [`patch: ${status} ${fieldOf(body, 'message')}`];
  }
  const [kind = '', target] = step.fault?.split(' ') ?? [];
  if (step.fault) cluster.inject({ kind, target });
  else if (step.delete) cluster.delete(refOf(step.delete), step.force ? { gracePeriodSeconds: 0 } : {});
  else if (step.addon) cluster.apply(metricsServer);
  else return undefined;
  return [];
}

function evict(cluster: SimulatedCluster, namespace: string, name: string): string {
  const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { namespace, name } };
  const answer = cluster.request({
    method: 'POST',
    path: `/api/v1/namespaces/${namespace}/pods/${name}/eviction`,
    body,
  });
  return `evict: ${answer.status} ${fieldOf(answer.body, 'message')}`;
}

function look(cluster: SimulatedCluster, { list, get, events, field }: WorkloadStep): string[] | undefined {
  if (get && field === undefined) return [`${get[2]}: ${cluster.get(...get) ? 'exists' : 'not found'}`];
  if (list) {
    const shown = cluster.list(...list).map((one) => String(fieldOf(one, field ?? 'metadata.name')));
    return [`${shown.length} ${list[0]}: ${shown.sort().join(' ')}`.trim()];
  }
  if (events === undefined) return undefined;
  const own = (cluster.list('Event') as Event[]).filter(
    ({ involvedObject: { kind, name } }) => kind === events[0] && name === events[1],
  );
  return own.map(({ type, reason, message }) => `${type} ${reason}: ${message}`);
}
