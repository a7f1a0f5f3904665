import { describe, expect, it } from 'vitest';
import { goYaml } from '../../../../model/api/go-yaml.ts';
import type { MachineConfig } from '../../../os/node/config.ts';
import type { Shape } from '../../../os/node/documents.ts';
import { StartError } from '../../../os/node/flags.ts';
import { givenText, KUBELET_CONFIG, kubeletConfiguration } from '../../../os/node/given-files.ts';
import { KUBELET_FLAGS } from '../../../os/node/known-flags.ts';
import type { FileSystem } from '../../../os/shell/file-system.ts';
import { planMachines } from '../../../setup/machines.ts';
import { machineResources, type NodeResources } from '../allocatable.ts';
import { DEFAULT_SETTINGS } from '../settings.ts';
import { readKubeletConfig, type StartedConfig } from './config.ts';
import { KUBELET_FIELDS } from './fields.ts';

const machine = planMachines({ workers: 1 }).machines[1] as MachineConfig;

interface Started extends Partial<NodeResources> {
  readonly config?: StartedConfig;
  readonly log: readonly string[];
  readonly error?: string;
}

/** Starts a kubelet whose file has these fields in addition to kubeadm's. */
function start(fields: object, flags: readonly string[] = [], dropIn?: object, version?: string): Started {
  const usual = kubeletConfiguration(machine.serviceSubnet);
  const own: Record<string, string | undefined> = {
    [KUBELET_CONFIG]: goYaml({ ...usual, ...fields }),
    '/conf.d/a.conf': dropIn && goYaml({ apiVersion: usual.apiVersion, kind: usual.kind, ...dropIn }),
  };
  const files = {
    readFile: (path: string) => own[path] ?? givenText(machine, path),
    list: (path: string) => (path === '/conf.d' ? ['a.conf'] : undefined),
  } as FileSystem;
  const log: string[] = [];
  const args = [`--config=${KUBELET_CONFIG}`, '--kubeconfig=/etc/kubernetes/kubelet.conf', ...flags];
  try {
    const config = readKubeletConfig(args, files, machine, 0, (line) => log.push(line), version);
    return { config, log, ...machineResources({ ...config, manifests: [], kubeletVersion: '' }) };
  } catch (error) {
    if (!(error instanceof StartError)) throw error;
    return { log, error: error.message };
  }
}

const untouched = start({});

it("kubeadm's own file gives the default settings, and nothing to announce", () => {
  expect(untouched.config?.settings).toEqual(DEFAULT_SETTINGS);
  expect(untouched.log).toEqual([]);
});

/** Two values of a type, so that one of them is not the default. */
function samplesOf(shape: Shape): unknown[] {
  if (shape === 'bool') return [true, false];
  if (shape === 'duration') return ['7s'];
  if (shape === 'string' || shape === 'any') return ['x'];
  if (typeof shape === 'string') return [7];
  if (Array.isArray(shape)) return samplesOf(shape[0]).map((one) => [one]);
  return Object.entries(shape).flatMap(([name, inner]) => samplesOf(inner).map((one) => ({ [name]: one })));
}

describe('no setting is dropped without a word', () => {
  const isNoticed = (result: Started, before = untouched): boolean => JSON.stringify(result) !== JSON.stringify(before);
  // It only matters together with evictionHard.
  const context = { mergeDefaultEvictionSettings: { evictionHard: {} } } as Record<string, object>;

  it('among the fields', () => {
    const silent = Object.entries<Shape>(KUBELET_FIELDS).filter(([name, shape]) =>
      samplesOf(shape).every(
        (value) => !isNoticed(start({ ...context[name], [name]: value }), start({ ...context[name] })),
      ),
    );
    expect(silent).toEqual([]);
  });

  it('among the flags', () => {
    const samples: Record<string, string[]> = { '?': ['true', 'false'], '#': ['7'], '~': ['7s'] };
    const silent = KUBELET_FLAGS.split(/\s+/).filter((word) =>
      (samples[word.slice(-1)] ?? ['x']).every(
        (value) => !isNoticed(start({}, [`--${word.replace(/[?#~]$/, '')}=${value}`])),
      ),
    );
    // It is only read when the kubelet has no valid credentials.
    expect(silent).toEqual(['bootstrap-kubeconfig']);
  });
});

