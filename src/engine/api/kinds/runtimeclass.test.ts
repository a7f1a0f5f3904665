import { expect, test } from 'vitest';
import type { Event, Pod, RuntimeClass } from '../../../model/api/generated/types.ts';
import { createCluster, type SimulatedCluster } from '../../index.ts';
import { validateCreate, validateUpdate } from './validation.ts';

const classOf = (change: Partial<RuntimeClass> = {}): RuntimeClass => ({
  apiVersion: 'node.k8s.io/v1',
  kind: 'RuntimeClass',
  metadata: { name: 'sandboxed', uid: 'u', resourceVersion: '1' },
  handler: 'test-handler',
  ...change,
});
const podOf = (name: string, runtimeClassName: string, spec: object = {}): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'default' },
  spec: { runtimeClassName, containers: [{ name: 'c', image: 'nginx:1.27' }], ...spec },
});

test('its handler is a label and stays, and no toleration is there twice', () => {
  const toleration = { key: 'sandboxed', operator: 'Exists' } as const;
  const twice = { tolerations: [toleration, toleration] };
  const fields = validateCreate(classOf({ handler: 'No Label', scheduling: twice })).map(({ field }) => field);
  expect(fields).toEqual(['handler', 'scheduling.tolerations[1]']);
  expect(validateUpdate(classOf({ handler: 'other' }), classOf())[0]?.detail).toBe('field is immutable');
});

function withClasses(): SimulatedCluster {
  const cluster = createCluster({ workers: 1 });
  const metadata = (name: string) => ({ metadata: { name } });
  const scheduling = { nodeSelector: { 'kubernetes.io/os': 'linux' }, tolerations: [{ key: 'sandboxed' }] };
  cluster.apply([
    classOf({ ...metadata('known'), overhead: { podFixed: { memory: '64Mi' } }, scheduling }),
    classOf({ ...metadata('gvisor'), handler: 'runsc' }),
  ]);
  return cluster;
}

test('a pod gets what its class costs and asks for, and runs where the runtime knows it', () => {
  const cluster = withClasses();
  cluster.apply([podOf('a', 'known'), podOf('b', 'gvisor')]);
  cluster.advance(30_000);
  const [a, b] = ['a', 'b'].map((name) => cluster.get('Pod', 'default', name) as Pod);
  expect(a?.spec).toMatchObject({ overhead: { memory: '64Mi' }, nodeSelector: { 'kubernetes.io/os': 'linux' } });
  expect(a?.spec.tolerations).toContainEqual({ key: 'sandboxed' });
  expect(a?.status?.phase).toBe('Running');
  expect(b?.status?.phase).toBe('Pending');
  const events = cluster.list('Event', 'default') as Event[];
  expect(events.find(({ reason }) => reason === 'FailedCreatePodSandBox')?.message).toBe(
    'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to get sandbox runtime: no runtime for "runsc" is configured',
  );
});

test.each([
  ['none', {}, 'pod rejected: RuntimeClass "none" not found'],
  [
    'known',
    { overhead: { memory: '1Mi' } },
    "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead",
  ],
  [
    'gvisor',
    { overhead: { memory: '1Mi' } },
    'pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead',
  ],
  [
    'known',
    { nodeSelector: { 'kubernetes.io/os': 'windows' } },
    'conflict: runtimeClass.scheduling.nodeSelector[kubernetes.io/os] = linux; pod.spec.nodeSelector[kubernetes.io/os] = windows',
  ],
])('a pod of class %s with %j is refused', (name, spec, why) => {
  const path = '/api/v1/namespaces/default/pods';
  const { status, body } = withClasses().request({ method: 'POST', path, body: podOf('p', name, spec) });
  expect(status).toBe(403);
  expect(body).toMatchObject({ message: `pods "p" is forbidden: ${why}` });
});
