import type { APIService, APIServiceReference, EndpointSlice, Service } from '../../../../model/api/generated/types.ts';
import { kinds } from '../../../api/kinds/index.ts';
import type { ApiServerState } from '../state.ts';
import { type Finding, withFinding } from './conditions.ts';

/**
 * An APIService with the status that it should have: available while its Service has a ready endpoint.
 * Source: staging/src/k8s.io/kube-aggregator/pkg/controllers/status/remote/remote_available_controller.go
 */
export function withAvailability(state: ApiServerState, given: APIService, now: number): APIService {
  const { service } = given.spec;
  const finding: Finding = service
    ? availabilityOf(state, service)
    : [true, 'Local', 'Local APIServices are always available'];
  return { ...given, status: { conditions: withFinding(given.status?.conditions, 'Available', finding, now) } };
}

function availabilityOf({ objects }: ApiServerState, { namespace, name, port }: APIServiceReference): Finding {
  const it = `service/${name} in "${namespace}"`;
  const service = objects.get(`${kinds.services.storage}${namespace}/${name}`) as Service | undefined;
  if (!service) return [false, 'ServiceNotFound', `${it} is not present`];
  const served = service.spec.ports?.find((one) => one.port === port);
  if (!served) return [false, 'ServicePortError', `${it} is not listening on port ${port}`];
  const slices = (objects.by('collection', `${kinds.endpointslices.storage}${namespace}/`) as EndpointSlice[]).filter(
    ({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name,
  );
  if (slices.length === 0) return [false, 'EndpointsNotFound', `cannot find endpointslices for ${it}`];
  const portName = served.name ?? '';
  const isReady = ({ ports, endpoints }: EndpointSlice): boolean | undefined =>
    ports?.some((one) => (one.name ?? '') === portName) &&
    endpoints?.some(({ conditions }) => conditions?.ready !== false);
  if (slices.some(isReady)) return [true, 'Passed', 'all checks passed'];
  return [false, 'MissingEndpoints', `endpointslices for ${it} have no addresses with port name "${portName}"`];
}
