/**
 * What the stages did with each request, for the view of the control plane. A record only points at objects that the
 * handling made anyway. It is no part of the cluster's state, and lives as long as the log keeps the request's body.
 */
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { RequestRecord, RequestStage } from '../../../model/views/request-path.ts';
import type { ApiRequest } from '../../api/client/messages.ts';
import type { User } from './authentication.ts';
import type { RequestInfo } from './request-info.ts';

export interface Recording extends RequestRecord {
  /** Tells whether the roles and bindings are still those that allowed it. */
  readonly policyVersion: number;
}

const records = new WeakMap<ApiRequest, Recording>();

const unfinished = new WeakMap<RequestRecord, () => void>();

export function recordOf(request: ApiRequest): Recording | undefined {
  const record = records.get(request);
  if (record === undefined) return undefined;
  unfinished.get(record)?.();
  unfinished.delete(record);
  return record;
}

/** Leaves a part of a record until somebody reads it. */
export const completeLater = (record: RequestRecord, complete: () => void): void =>
  void unfinished.set(record, complete);

/** A request that is handled again, because another write was faster, gets a new record. */
export function beginRecord(request: ApiRequest, info: RequestInfo, policyVersion: number): Recording {
  const { verb, resource, subresource, namespace, name } = info;
  const asked = { verb, group: resource.group, resource: resource.plural, subresource, namespace, name };
  const record: Recording = { kind: resource.kind, asked, policyVersion, stages: ['request'], changes: [] };
  records.set(request, record);
  return record;
}

/** If the request is refused now, it is by this stage and plugin. */
export function enter(record: RequestRecord | undefined, stage: RequestStage, plugin?: string): void {
  if (record === undefined) return;
  if (record.stages.at(-1) !== stage) record.stages.push(stage);
  record.plugin = plugin;
}

export function noteUser(record: RequestRecord, asker: User, user: User): void {
  record.stages.push('authentication', 'authorization');
  record.user = user;
  if (user !== asker) record.impersonator = asker.name;
}

export function noteChange(
  record: RequestRecord | undefined,
  stage: RequestStage,
  before: KubernetesObject | undefined,
  after: KubernetesObject,
): void {
  if (before !== undefined && before !== after) record?.changes.push({ stage, by: record.plugin, before, after });
}
