/** The objects that a source yields, and their namespaces. */

import type { KubernetesObject } from '../../model/api/object.ts';
import type { Omission } from '../../model/import/protocol.ts';
import { groupBy } from '../../model/lists.ts';
import { isAssumed } from '../../model/objects/assumed.ts';
import { keyIn } from '../../model/objects/keys.ts';
import { podTemplateOf } from '../../model/objects/references.ts';
import { folderOf, KUSTOMIZATION_NAME, YAML_NAME } from '../shared/repository-files.ts';
import type { Build, Entry } from './build.ts';
import { entriesOfKustomization } from './kustomization.ts';
import { entriesOfFile, withoutDumps, withoutTestHooks } from './manifests.ts';
import * as needs from './needs.ts';
import { inCurrentVersions } from './old-versions.ts';
import type { Built } from './steps.ts';
import { type Candidate, NAMED, type Survey } from './survey.ts';
import { afterTooling } from './tooling.ts';

export function builtOf(
  build: Build,
  { headings }: Survey,
  candidate: Candidate,
  components: readonly string[],
): Built {
  const { kind, path, files } = candidate;
  if (kind === 'kustomization') {
    const own = components.filter((one) => candidate.components?.includes(one));
    const built = inCurrentVersions(build, entriesOfKustomization(build, path, own));
    const defined = [...build.used.keys()].flatMap((file) =>
      (headings.get(file) ?? []).map((one) => ({ ...one, file })),
    );
    const entries = built.map((entry): Entry => {
      const [only, second] = defined.filter(
        (one) => one.kind === entry.object.kind && one.name === entry.object.metadata.name,
      );
      return only && !second ? { ...entry, file: only.file } : entry;
    });
    return { candidate, components: own, entries: afterTooling(build, withoutTestHooks(build, entries)) };
  }
  const folders = new Set(path === NAMED || files[0] === path ? [] : files.map(folderOf));
  for (const other of Object.keys(build.repository.files))
    if (
      folders.has(folderOf(other)) &&
      folderOf(other) !== '.' &&
      YAML_NAME.test(other) &&
      !headings.has(other) &&
      !KUSTOMIZATION_NAME.test(other)
    )
      build.omissions.push({ why: 'other', path: other });

  const entries = withoutDumps(
    build,
    files.flatMap((file) => entriesOfFile(build, file)),
  );
  const kept = withoutTestHooks(build, inCurrentVersions(build, entries));
  return { candidate, entries: path === NAMED ? kept : withoutDuplicates(build.omissions, afterTooling(build, kept)) };
}

/** Helm deletes a hook before it creates the next one of that name. */
export function repeatedIn(entries: readonly Entry[]): Omission[] {
  const lasting = entries.filter(({ object }) => !object.metadata.annotations?.['helm.sh/hook'] && !isAssumed(object));
  return [...groupBy(lasting, idOf).values()].flatMap(([{ object, path }, ...others]) =>
    others.some((one) => JSON.stringify(one.object) !== JSON.stringify(object))
      ? { why: 'rendered-twice', path, detail: `${object.kind} ${object.metadata.name}` }
      : [],
  );
}

const idOf = ({ object }: Entry): string => `${object.apiVersion} ${keyIn(object)}`;

/** Of two objects with one name the later counts, as it does after `kubectl apply`. */
function withoutDuplicates(omissions: Omission[], entries: readonly Entry[]): Entry[] {
  const last = new Map(entries.map((entry) => [idOf(entry), entry]));
  return entries.filter((entry) => {
    const { object, path, line } = entry;
    const later = last.get(idOf(entry)) as Entry;
    if (later === entry || !object.metadata.name) return true;
    if (JSON.stringify(later.object) !== JSON.stringify(object))
      omissions.push({ why: 'duplicate', path, line, detail: later.line ? `${later.path}:${later.line}` : later.path });
    return false;
  });
}

/** Each with the namespace that it gets, or without one if its kind has none. */
export function placed(
  objects: readonly KubernetesObject[],
  served: Build['served'],
  usual: string,
): KubernetesObject[] {
  const scopes = new Map(
    objects
      .filter(({ kind }) => kind === 'CustomResourceDefinition')
      .map((one) => Object(Object(one).spec))
      .map(({ names, scope }) => [names?.kind, scope !== 'Cluster']),
  );
  return objects.map((object) => {
    const { apiVersion, kind, metadata } = object;
    const isNamespaced =
      served.get(`${apiVersion}/${kind}`) ?? scopes.get(kind) ?? !needs.isClusterScoped(apiVersion, kind);
    const namespace = isNamespaced ? String(metadata.namespace || usual) : undefined;
    return { ...object, metadata: { ...metadata, namespace } };
  });
}

/** Helm may delete a hook as soon as it has run. Some charts make hooks of Deployments, only to start them later. */
export function isLasting(object: KubernetesObject): boolean {
  const { 'helm.sh/hook': hook, 'helm.sh/hook-delete-policy': policy } = object.metadata.annotations ?? {};
  const stays = !/^(Job|Pod)$/.test(object.kind) && !/hook-succeeded/.test(`${policy}`);
  return podTemplateOf(object) !== undefined && (hook === undefined || stays);
}

export const isHookJob = ({ kind, metadata }: KubernetesObject): boolean =>
  kind === 'Job' && metadata.annotations?.['helm.sh/hook'] !== undefined;
