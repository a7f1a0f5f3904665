import type { UsersSpec } from '../../../model/views/users.ts';
import { CLOUD_HOST } from '../../api/client/cloud-api.ts';
import { passCloud } from '../../packets/cloud-network.ts';
import { networkOf } from '../../packets/machine-network.ts';
import type { Site } from '../../packets/site.ts';
import { resolved, targetOf } from '../../packets/target.ts';

/** Whether users who wait can begin: they have an address, and the rules where they come in know a ready pod behind it. */
export function isOpenFor(spec: UsersSpec, site: Site): boolean {
  const target = targetOf(spec, site);
  if ('because' in target) return false;
  const wanted = resolved(spec, site);
  const service = 'because' in wanted ? undefined : wanted.service;
  if (service === undefined) return true;
  const { first, source, destination, port } = target;
  const machine =
    first === CLOUD_HOST
      ? passCloud(site.kernel, { protocol: 'tcp', source, sourcePort: 0, destination, port }).to
      : first;
  if (machine === undefined) return false;
  const rules = networkOf(site.kernel, machine).state?.packetFilter?.services.get(service.join('/'));
  if (rules === undefined || (first === CLOUD_HOST && !rules.service.status?.loadBalancer?.ingress)) return false;
  return rules.slices.some(({ endpoints }) => endpoints?.some(({ conditions }) => conditions?.ready !== false));
}
