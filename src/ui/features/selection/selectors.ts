/** Mistypes a Service's selector, and repairs one that matches nothing. */

import type { Service } from '../../../model/api/generated/types.ts';
import { isIdle } from '../../../model/network/service-workloads.ts';
import { keyIn, splitKey } from '../../../model/objects/keys.ts';
import { storeOf } from '../../../model/objects/object-store.ts';
import { isSelectedBy } from '../../../model/objects/relations.ts';
import type { Mirror } from '../../../replay/mirror/mirror.ts';
import { setSelector } from '../../../scene/kit/sheet/acts.ts';
import { TEXT } from '../../kit/free-play-text.ts';
import type { Offer } from './choice.ts';
import { ownWorkloads, servicesOf, type Workload } from './workloads.ts';

const MOST = 3;

/** It offers the workloads that have no Service, or else the others. */
export function selectorRepairs(mirror: Mirror, service: Service): Offer[] {
  if (!matchesNothing(mirror, service)) return [];
  const { namespace } = service.metadata;
  const neighbours = ownWorkloads(mirror).filter(({ metadata }) => metadata.namespace === namespace);
  const unexposed = neighbours.filter((one) => servicesOf(mirror, one).length === 0);
  return (unexposed.length > 0 ? unexposed : neighbours)
    .slice(0, MOST)
    .flatMap((workload) => selecting(keyIn(service), workload) ?? []);
}

/** Swaps the last two letters of the first label's value, or doubles the last one. */
export function mistyping(mirror: Mirror, service: Service): Offer[] {
  const { selector = {} } = service.spec;
  const [name, value] = Object.entries(selector)[0] ?? [];
  if (name === undefined || !value || matchesNothing(mirror, service)) return [];
  const swapped = value.replace(/([a-z])([a-z])$/, '$2$1');
  const mistyped = swapped === value ? value + value.slice(-1) : swapped;
  const acts = [setSelector(keyIn(service), { ...selector, [name]: mistyped })];
  return [{ id: 'mistype', label: TEXT.changes.mistype, isDanger: true, acts }];
}

const matchesNothing = (mirror: Mirror, service: Service): boolean =>
  isIdle(storeOf(mirror), service) && !ownWorkloads(mirror).some((one) => isSelectedBy(one, service));

function selecting(service: string, workload: Workload): Offer | undefined {
  const { metadata, spec } = workload;
  const labels = spec.selector?.matchLabels ?? spec.template?.metadata?.labels ?? {};
  if (Object.keys(labels).length === 0) return undefined;
  return {
    id: `select ${service} ${keyIn(workload)}`,
    label: TEXT.changes.select(splitKey(service).name, metadata.name),
    acts: [setSelector(service, labels)],
    repairs: service,
  };
}
