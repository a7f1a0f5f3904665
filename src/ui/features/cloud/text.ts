import type { BalancerView, CloudView } from '../../../model/cluster.ts';
import { spoken } from '../../../words/spoken.ts';

const count = (n: number, noun: string): string => `${n === 0 ? 'no' : n} ${noun}${n === 1 ? '' : 's'}`;

const API = {
  works: 'its API answers',
  failing: 'its API fails',
  quota: 'quota used up',
  slow: 'its API is slow',
} as const;
const PHASES = { creating: 'being built', active: 'active', deleting: 'being deleted', stopped: 'stopped' } as const;

function balancerIs({ service, phase, healthy, machines }: BalancerView): readonly string[] {
  const state = phase === 'active' ? `${healthy} of ${count(machines, 'node')} healthy` : PHASES[phase];
  return [`for Service ${service.split('/')[1]} · ${state}`, `${service.split('/')[1]} · ${state}`, state];
}

/** What is said of the cloud, on the stage and beside it. */
export const TEXT = spoken('cloud', {
  name: 'The cloud',
  hint: 'Not a part of Kubernetes: where its machines, load balancers, routes and disks are rented',
  api: API,
  phases: PHASES,
  machines: ({ machines, stopped }: CloudView['counts']) =>
    `${count(machines, 'machine')}${stopped > 0 ? `, ${stopped} off` : ''}`,
  routesAndDisks: ({ routes, disks }: CloudView['counts']) => [
    `${count(routes, 'route')} to their pods · ${count(disks, 'disk')}`,
    `${count(routes, 'route')} · ${count(disks, 'disk')}`,
  ],
  balancer: 'Load balancer',
  balancerIs,
  noBalancer: ['No load balancer yet'],
  askForAddress: 'Ask for a public address',
  spoken: ({ api, counts, balancers }: CloudView) =>
    [
      `The cloud, ${API[api]}`,
      ...(['machine', 'route', 'disk'] as const).map((noun) => count(counts[`${noun}s`], noun)),
      count(balancers.length, 'load balancer'),
      ...balancers.slice(0, 3).map((one) => `${one.phase === 'creating' ? 'one' : one.address} ${balancerIs(one)[0]}`),
    ].join(', '),

  sections: { api: 'Its API', machines: 'Machines', routes: 'Routes', disks: 'Disks', address: 'Public address' },
  state: 'State',
  quota: 'Load balancers',
  ofQuota: (used: number, most: number) => `${used} of ${most} allowed`,
  lastRefusal: 'Last refusal',
  service: 'Service',
  address: 'Address',
  openTo: 'Open to',
  everybody: 'everybody',
  check: 'Health check',
  checkOn: (port: number) => `port ${port} of each node, every 5 s`,
  node: 'Node',
  health: { healthy: 'gets traffic', unhealthy: 'gets none', unknown: 'not checked yet' },
  noNodes: 'It has no nodes.',
  machine: 'Machine',
  zone: 'Zone',
  states: { running: 'running', stopped: 'off', gone: 'gone' },
  range: 'Pods',
  nowhere: (machine: string) => `nowhere: ${machine} is gone`,
  noRoutes: 'None: pods on different nodes cannot hear each other.',
  disk: 'Disk',
  detached: 'not attached',
  noDisks: 'None: nobody has claimed one.',
  andMore: (more: number) => `and ${more} more`,

  pending: {
    noCloud:
      'It stays pending: no cloud stands behind this cluster, so nobody makes a load balancer. Its node ports work all the same.',
    ofClass: (name: string) => `It is pending: the cloud controller leaves it to whoever implements the class ${name}.`,
    noController: 'It is pending: no cloud controller manager runs, so nobody asks the cloud.',
    asked: 'It is pending until the cloud has built a load balancer.',
  },
  whyPending: 'Why is it still pending?',
  newCluster: 'New cluster in a cloud…',
  notInstalled:
    'This cluster runs in a cloud, but nobody has installed its cloud controller manager. So every node keeps the taint “uninitialized”, and ordinary pods, CoreDNS among them, stay pending.',
  install: 'Install it',
} as const);
