/** Which priority level a request belongs to, and how many seats it takes. Source: apiserver/pkg/util/flowcontrol */

import type {
  FlowSchema,
  FlowSubject,
  PolicyRulesWithSubjects,
  PriorityLevelConfiguration,
} from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import type { ApiRequest } from '../../../api/client/messages.ts';
import { kinds } from '../../../api/kinds/index.ts';
import { impersonated, type User, userOf } from '../authentication.ts';
import { isHealthPath } from '../health.ts';
import { isResourceRequest, type OtherPath, type RequestInfo, requestInfo } from '../request-info.ts';
import type { ApiServerState } from '../state.ts';
import { bytesOf, STREAMED_BYTES } from './cost.ts';
import { DEFAULT_LEVELS, DEFAULT_SCHEMAS } from './defaults.ts';
import type { Classification } from './state.ts';

export interface Level {
  readonly name: string;
  /** Infinite for a level that is exempt. */
  readonly seats: number;
  /** How many requests may wait: of one flow, and in all. */
  readonly perFlow: number;
  readonly mostWaiting: number;
  /** The most seats that one request takes. */
  readonly widest: number;
}

/** The defaults of `--max-requests-inflight` and `--max-mutating-requests-inflight`. */
const USUAL = { readOnly: 400, mutating: 200, isFair: true };
const BYTES_PER_SEAT = 100_000;
const LONG_RUNNING = new Set(['attach', 'exec', 'log', 'portforward', 'proxy']);

const plain = (name: string, seats: number): Level => ({ name, seats, perFlow: 0, mostWaiting: 0, widest: 1 });

/** The stored objects, and those of the defaults that the server has yet to store or to put back. */
function withDefaults<T extends KubernetesObject>(state: ApiServerState, storage: string, defaults: readonly T[]): T[] {
  const stored = state.objects.by('collection', storage) as T[];
  return [...stored, ...defaults.filter(({ metadata }) => !state.objects.has(storage + metadata.name))];
}

/** Each level has its nominal seats, and lends and borrows none. Without priority and fairness there are two plain limits. */
export function levelsOf(state: ApiServerState): Level[] {
  const { readOnly, mutating, isFair } = { ...USUAL, ...state.config.inflight };
  if (!isFair)
    return [
      plain('read-only', readOnly || Infinity),
      plain('mutating', mutating || Infinity),
      plain('exempt', Infinity),
    ];
  const all = withDefaults(state, kinds.prioritylevelconfigurations.storage, DEFAULT_LEVELS);
  const sharesOf = ({ spec }: PriorityLevelConfiguration): number =>
    (spec.limited ?? spec.exempt)?.nominalConcurrencyShares ?? 0;
  const shares = all.reduce((sum, one) => sum + sharesOf(one), 0);
  return all.map((one) => {
    const { name } = one.metadata;
    if (one.spec.type === 'Exempt') return plain(name, Infinity);
    const seats = Math.ceil(((readOnly + mutating) * sharesOf(one)) / Math.max(1, shares));
    const { queues = 0, handSize = 1, queueLengthLimit = 0 } = one.spec.limited?.limitResponse?.queuing ?? {};
    const widest = Math.max(1, Math.min(Math.ceil(seats * 0.15), Math.floor(seats / handSize)));
    return { name, seats, perFlow: handSize * queueLengthLimit, mostWaiting: queues * queueLengthLimit, widest };
  });
}

/** Undefined for what takes no seat: a watch, a stream or a health check. */
export function classify(
  state: ApiServerState,
  request: ApiRequest,
  levels: readonly Level[],
): Classification | undefined {
  const info = requestInfo(state, request);
  if (isResourceRequest(info) ? info.verb === 'watch' || LONG_RUNNING.has(info.subresource) : isHealthPath(info.path))
    return undefined;
  const { impersonate } = request;
  const user = impersonate ? impersonated(impersonate.user, impersonate.groups) : userOf(request.user);
  if (state.config.inflight?.isFair === false) {
    const usual = request.method === 'GET' ? 'read-only' : 'mutating';
    const level = user.groups.includes('system:masters') ? 'exempt' : usual;
    return { level, flow: `${level}//${user.name}`, seats: 1 };
  }
  const schemas = withDefaults(state, kinds.flowschemas.storage, DEFAULT_SCHEMAS).sort(inOrder);
  for (const { metadata, spec } of schemas) {
    const level = levels.find(({ name }) => name === spec.priorityLevelConfiguration.name);
    if (level === undefined || !spec.rules?.some((rule) => matches(rule, user, info, request))) continue;
    const by = spec.distinguisherMethod?.type;
    const distinguisher = by === 'ByUser' ? user.name : by && isResourceRequest(info) ? info.namespace : '';
    const seats = Math.min(level.widest, seatsFor(state, info, request));
    return { level: level.name, flow: `${level.name}/${metadata.name}/${distinguisher}`, seats };
  }
  return undefined;
}

const inOrder = (a: FlowSchema, b: FlowSchema): number =>
  (a.spec.matchingPrecedence ?? 0) - (b.spec.matchingPrecedence ?? 0) || (a.metadata.name < b.metadata.name ? -1 : 1);

const has = (list: readonly string[] | undefined, value: string): boolean =>
  list !== undefined && (list.includes('*') || list.includes(value));

function matches(
  rule: PolicyRulesWithSubjects,
  user: User,
  info: RequestInfo | OtherPath,
  request: ApiRequest,
): boolean {
  if (!rule.subjects?.some((subject) => isSubject(subject, user))) return false;
  if (!isResourceRequest(info))
    return (rule.nonResourceRules ?? []).some(
      ({ verbs, nonResourceURLs }) =>
        has(verbs, request.method.toLowerCase()) &&
        nonResourceURLs?.some((url) => url === info.path || info.path.startsWith(url.replace(/\/?\*?$/, '/'))),
    );
  const { verb, resource, subresource, namespace } = info;
  return (rule.resourceRules ?? []).some(
    (one) =>
      has(one.verbs, verb) &&
      has(one.apiGroups, resource.group) &&
      has(one.resources, subresource ? `${resource.plural}/${subresource}` : resource.plural) &&
      (namespace === '' ? one.clusterScope : has(one.namespaces, namespace)),
  );
}

function isSubject({ user, group, serviceAccount: account }: FlowSubject, { name, groups }: User): boolean {
  if (user) return user.name === '*' || user.name === name;
  if (group) return group.name === '*' || groups.includes(group.name);
  const prefix = `system:serviceaccount:${account?.namespace}:`;
  return account?.name === '*' ? name.startsWith(prefix) : name === prefix + account?.name;
}

/** A list takes a seat for each 100 kB of its whole resource, up to what streaming holds. Source: request/list_work_estimator.go */
function seatsFor({ objects }: ApiServerState, info: RequestInfo | OtherPath, { query }: ApiRequest): number {
  if (!isResourceRequest(info) || info.verb !== 'list' || query?.fieldSelector?.includes('metadata.name=')) return 1;
  const all = objects.by(info.resource.namespaced ? 'resource' : 'collection', info.resource.storage);
  const bytes = bytesOf(all, Math.min(all.length, Number(query?.limit) || all.length));
  return Math.max(1, Math.ceil(Math.min(bytes, STREAMED_BYTES) / BYTES_PER_SEAT));
}
