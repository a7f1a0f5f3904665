import type { Elected, HealthFacts, HealthName } from '../facts.ts';
import type { Words } from '../language.ts';
import { count } from './speakers.ts';

export const HEALTH_TITLES: Readonly<Record<HealthName, string>> = {
  etcd: 'etcd',
  writes: 'Writing',
  reads: 'Fresh reads',
  cache: 'Cached reads',
  way: 'Load balancer',
  scheduling: 'Scheduling',
  controllers: 'Controllers',
  cloud: 'Cloud controller',
  nodes: 'Nodes',
  pods: 'Running pods',
  services: 'Services',
};

/** What is wrong, in the few words that the top bar has for it. */
export const HEALTH_TROUBLES: Readonly<Record<HealthName, Readonly<Record<'degraded' | 'stopped', string>>>> = {
  etcd: { degraded: 'etcd lacks a member', stopped: 'etcd has no leader' },
  writes: { degraded: 'Not every API server can write', stopped: 'Nothing can be changed' },
  reads: { degraded: 'Some reads get no answer', stopped: 'Nobody knows what is newest' },
  cache: { degraded: 'What is read may be old', stopped: 'Nothing can be read' },
  way: { degraded: 'An API server is missing', stopped: 'No way to the API servers' },
  scheduling: { degraded: 'The scheduler is failing', stopped: 'New pods get no node' },
  controllers: { degraded: 'The controllers are failing', stopped: 'No controller acts' },
  cloud: { degraded: 'The cloud controller is failing', stopped: 'Nobody talks to the cloud' },
  nodes: { degraded: 'Not every node reports', stopped: 'No node reports' },
  pods: { degraded: 'Some containers cannot be managed', stopped: 'No pod runs' },
  services: { degraded: 'Some nodes have old rules', stopped: 'All rules are old' },
};

export const HEALTH: Words<HealthFacts> = {
  'etcd-down': () => 'No member of etcd runs.',
  'etcd-electing': ({ running, voters }) => `Electing a leader: ${running} of ${voters} members run.`,
  'etcd-leaderless': ({ running, voters, needed }) =>
    `No leader: ${running} of ${voters} members run, ${running < needed ? `and ${needed} have to agree` : `but no ${needed} of them agree`}.`,
  'etcd-in-touch': ({ inTouch, voters, spare }) => {
    const may = spare <= 0 ? 'no member may be lost now' : `${spare} more may be lost`;
    if (inTouch < voters) return `${inTouch} of ${voters} members are in touch; ${may}.`;
    return voters === 1 ? 'The only member leads itself.' : `All ${voters} members are in touch; ${may}.`;
  },

  'writes-work': () => 'Changes are written.',
  'writes-down': ({ because }) =>
    because === 'no-server'
      ? 'No API server runs: nothing can be changed.'
      : 'Nothing can be changed: writes get no answer.',
  'writes-wait': () => 'Changes wait until etcd has a leader.',
  'writes-partly': ({ able, servers }) => `Only ${able} of ${servers} API servers can write.`,
  'reads-work': () => 'etcd confirms what is read.',
  'reads-down': ({ because }) =>
    because === 'no-server' ? 'No API server runs.' : 'Nobody can say what is newest: etcd gives no answer.',
  'cache-serves': ({ whom, shows }) =>
    `Lists and watches are served${whom === undefined ? '' : ` ${SERVED[whom]}`}${shows === undefined ? '' : `, ${SHOWN[shows]}`}.`,
  'cache-down': ({ because }) =>
    because === 'no-server' ? 'No API server runs.' : 'The API servers’ caches are empty or given up.',
  'balancer-works': ({ up, servers }) => {
    if (up === 0) return `None of ${servers} API servers passes its health check.`;
    const which = up < servers ? `${up} of ${servers}` : `All ${servers}`;
    return `${which} API servers pass their health check.`;
  },
  'balancer-down': () => 'kubectl and the nodes have no way to the API servers.',

  'leader-acts': ({ of, host, standby }) => {
    const { works, who } = ELECTED[of];
    return `${works}: the ${who} on ${host} leads${standby > 0 ? `, ${standby} stand by` : ''}.`;
  },
  'leader-late': ({ of, host }) => `The ${ELECTED[of].who} on ${host} cannot renew its Lease and will give up.`,
  'leader-missing': ({ of, isRunning }) => {
    const { stands, who } = ELECTED[of];
    return `${stands}: no ${who} ${isRunning ? 'holds the Lease' : 'runs'}.`;
  },

  'nodes-report': ({ reporting, nodes }) => {
    if (nodes === 0) return 'There are no nodes.';
    if (reporting === nodes) return 'All nodes report.';
    return reporting === 0 ? 'No node reports any more.' : `${reporting} of ${nodes} nodes report.`;
  },
  'pods-run': ({ pods, runtimes, nodes }) => {
    if (pods === 0) return 'No pod runs.';
    const some = pods === 1 ? '1 pod runs' : `${pods} pods run`;
    return runtimes < nodes ? `${some}, on ${runtimes} of ${nodes} nodes.` : `${some}; that takes no control plane.`;
  },
  'services-down': () => 'No kube-proxy runs: rules stay as they are.',
  'services-old': () => 'Rules stay as they are on every node that runs: nothing new comes from the API servers.',
  'services-follow': ({ behind }) =>
    behind === 0
      ? 'Every node follows the Services.'
      : `On ${count(behind, 'node')} the rules are in place but get no news.`,
};

const SERVED = {
  'own-machines': 'on the API servers’ own machines only',
  connected: 'only to who is connected already',
};

const SHOWN = {
  past: 'and show the past: nothing new comes from etcd',
  lost: 'but show what etcd has lost until the API servers are started anew',
};

const ELECTED: Readonly<Record<Elected, { who: string; works: string; stands: string }>> = {
  scheduling: { who: 'scheduler', works: 'New pods get a node', stands: 'New pods wait for a node' },
  controllers: { who: 'controller manager', works: 'Controllers act', stands: 'No controller acts' },
  cloud: {
    who: 'cloud controller manager',
    works: 'The cloud is asked for what is needed',
    stands: 'New nodes and load balancers wait',
  },
};
