import type { FaultFacts, FaultName, FaultValues } from '../facts.ts';
import type { FaultWords, Words } from '../language.ts';
import { span } from '../span.ts';
import { capital } from './speakers.ts';

/** What each fault is called, and what is said of it. */
export const FAULTS: Readonly<Record<FaultName, FaultWords>> = {
  'node-power-off': {
    title: 'Cut the power',
    expect: 'Everything on it stops at once, and nothing in the cluster is told: others can only miss its messages.',
    begun: (fault) => `${targetOf(fault)} has no power.`,
    healed: (fault) => `${targetOf(fault)} has power again, and boots.`,
  },
  'node-reboot': {
    title: 'Reboot',
    expect: 'Its containers are gone with the power; its pods stay bound to it and start again when it is up.',
    begun: (fault) => `${targetOf(fault)} reboots.`,
    healed: (fault) => `${targetOf(fault)} has power again, and boots.`,
  },
  'kubelet-stop': {
    title: 'Stop the kubelet',
    expect: 'Its containers run on, but nobody reports them or sends the heartbeat of the node.',
    ...service('kubelet'),
  },
  'runtime-stop': {
    title: 'Stop containerd',
    expect: 'Containers run on, but the kubelet can neither start nor stop any.',
    ...service('containerd'),
  },
  'kube-proxy-stop': {
    title: 'Keep kube-proxy down',
    expect: 'The rules that it wrote stay and serve; they do not follow when endpoints change.',
    ...crashing((fault) => `kube-proxy@${targetOf(fault)}`),
  },
  'component-crash': {
    title: 'Crash',
    expect: 'The kubelet sees its container end and starts it again, later and later if it keeps crashing.',
    ...crashing(targetOf),
  },
  'component-slow': {
    title: 'Slow it down',
    expect: 'It does all that it did, but later; whoever waits for it with a time limit gives up and asks again.',
    begun: (fault) => `${Named(targetOf(fault))} does everything ${span(fault.ms)} late.`,
    healed: (fault) => `${Named(targetOf(fault))} is as quick as before.`,
  },
  partition: {
    title: 'Cut the network',
    expect:
      'What is sent waits and arrives late if the cut heals soon; after 45 s both ends give their connections up, and each side goes on with what it last knew.',
    begun: (fault) => {
      const [a, b] = sidesOf(fault);
      if (fault.oneWay) return `Nothing from ${a} reaches ${b}; the other way is open.`;
      return `${capital(a)} ${[fault.target].flat().length > 1 ? 'are' : 'is'} cut off from ${b}.`;
    },
    healed: (fault) => {
      const [a, b] = sidesOf(fault);
      if (fault.oneWay) return `What ${a} sends reaches ${b} again.`;
      return `${capital(a)} and ${b} reach each other again.`;
    },
  },
  'link-latency': {
    title: 'Slow the network down',
    expect: 'Every message between them comes later, in the same order; what waits with a time limit may give up.',
    begun: (fault) => {
      const { ms, jitterMs } = fault as FaultValues & { ms: number; jitterMs: number };
      const longer = jitterMs > 0 ? `${span(ms)} to ${span(ms + jitterMs)}` : span(ms);
      return `Messages between ${between(fault)} take ${longer} longer each way.`;
    },
    healed: (fault) => `Messages between ${between(fault)} are as quick as before.`,
  },
  'message-drop': {
    title: 'Lose packets',
    expect:
      'TCP sends again what was lost, after 0.2 s, then 0.4 s and so on: requests arrive late, in bursts. Messages between etcd members are lost for good, and sent anew by Raft.',
    begun: (fault) =>
      `${Math.round((fault.rate as number) * 100)} % of what travels between ${between(fault)} is lost.`,
    healed: (fault) => `What travels between ${between(fault)} is not lost any more.`,
  },
  'etcd-slow-disk': {
    title: 'Slow its disk down',
    expect:
      'Each write waits for the disk. A slow leader slows every write of the cluster; a slow follower does not, while a majority is fast.',
    begun: (fault) => `The disk of ${named(targetOf(fault))} takes ${span(fault.fsyncMs)} for each fsync.`,
    healed: (fault) => `The disk of ${named(targetOf(fault))} is as quick as before.`,
  },
  'etcd-disk-loss': {
    title: 'Lose its data',
    expect:
      'The member cannot come back by itself: the others know that it has forgotten what it promised. It has to be removed and added anew. With one member, the whole cluster is forgotten.',
    begun: (fault) => `The data of ${named(targetOf(fault))} is gone.`,
  },
  'container-crash': {
    title: 'Crash a container',
    expect: 'The kubelet sees it end and starts it again in the same pod.',
    begun: (fault) => `A container of ${targetOf(fault)} crashed.`,
  },
  'container-oom': {
    title: 'Run a container out of memory',
    expect: 'The kernel of the node kills it; the kubelet starts the container again in the same pod.',
    begun: (fault) => `A container of ${targetOf(fault)} was killed for using more memory than its limit.`,
  },
  'image-pull-error': {
    title: 'Take the image registry away',
    expect: 'What is already on a node still starts; what must be pulled waits and tries again.',
    begun: ({ target }) =>
      target ? `The registry does not give out ${target}.` : 'The image registry does not answer.',
    healed: ({ target }) => (target ? `The registry gives out ${target} again.` : 'The image registry answers again.'),
  },
  'probe-fail': {
    title: 'Fail its probes',
    expect: 'The kubelet acts when enough of them in a row have failed, as the probe says.',
    begun: (fault) => `${probesOf(fault)} of ${targetOf(fault)} fail.`,
    healed: (fault) => `${probesOf(fault)} of ${targetOf(fault)} say again what its containers answer.`,
  },
  'clock-skew': {
    title: 'Set its clock wrong',
    expect:
      'Times that it writes into objects are wrong. Waiting is not: leases and time-outs are measured by each process on its own clock.',
    begun: (fault) => {
      const ms = fault.ms as number;
      return `The clock of ${targetOf(fault)} is ${span(Math.abs(ms))} ${ms < 0 ? 'slow' : 'fast'}.`;
    },
    healed: (fault) => `The clock of ${targetOf(fault)} is right again.`,
  },
  'cloud-vm-gone': {
    title: 'Delete the machine',
    expect:
      'Once its node is missed, the cloud controller learns that it will never be back, and deletes the Node without waiting five minutes.',
    begun: (fault) => `The machine ${targetOf(fault)} is gone from the cloud.`,
    healed: (fault) => `The cloud starts a new, empty machine named ${targetOf(fault)}.`,
  },
  'cloud-route-gone': {
    title: 'Delete its route',
    expect:
      'Its pods and those of other nodes cannot hear each other until the route controller, which looks every 10 s, has ordered a new one.',
    begun: (fault) => `The cloud has lost its route to the pods of ${targetOf(fault)}.`,
  },
  'cloud-api-error': {
    title: 'Fail the cloud’s API',
    expect: 'Machines, routes and load balancers go on working, but nothing can be ordered, changed or looked up.',
    begun: ({ rate }) =>
      `${rate === 1 ? 'All' : `${Math.round((rate as number) * 100)} % of the`} calls to the cloud’s API fail.`,
    healed: () => 'The cloud’s API works again.',
  },
  'cloud-api-slow': {
    title: 'Slow the cloud’s API down',
    expect:
      'Addresses stay pending and new nodes tainted for longer. After two minutes a controller gives up and asks again.',
    begun: ({ ms }) => `The cloud’s API answers ${span(ms)} late.`,
    healed: () => 'The cloud’s API is as quick as before.',
  },
  'cloud-quota': {
    title: 'Use up the cloud’s quota',
    expect: 'What exists goes on working. The cloud refuses to make more, and the events of whatever waits say so.',
    begun: ({ of }) => `The cloud’s quota${of ? ` for ${String(of).replace('-', ' ')}` : ''} is used up.`,
    healed: () => 'The cloud’s quota has room again.',
  },
  'cloud-lb-stop': {
    title: 'Stop a load balancer',
    expect: 'Its address goes silent, and Kubernetes does not notice: pods stay ready, and node ports still answer.',
    begun: ({ target }) =>
      `${target ? `The load balancer of ${target}` : 'Every load balancer of the cloud'} has stopped.`,
    healed: ({ target }) =>
      `${target ? `The load balancer of ${target}` : 'Every load balancer of the cloud'} works again.`,
  },
  chaos: {
    title: 'Chaos',
    expect: 'One fault after the other, by dice: each is said, lasts for a while and heals again.',
    begun: () => 'Something else breaks every now and then.',
    healed: () => 'Nothing breaks by chance any more; what has, is healed.',
  },
};

