import type { EndpointSlice, Pod } from '../../model/api/generated/types.ts';
import { groupBy } from '../../model/lists.ts';
import { portText } from '../../model/network/listeners.ts';
import { isSystemNamespace, keyOf } from '../../model/objects/keys.ts';
import { onceForEach } from '../../model/once-for-each.ts';
import type { Listener } from '../../model/state/frame.ts';
import { containersAt } from '../components/runtime/network.ts';
import { listenerOf, programsOf, serving } from '../components/runtime/processes.ts';
import type { Container } from '../components/runtime/state.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { networkOf } from '../packets/machine-network.ts';

type Endpoint = NonNullable<EndpointSlice['endpoints']>[number];

/** A server that is still starting counts as listening. */
const STARTED = Number.POSITIVE_INFINITY;
/** Only a program that takes every port has this one. */
const ANY_PORT = 0;

/** Asks the containers behind the user's Services, with the function that also finds the server for a request. */
export function listenersOf(kernel: Kernel, slices: Iterable<EndpointSlice>): Listener[] {
  const found = new Map<string, Listener[]>();
  for (const slice of slices) {
    const { namespace = '', labels } = slice.metadata;
    if (isSystemNamespace(namespace)) continue;
    const service = keyOf('Service', namespace, labels?.['kubernetes.io/service-name'] ?? '');
    for (const [owner, endpoints] of samplesOf(slice)) {
      if (found.has(`${service} ${owner}`)) continue;
      const asked: Listener[] = [];
      for (const endpoint of endpoints) {
        const running = runningAt(kernel, endpoint);
        if (running.length === 0) continue;
        const listener = { service, pod: endpoint.targetRef?.name ?? '', ...portsIn(running, slice) };
        // A pod whose script has not started its server yet cannot speak for the others.
        const isSilent = listener.open?.length === 0;
        if (!isSilent || asked.length === 0) asked.push(listener);
        if (!isSilent) break;
      }
      if (asked.length > 0) found.set(`${service} ${owner}`, asked);
    }
  }
  return [...found.values()].flat();
}

/** The TCP ports on which a pod's programs listen once they have started, with `asked` among them if it is open. */
export function openPortsOf(
  kernel: Kernel,
  { spec, status }: Pod,
  asked: number,
): Pick<Listener, 'open' | 'isAssumed'> {
  const running = runningAt(kernel, { nodeName: spec.nodeName, addresses: [status?.podIP ?? ''] });
  return running.length === 0 ? {} : portsIn(running, { ports: [{ port: asked }] });
}

function runningAt(kernel: Kernel, { nodeName = '', addresses }: Endpoint): Container[] {
  if (!kernel.machines.has(nodeName)) return [];
  const { runtime } = networkOf(kernel, nodeName);
  const containers = (runtime && containersAt(runtime, addresses[0] ?? '')) ?? [];
  // The kubelet is about to report a container that has ended, and its ports say nothing about the Service.
  return containers.filter(({ state }) => state === 'RUNNING');
}

function portsIn(
  containers: readonly Container[],
  slice: Pick<EndpointSlice, 'ports'>,
): Omit<Listener, 'service' | 'pod'> {
  const find = (port: number, isLoopback = false, transport?: 'udp' | 'sctp') =>
    listenerOf(containers, port, STARTED, isLoopback, transport);
  if (find(ANY_PORT)) return {};
  const programs = containers.flatMap(programsOf).map(({ program }) => program);
  const isAssumed = programs.some(({ isUnknown }) => isUnknown);
  const declared = isAssumed ? containers.flatMap(({ config }) => config.ports) : [];
  const asked = (slice.ports ?? []).flatMap(({ port }) => port ?? []);
  const ports = [...new Set([...programs.flatMap((one) => one.ports), ...declared, ...asked])];
  const others = (slice.ports ?? []).flatMap(({ port = 0, protocol = 'TCP' }) =>
    protocol !== 'TCP' && find(port, false, protocol === 'UDP' ? 'udp' : 'sctp') ? portText(port, protocol) : [],
  );
  const isPlain = (port: number): boolean => {
    const container = find(port);
    const program = container && serving(container, port, STARTED)?.program;
    return program !== undefined && !program.isUnknown && !program.tls.includes(port);
  };
  return {
    open: [...ports.filter((port) => find(port)).map(String), ...others],
    local: ports.filter((port) => !find(port) && find(port, true)).map(String),
    plain: ports.filter(isPlain).map(String),
    ...(isAssumed && { isAssumed }),
  };
}

/** The ready endpoints of each owner, which is known by the beginning of its pods' names. */
const samplesOf = onceForEach((slice: EndpointSlice): ReadonlyMap<string, readonly Endpoint[]> => {
  const ready = (slice.endpoints ?? []).filter(
    ({ conditions, targetRef }) => conditions?.ready && targetRef?.kind === 'Pod',
  );
  return groupBy(ready.reverse(), ({ targetRef }) => targetRef?.name?.replace(/-(\d+|\w{5})$/, '') ?? '');
});
