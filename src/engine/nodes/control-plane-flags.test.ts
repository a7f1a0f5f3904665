import { expect, it } from 'vitest';
import type { Container, ContainerdState } from '../components/runtime/state.ts';
import { createCluster } from '../index.ts';
import type { Env } from '../kernel/types.ts';
import recorded from '../testdata/golden/flags-v1.36.json';
import { knownFlags, launch } from './launch.ts';

const host = 'kind-control-plane';
const { kernel } = createCluster({ version: '1.36', workers: 0 });
const runtime = kernel.state(`containerd@${host}`) as ContainerdState;
const env = { host, now: kernel.now, wallNow: kernel.wallNow(host) } as Env;
const containers = new Map<string, Container>();
// A launch would end the container that runs already.
for (const component of ['etcd', ...Object.keys(recorded.controlPlane)])
  for (const container of runtime.containers.by('component', component)) {
    containers.set(component, container);
    runtime.containers.delete(container.id);
  }

/** The behaviour, the log and the configuration of a component that starts with more flags. */
function outcomeOf(component: string, flags: readonly string[] = [], tag = 'v1.36.3'): string {
  const usual = containers.get(component) as Container;
  const program = { ...usual.program, argv: [...usual.program.argv, ...flags] };
  const launched = launch(runtime, { ...usual, image: usual.image.replace('v1.36.3', tag), program }, env);
  return JSON.stringify([{ ...launched?.program, argv: [] }, launched?.config]);
}

it.each(Object.entries(recorded.controlPlane))('%s knows every flag of the real one', (component, flags) => {
  const known = knownFlags(component, 'v1.36.3').split(/\s+/);
  expect(flags.split(' ').filter((flag) => !known.includes(flag))).toEqual([]);
});

it('every flag changes the configuration, is refused or is announced', () => {
  const samples: Record<string, string[]> = { '?': ['true', 'false'], '#': ['7'], '~': ['7h'] };
  const silent = [...containers.keys()].flatMap((component) => {
    const plain = outcomeOf(component);
    expect(plain).not.toMatch(/orrery:|failed/);
    const isSilent = (flag: string): boolean =>
      (samples[flag.slice(-1)] ?? ['x']).every(
        (value) => outcomeOf(component, [`--${flag.replace(/[?#~]$/, '')}=${value}`]) === plain,
      );
    return knownFlags(component, 'v1.36.3')
      .split(/\s+/)
      .filter(isSilent)
      .map((flag) => `${component} ${flag}`);
  });
  // With --trusted-ca-file, etcd asks for client certificates whatever this flag says.
  expect(silent).toEqual(['etcd client-cert-auth?']);
});

it.each([
  ['kube-apiserver', '--tls-curve-preferences', 'v1.35.6', 'v1.36.3'],
  ['kube-controller-manager', '--concurrent-resourceclaim-syncs', 'v1.35.6', 'v1.36.3'],
  ['kube-controller-manager', '--concurrent-disruption-syncs', 'v1.36.3', 'v1.37.0'],
])('%s refuses %s in %s, and takes it in %s', (component, flag, older, newer) => {
  expect(outcomeOf(component, [flag, '23'], older)).toContain(`unknown flag: ${flag}`);
  expect(outcomeOf(component, [flag, '23'], newer)).toContain(`the flag ${flag} is not modelled`);
});

it.each([
  ['v1.31.0', '1.35'],
  ['v1.38.1', '1.37'],
  ['latest', '1.36'],
])('an image with the tag %s says that it behaves like %s', (tag, version) => {
  expect(outcomeOf('kube-scheduler', [], tag)).toContain(`it behaves like ${version}`);
});
