import app from '../../../examples/load-balancer.yaml?raw';
import type { Service } from '../../../model/api/generated/types.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { sh } from '../../../model/text/shell-word.ts';
import type { Mirror } from '../../../replay/mirror/mirror.ts';
import { attempt } from '../../session/cluster.ts';
import type { Session } from '../../session/session.ts';
import { letUsersIn } from '../../session/users.ts';

const hasAddress = (mirror: Mirror, key: string): boolean =>
  /^\d/.test(mirror.object<Service>(key)?.spec?.clusterIP ?? '');

/** Asks for a load balancer for the first of these Services that can have one, or for a new app. Users use its node port until then. */
export function askForAddress(session: Session, services: readonly string[]): void {
  const service = services.find((key) => hasAddress(session.mirror, key));
  if (service === undefined) void attempt(session, { act: 'apply', text: app, title: 'load-balancer.yaml' });
  else {
    const ref = splitKey(service);
    const patch = { spec: { type: 'LoadBalancer' } };
    const line = sh`kubectl patch service ${ref.name} -n ${ref.namespace} -p ${JSON.stringify(patch)}`;
    void attempt(session, { act: 'patch', ref, type: 'merge', patch, line });
  }
  letUsersIn(session, service ?? 'Service/default/web', { from: 'outside', perSecond: 10, waits: true });
}
