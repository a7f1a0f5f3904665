import type { Pod, Service } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { type ApiRequest, PROTOBUF } from '../../../api/client/messages.ts';
import { kinds } from '../../../api/kinds/index.ts';
import { withDelayedChanges } from '../../../api/shortcuts/delayed-endpoints.ts';
import { withSkippedRenewal } from '../../../api/shortcuts/skipped-renewals.ts';
import { storageKey } from '../../../api/storage-keys.ts';
import type { Env } from '../../../kernel/types.ts';
import type { ApiServerState } from '../state.ts';

/** An object with the writes that a shortcut has skipped or delayed. Controllers get Endpoints as they are stored. */
export function asCurrent(
  { objects }: ApiServerState,
  env: Env,
  { accept }: ApiRequest,
  object: KubernetesObject,
): KubernetesObject {
  if (object.kind !== 'Endpoints' || accept === PROTOBUF) return withSkippedRenewal(object, env);
  return withDelayedChanges(object, env, (namespace, name) => ({
    service: objects.get(storageKey(kinds.services, namespace, name)) as Service | undefined,
    pods: objects.by('collection', `${kinds.pods.storage}${namespace}/`) as Pod[],
  }));
}
