import type { CustomResourceDefinition } from '../../../../model/api/generated/types.ts';
import { storageOf } from '../../../api/kinds/custom/resources.ts';
import { kinds } from '../../../api/kinds/index.ts';
import { type Effect, timer } from '../../../kernel/types.ts';
import type { ApiServerState, Change } from '../state.ts';
import { endWatches, resourceOfPrefix } from '../watch.ts';
import { takesPartInAggregation } from './roles.ts';
import { DEFINITIONS } from './served.ts';

export const EXTENSIONS = 'extensions';
export const API_SERVICES = kinds.apiservices.storage;
export const ROLES = kinds.clusterroles.storage;
export const POLICIES = kinds.validatingadmissionpolicies.storage;
const OF_API_SERVICES = [API_SERVICES, kinds.services.storage, kinds.endpointslices.storage];

/** After a change, or a fresh list, of what the server's own controllers look at: has them run, and ends watches of a kind that is no more. */
export function wakeExtensions(state: ApiServerState, prefix: string, change?: Change): Effect[] {
  if (prefix === DEFINITIONS) {
    const isRedefined =
      change?.old && (change.deleted || change.old.metadata.generation !== change.object.metadata.generation);
    const ended = isRedefined ? endWatches(state, storageOf(change.object as CustomResourceDefinition)) : [];
    return [...ended, timer(EXTENSIONS, 0)];
  }
  if (prefix === POLICIES) return [timer(EXTENSIONS, 0)];
  if (prefix === ROLES)
    return [change?.old, change?.object].some((role) => takesPartInAggregation(role, change?.old !== undefined))
      ? [timer(EXTENSIONS, 0)]
      : [];
  const matters = OF_API_SERVICES.includes(prefix)
    ? state.objects.keysBy('collection', API_SERVICES).size > 0
    : (!change || change.deleted || change.object.metadata.deletionTimestamp !== undefined) &&
      resourceOfPrefix(prefix) === undefined;
  return matters ? [timer(EXTENSIONS, 0)] : [];
}
