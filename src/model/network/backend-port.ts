import type { Service, ServicePort } from '../api/generated/types.ts';

/**
 * The port of a Service that a route's backend names. In an Ingress, ingress-nginx also accepts its targetPort.
 * Source: kubernetes/ingress-nginx internal/ingress/controller/controller.go (serviceEndpoints)
 */
export const backendPortOf = (
  routeKind: string,
  service: Service | undefined,
  named: number | string | undefined,
): ServicePort | undefined =>
  service?.spec.ports?.find(
    ({ port, name, targetPort }) =>
      port === named || name === named || (routeKind === 'Ingress' && targetPort === named),
  );
