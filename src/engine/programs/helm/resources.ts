import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Call } from '../../api/client/messages.ts';
import { kindOf } from '../../api/kinds/index.ts';
import { PatchError } from '../api-client/patch-type.ts';
import { threeWayPatch } from '../api-client/three-way-patch.ts';
import { isDict } from '../go-template/values.ts';
import { collectionOf, groupVersion, type Resource, resourceOf, resources } from '../kubectl/discovery.ts';
import { pathOf } from '../kubectl/found.ts';
import { statusOf } from '../kubectl/kubectl.ts';
import type { Run } from '../laptop/program.ts';
import { readDocuments } from './encoding.ts';
import { during, fail, problemOf } from './failure.ts';
import type { Helm } from './helm.ts';
import type { Release } from './release.ts';

/** An object of a manifest, and where it belongs. Source: pkg/kube/client.go of Helm */
export interface Placed {
  readonly object: KubernetesObject;
  readonly resource: Resource;
  readonly namespace: string;
  readonly name: string;
}

export const isSame = (a: Placed, b: Placed): boolean =>
  a.name === b.name &&
  a.namespace === b.namespace &&
  a.resource.kind === b.resource.kind &&
  a.resource.group === b.resource.group;

export const isKept = ({ metadata }: KubernetesObject): boolean =>
  metadata.annotations?.['helm.sh/resource-policy'] === 'keep';

function objectsIn(value: unknown): KubernetesObject[] {
  const missing = ['apiVersion', 'kind']
    .filter((field) => !isDict(value) || typeof value[field] !== 'string')
    .map((field) => `${field} not set`);
  if (missing.length > 0)
    fail(`error validating "": error validating data: ${missing.length > 1 ? `[${missing.join(', ')}]` : missing[0]}`);
  const object = value as KubernetesObject & { readonly items?: unknown };
  if (object.kind.endsWith('List') && 'items' in object)
    return Array.isArray(object.items) ? object.items.flatMap(objectsIn) : [];
  for (const field of ['labels', 'annotations'] as const) {
    const wrong = Object.values(object.metadata?.[field] ?? {}).find((text) => typeof (text ?? '') !== 'string');
    if (wrong !== undefined)
      fail(
        `unable to decode "": json: cannot unmarshal ${(typeof wrong).replace('boolean', 'bool')} into Go struct field ObjectMeta.metadata.${field} of type string`,
      );
  }
  return [{ ...object, metadata: object.metadata ?? {} }];
}

/** The objects of a manifest; fails if the cluster does not know one of their kinds. */
export function* build(helm: Helm, manifest = ''): Run<Placed[]> {
  const { client } = helm;
  const known = yield* resources(client);
  const usual = yield* client.namespace();
  const placed: Placed[] = [];
  const problems: string[] = [];
  for (const object of readDocuments(manifest).flatMap(objectsIn)) {
    const { apiVersion, kind, metadata } = object;
    const resource =
      known.find((one) => one.kind === kind && groupVersion(one) === apiVersion) ??
      (yield* resourceOf(client, apiVersion, kind));
    const name = metadata.name ?? '';
    const namespace = resource?.namespaced ? metadata.namespace || usual : '';
    const { namespace: _given, ...rest } = metadata;
    if (resource)
      placed.push({
        object: { ...object, metadata: { ...rest, ...(namespace && { namespace }) } },
        resource,
        namespace,
        name,
      });
    else
      problems.push(
        `resource mapping not found for name: "${name}" namespace: "${metadata.namespace ?? ''}" from "": no matches for kind "${kind}" in version "${apiVersion}"\nensure CRDs are installed first`,
      );
  }
  if (problems.length > 0) fail(problems.length > 1 ? `[${problems.join(', ')}]` : (problems[0] as string));
  return placed;
}

const ownership = ({ name, namespace }: Release) => ({
  labels: { 'app.kubernetes.io/managed-by': 'Helm' },
  annotations: { 'meta.helm.sh/release-name': name, 'meta.helm.sh/release-namespace': namespace },
});

/** The objects of a release, marked as its own. Source: pkg/action/validate.go of Helm */
export function* ownObjects(helm: Helm, release: Release, which: string): Run<Placed[]> {
  const marks = ownership(release);
  const built = yield* during(
    `unable to build kubernetes objects from ${which} manifest`,
    build(helm, release.manifest),
  );
  return built.map((one) => {
    const { metadata } = one.object;
    const labels = { ...metadata.labels, ...marks.labels };
    const annotations = { ...metadata.annotations, ...marks.annotations };
    return { ...one, object: { ...one.object, metadata: { ...metadata, labels, annotations } } };
  });
}

export function* liveObject(helm: Helm, placed: Omit<Placed, 'object'>): Run<KubernetesObject | undefined> {
  if (placed.name === '') return undefined;
  const answer = yield* helm.client.ask({ method: 'GET', path: pathOf(placed) });
  if (answer.status >= 400 && answer.status !== 404) fail(statusOf(answer).message ?? '');
  return answer.status === 404 ? undefined : (answer.body as KubernetesObject);
}

