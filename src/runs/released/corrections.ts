/**
 * A run without an `ending` does not say how its pods fared. But the releases that saved such runs did not model these
 * failures, so a pod that now has one of them has fared differently.
 */
import { imageNamed, inventedTagOf, type SimulatedCluster } from '../../engine/cluster.ts';
import type { Container, ContainerStatus, Event, Pod } from '../../model/api/generated/types.ts';
import { splitKey } from '../../model/objects/keys.ts';
import type { Removed } from '../../model/released/removed-options.ts';
import type { LoadReport, Missed, Run } from '../../model/runs/run.ts';
import { causeOfFailure } from '../../model/traffic/failure-cause.ts';
import type { CallTally } from '../../model/views/users.ts';

const anyOf = (...patterns: RegExp[]): RegExp =>
  new RegExp(`.*(?:${patterns.map(({ source }) => source).join('|')}).*`);

/** What a server logs when its disk, its user or its configuration keeps it from starting. */
const AT_START = anyOf(
  /\[emerg\] (?:host not found|unknown directive|invalid (?:number|parameter|URL)|cannot load|no "ssl_cert|(?:a )?duplicate)/,
  /initdb: error|Error: in 18\+|FATAL: {2}(?:data directory|database files|could not create lock)|"root" execution/,
  /could not access the server configuration|--initialize specified|Invalid MySQL server|Failed to find valid data/,
  /mysqld: Can't create|Unable to lock|ignore-db-dir|NonExistentPath|IllegalOperation|Wrong mongod|Error setting up listener/,
  /failed switching to|chown: changing ownership of '\/(?:data|var\/lib)|FATAL CONFIG FILE|append-only dir|but are exclusive/,
  /mkdir: cannot create directory '\/var\/lib\/(?:postgresql|mysql)/,
);

/** What the kubelet says when runc refuses a container, or when its token's volume cannot be made. */
const OF_STARTS = anyOf(/container init was OOM-killed|contains nul byte|error mounting|"kube-root-ca\.crt" not found/);

/** What the kubelet says when a probe goes astray, or reaches a server that does not speak HTTP. */
const OF_PROBES = anyOf(/probe failed: Get .*(?:redirects|: EOF|malformed HTTP|dial tcp 127\.0\.0\.1)/);

const TIMED_OUT = /^(?:Liveness|Readiness) probe failed: .*(?:deadline exceeded|timed out)/;

/** The causes of lost requests that those releases did not have. */
const EXHAUSTED: Readonly<Record<string, string>> = {
  'node-cpu': 'the node has no CPU to spare',
  'table-full': "a node's connection table is full",
  'dns-busy': 'CoreDNS is overloaded',
};

export const newFailures = (cluster: SimulatedCluster): Missed[] => [...failedPods(cluster), ...overloads(cluster)];

/** The kernel kills for a full node, and requests are lost for lack of something that pods share. */
function overloads(cluster: SimulatedCluster): Missed[] {
  const kill = (cluster.list('Event') as Event[]).find(({ reason }) => reason === 'SystemOOM');
  return [
    ...(kill ? [{ act: `run pods on ${kill.involvedObject.name}`, why: kill.message ?? '' }] : []),
    ...cluster.users().flatMap(({ spec, failure }) => {
      const why = EXHAUSTED[causeOfFailure(failure) ?? ''];
      return why ? { act: `send requests to ${spec.to}`, why } : [];
    }),
  ];
}

/** What load has done to a container that has served users. One that was killed may be ready again. */
function overloadOf(
  cluster: SimulatedCluster,
  { metadata, spec }: Pod,
  container: ContainerStatus,
  said: readonly string[],
): string | undefined {
  const key = `Pod/${metadata.namespace}/${metadata.name}`;
  const hasServed = cluster
    .users()
    .some(({ endpoints }) => endpoints.some(({ pod, answered }) => pod === key && answered > 0));
  if (!hasServed || (container.ready && container.restartCount === 0)) return undefined;
  // In those releases only a leak filled a server's memory, and without a limit only a command could be slow.
  const isLeaking = Object.entries(metadata.annotations ?? {})
    .flat()
    .some((text) => text.includes('leakMiB'));
  if (container.lastState?.terminated?.reason === 'OOMKilled' && !isLeaking) return 'OOMKilled';
  const { cpu } = spec.containers.find(({ name }) => name === container.name)?.resources?.limits ?? {};
  return said.find((message) => TIMED_OUT.test(message) && (cpu !== undefined || !message.includes('timed out')));
}

const usesHttps = ({ livenessProbe, readinessProbe, startupProbe, lifecycle }: Container): boolean =>
  [livenessProbe, readinessProbe, startupProbe, lifecycle?.postStart, lifecycle?.preStop].some(
    (handler) => handler?.httpGet?.scheme === 'HTTPS',
  );

/** In those releases, an unknown image listened on every port that a probe named. */
function isOfUndeclaredPort(message: string, containers: readonly Container[]): boolean {
  const port = Number(/probe failed: .*dial tcp [\d.]+:(\d+): connect: connection refused/.exec(message)?.[1]);
  const isOther = ({ image = '', ports = [] }: Container): boolean =>
    !imageNamed(image).known && ports.length > 0 && ports.every(({ containerPort }) => containerPort !== port);
  return port > 0 && containers.every(isOther);
}

function failedPods(cluster: SimulatedCluster): Missed[] {
  const events = cluster.list('Event') as Event[];
  const found = (cluster.list('Pod') as Pod[]).flatMap((pod) => {
    const { metadata, spec, status } = pod;
    const { namespace = '', name, uid } = metadata;
    return (status?.containerStatuses ?? []).flatMap((container): [image: string, Missed][] => {
      const said = events.flatMap(({ involvedObject, message = '' }) => (involvedObject.uid === uid ? message : []));
      const overload = overloadOf(cluster, pod, container, said);
      if (overload) return [[container.image, { act: `keep pod ${name} ready`, why: overload }]];
      if (container.ready || container.state?.terminated?.exitCode === 0) return [];
      const hasEnded =
        container.state?.running === undefined && (container.restartCount > 0 || container.state?.terminated);
      const isRedirected = (message: string): boolean =>
        message.includes('probe failed: Get "https:') && !spec.containers.some(usesHttps);
      const isOfTcpHook = (message: string): boolean =>
        message === 'PostStartHook failed' && spec.containers.some(({ lifecycle }) => lifecycle?.postStart?.tcpSocket);
      const why =
        (hasEnded ? AT_START.exec(cluster.logs(namespace, name, container.name))?.[0] : undefined) ??
        (inventedTagOf(container.image) && said.find((message) => message.startsWith('Failed to pull'))) ??
        said.find((message) => OF_STARTS.test(message) || isOfUndeclaredPort(message, spec.containers)) ??
        said.find((message) => OF_PROBES.test(message) || isRedirected(message) || isOfTcpHook(message));
      return why === undefined ? [] : [[container.image, { act: `start pod ${name}`, why }]];
    });
  });
  // Replicas fail alike.
  return [...new Map(found).values()];
}

/** The removed options that a run had, and those of its release's defaults that can explain how it ends now. */
export function notesOn({ removed }: Run, cluster: SimulatedCluster, report: LoadReport): Removed[] {
  if (removed === undefined) return [];
  const { differences = [], missed = [], failing = [] } = report;
  const failed = cluster.users().flatMap(({ calls = [] }) => calls.filter((call) => call.failed > 0));
  const isMissing = ({ to }: CallTally): boolean =>
    cluster.get('Service', splitKey(to).namespace, splitKey(to).name) === undefined;
  const matters: Partial<Record<Removed, boolean>> = {
    lenient: differences.some(({ of }) => /^(Pod |Node$)/.test(of)) || missed.some(({ act }) => /^start pod/.test(act)),
    formerMinikube: differences.length + missed.length + failing.length > 0,
    callsFromSpecs: failed.some(isMissing),
    ignoredCalls: failed.length > 0,
  };
  return [...new Set([...removed.named, ...removed.implied.filter((name) => matters[name])])];
}

/** A command that changes the cluster. */
export const WRITES =
  /\b(?:kubectl|k) (?:.* )?(?:annotate|apply|create|delete|edit|expose|label|patch|replace|run|scale|set|taint|drain)\b|\bhelm (?:install|upgrade|uninstall|rollback)\b/;
