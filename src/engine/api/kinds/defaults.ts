import type { KubernetesObject } from '../../../model/api/object.ts';
import { kindOf } from './index.ts';

/**
 * The object with what the API server fills in before admission; the same reference if nothing is missing.
 * A Pod that shares its spec with `prior`, the stored object, needs nothing.
 */
export function applyDefaults<Any extends KubernetesObject>(object: Any, prior?: Any): Any {
  if (prior !== undefined && object.kind === 'Pod' && specOf(object) === specOf(prior)) return object;
  return (kindOf(object)?.defaults?.(object) as Any | undefined) ?? object;
}

function specOf(object: KubernetesObject): unknown {
  return (object as { spec?: unknown }).spec;
}
