/** Where the programs of pods listen, and which rules a proxy follows. */

import type { Pod } from '../../../model/api/generated/types.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import type { ProxyQuestion, RouteRule } from '../../../model/pictures/network.ts';
import type { QuestionOf } from '../../../model/pictures/queries.ts';
import { containersAt } from '../../components/runtime/network.ts';
import { listenerOf, programsOf } from '../../components/runtime/processes.ts';
import { part } from '../../kernel/parts.ts';
import { poweredMachine } from '../inside/node.ts';
import type { Inspected } from './inspected.ts';

function inside({ get, kernel }: Inspected, key: string) {
  const { namespace, name } = splitKey(key);
  const pod = get('Pod', namespace, name) as Pod | undefined;
  const runtime = poweredMachine(kernel, pod?.spec.nodeName ?? '')?.runtime;
  return { runtime, containers: (runtime && containersAt(runtime, pod?.status?.podIP ?? '')) || [] };
}

export function openPorts(cluster: Inspected, { pod, also }: QuestionOf<'openPorts'>): number[] {
  const { containers } = inside(cluster, pod);
  const known = containers.flatMap((one) => [
    ...programsOf(one).flatMap(({ program }) => program.ports),
    ...one.config.ports,
  ]);
  return [...new Set([...also, ...known])].filter((port) => listenerOf(containers, port, cluster.kernel.now));
}

export const isLoading = (cluster: Inspected, { pod }: QuestionOf<'isLoading'>): boolean =>
  inside(cluster, pod)
    .containers.filter(({ state }) => state === 'RUNNING')
    .flatMap(programsOf)
    .some(({ program, since }) => program.ports.length > 0 && cluster.kernel.now < since + program.startMs);

export function proxyRules(cluster: Inspected, { pod, request }: ProxyQuestion): readonly RouteRule[] {
  const { runtime, containers } = inside(cluster, pod);
  const config = runtime?.sandboxes.get(containers[0]?.podSandboxId ?? '')?.proxy;
  return config ? part('routing').explain(config, request) : [];
}
