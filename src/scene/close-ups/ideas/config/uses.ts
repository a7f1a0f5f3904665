/** Which keys of ConfigMaps and Secrets a container reads, and by which way. */
import type { ConfigMap, Container, KeyToPath, Pod, Volume } from '../../../../model/api/generated/types.ts';
import { keyOf } from '../../../../model/objects/keys.ts';
import type { ClusterState } from '../../../../model/state/cluster-state.ts';

export interface Use {
  /** The key of the ConfigMap or Secret. */
  readonly source: string;
  /** Empty if all keys of an object are wanted, and it has none or does not exist. */
  readonly key: string;
  readonly container: Container;
  readonly way: 'variable' | 'file' | 'subPath';
  /** Of the variable, or the file's path. */
  readonly name: string;
  readonly isOptional: boolean;
}

interface Mounted {
  readonly kind: string;
  readonly name?: string;
  readonly items?: readonly KeyToPath[];
  readonly optional?: boolean;
}

function mountedIn({ name, configMap, secret, projected }: Volume): Mounted[] {
  if (name.startsWith('kube-api-access-')) return [];
  const sources = projected?.sources ?? [{ configMap, secret: secret && { ...secret, name: secret.secretName } }];
  return sources.flatMap((one) => [
    ...(one.configMap ? [{ kind: 'ConfigMap', ...one.configMap }] : []),
    ...(one.secret ? [{ kind: 'Secret', ...one.secret }] : []),
  ]);
}

export function usesOf(state: ClusterState, { metadata, spec }: Pod): Use[] {
  const sourceOf = (kind: string, name = ''): string => keyOf(kind, metadata.namespace, name);
  const keysIn = (source: string): string[] => {
    const keys = Object.keys(state.object<ConfigMap>(source)?.data ?? {});
    return keys.length > 0 ? keys : [''];
  };
  return spec.containers.flatMap((container) => {
    const { env = [], envFrom = [], volumeMounts = [] } = container;
    const use = (source: string, key: string, way: Use['way'], name: string, isOptional = false): Use => ({
      source,
      key,
      container,
      way,
      name,
      isOptional,
    });
    const single = env.flatMap(({ name, valueFrom: { configMapKeyRef, secretKeyRef } = {} }) => {
      const ref = configMapKeyRef ?? secretKeyRef;
      return ref
        ? use(sourceOf(secretKeyRef ? 'Secret' : 'ConfigMap', ref.name), ref.key, 'variable', name, ref.optional)
        : [];
    });
    const all = envFrom.flatMap(({ prefix = '', configMapRef, secretRef }) => {
      const ref = configMapRef ?? secretRef;
      const source = sourceOf(secretRef ? 'Secret' : 'ConfigMap', ref?.name);
      return keysIn(source).map((key) => use(source, key, 'variable', prefix + key, ref?.optional));
    });
    // A later variable of the same name wins.
    const variables = [...new Map([...all, ...single].map((one) => [one.name || one.source, one])).values()];
    const files = volumeMounts.flatMap(({ name: volumeName, mountPath, subPath, subPathExpr }) => {
      const volume = spec.volumes?.find(({ name }) => name === volumeName);
      return (volume && !subPathExpr ? mountedIn(volume) : []).flatMap(({ kind, name, items, optional }) => {
        const source = sourceOf(kind, name);
        return (items ?? keysIn(source).map((key) => ({ key, path: key }))).flatMap(({ key, path }) => {
          const root = mountPath.replace(/\/$/, '');
          if (!subPath) return use(source, key, 'file', `${root}/${path}`, optional);
          const isInside = key === '' || `${path}/`.startsWith(`${subPath}/`);
          return isInside ? use(source, key, 'subPath', root + path.slice(subPath.length), optional) : [];
        });
      });
    });
    return [...variables, ...files];
  });
}

export const isSecret = (source: string): boolean => source.startsWith('Secret/');

/** What the API server has under a key, decoded. */
export function valueIn(state: ClusterState, { source, key }: Use): string | undefined {
  const value = state.object<ConfigMap>(source)?.data?.[key];
  if (value === undefined || !isSecret(source)) return value;
  return new TextDecoder().decode(Uint8Array.from(atob(value), (letter) => letter.charCodeAt(0)));
}
