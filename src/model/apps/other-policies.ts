import { valueAt } from '../api/unvalidated.ts';
import type { ObjectStore } from '../objects/object-store.ts';

const OTHER_POLICY = /NetworkPolicy$|^AuthorizationPolicy$|^ServerAuthorization$|^ServiceIntentions$/;

/** The kinds of the policies of network plugins and service meshes that a cluster holds. The model evaluates none of them. */
export const otherPoliciesIn = (store: ObjectStore): string[] =>
  [
    ...new Set(store.list('CustomResourceDefinition').map((one) => String(valueAt(one, 'spec', 'names', 'kind')))),
  ].filter((kind) => OTHER_POLICY.test(kind) && store.list(kind).length > 0);
