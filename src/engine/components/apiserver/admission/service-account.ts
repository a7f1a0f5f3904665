import type {
  Container,
  Pod,
  PodSpec,
  ServiceAccount,
  Volume,
  VolumeMount,
} from '../../../../model/api/generated/types.ts';
import { randomSuffix } from '../../../../model/api/names.ts';
import { kindNamed } from '../../../api/kinds/index.ts';
import { extended, mapped } from '../../../api/share.ts';
import { forbidden } from '../../../api/status.ts';
import type { Env } from '../../../kernel/types.ts';
import { current, spokenName } from '../server.ts';
import type { Plugin } from './plugin.ts';

const ACCOUNTS = '/registry/serviceaccounts/';
const MOUNT_PATH = '/var/run/secrets/kubernetes.io/serviceaccount';
const VOLUME_PREFIX = 'kube-api-access-';
/** Mark of a pod that a kubelet shows for a static one: it gets nothing from the API. */
const MIRROR = 'kubernetes.io/config.mirror';

const SOURCES: NonNullable<NonNullable<Volume['projected']>['sources']> = [
  { serviceAccountToken: { expirationSeconds: 3607, path: 'token' } },
  { configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] } },
  {
    downwardAPI: {
      items: [{ path: 'namespace', fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' } }],
    },
  },
];
const PROJECTED = { sources: SOURCES, defaultMode: 420 };

/**
 * A pod runs as a service account and finds its token in a volume.
 * Source: plugin/pkg/admission/serviceaccount/admission.go
 */
export const serviceAccount: Plugin = (handling, verb, object) => {
  const { info, env, fresh } = handling;
  if (object.kind !== 'Pod' || verb !== 'create' || info.subresource !== '') return { object };
  const pod = object as Pod;
  if (pod.metadata.annotations?.[MIRROR] !== undefined) return { object };
  const name = pod.spec.serviceAccountName || 'default';
  const key = `${ACCOUNTS}${info.namespace}/${name}`;
  const account = current(handling, key) as ServiceAccount | undefined;
  if (account === undefined) {
    if (!fresh.has(key)) return { keys: [key] };
    const detail = `error looking up service account ${info.namespace}/${name}: serviceaccount "${name}" not found`;
    return { status: forbidden(kindNamed('Pod') as never, spokenName(pod), detail) };
  }
  let spec: PodSpec = extended(pod.spec, { serviceAccountName: name, serviceAccount: name });
  if (account.imagePullSecrets !== undefined && (spec.imagePullSecrets ?? []).length === 0) {
    spec.imagePullSecrets = account.imagePullSecrets;
  }
  if (spec.automountServiceAccountToken ?? account.automountServiceAccountToken ?? true) {
    spec = withToken(spec, env);
  }
  return { object: { ...pod, spec } as Pod };
};

const newVolumeName = (env: Env): string => VOLUME_PREFIX + randomSuffix(5, () => env.random());

function withToken(spec: PodSpec, env: Env): PodSpec {
  const there = spec.volumes?.find((volume) => volume.name.startsWith(VOLUME_PREFIX));
  const name = there?.name ?? newVolumeName(env);
  const mount: VolumeMount = { name, readOnly: true, mountPath: MOUNT_PATH };
  let used = false;
  const mounted = <Any extends Pick<Container, 'volumeMounts'>>(container: Any): Any => {
    if (container.volumeMounts?.some(({ mountPath }) => mountPath === MOUNT_PATH)) return container;
    used = true;
    return extended(container, { volumeMounts: (container.volumeMounts ?? []).concat(mount) });
  };
  const containers = spec.containers.map(mounted);
  const initContainers = spec.initContainers?.map(mounted);
  const result: PodSpec = extended(spec, { containers, ...(initContainers && { initContainers }) });
  if (!used || there !== undefined) return result;
  const volume: Volume = { name, projected: PROJECTED };
  result.volumes = (spec.volumes ?? []).concat(volume);
  return result;
}

/** Whether a container of a spec that has not been admitted yet mounts something of its own in the token's place. */
export const mountsToken = ({ containers, initContainers }: PodSpec): boolean =>
  containers
    .concat(initContainers ?? [])
    .some(({ volumeMounts }) => volumeMounts?.some(({ mountPath }) => mountPath === MOUNT_PATH));

/** The name of the volume that admission has added to a spec. */
export const addedTokenOf = (sent: PodSpec, { volumes = [] }: PodSpec): string | undefined =>
  volumes[sent.volumes?.length ?? 0]?.name;

/** An admitted spec with another name for its token, which is its last volume and the last mount of every container. */
export function withNewToken(spec: PodSpec, env: Env): PodSpec {
  const name = newVolumeName(env);
  const mount: VolumeMount = { name, readOnly: true, mountPath: MOUNT_PATH };
  const mounted = (container: Container): Container =>
    extended(container, { volumeMounts: container.volumeMounts?.with(-1, mount) });
  const volumes = spec.volumes?.with(-1, { name, projected: PROJECTED });
  const result = extended(spec, { containers: mapped(spec.containers, mounted), volumes });
  if (spec.initContainers) result.initContainers = mapped(spec.initContainers, mounted);
  return result;
}
