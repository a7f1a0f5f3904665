/** The values of a real cluster's Secrets never become part of a run. */

import type { KubernetesObject } from '../api/object.ts';
import { type Fields, fieldsAt } from '../api/unvalidated.ts';
import { groupBy } from '../lists.ts';
import { decodeBase64 } from '../text/base64.ts';
import { LAST_APPLIED } from './written.ts';

/** `placeholder` and `{}` in Base64. The keys of a pull secret have to hold JSON. */
export const placeholderFor = (key: string): string => (key.startsWith('.docker') ? 'e30=' : 'cGxhY2Vob2xkZXI=');

/** Shorter values, such as `true` or a port, occur in annotations by chance. */
const SHORTEST_VALUE = 6;
/** Kubernetes' controllers depend on these, which hold names. */
const OF_CONTROLLERS = /^(kubernetes\.io\/(service-account|config)\.|(pv|volume|deployment)\.kubernetes\.io\/)/;
const TEMPLATE_PATHS = [[], ['spec', 'template'], ['spec', 'jobTemplate'], ['spec', 'jobTemplate', 'spec', 'template']];

/**
 * Changes the objects in place. A Secret keeps its keys and loses its annotations, in which tools store earlier versions
 * of it. Other objects lose the annotations that quote one of the values.
 */
export function dropSecretValues(objects: readonly KubernetesObject[]): void {
  const values = [...new Set(objects.filter(({ kind }) => kind === 'Secret').flatMap(takeValues))];
  const quotes = quoteFinder(values.filter(({ length }) => length >= SHORTEST_VALUE));
  for (const object of objects)
    for (const path of TEMPLATE_PATHS) {
      const annotations = fieldsAt(object, ...path, 'metadata', 'annotations');
      for (const [name, text] of Object.entries(annotations))
        if (!OF_CONTROLLERS.test(name) && (object.kind === 'Secret' || name === LAST_APPLIED || quotes(String(text))))
          delete annotations[name];
    }
}

function takeValues(object: KubernetesObject): string[] {
  const secret: Fields = fieldsAt(object);
  const encoded = Object.values(fieldsAt(secret, 'data')).map(String);
  const plain = Object.values(fieldsAt(secret, 'stringData')).map(String);
  const keys = Object.keys({ ...fieldsAt(secret, 'data'), ...fieldsAt(secret, 'stringData') });
  secret.data = Object.fromEntries(keys.map((key) => [key, placeholderFor(key)]));
  delete secret.stringData;
  return [...encoded, ...encoded.map((value) => decodeBase64(value).trim()), ...plain];
}

/** The values are indexed by their beginnings, so that the time for a text does not grow with their number. */
function quoteFinder(values: readonly string[]): (text: string) => boolean {
  const byStart = groupBy(values, (value) => value.slice(0, SHORTEST_VALUE));
  return (text) => {
    for (let at = 0; byStart.size > 0 && at + SHORTEST_VALUE <= text.length; at++)
      if (byStart.get(text.slice(at, at + SHORTEST_VALUE))?.some((value) => text.startsWith(value, at))) return true;
    return false;
  };
}
