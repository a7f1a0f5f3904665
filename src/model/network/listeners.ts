/** What the pods behind a Service listen on. Kubernetes does not know that, so the engine asks their containers. */
import type { Pod, Service, ServicePort } from '../api/generated/types.ts';
import { portsOf } from '../api/service-pods.ts';
import { keyOf } from '../objects/keys.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import type { Listener } from '../state/frame.ts';

/** A port on which nothing listens. `pod` is named if other pods of the Service do listen there. */
export interface ClosedPort {
  readonly target: string;
  readonly open: string;
  readonly listens: 'elsewhere' | 'assumed' | 'local' | 'nowhere';
  readonly pod?: string;
}

export const portText = (port: number, protocol = 'TCP'): string =>
  protocol === 'TCP' ? String(port) : `${port}/${protocol}`;

/** The listeners of a Service, each with the port of its pod to which a connection goes. A number is that port itself. */
export function targetsOf(
  store: ObjectStore,
  listeners: readonly Listener[],
  service: Service,
  port: ServicePort | number,
): (Listener & { readonly target: string })[] {
  const { namespace = '', name } = service.metadata;
  const key = keyOf('Service', namespace, name);
  return listeners.flatMap((one) => {
    const pod = one.service === key && (store.get('Pod', namespace, one.pod) as Pod | undefined);
    if (!pod) return [];
    const ports = typeof port === 'number' ? [{ port }] : portsOf({ ...service, spec: { ports: [port] } }, pod);
    return ports.map((to) => ({ ...one, target: portText(to.port ?? 0, 'protocol' in to ? to.protocol : undefined) }));
  });
}

export function closedAmong(targets: ReturnType<typeof targetsOf>): ClosedPort | undefined {
  const closed = targets.filter(({ open, target }) => open?.includes(target) === false);
  if (closed[0] === undefined) return undefined;
  const { target, open = [], local, isAssumed, pod } = closed[0];
  const others = open.length === 0 ? 'nowhere' : isAssumed ? 'assumed' : 'elsewhere';
  const listens = local?.includes(target) ? 'local' : others;
  return { target, open: open.join(', '), listens, ...(closed.length < targets.length && { pod }) };
}

/** Services often list a spare port, so one counts only if all are closed. A headless Service may be there only for its names. */
export function closedPortOf(
  store: ObjectStore,
  listeners: readonly Listener[],
  service: Service,
): ClosedPort | undefined {
  const { ports = [], clusterIP } = service.spec;
  const closed = clusterIP === 'None' ? [] : ports.map((one) => closedAmong(targetsOf(store, listeners, service, one)));
  // Different pods may each serve one of the ports.
  return closed.includes(undefined) || (closed.length > 1 && closed.some((one) => one?.pod)) ? undefined : closed[0];
}
