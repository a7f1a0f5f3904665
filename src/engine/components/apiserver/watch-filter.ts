import type { Status } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { matches, parseSelector, type Selector } from '../../../model/api/selectors.ts';
import { type FieldTerm, matchesFields, parseFieldSelector } from '../../api/kinds/field-selectors.ts';
import type { Kind } from '../../api/kinds/kind.ts';
import type { Resource } from '../../api/resources.ts';
import { lastResultOf } from '../../api/share.ts';
import { badRequest } from '../../api/status.ts';
import { storageKey } from '../../api/storage-keys.ts';

/** Which objects a list or watch wants to see; plain data. */
export interface WatchFilter {
  readonly namespace: string;
  /** Empty: any labels. */
  readonly labels: NonNullable<Selector>;
  readonly fields: readonly FieldTerm[];
}

type Query = Readonly<Record<string, string>>;
const NO_QUERY: Query = {};

/** All kube-proxies ask with the same selector. */
const parsedLabels = lastResultOf((text: string) => parseSelector(text));

/** The filter of a list or watch; a Status if a selector cannot be read. */
export function filterOf(resource: Kind, namespace: string, query: Query = NO_QUERY): WatchFilter | Status {
  let labels: NonNullable<Selector> = [];
  let fields: readonly FieldTerm[] = [];
  if (query.labelSelector) {
    const parsed = parsedLabels(query.labelSelector, undefined);
    if ('error' in parsed) return badRequest(parsed.error);
    labels = parsed.selector ?? [];
  }
  if (query.fieldSelector) {
    const parsed = parseFieldSelector(resource, query.fieldSelector);
    if ('error' in parsed) return badRequest(parsed.error);
    const storedField = resource.conversion?.storedField;
    fields = storedField ? parsed.terms.map((term) => ({ ...term, field: storedField(term.field) })) : parsed.terms;
  }
  return { namespace, labels, fields };
}

export function isWanted(filter: WatchFilter, object: KubernetesObject): boolean {
  if (filter.namespace !== '' && object.metadata.namespace !== filter.namespace) return false;
  if (filter.labels.length > 0 && !matches(filter.labels, object.metadata.labels)) return false;
  return filter.fields.length === 0 || matchesFields(filter.fields, object);
}

/** Whether it lets everything of its namespace pass, so that objects need not be looked at. */
export function hasSelector(filter: WatchFilter): boolean {
  return filter.labels.length > 0 || filter.fields.length > 0;
}

export const nodeTopic = (node: string): string => `node ${node}`;

/**
 * The narrowest index that holds everything that the filter may let pass: one object's key, a node's pods, a namespace
 * of a resource, or the resource.
 */
export function topicOf(resource: Resource, filter: WatchFilter): string {
  for (const { field, value, isEqual } of filter.fields) {
    if (!isEqual) continue;
    if (field === 'metadata.name' && (filter.namespace !== '' || !resource.namespaced)) {
      return storageKey(resource, filter.namespace, value);
    }
    if (resource.group === '' && field === 'spec.nodeName' && value !== '') return nodeTopic(value);
  }
  const prefix = resource.storage;
  return filter.namespace === '' ? prefix : `${prefix}${filter.namespace}/`;
}
