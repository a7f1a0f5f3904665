import type { KubernetesObject } from '../../../model/api/object.ts';
import { LAST_APPLIED } from '../../../model/dump/written.ts';
import { goJson } from '../../api/go-json.ts';
import { kindOf } from '../../api/kinds/index.ts';
import type { JsonMap } from './patch-type.ts';

/**
 * The object of a file with its own text in the annotation by which the next apply knows what this one asked for.
 * Source: staging/src/k8s.io/kubectl/pkg/util/apply.go (GetModifiedConfiguration)
 */
export function withLastApplied(object: KubernetesObject, namespace: string): KubernetesObject {
  const isNamespaced = kindOf(object)?.namespaced ?? namespace !== '';
  const metadata = isNamespaced
    ? { ...object.metadata, namespace: object.metadata.namespace || namespace }
    : object.metadata;
  const { [LAST_APPLIED]: _, ...annotations } = metadata.annotations ?? {};
  const text = `${goJson({ ...object, metadata: { ...metadata, annotations } })}\n`;
  return { ...object, metadata: { ...metadata, annotations: { ...annotations, [LAST_APPLIED]: text } } };
}

/** What was last applied; nothing for an object that apply did not make. */
export function lastApplied(live: KubernetesObject): JsonMap {
  const text = live.metadata.annotations?.[LAST_APPLIED];
  return text ? (JSON.parse(text) as JsonMap) : {};
}

/** Without what the text set to nothing: a patch deletes such fields, so they are not there in a new object either. */
export function withoutNulls<Value>(value: Value): Value {
  if (Array.isArray(value)) return value.map(withoutNulls) as Value;
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).filter(([, inner]) => inner !== null);
  return Object.fromEntries(entries.map(([key, inner]) => [key, withoutNulls(inner)])) as Value;
}
