import type { RestRequest } from '../../../model/api/rest.ts';

const SESSION = /\/pods\/[^/]+\/(exec|attach)$/;
/** Reviews and forwarded ports are asked for with `POST`, but store nothing. */
const STORES_NOTHING = /^\/apis\/auth(entic|oriz)ation\.k8s\.io\/|\/pods\/[^/]+\/portforward$/;

/** Whether a request to the API server changes nothing. */
export const isRead = ({ method, path, query }: Pick<RestRequest, 'method' | 'path' | 'query'>): boolean =>
  !SESSION.test(path) && (method === 'GET' || query?.dryRun === 'All' || STORES_NOTHING.test(path));
