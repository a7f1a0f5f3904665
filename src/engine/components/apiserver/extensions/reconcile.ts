import type { APIService, ClusterRole, CustomResourceDefinition } from '../../../../model/api/generated/types.ts';
import { isBeingDeleted, type KubernetesObject } from '../../../../model/api/object.ts';
import { storageOf } from '../../../api/kinds/custom/resources.ts';
import { deepEqual } from '../../../api/share.ts';
import { part } from '../../../kernel/parts.ts';
import { type Effect, type Env, timer } from '../../../kernel/types.ts';
import { markedAsDeleting } from '../delete.ts';
import { askEtcd } from '../etcd-requests.ts';
import { asStored, unchanged } from '../server.ts';
import type { ApiServerState } from '../state.ts';
import { keysUnder, loadSeldom } from '../watch-cache.ts';
import { withAvailability } from './availability.ts';
import { CLEANUP, withNamesJudged } from './definitions.ts';
import { withAggregatedRules } from './roles.ts';
import { DEFINITIONS, definitionsOf } from './served.ts';
import { API_SERVICES, EXTENSIONS, POLICIES, ROLES } from './wake.ts';

/** A write that is lost causes no change that would bring the next round. */
const AGAIN_MS = 5000;

/** An object as it should be stored; without one, the key should go. */
interface Wanted {
  readonly key: string;
  readonly object?: KubernetesObject;
}

/** The controllers inside the API server: they establish and empty definitions, say which APIServices are available, check the types of policies, and aggregate roles. */
export function reconcileExtensions(state: ApiServerState, { wallNow }: Env): Effect[] {
  const again = timer(EXTENSIONS, AGAIN_MS, { periodic: true });
  if (state.etcdLost) return [again];
  const all = definitionsOf(state);
  const ending = all.filter(
    (one) => isBeingDeleted(one) && one.metadata.finalizers?.includes(CLEANUP) && !isBuiltIn(one),
  );
  const unread = ending.map(storageOf).filter((prefix) => !state.caches.has(prefix));
  if (unread.length > 0) return unread.flatMap((prefix) => loadSeldom(state, prefix));
  const roles = state.objects.by('collection', ROLES) as ClusterRole[];
  const wanted: Wanted[] = [
    ...all.flatMap((one) =>
      isBeingDeleted(one)
        ? emptying(state, one, wallNow)
        : { key: DEFINITIONS + one.metadata.name, object: withNamesJudged(one, all, wallNow) },
    ),
    ...(state.objects.by('collection', API_SERVICES) as APIService[]).map((one) => ({
      key: API_SERVICES + one.metadata.name,
      object: withAvailability(state, one, wallNow),
    })),
    ...(state.objects.keysBy('collection', POLICIES).size > 0 ? part('full-api').checkedPolicies(state) : []).map(
      (object) => ({ key: POLICIES + object.metadata.name, object }),
    ),
    ...roles.map((one) => ({ key: ROLES + one.metadata.name, object: withAggregatedRules(one, roles) })),
  ];
  // One at a time: each write brings the next round, and no two definitions get the same name.
  const next = wanted.find(({ key, object }) => !deepEqual(object, state.objects.get(key)));
  if (next === undefined) return [];
  const { key, object } = next;
  const success = [object ? { op: 'put', key, value: asStored(object) } : { op: 'delete', key }];
  const txn = { type: 'txn', compare: [unchanged(key, state.objects.get(key))], success, failure: [] };
  return [...askEtcd(state, { wait: 'extension' }, txn, false), again];
}

/** Its objects would be the server's own. */
const isBuiltIn = (definition: CustomResourceDefinition): boolean =>
  [DEFINITIONS, API_SERVICES].includes(storageOf(definition));

/** Its objects go first, each as its finalizers allow. Source: apiextensions-apiserver/pkg/controller/finalizer/crd_finalizer.go */
function emptying(state: ApiServerState, definition: CustomResourceDefinition, now: number): Wanted[] {
  const { metadata } = definition;
  if (!metadata.finalizers?.includes(CLEANUP)) return [];
  const keys = isBuiltIn(definition) ? [] : keysUnder(state, storageOf(definition));
  if (keys.length > 0)
    return keys.map((key) => {
      const live = state.objects.get(key) as KubernetesObject;
      return live.metadata.finalizers?.length
        ? { key, object: { ...live, metadata: markedAsDeleting(live.metadata, now) } }
        : { key };
    });
  const key = DEFINITIONS + metadata.name;
  const finalizers = metadata.finalizers.filter((name) => name !== CLEANUP);
  return [finalizers.length > 0 ? { key, object: { ...definition, metadata: { ...metadata, finalizers } } } : { key }];
}
