/** The weights by which an HTTPRoute divides requests. */
import type { KubernetesObject } from '../../model/api/object.ts';
import { isHttpRoute } from '../../model/network/gateways.ts';
import { keyOf } from '../../model/objects/keys.ts';
import { referencesOf } from '../../model/objects/references.ts';
import { objectsOf } from '../../model/protocol/cluster-state.ts';
import type { FigureContext } from './context.ts';
import { WORDS } from './text.ts';

type Backend = readonly [service: string, weight: number];

export const servicesOf = (route: KubernetesObject): string[] =>
  referencesOf(route).flatMap(({ kind, namespace, name }) => (kind === 'Service' ? keyOf(kind, namespace, name) : []));

/** Of each rule of an HTTPRoute or an Ingress, by the key of each Service. */
export function backendsOf(route: KubernetesObject): Backend[][] {
  if (!isHttpRoute(route)) return servicesOf(route).map((service) => [[service, 1]]);
  return (route.spec.rules ?? []).map(({ backendRefs = [] }) =>
    backendRefs.map(({ namespace = route.metadata.namespace, name, weight = 1 }) => [
      keyOf('Service', namespace, name),
      weight,
    ]),
  );
}

/** A route with several rules that divide has no single answer. */
export function weightsOf(route: KubernetesObject): Backend[] {
  const [rule = [], other] = backendsOf(route).filter(({ length }) => length > 1);
  return other ? [] : rule;
}

/** Such as "weight 90", if exactly one backend is meant. */
export function weightNote(
  { sheet: { state } }: FigureContext,
  isMeant: (service: string) => boolean,
): string | undefined {
  const [own, other] = objectsOf(state, state.keysOfKind('HTTPRoute'))
    .flatMap(weightsOf)
    .filter(([service]) => isMeant(service));
  return own && !other ? WORDS.weight(own[1]) : undefined;
}
