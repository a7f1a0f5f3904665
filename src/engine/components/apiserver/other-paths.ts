import type { ApiRequest } from '../../api/client/messages.ts';
import type { Kind } from '../../api/kinds/kind.ts';
import { methodNotAllowed, unknownResource } from '../../api/status.ts';
import {
  aggregatedDiscovery,
  apiGroup,
  apiGroupList,
  apiResourceList,
  apiVersions,
  openApiIndex,
  rootPaths,
  VERSION,
} from './discovery.ts';
import { fullApi } from './full-api/entry-points.ts';
import { negotiate } from './negotiation.ts';
import type { OtherPath } from './request-info.ts';

/** Answers what is not about a resource: discovery, health, version. */
export function answerOtherPath(
  request: ApiRequest,
  { path, underVersion }: OtherPath,
  served: readonly Kind[],
): { code: number; body: unknown } {
  const document = documentAt(path.replace(/\/$/, ''), request, served);
  if (document !== undefined && request.method === 'GET') return { code: 200, body: document };
  if (document !== undefined || underVersion) {
    const status = document === undefined ? unknownResource() : methodNotAllowed();
    return { code: status.code as number, body: status };
  }
  return { code: 404, body: '404 page not found\n' };
}

function documentAt(path: string, { accept }: ApiRequest, served: readonly Kind[]): unknown {
  const aggregated = negotiate(accept) === 'discovery';
  switch (path) {
    case '':
      return rootPaths(served);
    case '/api':
      return aggregated ? aggregatedDiscovery('/api', served) : apiVersions();
    case '/apis':
      return aggregated ? aggregatedDiscovery('/apis', served) : apiGroupList(served);
    case '/version':
      return VERSION;
    case '/openapi/v3':
      return openApiIndex(served);
  }
  if (path.startsWith('/openapi/')) return fullApi.openApiDocument?.(path, served);
  const [, root, first, second, ...rest] = path.split('/');
  if (rest.length > 0) return undefined;
  if (root === 'api' && second === undefined) return apiResourceList(first ?? '', served);
  if (root !== 'apis' || first === undefined) return undefined;
  return second === undefined ? apiGroup(first, served) : apiResourceList(`${first}/${second}`, served);
}
