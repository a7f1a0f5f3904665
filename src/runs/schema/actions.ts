/** The cluster that a lesson begins with, and what it can do to it. */

import { FAULT_KINDS } from '../../engine/inputs/faults/catalogue.ts';
import { VERSIONS } from '../../model/versions/releases.ts';
import { conditions, OUTCOME } from './conditions.ts';
import {
  choice,
  either,
  type Fields,
  fields,
  list,
  map,
  number,
  oneOf,
  removed,
  type Schema,
  text,
  whole,
} from './forms.ts';
import { SHORT_ACTIONS } from './short-actions.ts';

const SIDE = either(
  'A machine, a zone, a component (scheduler, kubelet@kind-worker), a pod (default/web) or an image.',
  { type: 'string' },
  list('Several.', { type: 'string' }),
);

export const USERS = fields(
  'Users begin to send requests.',
  {
    to: text('The name of a Service, Service/default/web, http://HOST:PORT/PATH or dns:NAME.'),
    name: text('Their name, where there are several groups.'),
    from: text('outside, a machine, the name of a workload, or Pod/default/client.'),
    via: text('The node at which their requests arrive. With * it is a worker that is up, until a load balancer is.'),
    perSecond: number('Requests a second.', 0.01, 1_000),
    arrivals: choice('Whether requests come at equal intervals or at random.', ['even', 'random']),
    times: whole('They stop after this many requests.', 1, 1e9),
    keepAlive: { type: 'boolean', description: 'All requests over one connection.' },
    connections: whole('With keepAlive: how many connections they use in turn.', 1, 1_000),
    maxConnectionAgeMs: number('With keepAlive: they replace a connection that is this old.', 1, 1e9),
    keepsNames: { type: 'boolean', description: 'They cache the answers of DNS.' },
    followsCalls: {
      type: 'boolean',
      description: 'False: a request is served even if a call that its pod makes to another app fails.',
    },
    callsForAll: {
      type: 'boolean',
      description: 'False: pods make no calls for the requests of commands such as curl.',
    },
    callSwitches: map('Turns single calls, named as CALLER>SERVICE, on or off.', {
      type: 'boolean',
    }),
    waits: { type: 'boolean', description: 'They begin when the Service has a ready endpoint.' },
    host: text('The Host header.'),
    patienceMs: number('The timeout of one try.', 1, 600_000),
    retries: whole('How often they try again after a failure.', 0, 10),
    backoffMs: number('The wait before the first retry. It doubles for each further one.', 0, 30_000),
    jitter: { type: 'boolean', description: 'Each wait is a random part of its full length.' },
  },
  'to',
);

export const FAULT: Schema = {
  ...fields(
    'A fault, with its options.',
    {
      kind: choice('What breaks.', Object.keys(FAULT_KINDS)),
      target: SIDE,
      to: { ...SIDE, description: 'The other side of a fault of the network.' },
    },
    'kind',
  ),
  additionalProperties: true,
};

const ACTS: Fields = {
  apply: text('Applies an inline manifest, one of the "files", an example of the editor, or metrics-server.yaml.'),
  write: map('Writes files on the laptop: the text of each, by its name. They replace the "files" of the same names.', {
    type: 'string',
  }),
  ...Object.fromEntries(
    Object.entries(SHORT_ACTIONS).map(([name, { description, example }]) => [
      name,
      { ...text(description), examples: [example] },
    ]),
  ),
  break: either(
    'Any fault: its kind and its target, as in `break: zone-outage b`, or a map with `kind`, `target` and its options.',
    FAULT,
    { type: 'string', examples: Object.keys(FAULT_KINDS) },
  ),
  heal: {
    ...text('Ends all faults, those of one kind, or those of one kind and target, as in `heal: zone-outage b`.'),
    examples: ['all', ...Object.keys(FAULT_KINDS)],
  },
  users: either('Users begin to send requests, or stop.', USERS, choice('They stop.', ['stop'])),
  act: {
    ...map('Any action, in the format of saved runs: `{ act: cordon, node: kind-worker, unschedulable: true }`.', true),
    required: ['act'],
  },
};

const stepsOf = (description: string, kinds: Fields): Schema =>
  list(description, {
    ...either('One action.', text('A command line.'), {
      ...fields('One action.', kinds),
      ...oneOf(Object.keys(kinds)),
    }),
    title: 'action',
  });
export const acts = (description: string): Schema => stepsOf(description, ACTS);
export const steps = (description: string): Schema =>
  stepsOf(description, {
    ...ACTS,
    wait: conditions('Waits until this condition holds. It is not allowed in the "do" of a stop.', OUTCOME),
  });

/** Without quotes, YAML reads a version as a number. */
export const VERSION = either(
  'The version of Kubernetes. The default is 1.35.',
  { type: 'string', enum: VERSIONS },
  { type: 'number', enum: VERSIONS.map(Number) },
);

export const CLUSTER = fields('The cluster to begin with. The default has one control-plane node and three workers.', {
  seed: whole('The same seed gives the same run.', Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER),
  version: VERSION,
  profile: choice('The kind of cluster.', ['kind', 'ha', 'cloud']),
  controlPlanes: whole('Control-plane nodes.', 0, 7),
  workers: whole('Worker nodes.', 0, 200),
  etcdMembers: whole('Members of etcd.', 1, 7),
  zones: list('Names of zones.', { type: 'string' }),
  addons: { type: 'boolean', description: 'Whether CoreDNS, kube-proxy and kindnet run.' },
  networkPlugin: { type: 'boolean', description: 'False: the nodes are NotReady until a network plugin is installed.' },
  kubeProxy: { type: 'boolean', description: 'False: Services do not work until kube-proxy is installed.' },
  lenient: removed('Pods start by the same rules in every cluster. If one does not start, correct its manifest.'),
  knownImagesOnly: {
    type: 'boolean',
    description:
      'True: only images that Orrery knows or that are described can be pulled. False: nearly any image can. By default, a lesson also has those that it names, and a figure or a lab has any.',
  },
  namedImages: list(
    'With this list, an unknown image can be pulled only if it is listed, described or named by the lesson. A name without a tag stands for all its tags.',
    { type: 'string' },
    0,
    2_000,
  ),
  images: map('Descriptions of images, by their names. `{ inherit: true }` only says that an image exists.', true),
  followsCalls: {
    type: 'boolean',
    description: 'False: a request of users is served even if a call that its pod makes to another app fails.',
  },
  bare: { type: 'boolean', description: 'True: machines on which nobody has run kubeadm yet.' },
  machines: list('Machines, one by one.', { ...map('A machine.', true), required: ['name', 'role'] }),
  nodeResources: fields('The size of each node.', {
    cpu: text("Its CPUs, in quotes: `'4'`."),
    memory: text('Its memory: `8Gi`.'),
    pods: text("The most pods, in quotes: `'110'`."),
  }),
  cloudController: { type: 'boolean', description: 'False: a cloud without its controller manager.' },
  nodeAutoscaler: fields('In a cloud, Cluster Autoscaler runs. The limits hold for the workers of each zone.', {
    min: whole('The fewest workers. The default is as many as at the start.', 0, 250),
    max: whole('The most workers. The default is three more.', 1, 250),
    flags: list('Further flags of Cluster Autoscaler.', { type: 'string' }),
  }),
  podSubnet: text('Addresses for pods.'),
  serviceSubnet: text('Addresses for Services.'),
  schedulerConfig: map('A KubeSchedulerConfiguration.', true),
  proxyConfig: map('A KubeProxyConfiguration.', true),
  ready: { type: 'boolean', description: 'False: the cluster still has to boot.' },
});
