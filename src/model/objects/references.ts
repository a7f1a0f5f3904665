/** The objects that one object names in its own fields, whether they exist or not. */

import type { Gateway, HTTPRoute } from '../api/gateway.ts';
import type * as Api from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import { containersOf, type Template, templateOf } from '../api/pod-template.ts';
import { onceForEach } from '../once-for-each.ts';
import { WORKLOAD_KINDS } from './kinds.ts';

/** How the object at the start of a relation is tied to the one at its end. */
export type RelationType =
  /** An owner to its dependent. */
  | 'owns'
  /** A Service, PodDisruptionBudget or NetworkPolicy to a pod, and to a workload whose template has the labels. */
  | 'selects'
  /** An Ingress or an HTTPRoute to a Service. */
  | 'routes'
  | 'uses'
  /** An autoscaler to its target. */
  | 'scales'
  /** A ServiceAccount to a binding that has it as a subject. */
  | 'bound-by'
  /** A binding to its role. */
  | 'grants';

export interface Reference {
  readonly type: RelationType;
  readonly kind: string;
  /** Empty for a cluster-scoped object. */
  readonly namespace: string;
  readonly name: string;
  /** The field that names it: `envFrom`, `volumes`, `scaleTargetRef`. */
  readonly field: string;
  /** A pod starts without it. */
  readonly isOptional?: boolean;
}

type Named = readonly [kind: string, name: string | undefined, field: string, isOptional?: boolean, namespace?: string];

const CLUSTER_SCOPED = [
  'PersistentVolume',
  'StorageClass',
  'IngressClass',
  'GatewayClass',
  'ClusterRole',
  'PriorityClass',
];

const TYPE_BY_FIELD: Readonly<Partial<Record<string, RelationType>>> = {
  backend: 'routes',
  scaleTargetRef: 'scales',
  roleRef: 'grants',
};

const ofBinding = ({ roleRef }: Api.RoleBinding): Named[] => [[roleRef.kind, roleRef.name, 'roleRef']];

const NAMED_BY: Readonly<Record<string, (object: never) => Named[]>> = {
  Ingress: ({ spec }: Api.Ingress) => [
    ...[
      spec?.defaultBackend,
      ...(spec?.rules ?? []).flatMap(({ http }) => http?.paths.map((path) => path.backend)),
    ].map((backend): Named => ['Service', backend?.service?.name, 'backend']),
    ...(spec?.tls ?? []).map(({ secretName }): Named => ['Secret', secretName, 'tls']),
    ['IngressClass', spec?.ingressClassName, 'ingressClassName'],
  ],
  Gateway: ({ spec }: Gateway) => [
    ['GatewayClass', spec?.gatewayClassName, 'gatewayClassName'],
    ...(spec?.listeners ?? [])
      .flatMap(({ tls }) => tls?.certificateRefs ?? [])
      .map(({ name, namespace }): Named => ['Secret', name, 'tls', false, namespace]),
  ],
  HTTPRoute: ({ spec }: HTTPRoute) => [
    ...(spec?.parentRefs ?? []).map(
      ({ kind = 'Gateway', name, namespace }): Named => [kind, name, 'parentRefs', false, namespace],
    ),
    ...(spec?.rules ?? [])
      .flatMap(({ backendRefs = [] }) => backendRefs)
      .map(({ kind = 'Service', name, namespace }): Named => [kind, name, 'backend', false, namespace]),
  ],
  HorizontalPodAutoscaler: ({ spec: { scaleTargetRef } }: Api.HorizontalPodAutoscaler) => [
    [scaleTargetRef.kind, scaleTargetRef.name, 'scaleTargetRef'],
  ],
  // Once a claim has its volume, the class is only a name that both have in common.
  PersistentVolumeClaim: ({ spec }: Api.PersistentVolumeClaim) => [
    ['PersistentVolume', spec?.volumeName, 'volumeName'],
    ['StorageClass', spec?.storageClassName, 'storageClassName', Boolean(spec?.volumeName)],
  ],
  PersistentVolume: ({ spec }: Api.PersistentVolume) => [
    ['StorageClass', spec?.storageClassName, 'storageClassName', true],
  ],
  RoleBinding: ofBinding,
  ClusterRoleBinding: ofBinding,
};

