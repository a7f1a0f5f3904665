import type { SimulatedCluster } from '../../engine/cluster.ts';
import { programsOf } from '../../engine/components/runtime/processes.ts';
import type { DockerdState } from '../../engine/programs/docker/daemon/state.ts';

/**
 * Identifies the commands that are attached to a container of the laptop in which a server runs. An unknown program that
 * is assumed to keep running counts as one.
 */
export function foregroundServers(cluster: SimulatedCluster): string[] {
  const { runtime, waiters = [] } = cluster.kernel.state<DockerdState>('dockerd@laptop') ?? {};
  return waiters.flatMap(({ requestId, containerId }) => {
    const container = runtime?.containers.get(containerId);
    const isAttached = runtime?.followers.get(String(requestId))?.attach;
    const programs = container && isAttached ? programsOf(container).map(({ program }) => program) : [];
    const serves = programs.some(({ kind, ports, isUnknown }) => ports.length > 0 || (isUnknown && kind === 'serve'));
    return serves ? String(requestId) : [];
  });
}
