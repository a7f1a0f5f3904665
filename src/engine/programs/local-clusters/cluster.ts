/** The one cluster that the laptop has at a time, as kind and minikube see it. */
import { isReady } from '../../../model/api/conditions.ts';
import type { Node } from '../../../model/api/generated/types.ts';
import { releaseOf, VERSIONS } from '../../../model/versions/releases.ts';
import { adminConfig, SERVER } from '../../os/node/credentials.ts';
import type { Io } from '../../os/shell/world.ts';
import { HOME } from '../laptop/files.ts';
import { askMachine, next, type Run, recall, remember, request } from '../laptop/program.ts';
import { EMPTY_CONFIG, type MinikubeAccess, merged, minikubeConfig } from './kubeconfig.ts';
import type { ClusterPlan, MachineSummary } from './machines.ts';

export interface LocalCluster {
  /** Absent for the cluster that was there from the beginning: both tools take it for theirs. */
  readonly tool?: 'kind' | 'minikube';
  readonly name: string;
  readonly addons?: readonly string[];
  /** Absent if it has kind's add-ons and kubeconfig. */
  readonly minikube?: MinikubeAccess;
}

const NOTE = 'local cluster';
const POLL_MS = 1_000;
const PATIENCE_MS = 240_000;

/** Null when the last one was deleted. */
export function* currentCluster(): Run<LocalCluster | null> {
  const known = (yield* recall(NOTE)) as LocalCluster | null | undefined;
  return known === undefined ? { name: 'kind' } : known;
}

export const noteCluster = (cluster: LocalCluster | null): Run<void> => remember(NOTE, cluster);

export const contextOf = ({ tool, name }: LocalCluster): string => (tool === 'minikube' ? name : `kind-${name}`);

export function* machines(io: Io, power?: boolean): Run<readonly MachineSummary[]> {
  return (yield* askMachine(io.world.wallNow, { kind: 'machines', ...(power !== undefined && { power }) })) ?? [];
}

/** Puts a cluster, or none, in the place of the present one, and writes its kubeconfig. Returns its release. */
export function* replaceCluster(io: Io, cluster: LocalCluster | null, plan?: ClusterPlan, path?: string): Run<string> {
  const old = yield* currentCluster();
  if (old && cluster) io.err(`Orrery runs one cluster at a time, so this one replaces "${old.name}".`);
  yield* noteCluster(cluster);
  yield* writeKubeconfig(io, cluster, path, old);
  const version = yield* askMachine(io.world.wallNow, { kind: 'replaceCluster', ...(plan && { plan }) });
  return releaseOf(version).kubernetes;
}

/** Says that a new cluster runs another release than the one that was asked for. */
export function noteOtherRelease(io: Io, wanted: string, release: string): void {
  const valid = VERSIONS.map((version) => releaseOf(version).kubernetes).join(', ');
  io.err(`Orrery uses ${release} instead of ${wanted}. A new cluster runs one of ${valid} on all its nodes.`);
}

/** Puts the cluster's entries in the place of those of `old`, and leaves the user's own. */
export function* writeKubeconfig(
  io: Io,
  cluster: LocalCluster | null,
  path?: string,
  old?: LocalCluster | null,
): Run<void> {
  const file = io.path(path || io.get('KUBECONFIG')?.split(':')[0] || `${HOME}/.kube/config`);
  const { text, files } = cluster?.minikube
    ? minikubeConfig(cluster.name, cluster.minikube)
    : { text: cluster ? adminConfig(SERVER, contextOf(cluster)) : EMPTY_CONFIG, files: {} };
  const names = [cluster, old].flatMap((one) => (one ? contextOf(one) : []));
  yield { ask: 'install', files: { ...files, [file]: merged(text, io.world.readFile(file) ?? '', names) } };
}

export function* wait(io: Io, ms: number): Run<void> {
  const until = io.world.wallNow + ms;
  while (io.world.wallNow < until) yield* next(until);
}

/** Asks the API server until the path exists and has what is wanted. False if it never does. */
export function* waitFor<Body>(
  io: Io,
  path: string,
  isThere: (body: Body) => boolean = () => true,
  patienceMs = PATIENCE_MS,
): Run<boolean> {
  for (const end = io.world.wallNow + patienceMs; io.world.wallNow < end; yield* wait(io, POLL_MS)) {
    const { status, body } = yield* request({ method: 'GET', path }, undefined, POLL_MS);
    if (status === 200 && isThere(body as Body)) return true;
  }
  return false;
}

export const waitForNodes = (io: Io, count: number, areReady: boolean, patienceMs?: number): Run<boolean> =>
  waitFor<{ items: Node[] }>(
    io,
    '/api/v1/nodes',
    ({ items }) => items.filter((node) => !areReady || isReady(node)).length >= count,
    patienceMs,
  );

/** No pod can be created before this account is there. */
export const DEFAULT_ACCOUNT = '/api/v1/namespaces/default/serviceaccounts/default';