/** A custom resource may have the kind of a built-in one, but its group is a domain of its own. */
export const isBuiltIn = ({ apiVersion }: KubernetesObject): boolean =>
  !apiVersion.includes('.') || apiVersion.includes('.k8s.io/');

/** A custom resource has no pod template, whatever its fields are called. */
export function podTemplateOf(object: KubernetesObject): Template | undefined {
  const hasPods = object.kind === 'Pod' || WORKLOAD_KINDS.includes(object.kind);
  return hasPods && isBuiltIn(object) ? templateOf(object) : undefined;
}

/** The volumes of its pod template, without those that a StatefulSet replaces with a claim template of the same name. */
export const volumesIn = (object: KubernetesObject): Api.Volume[] =>
  (podTemplateOf(object)?.spec?.volumes ?? []).filter(
    ({ name }) => !(object as Api.StatefulSet).spec.volumeClaimTemplates?.some((one) => one.metadata?.name === name),
  );

/** Each object once. Where several fields name it, the first that cannot do without it counts. */
export const referencesOf = onceForEach((object: KubernetesObject): readonly Reference[] => {
  const found = new Map<string, Reference>();
  for (const [kind, name, field, isOptional, where = object.metadata.namespace ?? ''] of namedBy(object)) {
    const first = found.get(`${kind}/${where}/${name}`);
    if (!name || (first !== undefined && (isOptional || !first.isOptional))) continue;
    const namespace = CLUSTER_SCOPED.includes(kind) ? '' : where;
    const type = TYPE_BY_FIELD[field] ?? 'uses';
    found.set(`${kind}/${where}/${name}`, { type, kind, namespace, name, field, ...(isOptional && { isOptional }) });
  }
  return [...found.values()];
});

function namedBy(object: KubernetesObject): Named[] {
  const template = podTemplateOf(object);
  if (template !== undefined) return namedByPod(template, object);
  return isBuiltIn(object) && Object.hasOwn(NAMED_BY, object.kind)
    ? (NAMED_BY[object.kind]?.(object as never) ?? [])
    : [];
}

function namedByPod(template: Template, object: KubernetesObject): Named[] {
  const { imagePullSecrets = [], serviceAccountName, priorityClassName } = template.spec;
  const mounted = containersOf(template).flatMap(({ volumeMounts = [] }) => volumeMounts.map(({ name }) => name));
  // The kubelet does not prepare a volume that no container mounts.
  const sourcesOf = (volume: string, { configMap, secret }: Api.VolumeProjection): Named[] => [
    ['ConfigMap', configMap?.name, 'volumes', configMap?.optional || !mounted.includes(volume)],
    ['Secret', secret?.name, 'volumes', secret?.optional || !mounted.includes(volume)],
  ];
  return [
    ...containersOf(template).flatMap(({ env = [], envFrom = [] }) => [
      ...env.flatMap(({ valueFrom: { configMapKeyRef, secretKeyRef } = {} }): Named[] => [
        ['ConfigMap', configMapKeyRef?.name, 'env', configMapKeyRef?.optional],
        ['Secret', secretKeyRef?.name, 'env', secretKeyRef?.optional],
      ]),
      ...envFrom.flatMap(({ configMapRef, secretRef }): Named[] => [
        ['ConfigMap', configMapRef?.name, 'envFrom', configMapRef?.optional],
        ['Secret', secretRef?.name, 'envFrom', secretRef?.optional],
      ]),
    ]),
    ...volumesIn(object).flatMap(
      ({ name, configMap, secret, projected, persistentVolumeClaim, ephemeral }): Named[] => [
        ...sourcesOf(name, { configMap, secret: secret && { name: secret.secretName, optional: secret.optional } }),
        ...(projected?.sources ?? []).flatMap((source) => sourcesOf(name, source)),
        ['PersistentVolumeClaim', persistentVolumeClaim?.claimName, 'volumes'],
        [
          'PersistentVolumeClaim',
          ephemeral && object.kind === 'Pod' ? `${object.metadata.name}-${name}` : undefined,
          'volumes',
        ],
      ],
    ),
    // The kubelet warns of a missing pull secret, and pulls without it.
    ...imagePullSecrets.map(({ name }): Named => ['Secret', name, 'imagePullSecrets', true]),
    ['ServiceAccount', serviceAccountName || 'default', 'serviceAccountName'],
    ['PriorityClass', priorityClassName, 'priorityClassName'],
  ];
}
