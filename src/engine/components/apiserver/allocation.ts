import type { Service, ServiceSpec, Status } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { withFamilies } from '../../api/kinds/service/families.ts';
import { needsClusterIP } from '../../api/kinds/service/strategy.ts';
import { type FieldError, internalError, invalidStatus } from '../../api/status.ts';
import type { Env } from '../../kernel/types.ts';
import { withNodePorts } from './node-ports.ts';
import { type NumberRange, pick, RangeFull } from './number-range.ts';
import { type Handling, isDryRun } from './server.ts';
import { type ApiServerState, allocationsOf } from './state.ts';

const SERVICES = '/registry/services/specs/';
export const DEFAULT_SUBNET = '10.96.0.0/16';

type Allocated = { readonly object: KubernetesObject } | { readonly status: Status };

/**
 * A new Service with its cluster IP and node ports; other kinds need nothing.
 * Source: pkg/registry/core/service/storage/alloc.go
 */
export function allocateForCreate(handling: Handling, object: KubernetesObject): Allocated {
  if (object.kind !== 'Service' || object.apiVersion !== 'v1') return { object };
  return allocate(handling, object as Service, undefined);
}

/** A changed Service: what it has stays, what its new type needs is added. */
export function allocateForUpdate(handling: Handling, object: KubernetesObject, old: KubernetesObject): Allocated {
  return allocate(handling, object as Service, old as Service);
}

function allocate(handling: Handling, service: Service, old: Service | undefined): Allocated {
  const { state, env } = handling;
  const errors: FieldError[] = [];
  const name = `${service.metadata.namespace}/${service.metadata.name}`;
  let spec = service.spec;
  try {
    spec = withFamilies(errors, spec, old?.spec);
    if (errors.length === 0) spec = withClusterIP(state, env, name, spec, old?.spec, errors);
    const isTaken = (port: number): boolean => isAllocated(state, String(port));
    if (errors.length === 0)
      spec = withNodePorts(env, name, spec, old?.spec, errors, isTaken, isDryRun(handling), state.config.nodePorts);
  } catch (error) {
    if (error instanceof RangeFull) return { status: internalError(error.message) };
    throw error;
  }
  if (errors.length > 0) return { status: invalidStatus('Service', '', service.metadata.name, errors) };
  return { object: spec === service.spec ? service : { ...service, spec } };
}

function withClusterIP(
  state: ApiServerState,
  env: Env,
  name: string,
  spec: ServiceSpec,
  old: ServiceSpec | undefined,
  errors: FieldError[],
): ServiceSpec {
  if (!needsClusterIP(spec)) return spec;
  const wanted = spec.clusterIPs?.[0] ?? spec.clusterIP;
  if (wanted === 'None' || (old !== undefined && wanted !== undefined && wanted === old.clusterIP)) return spec;
  // An address is changed by nobody: validation says so.
  if (old?.clusterIP !== undefined && needsClusterIP(old)) return spec;
  const range = addresses(state);
  if (wanted === undefined) {
    const address = toAddress(pick(range, env, `clusterIP ${name}`, 'failed to allocate a serviceIP: range is full'));
    return { ...spec, clusterIP: address, clusterIPs: [address] };
  }
  const number = fromAddress(wanted);
  const refuse = (detail: string): ServiceSpec => {
    const value = spec.clusterIPs ?? [wanted];
    errors.push({
      type: 'Invalid',
      field: 'spec.clusterIPs',
      value,
      detail: `failed to allocate IP ${wanted}: ${detail}`,
    });
    return spec;
  };
  // What is no address at all is for validation to refuse.
  if (number === undefined) return spec;
  if (number < range.first || number >= range.first + range.size) {
    return refuse('the provided network does not match the current range');
  }
  return range.isTaken(number) ? refuse('provided IP is already allocated') : spec;
}

/** The cluster IPs: without the network's own address, and without the last one of an IPv4 network. */
function addresses(state: ApiServerState): NumberRange {
  const [base = '', bits = '16'] = (state.config.serviceSubnet ?? DEFAULT_SUBNET).split('/');
  const all = 2 ** (32 - Number(bits));
  const size = all - 2;
  const reserved = size <= 16 ? 0 : Math.min(Math.max(16, Math.floor(size / 16)), 256);
  const isTaken = (number: number): boolean => isAllocated(state, toAddress(number));
  return {
    first: (fromAddress(base) as number) + 1,
    size,
    reserved,
    isTaken,
    textOf: toAddress,
    numberOf: fromAddress,
  };
}

/** The first address of the range, which Service `kubernetes` has. */
export function firstClusterIP(subnet = DEFAULT_SUBNET): string {
  return toAddress((fromAddress(subnet.split('/')[0] as string) as number) + 1);
}

/** Whether a Service has this address or port, in the cache or written a moment ago. */
function isAllocated(state: ApiServerState, what: string): boolean {
  for (const key of state.objects.keysBy('allocated', what)) if (!state.written.has(key)) return true;
  for (const [key, object] of state.written) {
    if (object !== null && key.startsWith(SERVICES) && allocationsOf(object as Service).includes(what)) return true;
  }
  return false;
}

function fromAddress(text: string): number | undefined {
  const match = /^(\d{1,3})\.(\d{1,3})\.(\d{1,3})\.(\d{1,3})$/.exec(text);
  if (match === null) return undefined;
  return match.slice(1).reduce((number, part) => number * 256 + Number(part), 0);
}

function toAddress(number: number): string {
  return [24, 16, 8, 0].map((shift) => (number >>> shift) & 255).join('.');
}
