import { describe, expect, test } from 'vitest';
import type { KubernetesObject } from '../../../model/api/object.ts';
import record from '../../testdata/golden/defaults-v1.35.json';
import type { FieldError } from '../status.ts';
import { decode } from './decode.ts';
import { applyDefaults } from './defaults.ts';
import { kindOf } from './index.ts';
import { prepareForCreate, prepareForUpdate } from './strategy.ts';
import { validateCreate } from './validation.ts';

interface Entry {
  sent: { apiVersion: string; kind: string; metadata: { name: string } };
  stored: unknown;
}
const modelled = (record.objects as unknown as Entry[]).filter(({ sent }) => kindOf(sent));

/** What admission plugins and the address allocator add; the API server's own test compares it too. */
const ADDED_LATER: Record<string, string[]> = {
  Pod: [
    'spec.serviceAccountName',
    'spec.serviceAccount',
    'spec.priority',
    'spec.preemptionPolicy',
    'spec.tolerations',
    'spec.volumes[kube-api-access]',
    'spec.containers[].volumeMounts[kube-api-access]',
    'spec.initContainers[].volumeMounts[kube-api-access]',
  ],
  Job: ['metadata.uid'],
  Node: ['spec.taints'],
  PersistentVolumeClaim: ['metadata.finalizers'],
  PersistentVolume: ['metadata.finalizers', 'status.lastPhaseTransitionTime'],
  Service: [
    'spec.clusterIP',
    'spec.clusterIPs',
    'spec.ipFamilies',
    'spec.ipFamilyPolicy',
    'spec.healthCheckNodePort',
    'spec.ports[].nodePort',
  ],
};

// biome-ignore lint/suspicious/noExplicitAny: walks any object of the record.
type Tree = any;

function withoutLater(kind: string, object: Tree): Tree {
  const copy = structuredClone(object);
  for (const path of ADDED_LATER[kind] ?? []) remove(copy, path.split('.'));
  return copy;
}

function remove(tree: Tree, [step = '', ...rest]: string[]): void {
  if (tree === undefined) return;
  const match = /^(\w+)(?:\[(.*)\])?$/.exec(step)!;
  const [, key, item] = match as unknown as [string, string, string | undefined];
  if (item === undefined && rest.length === 0) delete tree[key];
  else if (item === undefined) remove(tree[key], rest);
  else if (item === '') for (const entry of tree[key] ?? []) remove(entry, rest);
  else if (tree[key] !== undefined) {
    tree[key] = tree[key].filter((entry: { name: string }) => !entry.name.startsWith(item));
    if (tree[key].length === 0) delete tree[key];
  }
}

/** What the path of the request says. */
function inNamespace(object: KubernetesObject): KubernetesObject {
  const { namespaced } = kindOf(object)!;
  return namespaced ? { ...object, metadata: { ...object.metadata, namespace: 'default' } } : object;
}

describe('objects of the record as the server would store them', () => {
  test.each(
    modelled.map(
      (entry, index) =>
        [`${index + 1} of ${modelled.length}: ${entry.sent.kind} ${entry.sent.metadata.name}`, entry] as const,
    ),
  )('%s', (_name, { sent, stored }) => {
    const decoded = decode(kindOf(sent)!, sent);
    if ('status' in decoded) throw new Error(decoded.status.message);
    const defaulted = applyDefaults(inNamespace(decoded.object));
    // A Job's selector is made of its uid, which the record has only there.
    const uid = (stored as KubernetesObject).metadata.labels?.['controller-uid'];
    const object: KubernetesObject = prepareForCreate(
      uid ? { ...defaulted, metadata: { ...defaulted.metadata, uid } } : defaulted,
    );
    expect(decoded.warnings).toEqual([]);
    expect(withoutLater(sent.kind, object)).toEqual(withoutLater(sent.kind, stored));
    const isKnown = ({ field }: FieldError) => ADDED_LATER[sent.kind]?.includes(field) !== true;
    expect(validateCreate(object).filter(isKnown)).toEqual([]);
    // The stored form is a fixed point: read again, nothing moves.
    expect(applyDefaults(object)).toBe(object);
  });
});

test('the main resource and its status leave each other alone', () => {
  const resource = kindOf({ apiVersion: 'apps/v1', kind: 'ReplicaSet' })!;
  const decoded = decode(
    resource,
    (record.objects as unknown as Entry[]).find(({ sent }) => sent.kind === 'ReplicaSet')!.sent,
  );
  if ('status' in decoded) throw new Error(decoded.status.message);
  const old = prepareForCreate(applyDefaults(decoded.object)) as Tree;
  const changed = { ...old, spec: { ...old.spec, replicas: 5 }, status: { replicas: 3 } };
  expect(prepareForUpdate(changed, old)).toMatchObject({
    metadata: { generation: 2 },
    spec: { replicas: 5 },
    status: { replicas: 0 },
  });
  expect(prepareForUpdate(changed, old, 'status')).toMatchObject({
    metadata: { generation: 1 },
    spec: { replicas: 1 },
    status: { replicas: 3 },
  });
});