const wordsOf = ({ kind }: FaultValues): FaultWords => FAULTS[kind as FaultName];

export const FAULT_NEWS: Words<FaultFacts> = {
  'fault-planned': ({ fault, inMs }) => `In ${inMs / 1000} s: ${wordsOf(fault).begun(fault)}`,
  'fault-called-off': ({ fault }) => `Called off: ${wordsOf(fault).begun(fault)}`,
  'fault-begun': ({ fault }) => wordsOf(fault).begun(fault),
  'fault-explained': ({ fault }) => `${wordsOf(fault).begun(fault)} ${wordsOf(fault).expect}`,
  'fault-impossible': ({ why }) => `Not done: ${why}`,
  'fault-healed': ({ fault, comesBack, but }) => {
    const { begun, healed } = wordsOf(fault);
    if (but === 'same') return `Healed, but another fault does the same: ${begun(fault)}`;
    const text = healed?.(fault, comesBack) ?? '';
    return but === 'alike' ? `${text.slice(0, -1)}, as far as other faults allow.` : text;
  },
};

type Sayings = Pick<FaultWords, 'begun' | 'healed'>;

function service(name: string): Sayings {
  return {
    begun: (fault) => `${name} on ${targetOf(fault)} is stopped.`,
    healed: (fault, comesBack) => {
      const host = targetOf(fault);
      return `${name} on ${host} starts again${comesBack === 'after-power' ? ` once ${host} has power` : ''}.`;
    },
  };
}

