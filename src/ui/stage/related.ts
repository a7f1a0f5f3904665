import { useCallback, useSyncExternalStore } from 'react';
import type { EndpointSlice } from '../../model/api/generated/types.ts';
import { useSession } from '../session/context.ts';
import { keyOf, splitKey } from '../session/keys.ts';
import type { Mirror } from '../session/mirror.ts';
import { perSession } from '../session/per-session.ts';
import type { Session } from '../session/session.ts';
import { Topics } from '../session/topics.ts';
import type { Selection } from '../session/view.ts';

/** Pods that belong to what is selected: those behind a Service, those that a workload made. */
export function podsRelatedTo(selection: Selection | null, from: Mirror): ReadonlySet<string> {
  if (selection?.type !== 'object') return NONE;
  const { kind, namespace, name } = splitKey(selection.key);
  if (kind === 'Service') return endpointPods(from, from.slicesOfService(namespace, name));
  if (kind === 'EndpointSlice') return endpointPods(from, [selection.key]);
  const uid = kind === 'Pod' ? undefined : from.object(selection.key)?.metadata.uid;
  return uid === undefined ? NONE : podsOwnedBy(from, uid);
}

const NONE: ReadonlySet<string> = new Set();

function endpointPods(from: Mirror, slices: readonly string[]): ReadonlySet<string> {
  const pods = new Set<string>();
  for (const key of slices) {
    for (const { targetRef } of from.object<EndpointSlice>(key)?.endpoints ?? []) {
      if (targetRef?.kind === 'Pod') pods.add(keyOf('Pod', targetRef.namespace, targetRef.name ?? ''));
    }
  }
  return pods;
}

/** Also what is owned by what is owned: a Deployment has its pods through ReplicaSets. */
function podsOwnedBy(from: Mirror, uid: string): ReadonlySet<string> {
  const pods = new Set<string>();
  const uids = new Set([uid]);
  // A set may grow while it is walked.
  for (const owner of uids) {
    for (const key of from.ownedBy(owner)) {
      if (key.startsWith('Pod/')) pods.add(key);
      else uids.add(from.object(key)?.metadata.uid ?? '');
    }
  }
  return pods;
}

interface Relations {
  readonly topics: Topics;
  related: ReadonlySet<string>;
}

const relationsOf = perSession((): Relations => ({ topics: new Topics(), related: NONE }), subscribe);

function subscribe(session: Session): void {
  session.view.subscribe((state, before) => {
    if (state.selection !== before.selection) update(session);
  });
  for (const kind of ['Pod', 'ReplicaSet', 'EndpointSlice']) {
    session.mirror.subscribe(`kind:${kind}`, () => {
      if (session.view.getState().selection?.type === 'object') update(session);
    });
  }
  update(session);
}

function update(session: Session): void {
  const relations = relationsOf(session);
  const now = podsRelatedTo(session.view.getState().selection, session.mirror);
  for (const key of relations.related) if (!now.has(key)) relations.topics.changed(key);
  for (const key of now) if (!relations.related.has(key)) relations.topics.changed(key);
  relations.related = now;
  relations.topics.tell();
}

/** Whether a pod belongs to what is selected. */
export function useIsRelated(key: string): boolean {
  const session = useSession();
  const subscribe = useCallback(
    (listener: () => void) => relationsOf(session).topics.subscribe(key, listener),
    [session, key],
  );
  return useSyncExternalStore(subscribe, () => relationsOf(session).related.has(key));
}
