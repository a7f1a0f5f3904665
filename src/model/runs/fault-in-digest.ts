import type { FaultName, FaultValues } from '../../words/facts.ts';

/**
 * How a fault is written into the digest of a run. These are the sentences that the first released version showed, and
 * saved runs depend on every character: this is a file format, not text of the page.
 */
export const faultInDigest = (fault: FaultValues): string =>
  FORMS[fault.kind as FaultName](fault, [fault.target].flat()[0] ?? '');

const FORMS: Readonly<Record<FaultName, (fault: FaultValues, target: string) => string>> = {
  'node-power-off': (_, target) => `${target} has no power.`,
  'node-reboot': (_, target) => `${target} reboots.`,
  'zone-outage': ({ percent }, target) => `${percent} % of ${target} has no power.`,
  'kubelet-stop': (_, target) => `kubelet on ${target} is stopped.`,
  'runtime-stop': (_, target) => `containerd on ${target} is stopped.`,
  'kube-proxy-stop': (_, target) => `kube-proxy on ${target} ${IS_DOWN}`,
  'component-crash': ({ stay, forMs }, target) =>
    `${capital(named(target))} ${stay === true || forMs !== undefined ? IS_DOWN : 'crashed.'}`,
  'component-slow': ({ ms }, target) => `${capital(named(target))} does everything ${span(ms)} late.`,
  partition: (fault) => {
    const [a = '', b] = sidesOf(fault);
    if (fault.oneWay) return `Nothing from ${a} reaches ${b}; the other way is open.`;
    return `${capital(a)} ${[fault.target].flat().length > 1 ? 'are' : 'is'} cut off from ${b}.`;
  },
  'link-latency': (fault) => {
    const { ms, jitterMs } = fault as FaultValues & { ms: number; jitterMs: number };
    const longer = jitterMs > 0 ? `${span(ms)} to ${span(ms + jitterMs)}` : span(ms);
    return `Messages between ${sidesOf(fault).join(' and ')} take ${longer} longer each way.`;
  },
  'message-drop': (fault) => `${percent(fault)} of what travels between ${sidesOf(fault).join(' and ')} is lost.`,
  'etcd-slow-disk': ({ fsyncMs }, target) => `The disk of ${named(target)} takes ${span(fsyncMs)} for each fsync.`,
  'etcd-disk-loss': (_, target) => `The data of ${named(target)} is gone.`,
  'container-crash': (_, target) => `A container of ${target} crashed.`,
  'container-oom': (_, target) => `A container of ${target} was killed for using more memory than its limit.`,
  'image-pull-error': ({ target }) =>
    target ? `The registry does not give out ${target}.` : 'The image registry does not answer.',
  'probe-fail': ({ probe }, target) => `${probe ? `The ${probe} probes` : 'Probes'} of ${target} fail.`,
  'clock-skew': ({ ms }, target) =>
    `The clock of ${target} is ${span(Math.abs(ms as number))} ${(ms as number) < 0 ? 'slow' : 'fast'}.`,
  'cloud-vm-gone': (_, target) => `The machine ${target} is gone from the cloud.`,
  'cloud-route-gone': (_, target) => `The cloud has lost its route to the pods of ${target}.`,
  'cloud-api-error': (fault) =>
    `${fault.rate === 1 ? 'All' : `${percent(fault)} of the`} calls to the cloud’s API fail.`,
  'cloud-api-slow': ({ ms }) => `The cloud’s API answers ${span(ms)} late.`,
  'cloud-quota': ({ of }) => `The cloud’s quota${of ? ` for ${String(of).replace('-', ' ')}` : ''} is used up.`,
  'cloud-lb-stop': ({ target }) =>
    `${target ? `The load balancer of ${target}` : 'Every load balancer of the cloud'} has stopped.`,
  chaos: () => 'Something else breaks every now and then.',
};

const IS_DOWN = 'is down and crashes again at each start.';

const NAMES: Readonly<Record<string, string>> = {
  apiserver: 'the API server',
  scheduler: 'the scheduler',
  'controller-manager': 'the controller manager',
  'cloud-controller-manager': 'the cloud controller manager',
  'load-balancer': 'the load balancer',
};

function named(address: string): string {
  const [component = '', host] = address.split('@');
  if (host === undefined) return address === '*' ? 'everything else' : address;
  return `${NAMES[component] ?? component} on ${host}`;
}

const capital = (text: string): string => text.replace(/^the /, 'The ');

const percent = ({ rate }: FaultValues): string => `${Math.round((rate as number) * 100)} %`;

const sidesOf = ({ target = [], to = '*' }: FaultValues): readonly string[] =>
  [target, to].map((side) => {
    const names = [side].flat().map(named);
    return names.length < 2 ? (names[0] ?? '') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
  });

/** Not the page’s function of that name, which may change. */
function span(ms: unknown): string {
  const value = ms as number;
  if (value < 1000) return `${value} ms`;
  if (value < 120_000) return `${Math.round(value / 100) / 10} s`;
  if (value < 7_200_000) return `${Math.round(value / 6_000) / 10} min`;
  return `${Math.round(value / 360_000) / 10} h`;
}