function crashing(processOf: (fault: FaultValues) => string): Sayings {
  return {
    begun: (fault) => {
      const who = Named(processOf(fault));
      const isKept = fault.kind === 'kube-proxy-stop' || fault.stay === true || fault.forMs !== undefined;
      return isKept ? `${who} is down and crashes again at each start.` : `${who} crashed.`;
    },
    healed: (fault, comesBack) => {
      const address = processOf(fault);
      const isFree = `Nothing crashes ${named(address)} any more:`;
      switch (comesBack) {
        case 'by-machine':
          return `${isFree} its machine starts it again.`;
        case 'by-kubelet':
          return `${isFree} the kubelet starts it again.`;
        case 'after-kubelet':
          return `${isFree} it starts again once kubelet on ${address.split('@')[1]} runs.`;
        default:
          return `${Named(address)} runs again, and does not crash any more.`;
      }
    },
  };
}

function targetOf({ target }: FaultValues): string {
  return [target].flat()[0] ?? '';
}

/** Processes that are said otherwise than they are written; here each is told apart from its like by its machine. */
const SPOKEN: Readonly<Record<string, string>> = {
  apiserver: 'the API server',
  scheduler: 'the scheduler',
  'controller-manager': 'the controller manager',
  'cloud-controller-manager': 'the cloud controller manager',
  'load-balancer': 'the load balancer',
};

/** A machine, or a process with its machine. */
function named(address: string): string {
  const [component = '', host] = address.split('@');
  if (host === undefined) return address === '*' ? 'everything else' : address;
  return `${SPOKEN[component] ?? component} on ${host}`;
}

const Named = (address: string): string => capital(named(address));

function listed(addresses: readonly string[]): string {
  const names = addresses.map(named);
  return names.length < 2 ? (names[0] ?? '') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

/** Both sides of what lies between; without a second one it is everything else. */
const sidesOf = ({ target = [], to = '*' }: FaultValues): [string, string] => [
  listed([target].flat()),
  listed([to].flat()),
];

const between = (fault: FaultValues): string => sidesOf(fault).join(' and ');

const probesOf = ({ probe }: FaultValues): string => (probe ? `The ${probe} probes` : 'Probes');
