import type { ApiRequest } from '../../api/client/messages.ts';
import type { Kind } from '../../api/kinds/kind.ts';
import { methodNotAllowed, unknownResource } from '../../api/status.ts';
import { part } from '../../kernel/parts.ts';
import {
  aggregatedDiscovery,
  apiGroup,
  apiGroupList,
  apiResourceList,
  apiVersions,
  openApiIndex,
  rootPaths,
  versionInfo,
} from './discovery.ts';
import { negotiate } from './negotiation.ts';
import type { OtherPath } from './request-info.ts';
import type { ApiServerConfig } from './state.ts';

/** Answers what is not about a resource: discovery, health, version. */
export function answerOtherPath(
  request: ApiRequest,
  { path, underVersion }: OtherPath,
  served: readonly Kind[],
  { internalIP, serving, version }: ApiServerConfig,
): { code: number; body: unknown } {
  const trimmed = path.replace(/\/$/, '');
  const namesServer = trimmed === '/api' && negotiate(request.accept) !== 'discovery';
  const document = namesServer
    ? apiVersions(`${internalIP}:${serving?.port ?? 6443}`)
    : sharedDocument(trimmed, request, served, version);
  if (document !== undefined && request.method === 'GET') return { code: 200, body: document };
  if (document !== undefined || underVersion) {
    const status = document === undefined ? unknownResource() : methodNotAllowed();
    return { code: status.code as number, body: status };
  }
  if (/^\/metrics(\/|$)/.test(path))
    return { code: 404, body: { ...unknownResource(), message: "the API server's metrics are not modelled" } };
  return { code: 404, body: '404 page not found\n' };
}

let described: readonly Kind[] = [];
const documents = new Map<string, unknown>();

/** Clients ask for the same large documents again and again, and the message log keeps every answer. */
function sharedDocument(
  path: string,
  request: ApiRequest,
  served: readonly Kind[],
  version: string | undefined,
): unknown {
  if (served.length !== described.length || served.some((kind, at) => kind !== described[at])) documents.clear();
  described = served;
  const key = `${version} ${negotiate(request.accept)} ${path}`;
  const document = documents.get(key) ?? documentAt(path, request, served, version);
  if (document !== undefined) documents.set(key, document);
  return document;
}

function documentAt(
  path: string,
  { accept }: ApiRequest,
  served: readonly Kind[],
  version: string | undefined,
): unknown {
  const aggregated = negotiate(accept) === 'discovery';
  switch (path) {
    case '':
      return rootPaths(served);
    case '/api':
      return aggregatedDiscovery('/api', served);
    case '/apis':
      return aggregated ? aggregatedDiscovery('/apis', served) : apiGroupList(served);
    case '/version':
      return versionInfo(version);
    case '/openapi/v3':
      return openApiIndex(served);
  }
  if (/^\/(openapi|\.well-known)\//.test(path)) return part('full-api').openApiDocument(path, served, version);
  const [, root, first, second, ...rest] = path.split('/');
  if (rest.length > 0) return undefined;
  if (root === 'api' && second === undefined) return apiResourceList(first ?? '', served);
  if (root !== 'apis' || first === undefined) return undefined;
  return second === undefined ? apiGroup(first, served) : apiResourceList(`${first}/${second}`, served);
}
