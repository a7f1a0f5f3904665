/** Which objects the map draws for the parts that an author names. */

import type { PersistentVolume } from '../model/api/generated/types.ts';
import type { KubernetesObject } from '../model/api/object.ts';
import type { Figure } from '../model/figures/figure.ts';
import { keyIn } from '../model/objects/keys.ts';
import { referencesOf } from '../model/objects/references.ts';
import { objectsOf } from '../model/state/cluster-state.ts';
import { calledService } from '../model/traffic/requests.ts';
import { objectsNamed } from '../scene/figure/kinds.ts';
import type { Sheet } from '../scene/kit/sheet/sheet.ts';
import { entrancesOf } from '../scene/map/contents/entrances.ts';
import { hasService, type Row, rowsOf, rowWith } from '../scene/map/contents/rows.ts';
import { cardsIn, kindOfPart } from './map-parts.ts';
import { usersAmong } from './requests.ts';

/** The objects that `show` names and that have no card. Pods are not among them. */
export function namedObjects({ state }: Sheet, figure: Figure): KubernetesObject[] {
  const cards = cardsIn(figure);
  return figure.show
    .filter((part) => !cards.includes(part) && !/^(Pod|Node|)$/.test(kindOfPart(part)))
    .flatMap((part) => objectsNamed(state, figure.namespace, kindOfPart(part), part.split('/')[1]));
}

/** The keys of the workloads that `show` names one by one, in its order. */
export const workloadsInOrder = ({ apps }: Sheet, { show }: Figure): string[] =>
  show.flatMap((part) =>
    apps.all.filter(({ object }) => part.endsWith(`/${object.metadata.name}`)).map(({ key }) => key),
  );

/** The keys of the named objects, and of all that requests pass on their way to them, so that no pipe ends in the air. */
export function keysOfParts(sheet: Sheet, figure: Figure): Set<string> {
  const { state } = sheet;
  const { show, namespace } = figure;
  const named = namedObjects(sheet, figure).map(keyIn);
  const users = show.includes('users') ? usersAmong(state.users, show) : [];
  const routes = [...named, ...users.flatMap(({ route }) => route ?? [])];
  const entrances = entrancesOf(state);
  const services = [
    ...named.filter((key) => key.startsWith('Service/')),
    ...users.filter(({ route }) => route === undefined).map(calledService),
    ...entrances.flatMap(({ key, service }) => (routes.includes(key) ? service : [])),
  ];
  const all = rowsOf(sheet, () => true);
  const hasNamedPods = ({ apps, object, namespace: own }: Row): boolean =>
    (own === namespace && object.kind !== 'Gateway' && (show.includes('pods') || show.includes('zones'))) ||
    apps.some((app) => show.includes(`pods/${app.object.metadata.name}`));
  const rows = [
    ...all.filter((row) => hasNamedPods(row) || services.some((key) => hasService(row, key))),
    ...named.flatMap((key) => rowWith(sheet, all, key) ?? []),
  ];
  const flows = state.users.filter((flow) => rows.some((row) => hasService(row, calledService(flow))));
  const senders = flows.flatMap(({ spec }) => rowWith(sheet, all, spec.fromWorkload ?? spec.from ?? '') ?? []);
  const workloads = [...rows, ...senders].filter(({ type }) => type !== 'service').map(({ object }) => keyIn(object));
  return new Set([...routes, ...services, ...flows.map(calledService), ...workloads]);
}

/** Those of the named objects that belong to a row although the map would not list them: its ReplicaSets, Jobs and volumes. */
export function recordsIn({ state }: Sheet, named: readonly KubernetesObject[], row: Row): string[] {
  const owned = objectsOf(state, state.ownedBy(row.object.metadata.uid ?? ''));
  const claims = row.apps
    .flatMap(({ sample }) => sample.flatMap(referencesOf))
    .flatMap(({ kind, name }) => (kind === 'PersistentVolumeClaim' ? name : []));
  const isClaimed = (object: KubernetesObject): boolean => {
    const { namespace, name = '' } = (object as PersistentVolume).spec?.claimRef ?? {};
    return namespace === row.namespace && claims.includes(name);
  };
  return named.filter((object) => owned.includes(object) || isClaimed(object)).map(keyIn);
}
