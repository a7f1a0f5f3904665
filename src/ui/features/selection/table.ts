/**
 * Everything that the menus and the search box offer for a selection. An object's details take their actions from here
 * too.
 */
import type { CronJob } from '../../../model/api/generated/types.ts';
import { componentOf } from '../../../model/machines/address.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { traitsOf } from '../../../model/objects/kinds.ts';
import type { Selection } from '../../../model/state/selection.ts';
import { commandOf, scale } from '../../../scene/kit/sheet/acts.ts';
import { replicasOf } from '../../../scene/kit/status.ts';
import { TEXT } from '../../kit/free-play-text.ts';
import type { IconName } from '../../kit/icons.tsx';
import { enterView, insideOf } from '../../session/inside.ts';
import type { Session } from '../../session/session.ts';
import { select, showDetails } from '../../session/view.ts';
import { connected } from '../actions/action.ts';
import { openPicture } from '../pictures/open.ts';
import { questionsAbout } from '../pictures/questions-about.ts';
import { scaleBy } from '../pictures/scale.ts';
import { browsing } from './browsing.ts';
import { exposure, missingReadiness, releases, requests, serviceTypes, settings } from './changes.ts';
import { type Choice, choiceOf, type Offer } from './choice.ts';
import { cloudFaults } from './cloud-faults.ts';
import { USERS } from './connect.ts';
import { componentFaults, cuts, machineFaults, otherFaults, podFaults, restoring } from './faults.ts';
import { isOwnJob, runningNow } from './jobs.ts';
import { carryOut } from './last-act.ts';
import { machineOffers } from './offers.ts';
import { mistyping, selectorRepairs } from './selectors.ts';
import { CONTROL_PLANE, waysToStop } from './stopping.ts';
import { offersBesideRepair } from './stuck.ts';
import { type Subject, subjectOf } from './subject.ts';
import { sendingThrough, sendingUsers, serviceTraffic, targets, usersTraffic } from './traffic.ts';
import type { Workload } from './workloads.ts';

/** What is switched on again stands first in a menu, without a heading. */
export type Group = 'restore' | keyof typeof TEXT.menus;

export interface GroupedChoice extends Choice {
  readonly group: Group;
}

type Row = readonly [Group, (subject: Subject) => readonly (Offer | Choice)[] | false | undefined];

/** In the order of the menu. */
const TABLE: readonly Row[] = [
  ['restore', restoring],
  ['change', ({ session, object }) => object?.kind === 'CronJob' && [runningNow(session, object as CronJob)]],
  ['change', ({ mirror, service }) => service && selectorRepairs(mirror, service)],
  ['change', ({ session, workload, owner = workload }) => owner && scaling(session, owner)],
  ['change', ({ workload }) => workload && releases(workload)],
  ['change', ({ owner }) => owner && releases(owner).slice(0, 1)],
  ['change', ({ pod, owner }) => pod && owner && missingReadiness(pod, owner)],
  ['change', ({ mirror, workload }) => workload && [...exposure(mirror, workload), ...settings(mirror, workload)]],
  ['change', ({ service }) => service && serviceTypes(service)],
  ['change', ({ session, object }) => object && offersBesideRepair(session, keyIn(object))],
  ['change', ({ object, machine }) => object && machine && machineOffers(object, machine)],
  ['cpu', ({ workload }) => workload && requests(workload, 'cpu')],
  ['memory', ({ workload }) => workload && requests(workload, 'memory')],
  ['traffic', browsing],
  ['traffic', ({ session, workload }) => workload && [sendingUsers(session, workload)]],
  ['traffic', ({ session, service }) => service && serviceTraffic(session, service)],
  ['traffic', ({ session, object }) => object?.kind === 'Ingress' && [sendingThrough(session, keyIn(object))]],
  ['traffic', ({ session, isUsers }) => isUsers && usersTraffic(session)],
  ['connect', ({ session, workload }) => workload && targets(session, keyIn(workload))],
  ['connect', ({ session, object }) => isOwnJob(object) && targets(session, keyIn(object))],
  ['connect', ({ session, isUsers }) => isUsers && targets(session, USERS)],
  ['break', ({ mirror, service }) => service && mistyping(mirror, service)],
  ['break', ({ mirror, machine }) => machine && machineFaults(mirror, machine)],
  [
    'break',
    ({ mirror, address }) =>
      address !== undefined && [...stoppingAll(mirror, address), ...componentFaults(mirror, address)],
  ],
  ['break', cuts],
  ['break', ({ mirror, pod }) => pod && podFaults(mirror, pod)],
  ['break', cloudFaults],
  ['break', otherFaults],
  ['look', questions],
  ['look', closeUps],
];

