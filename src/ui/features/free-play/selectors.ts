/** The repair of a Service whose selector matches nothing. */

import { whyAlone } from '../../../health/apps/services.ts';
import type { Mirror } from '../../../mirror/mirror.ts';
import type { Service } from '../../../model/api/generated/types.ts';
import { keyIn, splitKey } from '../../../model/objects/keys.ts';
import { patch, refOf, targetOf } from '../../../scene/kit/sheet/acts.ts';
import type { Offer } from '../inspector/offers/offer.ts';
import { TEXT } from './text.ts';
import { ownWorkloads, servicesOf, type Workload } from './workloads.ts';

const MOST = 3;

/** It offers the workloads that have no Service, or else the others. */
export function selectorRepairs(mirror: Mirror, service: Service): Offer[] {
  if (whyAlone(service, mirror)?.say !== 'selector-meets-none') return [];
  const { namespace } = service.metadata;
  const neighbours = ownWorkloads(mirror).filter(({ metadata }) => metadata.namespace === namespace);
  const unexposed = neighbours.filter((one) => servicesOf(mirror, one).length === 0);
  return (unexposed.length > 0 ? unexposed : neighbours)
    .slice(0, MOST)
    .flatMap((workload) => selecting(keyIn(service), workload) ?? []);
}

function selecting(service: string, workload: Workload): Offer | undefined {
  const { metadata, spec } = workload;
  const labels = spec.selector?.matchLabels ?? spec.template?.metadata?.labels ?? {};
  const pairs = Object.entries(labels).map(([key, value]) => `${key}=${value}`);
  if (pairs.length === 0) return undefined;
  const line = `kubectl set selector ${targetOf(refOf(service))} ${pairs.join(',')}`;
  return {
    id: `select ${service} ${keyIn(workload)}`,
    label: TEXT.changes.select(splitKey(service).name, metadata.name),
    effect: '',
    line,
    // A merge would keep a misspelt key.
    acts: [patch(service, [{ op: 'replace', path: '/spec/selector', value: labels }], 'json', line)],
  };
}
