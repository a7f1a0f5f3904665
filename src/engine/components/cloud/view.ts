import type { BalancerSpec, CloudRoute, Disk, Instance } from '../../api/client/cloud-api.ts';
import { routesOf } from './operations.ts';
import {
  type Balancer,
  type Check,
  type CloudState,
  healthOf,
  instanceOf,
  outageOf,
  QUOTAS,
  troublesOf,
} from './state.ts';

export interface BalancerView extends Pick<BalancerSpec, 'ports' | 'sourceRanges' | 'healthPort'> {
  readonly name: string;
  readonly service: string;
  readonly address: string;
  readonly phase: Balancer['phase'] | 'stopped';
  readonly backends: readonly { readonly machine: string; readonly health: Check['health'] }[];
  readonly healthy: number;
  readonly machines: number;
}

/** What the cloud's console shows: of long lists the first rows, and in `counts` how many there are. */
export interface CloudView {
  readonly api: 'works' | 'failing' | 'quota' | 'slow';
  readonly lastRefusal: CloudState['lastRefusal'];
  readonly instances: readonly Instance[];
  readonly balancers: readonly BalancerView[];
  readonly routes: readonly CloudRoute[];
  readonly disks: readonly Disk[];
  readonly counts: Readonly<Record<'machines' | 'stopped' | 'routes' | 'disks', number>>;
  readonly quotas: typeof QUOTAS;
}

const ROWS = 50;

/** The cloud as the stage and the inspector show it. */
export function view(state: CloudState): CloudView {
  const instances = [...state.instances.keys()].map((name) => instanceOf(state, name) as Instance);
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
    ...{ name, service, address, ports, sourceRanges, healthPort },
    phase: phase === 'active' && outageOf(state, balancer) ? 'stopped' : phase,
    backends: backends.slice(0, ROWS),
    healthy: backends.filter(({ health }) => health === 'healthy').length,
    machines: machines.length,
  };
}
