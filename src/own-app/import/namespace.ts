/** The namespace for the objects that name none. */

import type { KubernetesObject } from '../../model/api/object.ts';
import { listAt } from '../../model/api/unvalidated.ts';
import { distinct } from '../../model/lists.ts';
import { isSystemNamespace, splitKey } from '../../model/objects/keys.ts';
import { WORKLOAD_KINDS } from '../../model/objects/kinds.ts';
import { foundIn } from './app-calls.ts';
import { type App, missing } from './needs.ts';
import type { Built } from './steps.ts';
import { NAMED } from './survey.ts';

/** The only one that the manifests create or name, as their README would tell to use with `-n`. */
export function usualNamespaceOf(built: readonly Built[]): string {
  const objects = built.flatMap(({ entries }) => entries.map(({ object }) => object));
  const named = objects.flatMap(
    ({ kind, metadata }) => (kind === 'Namespace' ? metadata.name : metadata.namespace) ?? [],
  );
  const decisive = objects.flatMap(
    (one) =>
      (one.kind === 'Namespace' ? one.metadata.name : WORKLOAD_KINDS.includes(one.kind) && one.metadata.namespace) ||
      [],
  );
  // A stray route or role in another namespace does not say where the app lives.
  const [only, ...more] = distinct(decisive.length > 0 ? decisive : named).filter(
    (name) => typeof name === 'string' && !isSystemNamespace(name),
  );
  const isCommon = named.length * 2 > objects.length || objects.some(({ kind }) => kind === 'Namespace');
  return only && more.length === 0 && isCommon ? only : (boundNamespaceOf(objects) ?? 'default');
}

/** A binding has to name the namespace of a service account, even where the account itself does not. */
function boundNamespaceOf(objects: readonly KubernetesObject[]): string | undefined {
  const isOwn = (name: unknown): boolean =>
    objects.some(({ kind, metadata }) => kind === 'ServiceAccount' && metadata.name === name && !metadata.namespace);
  const named = objects
    .flatMap((one) => listAt(one, 'subjects'))
    .flatMap(({ name, namespace }) => (typeof namespace === 'string' && isOwn(name) ? namespace : []));
  const [only, another] = distinct(named);
  return another === undefined && /^[a-z\d][a-z\d-]*$/.test(only ?? '') ? only : undefined;
}

/** A workload that names its namespace may use a ConfigMap or a Secret that does not, and would not find it in `default`. */
export function namespaceThatLacks(app: App): string | undefined {
  const lacked = ['ConfigMap', 'Secret'].flatMap((kind) => missing(app, kind));
  const misplaced = lacked.filter(({ kind, name }) =>
    app.objects.some((one) => one.kind === kind && one.metadata.name === name && one.metadata.namespace === 'default'),
  );
  const [only, another] = distinct(misplaced.map(({ namespace }) => namespace));
  return another === undefined && only && !isSystemNamespace(only) ? only : undefined;
}

/** The app calls `api.shop.svc`, where nothing is, and its Service `api` leaves the namespace open. */
export function namespaceThatIsCalled(app: App, built: readonly Built[]): string | undefined {
  const open = built
    .filter(({ candidate }) => candidate.path !== NAMED)
    .flatMap(({ entries }) => entries)
    .flatMap(({ object: { kind, metadata } }) => (kind === 'Service' && !metadata.namespace ? metadata.name : []));
  const called = foundIn(app, ({ calls }) =>
    calls.flatMap(({ host, service }) => (host.includes('.svc') ? splitKey(service) : [])),
  );
  const [only, another] = distinct(called.flatMap(({ namespace, name }) => (open.includes(name) ? namespace : [])));
  const isUnused = !app.objects.some(({ metadata }) => metadata.namespace === only);
  return another === undefined && only && isUnused && !isSystemNamespace(only) ? only : undefined;
}
