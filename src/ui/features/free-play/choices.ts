/** What the bar offers for the thing that is selected. */

import type { Service } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { tcpPortsOf } from '../../../model/apps/users-port.ts';
import { componentOf } from '../../../model/machines/address.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { traitsOf } from '../../../model/objects/kinds.ts';
import type { Selection } from '../../../model/protocol/selection.ts';
import { mainUsers } from '../../../model/traffic/requests.ts';
import { commandOf, scale } from '../../../scene/kit/sheet/acts.ts';
import { replicasOf } from '../../../scene/kit/status.ts';
import { followOne } from '../../session/followed-request.ts';
import { enterView, insideOf } from '../../session/inside.ts';
import type { Session } from '../../session/session.ts';
import { sendUsersAway } from '../../session/users.ts';
import { actionsFor } from '../actions/actions.ts';
import { offersFor } from '../inspector/offers/offers.ts';
import { openPicture } from '../pictures/open.ts';
import { scaleBy } from '../pictures/perform.ts';
import { questionsAbout } from '../pictures/questions-about.ts';
import { exposure, releases, serviceTypes, settings } from './changes.ts';
import { type Choice, choiceOf } from './choice.ts';
import { asking, connect, USERS } from './connect.ts';
import { carryOut } from './last-act.ts';
import { selectorRepairs } from './selectors.ts';
import { CONTROL_PLANE, waysToStop } from './stopping.ts';
import { TEXT } from './text.ts';
import { LONG_RUNNING, othersThan, type Workload } from './workloads.ts';

const HIGHEST_RATE = 1_000;
const RATES = [1, 10, 100, HIGHEST_RATE];
/** These stand in the bar itself, and the other faults in its menu. */
const MAIN_FAULTS = ['power-off', 'power-on', 'reconnect', 'component-stop'];
const MOST_TARGETS = 20;

export function choicesFor(session: Session, selection: Selection): Choice[] {
  const object = selection.type === 'object' ? session.mirror.object(selection.key) : undefined;
  const isUsers = selection.type === 'ghost' && selection.component === 'users';
  return [
    ...(object ? ofObject(session, object) : []),
    ...(isUsers ? ofUsers(session) : []),
    ...(selection.type === 'component' ? ofReplicas(session, componentOf(selection.address)) : []),
    ...faults(session, selection),
    ...closeUps(session, selection),
  ];
}

/** A selection outlives its object, which may come back under the same name. */
export const isMissing = ({ mirror }: Session, selection: Selection | null): boolean =>
  selection?.type === 'object' && mirror.object(selection.key) === undefined;

function ofObject(session: Session, object: KubernetesObject): Choice[] {
  const isWorkload = LONG_RUNNING.includes(object.kind);
  const hasMenu = isWorkload || object.kind === 'Service';
  const offers = offersFor(keyIn(object), session.mirror).map((offer) =>
    choiceOf(session, offer, hasMenu && offer.id !== 'undo' ? 'change' : undefined),
  );
  if (isWorkload) return [...ofWorkload(session, object as Workload), ...offers];
  if (object.kind !== 'Service') return offers;
  const repairs = selectorRepairs(session.mirror, object as Service).map((offer) => choiceOf(session, offer));
  return [...repairs, ...ofService(session, object as Service), ...offers];
}

function ofWorkload(session: Session, workload: Workload): Choice[] {
  const { mirror } = session;
  const key = keyIn(workload);
  const { replicas = 1 } = workload.spec;
  const scaling = (by: 1 | -1): Choice => ({
    id: `scale ${by}`,
    label: by > 0 ? TEXT.changes.more : TEXT.changes.fewer,
    icon: by > 0 ? 'plus' : 'minus',
    line: commandOf(scale(key, Math.max(0, replicas + by))),
    run: () => void carryOut(session, scaleBy(session, { key, replicas, by })),
  });
  return [
    ...(traitsOf(workload.kind).isScaled ? [scaling(-1), scaling(1)] : []),
    ...releases(workload).map((offer) => choiceOf(session, offer)),
    ...targets(session, key),
    { id: 'users', label: TEXT.traffic.send, menu: 'change', run: () => connect(session, USERS, key) },
    ...[...exposure(mirror, workload), ...settings(mirror, workload)].map((offer) =>
      choiceOf(session, offer, 'change'),
    ),
  ];
}

/** The workloads that the users, or the workload with this key, could call. */
export const targets = (session: Session, from: string): Choice[] =>
  othersThan(session.mirror, from)
    .slice(0, MOST_TARGETS)
    .map((to) => ({
      id: `connect ${keyIn(to)}`,
      label: to.metadata.name,
      effect: to.kind,
      menu: 'connect',
      run: () => connect(session, from, keyIn(to)),
    }));

function ofService(session: Session, service: Service): Choice[] {
  if (tcpPortsOf(service).length === 0 || service.spec.externalName) return [];
  const users = mainUsers(session.mirror.users);
  const send = { id: 'users', label: TEXT.traffic.send, effect: '', line: '', acts: [asking(service)] };
  return [
    users?.isAsking && users.service === keyIn(service) ? following(session, users.name) : choiceOf(session, send),
    {
      id: 'request',
      label: TEXT.traffic.request,
      run: () => openPicture(session, `idea/request/${keyIn(service)}`),
    },
    ...serviceTypes(service).map((offer) => choiceOf(session, offer, 'change')),
  ];
}

const following = (session: Session, users: string): Choice => ({
  id: 'follow',
  label: TEXT.traffic.follow,
  run: () => void followOne(session, { users, isBad: false }),
});

/** The usual rates, and three times the present one. */
function otherRates(present = 1): number[] {
  const tripled = Math.min(Math.ceil(3 * present), HIGHEST_RATE);
  return [...new Set([...RATES, tripled])].filter((rate) => rate !== present).sort((a, b) => a - b);
}

function ofUsers(session: Session): Choice[] {
  const users = mainUsers(session.mirror.users);
  if (!users?.isAsking || users.isScript) return targets(session, USERS);
  const { name, spec } = users;
  const rates = otherRates(spec.perSecond).map((perSecond) => ({
    id: `rate ${perSecond}`,
    label: TEXT.traffic.rate(perSecond),
    effect: '',
    line: '',
    acts: [{ act: 'ask', users: { ...spec, name, perSecond } } as const],
  }));
  return [
    following(session, name),
    ...rates.map((offer) => choiceOf(session, offer)),
    { id: 'stop', label: TEXT.traffic.stop, run: () => sendUsersAway(session) },
    ...targets(session, USERS),
  ];
}

const ofReplicas = (session: Session, component: string): Choice[] =>
  CONTROL_PLANE.includes(component) && replicasOf(session.mirror, component).length > 1
    ? waysToStop(session, component)
    : [];

const faults = (session: Session, selection: Selection): Choice[] =>
  actionsFor(session, selection, 'fault').map(({ id, label, run }) => ({
    id,
    label,
    menu: MAIN_FAULTS.includes(id) ? undefined : 'break',
    run: () => run(session, selection),
  }));

function closeUps(session: Session, selection: Selection): Choice[] {
  const inside = insideOf(selection);
  const questions = questionsAbout(session.mirror, selection).map(
    ({ text, address }): Choice => ({
      id: address,
      label: text,
      menu: 'look',
      run: () => openPicture(session, address),
    }),
  );
  if (inside === undefined || questions.some(({ id }) => id === inside)) return questions;
  return [{ id: inside, label: TEXT.inside, menu: 'look', run: () => enterView(session, inside) }, ...questions];
}
