import { DISCOVERY, type DiscoveryList, type Resource, readList } from '../../api/client/discovery.ts';
import { type Run, recall, remember } from '../laptop/program.ts';
import { wrong } from './failure.ts';
import type { Kubectl } from './kubectl.ts';

export type { Resource };

interface Known {
  readonly at: number;
  readonly resources: readonly Resource[];
}

/** kubectl keeps what it has learnt for six hours, on disk. */
const KEPT_MS = 6 * 3_600_000;

/** All resources of the server, in its order. Source: staging/src/k8s.io/client-go/discovery/cached/disk */
export function* resources(kubectl: Kubectl, isFresh = false): Run<readonly Resource[]> {
  const note = `discovery ${(yield* kubectl.context()).server}`;
  const known = (yield* recall(note)) as Known | undefined;
  if (!isFresh && known !== undefined && kubectl.invocation.now() - known.at < KEPT_MS) return known.resources;
  const found: Resource[] = [];
  for (const path of ['/api', '/apis'])
    found.push(...readList(yield* kubectl.get<DiscoveryList>(path, undefined, DISCOVERY)));
  yield* remember(note, { at: kubectl.invocation.now(), resources: found } satisfies Known);
  return found;
}

/** What `po`, `pods`, `Pod`, `deployments.apps` or `deployments.v1.apps` means; ends the command for anything else. */
export function* resourceNamed(kubectl: Kubectl, text: string): Run<Resource> {
  const found = find(yield* resources(kubectl), text) ?? find(yield* resources(kubectl, true), text);
  if (found !== undefined) return found;
  const [name, group] = text.split(/\.(.*)/);
  const where = group && kubectl.has('KubectlUnknownGroup') ? ` in group ${JSON.stringify(group)}` : '';
  throw wrong(`the server doesn't have a resource type ${JSON.stringify(name)}${where}`);
}

export function find(all: readonly Resource[], text: string): Resource | undefined {
  const [name = '', ...rest] = text.split('.');
  const lower = name.toLowerCase();
  const isCalled = ({ plural, singular, shortNames, kind }: Resource): boolean =>
    plural === lower || singular === lower || shortNames.includes(lower) || kind.toLowerCase() === lower;
  const named = all.filter(isCalled);
  if (rest.length === 0) return named[0];
  const [version, ...group] = rest;
  return (
    named.find((entry) => entry.version === version && entry.group === group.join('.')) ??
    named.find((entry) => entry.group === rest.join('.') || entry.group.startsWith(`${rest.join('.')}.`))
  );
}

/** The resource of an object in a file; ends the command when the server has none. */
export function* resourceOf(kubectl: Kubectl, apiVersion: string, kind: string): Run<Resource | undefined> {
  const isIt = (entry: Resource): boolean => entry.kind === kind && groupVersion(entry) === apiVersion;
  return (yield* resources(kubectl)).find(isIt) ?? (yield* resources(kubectl, true)).find(isIt);
}

export const groupVersion = ({ group, version }: Pick<Resource, 'group' | 'version'>): string =>
  group === '' ? version : `${group}/${version}`;

/** `deployments.apps`, `pods`. */
export const fullName = ({ plural, group }: Resource): string => (group === '' ? plural : `${plural}.${group}`);

/** `deployment.apps`, `pod`: how kubectl names one when it says what it did. */
export const singularName = ({ kind, group }: Pick<Resource, 'kind' | 'group'>): string =>
  group === '' ? kind.toLowerCase() : `${kind.toLowerCase()}.${group}`;

/** Path of a collection; over all namespaces without one. */
export function collectionOf(resource: Resource, namespace: string): string {
  const { group, version, plural, namespaced } = resource;
  const root = group === '' ? `/api/${version}` : `/apis/${group}/${version}`;
  return namespaced && namespace !== '' ? `${root}/namespaces/${namespace}/${plural}` : `${root}/${plural}`;
}
