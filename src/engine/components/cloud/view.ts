import type { BalancerView, CloudView, Instance } from '../../../model/views/cloud.ts';
import { routesOf } from './operations.ts';
import { type Balancer, type CloudState, healthOf, instanceOf, outageOf, QUOTAS, troublesOf } from './state.ts';

const ROWS = 50;

/** The cloud as the stage and the inspector show it. */
export function view(state: CloudState): CloudView {
  // A machine that was terminated on request is no trouble, unlike one that a fault has destroyed.
  const kept = [...state.instances.values()].filter((instance) => instance.state !== 'gone');
  const instances = kept.map(({ name }) => instanceOf(state, name) as Instance);
  const down = instances.filter((instance) => instance.state !== 'running');
  const stopped = down.filter((instance) => instance.state === 'stopped').length;
  const routes = routesOf(state);
  return {
    api: (['failing', 'quota', 'slow'] as const).find((is) => troublesOf(state, is).length > 0) ?? 'works',
    lastRefusal: state.lastRefusal,
    instances: instances.filter((instance, i) => i < ROWS || instance.state !== 'running'),
    balancers: [...state.balancers.values()].map((balancer) => viewBalancer(state, balancer)),
    routes: routes.slice(0, ROWS),
    disks: [...state.disks.values()].slice(0, ROWS),
    counts: {
      machines: instances.length - down.length + stopped,
      stopped,
      routes: routes.length,
      disks: state.disks.size,
    },
    quotas: QUOTAS,
  };
}

function viewBalancer(state: CloudState, balancer: Balancer): BalancerView {
  const { name, service, address, phase } = balancer;
  const { ports, sourceRanges, healthPort, machines } = balancer.spec;
  const backends = machines.map((machine) => ({ machine, health: healthOf(state, balancer, machine) }));
  return {
    name,
    service,
    address,
    ports,
    sourceRanges,
    healthPort,
    phase: phase === 'active' && outageOf(state, balancer) ? 'stopped' : phase,
    backends: backends.slice(0, ROWS),
    healthy: backends.filter(({ health }) => health === 'healthy').length,
    machines: machines.length,
  };
}