/** Those that exist already. Fails if one belongs to somebody else, unless `--take-ownership` is set. */
export function* adoptable(helm: Helm, release: Release, objects: readonly Placed[]): Run<Placed[]> {
  const found: Placed[] = [];
  for (const one of objects) {
    const called = `${one.resource.kind} "${one.name}" in namespace "${one.namespace}"`;
    const live = yield* during(`could not get information about the resource ${called}`, liveObject(helm, one));
    if (live === undefined) continue;
    const problems = (['labels', 'annotations'] as const).flatMap((field) =>
      Object.entries(ownership(release)[field]).flatMap(([key, wanted]) => {
        const value = live.metadata[field]?.[key];
        const why =
          value === undefined
            ? `missing key "${key}": must be set to "${wanted}"`
            : `key "${key}" must equal "${wanted}": current value is "${value}"`;
        return value === wanted ? [] : `${field.slice(0, -1)} validation error: ${why}`;
      }),
    );
    if (problems.length > 0 && !helm.flags.isOn('take-ownership'))
      fail(
        `${called} exists and cannot be imported into the current release: invalid ownership metadata; ${problems.join('; ')}`,
      );
    found.push(one);
  }
  return found;
}

const MANAGER = { fieldManager: 'helm' };

function* applyOnServer(helm: Helm, one: Placed, isForced: boolean): Run<void> {
  const { object, resource, namespace, name } = one;
  const query = { ...MANAGER, fieldValidation: 'Strict', force: String(isForced) };
  const called = `${namespace}/${name} ${resource.group}/${resource.version}, Kind=${resource.kind}`;
  if (name === '') fail(`server-side apply failed for object ${called}: resource name may not be empty`);
  const answer = yield* helm.client.ask({
    method: 'PATCH',
    path: pathOf(one),
    query,
    contentType: 'application/apply-patch+yaml',
    body: object,
  });
  if (answer.status >= 400)
    fail(
      `${answer.status === 409 ? 'conflict occurred while applying' : 'server-side apply failed for'} object ${called}: ${statusOf(answer).message}`,
    );
}

function* createOne(helm: Helm, one: Placed, isServerSide: boolean): Run<void> {
  if (isServerSide) yield* applyOnServer(helm, one, false);
  else
    yield* helm.client.call({
      method: 'POST',
      path: collectionOf(one.resource, one.namespace),
      query: MANAGER,
      body: one.object,
    });
}

/** Tries all of them, and fails with everything that was refused. */
export function* createAll(helm: Helm, objects: readonly Placed[], isServerSide: boolean): Run<void> {
  const problems: (string | undefined)[] = [];
  for (const one of objects) problems.push(yield* problemOf(createOne(helm, one, isServerSide)));
  if (problems.some(Boolean)) fail(problems.filter(Boolean).join('\n'));
}

const isReplacing = ({ flags }: Helm): boolean => flags.isOn('force-replace') || flags.isOn('force');

/** As Helm 3 did it: a patch from the old manifest, the new one and the live object. */
function* patchOne(helm: Helm, one: Placed, before: KubernetesObject, live: KubernetesObject): Run<void> {
  const { object, name } = one;
  const send = (call: Omit<Call, 'path'>): Run<unknown> =>
    helm.client.call({ ...call, path: pathOf(one), query: MANAGER });
  if (isReplacing(helm)) {
    const body = { ...object, metadata: { ...object.metadata, resourceVersion: live.metadata.resourceVersion } };
    yield* during('failed to replace object', send({ method: 'PUT', body }));
    return;
  }
  try {
    const isBuiltIn = kindOf(object) !== undefined;
    const body = threeWayPatch(
      isBuiltIn ? object.kind : '',
      { ...before },
      { ...object },
      { ...(isBuiltIn ? live : before) },
    );
    const contentType = `application/${isBuiltIn ? 'strategic-' : ''}merge-patch+json`;
    if (body)
      yield* during(`cannot patch "${name}" with kind ${object.kind}`, send({ method: 'PATCH', contentType, body }));
  } catch (error) {
    if (error instanceof PatchError) fail(`failed to create patch: ${error.message}`);
    throw error;
  }
}

/** Brings the cluster from one manifest to another. What it creates on the way is added to `created`. */
export function* updateAll(
  helm: Helm,
  current: readonly Placed[],
  target: readonly Placed[],
  isServerSide: boolean,
  created: Placed[] = [],
): Run<void> {
  if (isServerSide && isReplacing(helm))
    fail('invalid operation: cannot use server-side apply and force replace together');
  const problems: (string | undefined)[] = [];
  for (const one of target) {
    const live = yield* during('could not get information about the resource', liveObject(helm, one));
    if (live === undefined) {
      created.push(one);
      yield* during('failed to create resource', createOne(helm, one, isServerSide));
      continue;
    }
    const before = current.find((old) => isSame(old, one))?.object ?? one.object;
    problems.push(
      yield* problemOf(
        isServerSide ? applyOnServer(helm, one, helm.flags.isOn('force-conflicts')) : patchOne(helm, one, before, live),
      ),
    );
  }
  if (problems.some(Boolean)) fail(problems.filter(Boolean).join(' && '));
  for (const old of current.filter((one) => !target.some((other) => isSame(one, other)))) {
    const live = yield* liveObject(helm, old);
    if (live !== undefined && !isKept(live)) yield* deleteAll(helm, [old]);
  }
}

export function* deleteAll(helm: Helm, objects: readonly Placed[], propagationPolicy = 'Background'): Run<void> {
  const problems: string[] = [];
  for (const one of objects.filter(({ name }) => name !== '')) {
    const answer = yield* helm.client.ask({ method: 'DELETE', path: pathOf(one), body: { propagationPolicy } });
    if (answer.status >= 400 && answer.status !== 404) problems.push(statusOf(answer).message ?? '');
  }
  if (problems.length > 0) fail(problems.join('; '));
}
