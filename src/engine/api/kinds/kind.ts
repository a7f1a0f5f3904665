import type {
  CustomResourceDefinition,
  CustomResourceSubresourceScale,
  ObjectMeta,
  PodTemplateSpec,
  WebhookConversion,
} from '../../../model/api/generated/types.ts';
import type { Complaints } from '../../../model/api/names.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Feature } from '../../../model/versions/features.ts';
import type { FieldReader } from '../field-reader.ts';
import type { FieldType } from '../patch/field-type.ts';
import type { Resource, Subresource } from '../resources.ts';
import type { Errors } from '../validation/field.ts';
import type { Columns } from './columns.ts';

/**
 * All that the API server and those who look after its objects have to know of one kind. Functions are pure; an object
 * that needs no change comes back as the very same reference.
 */
export interface Kind<Object extends KubernetesObject = KubernetesObject> extends Resource, Behaviour<Object> {
  /** Only versions that have this feature serve the kind. */
  readonly feature?: Feature;
}

export interface Behaviour<Object extends KubernetesObject> {
  /** What is wrong with an object, beside its metadata. */
  readonly checks: Checks<Object>;
  /** Changed metadata is left to the check that all kinds share. */
  readonly leavesMetadata?: boolean;
  /** What is accepted but probably a mistake, a sentence each; `old` is what the object replaces. */
  warnings?(object: Object, old?: Object, version?: string): string[];
  /** The same for a write of the status. */
  statusWarnings?(object: Object, version?: string): readonly string[] | undefined;
  /** What `kubectl get` shows. */
  readonly columns: Columns<Object>;
  /** What is filled in before admission. Source: pkg/apis/<group>/v1/defaults.go */
  defaults?(object: Object): Object;
  /** Its generation starts at 1 and counts changes of the spec. */
  readonly hasGeneration?: boolean;
  /** What counts as a new generation, beside a changed spec. */
  isNewGeneration?(object: Object, old: Object): boolean;
  /** Others begin with an empty status, whatever the client sends. */
  readonly keepsFirstStatus?: boolean;
  /** Metadata that a write of the status leaves alone. */
  readonly keptByStatus?: readonly (keyof ObjectMeta)[];
  /** A last touch to a new or changed object; `old` is what it replaces. */
  finish?(object: Object, old?: Object, version?: string): Object;
  /** In place of what is done with all kinds. Source: pkg/registry/<group>/<resource>/strategy.go */
  prepareForCreate?(object: Object, version?: string): Object;
  /** In place of what is done with all kinds; `subresource` is '' for the main resource. */
  prepareForUpdate?(object: Object, old: Object, subresource: string, version?: string): Object;
  /** Names that are allowed; subdomains, if it does not say. */
  checkName?(name: string, version?: string): Complaints;
  /** A PUT to a free name creates it. Source: AllowCreateOnUpdate of each strategy */
  readonly isCreatedByPut?: boolean;
  /** A PUT has to say which version it saw. Source: AllowUnconditionalUpdate of each strategy */
  readonly needsVersion?: boolean;
  /** A deletion answers with the object, not with a Status. Source: ReturnDeletedObject of each storage.go */
  readonly isShownWhenDeleted?: boolean;
  /** Fields beside name and namespace that lists and watches can be narrowed by. */
  readonly fields?: FieldReaders<Object>;
  /** The template that it makes pods from. */
  templateOf?(object: Object): PodTemplateSpec | undefined;
  /** What it uses of a quota, beside being counted. */
  usage?(object: Object): Usage;
  /** No quota counts it, and it stays when its owners go: the controllers that do so do not watch it. */
  readonly isUncollected?: boolean;
  /**
   * Few people use it, and a cluster without it pays nothing for it: the API server reads it from etcd when it has an
   * object or somebody asks, and the informers of controllers are dormant until there is an object.
   */
  readonly isSeldom?: boolean;
  /** Where etcd has the objects that admission looks up for a seldom kind: they are read with it. */
  readonly readsAlso?: readonly string[];
  /** A deletion that does not say otherwise leaves its pods behind. Source: DefaultGarbageCollectionPolicy of its strategy */
  readonly orphansByDefault?: { readonly warning?: string };
  /** The warning that every answer about it has. */
  readonly deprecation?: string;
  /** Of a version that need not be the one in etcd. */
  readonly conversion?: {
    toServed(stored: KubernetesObject): Object;
    toStored(object: Object): KubernetesObject;
    /** Where a webhook converts: many objects in one call. Field selectors apply to its results. */
    toAllServed?(stored: readonly KubernetesObject[]): Object[];
    /** The name that a selectable field has in the stored version. */
    storedField?(field: string): string;
  };
  /** Of a custom resource, which has no generated type. */
  readonly custom?: CustomKind;
  readonly openApiSchema?: object;
  /** The name of its schema, where another version has that of the kind. */
  readonly struct?: string;
  /** It expires with a lease of the server's. */
  readonly isTransient?: boolean;
}

