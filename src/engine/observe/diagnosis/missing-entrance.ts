/** Users who call a Service that does not exist. */
import type { Service } from '../../../model/api/generated/types.ts';
import { isBeingDeleted } from '../../../model/api/object.ts';
import type { UsersView } from '../../../model/cluster.ts';
import { isSystemKey, keyIn } from '../../../model/objects/keys.ts';
import type { Repair } from '../../../model/protocol/diagnosis.ts';
import { type Cause, nameOf } from './cause.ts';
import type { Examination } from './examination.ts';

/** A prognosis tries only a few repairs, and sending the users away has to be among them. */
const MOST_OTHER_SERVICES = 2;

/** If the pods have gone with their Service, the app was probably removed on purpose, and only its users are left. */
export function missingEntrance(exam: Examination, users: UsersView, subject: string): Cause {
  const cause: Cause = { subject, fact: { say: 'called-service-missing', service: nameOf(subject) } };
  if (users.isScript || !hasLostAllPods(exam, users)) return cause;
  const { name, spec } = users;
  const moves = otherEntrancesIn(exam).map((to): Repair => ({ acts: [{ act: 'ask', users: { ...spec, name, to } }] }));
  return {
    ...cause,
    details: [{ say: 'users-left-behind' }],
    repairs: [...moves, { acts: [{ act: 'stopAsking', name }] }],
  };
}

function hasLostAllPods(exam: Examination, { endpoints }: UsersView): boolean {
  const pods = endpoints.map(({ pod }) => (pod === undefined ? undefined : exam.object(pod)));
  return pods.length > 0 && pods.every((pod) => pod === undefined || isBeingDeleted(pod));
}

/** The reader's Services that are open to the outside, and lead to a ready pod. */
function otherEntrancesIn(exam: Examination): string[] {
  const open = exam.list<Service>('Service').filter(({ spec }) => /^(NodePort|LoadBalancer)$/.test(spec.type ?? ''));
  return open
    .map(keyIn)
    .filter((key) => !isSystemKey(key) && exam.readyEndpointsOf(key).length > 0)
    .slice(0, MOST_OTHER_SERVICES);
}
