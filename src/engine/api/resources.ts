/** A part of a resource with its own path, such as `pods/binding`. */
export interface Subresource {
  readonly name: string;
  /** Kind of its body; `group` and `version` are given where they differ from the resource's. */
  readonly kind: string;
  readonly group?: string;
  readonly version?: string;
  readonly verbs: readonly string[];
}

/** One kind that the API server serves. */
export interface Resource {
  readonly group: string;
  readonly version: string;
  /** `v1`, `apps/v1`. */
  readonly apiVersion: string;
  readonly kind: string;
  readonly plural: string;
  readonly singular: string;
  readonly namespaced: boolean;
  readonly shortNames: readonly string[];
  readonly categories: readonly string[];
  readonly verbs: readonly string[];
  readonly subresources: readonly Subresource[];
  /** `/registry/pods/`: where all its objects are in etcd. */
  readonly storage: string;
}

/** `/api/v1`, `/apis/apps/v1`: where the resources of a group and version are. */
export function groupVersionPath({ group, apiVersion }: Pick<Resource, 'group' | 'apiVersion'>): string {
  return `/${group === '' ? 'api' : 'apis'}/${apiVersion}`;
}

/** Where the objects of a resource are: those of a namespace, or of all when none is given or the resource has none. */
export function collectionPath(
  resource: Pick<Resource, 'group' | 'apiVersion' | 'plural' | 'namespaced'>,
  namespace?: string,
): string {
  const within = resource.namespaced && namespace !== undefined ? `/namespaces/${namespace}` : '';
  return `${groupVersionPath(resource)}${within}/${resource.plural}`;
}

/** `pods`, `deployments.apps`: how messages name a resource. */
export function qualifiedResource(entry: Pick<Resource, 'group' | 'plural'>): string {
  return entry.group === '' ? entry.plural : `${entry.plural}.${entry.group}`;
}

/** `Pod`, `Deployment.apps`: how messages name a kind. */
export function qualifiedKind(group: string, kind: string): string {
  return group === '' ? kind : `${kind}.${group}`;
}
