import type { ApiRequest } from '../../api/client/messages.ts';
import { kindsServedBy } from '../../api/kinds/index.ts';
import type { Kind } from '../../api/kinds/kind.ts';
import { isFlagSet } from '../../api/strconv.ts';
import { servedAt } from './extensions/served.ts';
import type { ApiServerState } from './state.ts';

/** '': a method that no resource has. */
export type Verb = 'get' | 'list' | 'watch' | 'create' | 'update' | 'patch' | 'delete' | 'deletecollection' | '';

/** What a request asks for, as authorization and routing see it. */
export interface RequestInfo extends Attributes {
  readonly verb: Verb;
  readonly resource: Kind;
}

/** The attributes by which a request is authorized, even if its resource is not served. */
export interface Attributes {
  readonly verb: string;
  readonly resource: Pick<Kind, 'group' | 'plural'>;
  /** '' at the scope of the cluster, and for a list over all namespaces. */
  readonly namespace: string;
  /** '' for a collection. */
  readonly name: string;
  /** '' for the object itself. */
  readonly subresource: string;
}

/** A path that names no resource: discovery, health, or something unknown. */
export interface OtherPath {
  readonly path: string;
  /** The path is under a served group version, which knows no such resource. */
  readonly underVersion: boolean;
}

export function isResourceRequest(info: RequestInfo | OtherPath): info is RequestInfo {
  return 'resource' in info;
}

/** Reads a request's path. Source: staging/src/k8s.io/apiserver/pkg/endpoints/request/requestinfo.go */
export function requestInfo(state: ApiServerState, request: ApiRequest): RequestInfo | OtherPath {
  const { path } = request;
  const parts = USUAL_PATH.exec(path);
  const collection = parts && collectionAt(state, parts[1] as string);
  if (collection) {
    const name = parts[2] ?? '';
    const { resource, namespace } = collection;
    const subresource = parts[3] ?? '';
    if (subresource !== 'proxy') return { verb: verbOf(request, name), resource, namespace, name, subresource };
  }
  const target = targetOf(state, path);
  if ('path' in target) return target;
  const { resource, namespace, name, subresource } = target;
  // A proxy also passes on HEAD and OPTIONS.
  return {
    verb: verbOf(request, name) || (subresource === 'proxy' ? 'get' : ''),
    resource,
    namespace,
    name,
    subresource,
  };
}

type Target = Omit<RequestInfo, 'verb'>;

/** A collection, then perhaps a name without escapes, and a subresource. */
const USUAL_PATH = /^(\/(?:api|apis\/[^/]+)\/[^/]+\/(?:namespaces\/[^/]+\/)?[^/]+)(?:\/([^/%]+)(?:\/([^/]+))?)?$/;
/** The collections that were asked for lately, of kinds that every server has. */
const known = new Map<string, Target>();
const MAX_KNOWN = 1000;

function collectionAt(state: ApiServerState, path: string): Target | undefined {
  const found = known.get(path);
  if (found !== undefined) return found;
  const target = targetOf(state, path);
  if ('path' in target || target.name !== '') return undefined;
  if (known.size >= MAX_KNOWN) known.clear();
  if (!target.resource.custom && !target.resource.feature) known.set(path, target);
  return target;
}

function targetOf(state: ApiServerState, path: string): Target | OtherPath {
  const parts = path.split('/');
  let at: number;
  let apiVersion: string;
  if (parts[1] === 'api') {
    apiVersion = parts[2] ?? '';
    at = 3;
  } else if (parts[1] === 'apis') {
    apiVersion = `${parts[2] ?? ''}/${parts[3] ?? ''}`;
    at = 4;
  } else return { path, underVersion: false };
  let namespace = '';
  // `/namespaces/<name>` is the namespace itself; with something behind it, what is in it.
  if (parts[at] === 'namespaces' && parts.length > at + 2 && !isNamespacePart(parts[at + 2])) {
    namespace = parts[at + 1] ?? '';
    at += 2;
  }
  const resource = servedAt(state, apiVersion, parts[at] ?? '');
  const misplaced = namespace !== '' && resource?.namespaced === false;
  if (resource === undefined || misplaced || (parts.length > at + 3 && parts[at + 2] !== 'proxy')) {
    const isServed = kindsServedBy(state.config.version).some((kind) => kind.apiVersion === apiVersion);
    return { path, underVersion: parts.length > at && isServed };
  }
  const name = decodePart(parts[at + 1] ?? '');
  const subresource = parts[at + 2] ?? '';
  return { resource, namespace, name, subresource };
}

function isNamespacePart(part: string | undefined): boolean {
  return part === 'finalize' || part === 'status' || part === '';
}

function decodePart(part: string): string {
  if (!part.includes('%')) return part;
  try {
    return decodeURIComponent(part);
  } catch {
    // Not an escape: there is no such name, and the answer will say so.
    return part;
  }
}

export function verbOf(request: ApiRequest, name: string): Verb {
  switch (request.method) {
    case 'GET':
      if (name !== '') return 'get';
      return isFlagSet(request.query?.watch) ? 'watch' : 'list';
    case 'POST':
      return 'create';
    case 'PUT':
      return 'update';
    case 'PATCH':
      return 'patch';
    case 'DELETE':
      return name === '' ? 'deletecollection' : 'delete';
    default:
      return '';
  }
}