export interface CustomKind {
  readonly definition: CustomResourceDefinition;
  readonly scale: CustomResourceSubresourceScale | undefined;
  readonly conversionWebhook: WebhookConversion | undefined;
  readonly fieldType: FieldType;
  /** A body as its schema has it; the reader notes what is unknown or unreadable. */
  read(body: Readonly<Record<string, unknown>>, reader: FieldReader): KubernetesObject;
}

/** Quantities by name, as in a quota's `hard` and `used`. */
export type Usage = Readonly<Record<string, string>>;

/** Each adds what it finds. Without `update` a changed object is checked as a new one. */
export interface Checks<Object> {
  create?(errors: Errors, object: Object): void;
  update?(errors: Errors, object: Object, old: Object): void;
  status?(errors: Errors, object: Object, old: Object): void;
  ephemeralcontainers?(errors: Errors, object: Object, old: Object): void;
  resize?(errors: Errors, object: Object, old: Object): void;
  finalize?(errors: Errors, object: Object, old: Object): void;
}

/** Reads a field as its selector names it; undefined counts as ''. */
export type FieldReaders<Object> = Readonly<Record<string, (object: Object) => unknown>>;

type Names = Partial<Pick<Resource, 'namespaced' | 'shortNames' | 'categories' | 'verbs' | 'subresources' | 'plural'>>;

export const VERBS = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'update', 'watch'] as const;
export const PROXY_VERBS = ['create', 'delete', 'get', 'patch', 'update'] as const;
const GET_PATCH_UPDATE = ['get', 'patch', 'update'] as const;

/** A kind of the API, with what it does not say filled in. */
export function kind<Object extends KubernetesObject>(
  apiVersion: Object['apiVersion'],
  name: Object['kind'],
  {
    folder,
    ...rest
  }: Names & Behaviour<Object> & { /** Of its keys in etcd, if it is not the plural. */ readonly folder?: string },
): Kind<Object> {
  const slash = apiVersion.indexOf('/');
  const singular = name.toLowerCase();
  const plural = rest.plural ?? `${singular}${singular.endsWith('s') ? 'es' : 's'}`;
  return {
    group: slash < 0 ? '' : apiVersion.slice(0, slash),
    version: apiVersion.slice(slash + 1),
    apiVersion,
    kind: name,
    singular,
    namespaced: true,
    shortNames: [],
    categories: [],
    verbs: VERBS,
    subresources: [],
    ...rest,
    plural,
    storage: `/registry/${folder ?? plural}/`,
  };
}

/** Its status has a path of its own, so the main resource leaves it alone. */
export function hasStatus({ subresources }: Pick<Resource, 'subresources'>): boolean {
  return subresources.some(({ name }) => name === 'status');
}

export function subresource(name: string, kind: string, verbs: readonly string[] = GET_PATCH_UPDATE): Subresource {
  return { name, kind, verbs };
}

export const SCALE: Subresource = { ...subresource('scale', 'Scale'), group: 'autoscaling', version: 'v1' };
