import type { KubernetesObject } from '../../../model/api/object.ts';
import { close, next, nextOrInterrupt, open, type Run, request, sleep } from '../laptop/program.ts';
import { collectionOf } from './discovery.ts';
import { refusalOf } from './failure.ts';
import type { Found } from './found.ts';
import type { Kubectl } from './kubectl.ts';

const RETRY_MS = 1_000;

type WatchedObject = Pick<Found, 'resource' | 'namespace' | 'name'>;

interface ObjectList extends KubernetesObject {
  readonly items: readonly KubernetesObject[];
}

/**
 * Looks at an object, and again whenever it changes, until there is an answer; undefined when time ran out. It is told
 * `undefined` when there is no such object (any more). With `interruption`, Ctrl-C throws that instead of ending the program.
 */
export function* follow<Result>(
  kubectl: Kubectl,
  { resource, namespace, name }: WatchedObject,
  look: (object: KubernetesObject | undefined) => Result | undefined,
  timeoutMs?: number,
  interruption?: Error,
): Run<Result | undefined> {
  const until = timeoutMs === undefined ? undefined : kubectl.invocation.now() + timeoutMs;
  const path = collectionOf(resource, namespace);
  const fieldSelector = `metadata.name=${name}`;
  const typed = (object: KubernetesObject, like: KubernetesObject): KubernetesObject =>
    object.kind === undefined ? { ...object, apiVersion: like.apiVersion, kind: resource.kind } : object;
  for (;;) {
    const list = yield* kubectl.get<ObjectList>(path, { fieldSelector });
    const [object] = list.items;
    const first = look(object && typed(object, list));
    if (first !== undefined) return first;
    const query = { fieldSelector, resourceVersion: list.metadata.resourceVersion ?? '', watch: 'true' };
    const stream = yield* open({ method: 'GET', path, query }, yield* kubectl.reach());
    for (let isOpen = true; isOpen; ) {
      const happening = yield* (interruption ? nextOrInterrupt : next)(until);
      if (happening.type === 'line') throw interruption;
      if (happening.type === 'time') {
        yield* close(stream);
        return undefined;
      }
      if (happening.type === 'end') {
        isOpen = false;
        if (happening.answer?.status === 0 && !(yield* awaitServer(kubectl, until))) return undefined;
      }
      if (happening.type !== 'events') continue;
      for (const event of happening.events) {
        if (event.type === 'ERROR') throw refusalOf(event.object as never);
        const result = look(event.type === 'DELETED' ? undefined : event.object);
        if (result === undefined) continue;
        yield* close(stream);
        return result;
      }
    }
  }
}

/** An informer outlasts a restart of the API server. Says whether the server has come back in time. */
function* awaitServer(kubectl: Kubectl, until = Number.POSITIVE_INFINITY): Run<boolean> {
  const { invocation } = kubectl;
  while (invocation.now() < until) {
    const { status } = yield* request({ method: 'GET', path: '/readyz' }, yield* kubectl.reach(), RETRY_MS);
    if (status !== 0 && status < 500) return true;
    yield* sleep(invocation, RETRY_MS);
  }
  return false;
}
