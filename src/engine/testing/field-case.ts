import type { KubernetesObject } from '../../model/api/object.ts';
import { type ClusterOptions, createCluster, type SimulatedCluster } from '../index.ts';
import { typeLine } from './typist.ts';

/** One thing that a user did, or looked at. Numbers of `apply` point into `given`. */
export interface FieldStep {
  readonly apply?: number;
  readonly advance?: number;
  /** A line for the laptop's terminal. */
  readonly type?: string;
  readonly get?: readonly [kind: string, namespace: string | null, name: string];
  readonly field?: string;
  readonly exec?: readonly [pod: string, command: readonly string[]];
  readonly logs?: string;
  readonly container?: string;
  readonly events?: string;
}

/** What users tried, and what a real cluster does with it. */
export interface FieldCase {
  readonly name: string;
  readonly source: string;
  readonly cluster?: ClusterOptions;
  readonly given: readonly string[];
  readonly steps: readonly FieldStep[];
  /** The answer of a real cluster, in words. */
  readonly expect: string;
  /** What the steps say here, a line each; `…` stands for anything, `#` for a whole number. */
  readonly shows: readonly string[];
}

/** Plays a case on a new cluster and tells what each step says. */
export function playCase({ given, steps, cluster: options }: FieldCase): string[] {
  const cluster = createCluster(options);
  return steps.flatMap((step) => play(cluster, given, step));
}

/** What one step says. */
export function play(cluster: SimulatedCluster, given: readonly string[], step: FieldStep): string[] {
  if (step.advance !== undefined) cluster.advance(step.advance);
  if (step.type !== undefined) {
    const { output, status } = typeLine(cluster, step.type);
    return [`typed: exit ${status} ${JSON.stringify(output)}`];
  }
  if (step.apply !== undefined) {
    return cluster.apply(given[step.apply] as string).flatMap(({ verb, status, warnings = [] }) => {
      const outcome = `apply ${step.apply}: ${verb}${status ? `: ${status.message}` : ''}`;
      return [outcome, ...warnings.map((warning) => `Warning: ${warning}`)];
    });
  }
  if (step.get !== undefined) {
    const [kind, namespace, name] = step.get;
    return [`${name} ${step.field}: ${JSON.stringify(fieldOf(cluster.get(kind, namespace, name), step.field ?? ''))}`];
  }
  if (step.exec !== undefined) {
    const [pod, command] = step.exec;
    const body = pods(cluster, 'POST', `${pod}/exec`, { command }) as Record<string, unknown>;
    const said = 'exitCode' in body ? `exit ${body.exitCode} ${JSON.stringify(body.stdout)}` : String(body.message);
    return [`${pod}$ ${command.join(' ')}: ${said}`];
  }
  if (step.logs !== undefined) {
    const container = step.container === undefined ? '' : `?container=${step.container}`;
    const log = pods(cluster, 'GET', `${step.logs}/log${container}`);
    return [`logs ${step.logs}: ${JSON.stringify(log)}`];
  }
  if (step.events !== undefined) {
    const events = cluster.list('Event', 'default') as (KubernetesObject & Record<string, unknown>)[];
    const mine = events.filter((event) => (event.involvedObject as { name?: string }).name === step.events);
    return [...new Set(mine.map(({ type, reason, message }) => `${type} ${reason}: ${message}`))];
  }
  return [];
}

const pods = (cluster: SimulatedCluster, method: 'GET' | 'POST', path: string, body?: object): unknown =>
  cluster.request({ method, path: `/api/v1/namespaces/default/pods/${path}`, ...(body && { body }) }).body;

/** The value at a path such as `spec.replicas`. */
export function fieldOf(object: unknown, path: string): unknown {
  let value = object;
  for (const name of path.split('.')) value = (value as Record<string, unknown> | undefined)?.[name];
  return value;
}

/** `…` stands for anything, `#` for a whole number. */
export const patternOf = (shown: string): RegExp => {
  const literal = shown.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  return new RegExp(`^${literal.replaceAll('…', '.*').replaceAll('#', '\\d+')}$`, 's');
};
