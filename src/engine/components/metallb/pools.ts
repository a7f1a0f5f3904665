/** MetalLB's pools of addresses, for IPv4. Source: metallb/metallb api/v1beta1, internal/allocator */

import { addressBits } from '../../../model/api/cidr.ts';
import type { LabelSelector, Service } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { selects } from '../../../model/api/selectors.ts';
import { flagOf } from '../../os/network/add-on.ts';
import type { AddOnConfig } from '../../os/network/messages.ts';

export interface IPAddressPool extends KubernetesObject {
  readonly spec: {
    readonly addresses: readonly string[];
    readonly autoAssign?: boolean;
    readonly avoidBuggyIPs?: boolean;
    readonly serviceAllocation?: {
      readonly priority?: number;
      readonly namespaces?: readonly string[];
      readonly serviceSelectors?: readonly LabelSelector[];
    };
  };
}

export interface L2Advertisement extends KubernetesObject {
  readonly spec?: {
    readonly ipAddressPools?: readonly string[];
    readonly ipAddressPoolSelectors?: readonly LabelSelector[];
    readonly nodeSelectors?: readonly LabelSelector[];
  };
}

/** MetalLB reads its configuration only in its own namespace. */
export const resourcePath = ({ namespace }: AddOnConfig, resource: string): string =>
  `/apis/metallb.io/v1beta1/namespaces/${namespace}/${resource}`;

export const isBalanced = (config: AddOnConfig, { spec }: Service): boolean =>
  spec.type === 'LoadBalancer' && spec.loadBalancerClass === flagOf(config, 'lb-class');

export const addressOf = ({ status }: Service): string | undefined => status?.loadBalancer?.ingress?.[0]?.ip;

/** An annotation of a Service, under MetalLB's present or its former domain. */
export const annotationOf = ({ metadata: { annotations = {} } }: Service, name: string): string | undefined =>
  annotations[`metallb.io/${name}`] ?? annotations[`metallb.universe.tf/${name}`];

const numberOf = (address: string): number => addressBits(address) >>> 0;

/** The first and the last address of `10.0.0.0/24` or `10.0.0.1-10.0.0.9`. Anything else is empty. */
function rangeOf(text: string): readonly [number, number] {
  const [, first, bits, last] = /^(\d+(?:\.\d+){3})(?:\/(\d+)|\s*-\s*(\d+(?:\.\d+){3}))$/.exec(text) ?? [];
  if (first === undefined || Number(bits) > 32) return [1, 0];
  if (last !== undefined) return [numberOf(first), numberOf(last)];
  const size = 2 ** (32 - Number(bits));
  const start = Math.floor(numberOf(first) / size) * size;
  return [start, start + size - 1];
}

const isAvoided = ({ spec }: IPAddressPool, number: number): boolean =>
  spec.avoidBuggyIPs === true && [0, 255].includes(number % 256);

export function contains(pool: IPAddressPool, address: string): boolean {
  const number = numberOf(address);
  return (
    !isAvoided(pool, number) &&
    pool.spec.addresses.map(rangeOf).some(([first, last]) => number >= first && number <= last)
  );
}

export function firstFree(pool: IPAddressPool, isTaken: (address: string) => boolean): string | undefined {
  for (const [first, last] of pool.spec.addresses.map(rangeOf))
    for (let number = first; number <= last; number++) {
      const address = [24, 16, 8, 0].map((shift) => (number >>> shift) & 255).join('.');
      if (!isAvoided(pool, number) && !isTaken(address)) return address;
    }
  return undefined;
}

export const selectsAny = (selectors: readonly LabelSelector[] | undefined, { metadata }: KubernetesObject): boolean =>
  !selectors?.length || selectors.some((selector) => selects(selector, metadata.labels));

/** Whether a pool may serve a Service. */
export function serves(
  { spec: { serviceAllocation: { namespaces, serviceSelectors } = {} } }: IPAddressPool,
  service: Service,
): boolean {
  return (
    (!namespaces?.length || namespaces.includes(service.metadata.namespace ?? '')) &&
    selectsAny(serviceSelectors, service)
  );
}