/** The actions that may stand beside a selection, by the first word of their id. The earlier ones win. */
export const MAIN: Readonly<Record<string, IconName>> = {
  'power-on': 'power',
  reconnect: 'repair',
  start: 'play',
  select: 'repair',
  release: 'release',
  broken: 'bolt',
  undo: 'undo',
  'run-now': 'play',
  suspend: 'pause',
  follow: 'search',
  'send-to-service': 'play',
  request: 'arrowRight',
  mistype: 'bolt',
  'more-users': 'plus',
  'send-away': 'leave',
  'power-off': 'power',
  'cut-from-control-plane': 'scissors',
  uncordon: 'undo',
  drain: 'leave',
  stop: 'pause',
  'component-stop': 'pause',
  'kubelet-stop': 'pause',
  'runtime-stop': 'pause',
  'component-crash': 'bolt',
  delete: 'trash',
  browse: 'browser',
  inside: 'search',
};

/** A pod's own actions come before those of its workload. */
export const MAIN_OF_PODS: Readonly<Record<string, IconName>> = {
  reconnect: 'repair',
  less: 'repair',
  'container-crash': 'bolt',
  'probe-fail': 'warning',
  readinessProbe: 'plus',
  force: 'trash',
  delete: 'trash',
  release: 'release',
  inside: 'search',
};

/** Without an engine, a selection can only be looked at. */
export function choicesFor(session: Session, selection: Selection, only?: readonly Group[]): GroupedChoice[] {
  const subject = subjectOf(session, selection);
  const rows = TABLE.filter(([group]) => (only?.includes(group) ?? true) && (group === 'look' || connected(session)));
  return rows.flatMap(([group, find]) => (find(subject) || []).map((one) => ({ ...choiceOf(session, one), group })));
}

function scaling(session: Session, workload: Workload): Choice[] {
  if (!traitsOf(workload.kind).isScaled) return [];
  const key = keyIn(workload);
  const { replicas = 1 } = workload.spec;
  return ([-1, 1] as const).map((by) => ({
    id: `scale ${by}`,
    label: by > 0 ? TEXT.changes.more : TEXT.changes.fewer,
    line: commandOf(scale(key, Math.max(0, replicas + by))),
    run: () => void scaleBy(session, { key, replicas, by }, (change) => carryOut(session, change)),
  }));
}

function stoppingAll(mirror: Subject['mirror'], address: string): Offer[] {
  const component = componentOf(address);
  const hasReplicas = CONTROL_PLANE.includes(component) && replicasOf(mirror, component).length > 1;
  return hasReplicas ? waysToStop(mirror, component) : [];
}

function questions({ session, selection, object }: Subject): Choice[] {
  const show = (asksWhy: boolean): void => {
    select(session, selection);
    showDetails(session, asksWhy);
  };
  const details = { id: 'details', label: TEXT.details, run: () => show(false) };
  return object ? [details, { id: 'why', label: TEXT.why, run: () => show(true) }] : [details];
}

function closeUps({ session, mirror, selection }: Subject): Choice[] {
  const inside = insideOf(selection);
  const pictures = questionsAbout(mirror, selection).map(({ text, address }) => ({
    id: address,
    label: text,
    run: () => openPicture(session, address),
  }));
  if (inside === undefined || pictures.some(({ id }) => id === inside)) return pictures;
  return [{ id: 'inside', label: TEXT.inside, run: () => enterView(session, inside) }, ...pictures];
}
