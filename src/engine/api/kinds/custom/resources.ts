import type {
  CustomResourceDefinition,
  CustomResourceDefinitionVersion,
} from '../../../../model/api/generated/types.ts';
import type { Resource } from '../../resources.ts';
import { SCALE, subresource } from '../kind.ts';

const VERBS = ['delete', 'deletecollection', 'get', 'list', 'patch', 'create', 'update', 'watch'];

/** Whether the API server has accepted its names and serves its objects. */
export function isEstablished({ status }: CustomResourceDefinition): boolean {
  return status?.conditions?.some((one) => one.type === 'Established' && one.status === 'True') === true;
}

/** Where etcd has the objects of a definition, of whichever version. */
export const storageOf = ({ spec }: CustomResourceDefinition): string =>
  `/registry/${spec.group}/${spec.names.plural}/`;

/** The versions that can be asked for now, the preferred one first. */
export function servedVersions(definition: CustomResourceDefinition): CustomResourceDefinitionVersion[] {
  if (!isEstablished(definition)) return [];
  return definition.spec.versions.filter(({ served }) => served).sort((a, b) => compareVersions(a.name, b.name));
}

/** v2, v1, v1beta2, v1alpha1, then all others by name. Source: staging/src/k8s.io/apimachinery/pkg/version/helpers.go */
export function compareVersions(a: string, b: string): number {
  const rank = (name: string): number => {
    const [, major, stage = '', minor = 0] = /^v(\d+)(?:(alpha|beta)(\d+))?$/.exec(name) ?? [];
    return major === undefined ? -1 : ['alpha', 'beta', ''].indexOf(stage) * 1e12 + Number(major) * 1e6 + Number(minor);
  };
  return rank(b) - rank(a) || Number(a > b) - Number(a < b);
}

/** What discovery says of one version of a definition. */
export function resourceOfVersion(
  definition: CustomResourceDefinition,
  { name: version, subresources }: CustomResourceDefinitionVersion,
): Resource {
  const {
    group,
    scope,
    names: { kind, plural },
  } = definition.spec;
  const { singular = '', shortNames = [], categories = [] } = definition.status?.acceptedNames ?? {};
  return {
    group,
    version,
    apiVersion: `${group}/${version}`,
    kind,
    plural,
    singular,
    namespaced: scope === 'Namespaced',
    shortNames,
    categories,
    verbs: VERBS,
    subresources: [
      ...(subresources?.status ? [subresource('status', kind)] : []),
      ...(subresources?.scale ? [SCALE] : []),
    ],
    storage: storageOf(definition),
  };
}

/** The preferred version of each definition that is served. */
export function customResources(definitions: Iterable<CustomResourceDefinition>): Resource[] {
  return [...definitions].flatMap((one) =>
    servedVersions(one)
      .slice(0, 1)
      .map((version) => resourceOfVersion(one, version)),
  );
}