it.each([
  [
    { kubeReserved: { memory: '1Gi' }, systemReserved: { memory: '412Mi', cpu: '1' } },
    [],
    { memory: '6656Mi', cpu: '3' },
  ],
  [{ evictionHard: { 'nodefs.available': '1Gi' } }, [], { memory: '8Gi', 'ephemeral-storage': '99Gi' }],
  [{ evictionHard: { 'memory.available': '25%' } }, [], { memory: '6Gi', 'ephemeral-storage': '100Gi' }],
  [{ evictionHard: { 'nodefs.available': '1Gi' }, mergeDefaultEvictionSettings: true }, [], { memory: '8092Mi' }],
  [{ kubeReserved: { cpu: '100m' }, reservedSystemCPUs: '0,2-3' }, [], { cpu: '1' }],
  [
    { kubeReserved: { cpu: '1' } },
    ['--kube-reserved=memory=1Gi', '--eviction-hard=memory.available<1Gi'],
    { cpu: '4', memory: '6Gi' },
  ],
  [{ podsPerCore: 5 }, [], { pods: '20' }],
  [{ podsPerCore: 5, maxPods: 50 }, ['--max-pods=12'], { pods: '12' }],
  [{ maxPods: 0 }, [], { pods: '110' }],
])('%j with %j leaves %j', (fields, flags, allocatable) => {
  expect(start(fields, flags)).toMatchObject({ allocatable, log: [] });
});

it('takes a drop-in over the file, and a flag over both', () => {
  const dropIn = { maxPods: 30, podsPerCore: 1, kubeReserved: { cpu: '1' } };
  const file = { maxPods: 20, kubeReserved: { memory: '924Mi' } };
  const { allocatable } = start(file, ['--config-dir=/conf.d', '--pods-per-core=0'], dropIn);
  expect(allocatable).toMatchObject({ pods: '30', cpu: '3', memory: '7Gi' });
});

it.each([
  [
    { kubeReserved: { cpu: 1 } },
    [],
    'cannot unmarshal number into Go struct field KubeletConfiguration.kubeReserved of type string',
  ],
  [{ kubeReserved: { cpu: '5' } }, [], 'Resource "cpu" has a reservation of 5 but capacity of 4'],
  [{ systemReserved: { gpu: '1' } }, [], '--system-reserved value failed to parse: cannot reserve "gpu" resource'],
  [{ evictionSoft: { 'memory.available': '1Gi' } }, [], 'grace period must be specified'],
  [{ evictionHard: { memory: '1Gi' } }, [], 'unsupported eviction signal memory'],
  [{ syncFrequency: '10' }, [], 'time: missing unit in duration "10"'],
  [{ imageGCHighThresholdPercent: 50 }, [], '80 must be less than imageGCHighThresholdPercent'],
  [
    { crashLoopBackOff: { maxContainerRestartPeriod: '10m' } },
    [],
    '(got: 600 seconds) must be set between 1s and 300s',
  ],
  [{ allowedUnsafeSysctls: ['vm.swappiness'] }, [], 'the sysctls "vm.swappiness" are not known to be namespaced'],
  [{}, ['--node-labels=node-role.kubernetes.io/worker='], "unknown 'kubernetes.io' or 'k8s.io' labels"],
  [{}, ['--register-with-taints=a=b:Never'], 'invalid taint effect: Never'],
])('refuses %j with %j', (fields, flags, error) => {
  expect(start(fields, flags).error).toContain(error);
});

it.each([
  [{ memoryReservationPolicy: 'None' }, [], ['unknown field', 'no effect', 'no effect']],
  [{ enableSystemLogQuery: true }, [], ['gate is required', 'no effect', 'no effect']],
  [{}, ['--feature-gates=GitRepoVolumeDriver=true'], ['no effect', 'locked to false', 'locked to false']],
  [{ featureGates: { PLEGOnDemandRelist: false } }, [], ['unrecognized', 'no effect', 'no effect']],
  [{}, ['--containerd=/a'], ['no effect', 'no effect', 'unknown flag: --containerd']],
])('each version has its own answer to %j %j', (fields, flags, expected) => {
  const results = ['v1.35.6', 'v1.36.3', 'v1.37.0'].map((version) => start(fields, flags, undefined, version));
  expect(results.map(({ error, log }) => error ?? log.join())).toEqual(
    expected.map((text) => expect.stringContaining(text)),
  );
});
