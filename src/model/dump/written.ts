/** What an object reveals about the manifest that somebody wrote for it. */
import type { KubernetesObject } from '../api/object.ts';
import { listAt, valueAt } from '../api/unvalidated.ts';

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
  const managed = JSON.stringify(service.metadata.managedFields ?? []).split('"k:');
  const isManaged = (port: unknown): boolean =>
    managed.some((fields) => fields.includes(`:${port},`) && fields.includes('"f:nodePort"'));
  return listAt(service, 'spec', 'ports').flatMap(({ port, nodePort }) =>
    typeof nodePort === 'number' && (applied.includes(nodePort) || isManaged(port)) ? nodePort : [],
  );
}
