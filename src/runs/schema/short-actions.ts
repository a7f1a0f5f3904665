/** The actions of one line, such as `unplug: kind-worker`, and the long form that each stands for. */

import type { EtcdCommand, MachineCommand } from '../../model/protocol/act.ts';
import type { Fault } from '../../model/state/faults.ts';
import type { Step } from '../../model/steps/steps.ts';

interface ShortAction {
  readonly description: string;
  readonly example: string;
  readonly pattern: RegExp;
  /** It may also stand alone, without a colon and a value. */
  readonly isOptional?: boolean;
  /** What people guess that it is called. */
  readonly guesses: readonly string[];
  longForm(value: string, namespace: string): Step;
}

const NAME = /^[\w$][\w.$-]*$/;
const POD = /^([\w$][\w.$-]*\/)?[\w$][\w.$-]*$/;
const COMPONENT =
  /^(((kube-)?(apiserver|scheduler|controller-manager)|cloud-controller-manager|etcd|coredns|kindnet|load-balancer)(@\S+)?|(kubelet|containerd|kube-proxy)@\S+)$/;

const FAULT_OF_AGENT: Readonly<Partial<Record<string, string>>> = {
  kubelet: 'kubelet-stop',
  containerd: 'runtime-stop',
};

function stopping(address: string): Fault {
  const [component = '', node] = address.split('@');
  const kind = FAULT_OF_AGENT[component];
  return kind === undefined ? { kind: 'component-crash', target: address, stay: true } : { kind, target: node };
}

const healing = ({ kind, target }: Fault): Step => ({ heal: `${kind} ${target}` });

const machine =
  (what: MachineCommand['do']) =>
  (name: string): Step => ({ act: { act: 'machine', command: name === '' ? { do: what } : { do: what, name } } });

function podNamed(value: string, usualNamespace: string): { namespace: string; name: string } {
  const [name = '', namespace = usualNamespace] = value
    .replace(/^pods?\//i, '')
    .split('/')
    .reverse();
  return { namespace, name };
}

const ON_NODE = { example: 'kind-worker', pattern: NAME };

export const SHORT_ACTIONS: Readonly<Record<string, ShortAction>> = {
  unplug: {
    ...ON_NODE,
    description: 'Cuts the power of a node.',
    guesses: ['power-off', 'pull-plug', 'kill-node', 'node-down', 'shutdown'],
    longForm: (target) => ({ break: { kind: 'node-power-off', target } }),
  },
  'plug-in': {
    ...ON_NODE,
    description: 'Gives a node its power back.',
    guesses: ['power-on', 'plug', 'node-up'],
    longForm: (target) => healing({ kind: 'node-power-off', target }),
  },
  reboot: {
    ...ON_NODE,
    description: 'Reboots a node.',
    guesses: ['restart-node'],
    longForm: (target) => ({ break: { kind: 'node-reboot', target } }),
  },
  disconnect: {
    ...ON_NODE,
    description: 'Cuts a node off from the network.',
    guesses: ['cut', 'isolate'],
    longForm: (target) => ({ break: { kind: 'partition', target } }),
  },
  reconnect: {
    ...ON_NODE,
    description: 'Connects a node again.',
    guesses: ['connect'],
    longForm: (target) => healing({ kind: 'partition', target }),
  },
  stop: {
    description:
      'Stops one process until it is started: `scheduler`, `controller-manager`, `apiserver`, `etcd`, or that of a node, as in `kubelet@kind-worker`.',
    example: 'scheduler',
    pattern: COMPONENT,
    guesses: ['stop-scheduler', 'stop-component', 'pause'],
    longForm: (address) => ({ break: stopping(address) }),
  },
  start: {
    description: 'Starts a process that was stopped, such as `scheduler` or `kubelet@kind-worker`.',
    example: 'scheduler',
    pattern: COMPONENT,
    guesses: ['start-scheduler', 'resume'],
    longForm: (address) => healing(stopping(address)),
  },
  crash: {
    description: 'Crashes a container of a pod, which is `NAME` or `NAMESPACE/NAME`.',
    example: 'db-0',
    pattern: POD,
    guesses: ['kill', 'kill-pod'],
    longForm: (value, usualNamespace) => {
      const { namespace, name } = podNamed(value, usualNamespace);
      return { break: { kind: 'container-crash', target: `${namespace}/${name}` } };
    },
  },
  evict: {
    description: 'Evicts a pod, unless its PodDisruptionBudget refuses.',
    example: 'db-0',
    pattern: POD,
    guesses: [],
    longForm: (value, namespace) => ({ act: { act: 'evict', ref: { kind: 'Pod', ...podNamed(value, namespace) } } }),
  },
  'add-node': {
    description: 'A new worker with this name joins. `add-node` alone takes the next free name.',
    example: 'extra',
    pattern: NAME,
    isOptional: true,
    guesses: ['join', 'new-node', 'create-node', 'add-worker'],
    longForm: machine('add'),
  },
  'add-machine': {
    description: 'A new machine waits for `kubeadm join`. Its name may be left out.',
    example: 'extra',
    pattern: NAME,
    isOptional: true,
    guesses: ['add-bare'],
    longForm: machine('addBare'),
  },
  'remove-node': {
    ...ON_NODE,
    description: 'Switches a machine off for good, and deletes its Node.',
    guesses: ['delete-node', 'remove-worker'],
    longForm: machine('remove'),
  },
  etcd: {
    description:
      'Changes the members of etcd: `add`, `add-learner`, `promote MEMBER`, `remove MEMBER` or `lead MEMBER`.',
    example: 'add',
    pattern: /^(add(-learner)?( \S+)?|(promote|remove|lead) \S+)$/,
    guesses: ['add-member', 'move-leader'],
    longForm: (value) => {
      const [verb, member] = value.split(' ');
      const change =
        verb === 'add-learner' ? ({ do: 'add', learner: true } as const) : { do: verb as EtcdCommand['do'] };
      return { act: { act: 'etcd', command: member === undefined ? change : { ...change, member } } };
    },
  },
  'stop-users': {
    description: 'Stops the users that have this name.',
    example: 'users',
    pattern: /\S/,
    guesses: ['stop-traffic'],
    longForm: (name) => ({ act: { act: 'stopAsking', name } }),
  },
};

export const shortAction = (name: string): ShortAction | undefined =>
  Object.hasOwn(SHORT_ACTIONS, name) ? SHORT_ACTIONS[name] : undefined;

/** Anything that is not a valid short form stays as it is. */
export function longFormOf<T>(step: T, namespace = 'default'): T | Step {
  if (typeof step === 'string') {
    const alone = shortAction(step);
    return alone?.isOptional ? alone.longForm('', namespace) : step;
  }
  const [entry, other] = Object.entries(step ?? {});
  const [name = '', value] = entry ?? [];
  if (typeof value !== 'string' || other !== undefined) return step;
  if (name === 'break') {
    const [kind = '', target, rest] = value.split(' ');
    return rest === undefined ? { break: target === undefined ? { kind } : { kind, target } } : step;
  }
  const action = shortAction(name);
  return action?.pattern.test(value) ? action.longForm(value, namespace) : step;
}
