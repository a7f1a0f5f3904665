/** What an object reveals about the manifest that somebody wrote for it. */
import type { KubernetesObject } from '../api/object.ts';
import { fieldsAt, listAt, valueAt } from '../api/unvalidated.ts';

export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

/** The object as `kubectl apply` last sent it; undefined if it never did. */
export function lastApplied({ metadata }: KubernetesObject): unknown {
  const text = valueAt(metadata, 'annotations', LAST_APPLIED);
  try {
    return typeof text === 'string' ? JSON.parse(text) : undefined;
  } catch {
    return undefined;
  }
}

/** The node ports of a Service that somebody has asked for, as opposed to those that the API server has allocated. */
export function chosenNodePorts(service: KubernetesObject): number[] {
  const applied = listAt(lastApplied(service), 'spec', 'ports').map(({ nodePort }) => nodePort);
  const managed = listAt(service.metadata, 'managedFields').flatMap(({ fieldsV1 }) =>
    Object.entries(fieldsAt(fieldsV1, 'f:spec', 'f:ports')),
  );
  const isManaged = (port: unknown): boolean =>
    managed.some(([key, fields]) => key.startsWith(`k:{"port":${port},`) && 'f:nodePort' in fieldsAt(fields));
  return listAt(service, 'spec', 'ports').flatMap(({ port, nodePort }) =>
    typeof nodePort === 'number' && (applied.includes(nodePort) || isManaged(port)) ? nodePort : [],
  );
}
