/** The storage that an app expects. */

import type { KubernetesObject } from '../../model/api/object.ts';
import { type Fields, fieldsAt, listAt, valueAt } from '../../model/api/unvalidated.ts';
import { distinct } from '../../model/lists.ts';
import { type App, type Assumption, allOf, missing } from './needs.ts';

interface Claim {
  readonly name: string;
  readonly namespace?: string;
  readonly spec: Fields;
}

const MOST_REPLICAS = 20;

function claimsOf({ objects }: App): Claim[] {
  return objects.flatMap((object): Claim[] => {
    const { name, namespace } = object.metadata;
    if (object.kind === 'PersistentVolumeClaim') return [{ name, namespace, spec: fieldsAt(object, 'spec') }];
    const length = Math.min(Number(valueAt(object, 'spec', 'replicas') ?? 1), MOST_REPLICAS);
    return listAt(object.kind === 'StatefulSet' && object, 'spec', 'volumeClaimTemplates').flatMap((template) =>
      Array.from({ length }, (_, i) => ({
        name: `${valueAt(template, 'metadata', 'name')}-${name}-${i}`,
        namespace,
        spec: fieldsAt(template, 'spec'),
      })),
    );
  });
}

const usualClassOf = ({ cluster }: App): KubernetesObject | undefined =>
  cluster
    .list('StorageClass')
    .find(({ metadata }) => metadata.annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true');

/** Claims for which neither the app nor the cluster has a volume. */
function unboundClaims(app: App): Claim[] {
  const volumes = allOf(app, 'PersistentVolume');
  const isFor = ({ spec }: Claim, volume: KubernetesObject): boolean =>
    spec.volumeName
      ? spec.volumeName === volume.metadata.name
      : spec.storageClassName !== undefined &&
        spec.storageClassName === (valueAt(volume, 'spec', 'storageClassName') ?? '');
  return claimsOf(app).filter(
    (claim) =>
      !app.cluster.get('PersistentVolumeClaim', claim.namespace ?? null, claim.name) &&
      !volumes.some((volume) => isFor(claim, volume)),
  );
}

/** They provision as the cluster's default class does. */
export function storageClasses(app: App): Assumption {
  const present = allOf(app, 'StorageClass').map(({ metadata }) => metadata.name);
  const { provisioner, volumeBindingMode } = fieldsAt(usualClassOf(app));
  const named = unboundClaims(app).flatMap(({ spec }) => (spec.storageClassName ? String(spec.storageClassName) : []));
  const names = provisioner ? distinct(named).filter((name) => !present.includes(name)) : [];
  const kind = 'StorageClass';
  const common = { apiVersion: 'storage.k8s.io/v1', kind, provisioner, volumeBindingMode };
  return { kind, names, objects: names.map((name) => ({ ...common, metadata: { name } })) };
}

export function claims(app: App): Assumption {
  const own = claimsOf(app).map(({ name }) => name);
  const wanted = missing(app, 'PersistentVolumeClaim').filter(({ name }) => !own.includes(name));
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  return {
    kind: 'PersistentVolumeClaim',
    names: wanted.map(({ name }) => name),
    objects: wanted.map(({ kind, name, namespace }) => ({
      apiVersion: 'v1',
      kind,
      metadata: { name, namespace },
      spec,
    })),
  };
}

/** Volumes on a file server, for claims that the cluster cannot provision: shared ones, and those of other drivers. */
export function volumes(app: App): Assumption {
  const usual = usualClassOf(app);
  const classes = allOf(app, 'StorageClass');
  const wanted = unboundClaims(app).filter(({ spec: { storageClassName, accessModes, volumeName } }) => {
    const own = classes.find(({ metadata }) => metadata.name === storageClassName) ?? usual;
    const isForeign = valueAt(own, 'provisioner') !== valueAt(usual, 'provisioner');
    return !usual || isForeign || volumeName || storageClassName === '' || /Many/.test(String(accessModes));
  });
  const objects = wanted.map(({ name, namespace, spec }) => ({
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: spec.volumeName ?? `${namespace}-${name}` },
    spec: {
      storageClassName: spec.storageClassName ?? usual?.metadata.name,
      accessModes: spec.accessModes,
      volumeMode: spec.volumeMode,
      capacity: { storage: valueAt(spec, 'resources', 'requests', 'storage') },
      claimRef: { namespace, name },
      nfs: { server: 'storage.example.com', path: `/${namespace}/${name}` },
    },
  }));
  return { kind: 'volumes', names: wanted.map(({ name }) => name), objects };
}
