/** The parts that a lesson, a figure or an example wants in `idea/cluster`. They never include the causes of faults. */

import type { Pod } from '../../../model/api/generated/types.ts';
import { isAddOn } from '../../../model/apps/add-ons.ts';
import { componentOf } from '../../../model/machines/address.ts';
import { isGateway } from '../../../model/network/gateways.ts';
import { isSystemKey, splitKey } from '../../../model/objects/keys.ts';
import { MAP_DETAILS } from '../../../model/shown-parts.ts';
import { objectsOf } from '../../../model/state/cluster-state.ts';
import { mainUsers } from '../../../model/traffic/requests.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { includes, isFar } from '../../kit/staging.ts';
import type { Wanted } from '../contents/index.ts';
import { COMPONENT_PARTS, type Part, type Parts } from '../parts.ts';

const partOf = (name: string): string => componentOf(name).replace('cloud-controller-manager', 'cloud');

const namesIn = (sheet: Sheet): readonly string[] | undefined => sheet.focus.only ?? sheet.choice('parts')?.split(' ');

/** The map begins nearly empty, and each part appears when it first has work. */
export const isGrowing = (sheet: Sheet): boolean => namesIn(sheet)?.includes('growing') === true;

export function lessonParts(sheet: Sheet): Set<Part> {
  const { state, focus } = sheet;
  const { points = [], step } = focus;
  const acting = (points.length > 0 ? points : (step?.actors ?? [])).map(partOf);
  const only = isGrowing(sheet) ? grown(sheet, acting) : namesIn(sheet)?.map(partOf);
  const isAskedFor = (name: string): boolean => only?.includes(name) === true || acting.includes(name);
  const parts = new Set<Part>(COMPONENT_PARTS.filter((part) => only?.includes(part) ?? part !== 'cni'));
  const add = (isWanted: boolean | undefined, ...some: Part[]): void => {
    for (const part of isWanted ? some : []) parts.add(part);
  };
  // The API server is drawn with any part that talks to it.
  add(
    [...parts].some((part) => part !== 'cni'),
    'apiserver',
    'workloads',
    'chain',
  );
  const hasPlane = parts.has('apiserver');
  // In free play, several apps can only be told apart by their names.
  const isFree = focus.hasControls === true && includes(focus, 'extras');
  const namesAll = isAskedFor('objects') || (isFree && sheet.apps.all.filter(({ isSystem }) => !isSystem).length > 1);
  add((only?.includes('users') ?? true) && mainUsers(state.users)?.isAsking, 'users', 'street');
  add(namesAll || isAskedFor('workloads'), 'workloads');
  add(namesAll || isAskedFor('services') || parts.has('kube-proxy'), 'services');
  add(parts.has('kube-proxy'), 'rule-dots');
  add(isAskedFor('objects') && !hasPlane, 'objects', 'all-objects');
  for (const detail of MAP_DETAILS) add(only?.includes(detail), detail);
  add(only?.includes('cloud'), 'absent');
  add(includes(focus, 'aids'), 'steppers');
  // Nobody copies a whole name from the wall.
  add(!hasPlane && !isFar(focus), 'full-names');
  // Where the plug is the one thing to try, a click on a pod must not delete it.
  add(parts.has('kubectl'), 'deleting');
  return parts;
}

function grown({ state }: Sheet, acting: readonly string[]): string[] {
  const pods = objectsOf<Pod>(
    state,
    state.keysOfKind('Pod').filter((key) => !isSystemKey(key)),
  );
  const hasWorked = {
    'controller-manager': pods.length > 0,
    scheduler: pods.some(({ spec }) => spec.nodeName !== undefined),
    kubelet: pods.some(({ status }) => status?.startTime !== undefined),
  };
  return ['kubectl', ...Object.entries(hasWorked).flatMap(([name, has]) => (has || acting.includes(name) ? name : []))];
}

/** Add-ons bring these along. */
export const OF_THE_CLUSTER =
  /^(ClusterRole|ClusterRoleBinding|IngressClass|GatewayClass|APIService|Namespace)\/|\.k8s\.io$/;

export function wantedIn(sheet: Sheet, parts: Parts): Wanted {
  const { state, focus, apps } = sheet;
  const addOns = parts.has('all-objects') ? apps.all.filter(({ object }) => isAddOn(object) || isGateway(object)) : [];
  const theirs = new Set(addOns.map(({ object }) => object.metadata.namespace).filter((name) => name !== 'default'));
  const isOfGateway = (key: string): boolean => state.object(key)?.metadata.ownerReferences?.[0]?.kind === 'Gateway';
  // A row looks up its settings by name, which also finds those that a lesson has left out.
  const isListed = (key: string): boolean =>
    includes(focus, 'context') || state.keysOfKind(splitKey(key).kind).includes(key);
  // A lesson that names `workloads` beside `objects` is about an add-on, whose settings would only crowd the map.
  const isAboutAddOn = namesIn(sheet)?.includes('workloads') === true;
  const isSubject = (key: string): boolean =>
    focus.points?.includes(key) === true || (isAboutAddOn && addOns.some((app) => app.key === key));
  const isOwn = (key: string): boolean =>
    !OF_THE_CLUSTER.test(key) &&
    !theirs.has(splitKey(key).namespace) &&
    !(parts.has('all-objects') && (isOfGateway(key) || addOns.some((app) => app.key === key)));
  const shows = (key: string): boolean => isListed(key) && !isSystemKey(key) && (isOwn(key) || isSubject(key));
  return { parts, shows };
}
