/**
 * The kubelet replaces `$(NAME)` in a variable only with what stands above it, comes from `envFrom`, or describes a
 * Service. Anything else stays as it is written.
 * Source: pkg/kubelet/kubelet_pods.go, makeEnvironmentVariables
 */

import type { ConfigMap, Container } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import { containersOf } from '../api/pod-template.ts';
import { isAssumed } from '../objects/assumed.ts';
import { keyIn } from '../objects/keys.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import { podTemplateOf } from '../objects/references.ts';
import type { Unconfirmed } from './evidence.ts';

/** `$$` is an escaped dollar sign, which begins no reference. */
const REFERENCE = /\$\$|\$\(([^)]*)\)/g;
const OF_SERVICE = /^(\w+?)_(?:SERVICE_HOST|SERVICE_PORT(?:_\w+)?|PORT(?:_\d+_\w+)?)$/;

/** The variables that use others which are defined only further down. */
export function lateVariablesOf(store: ObjectStore, workload: KubernetesObject): Unconfirmed[] {
  const { name: own, namespace = 'default' } = workload.metadata;
  const template = podTemplateOf(workload);
  const isOfService = (variable: string): boolean => {
    const service = OF_SERVICE.exec(variable)?.[1]?.toLowerCase().replaceAll('_', '-');
    if (service === undefined) return false;
    if (service === 'kubernetes') return true;
    return template?.spec?.enableServiceLinks !== false && store.get('Service', namespace, service) !== undefined;
  };
  return (template ? containersOf(template) : []).flatMap((container) => {
    const { env = [] } = container;
    return env.flatMap(({ name, value = '' }, index): Unconfirmed | [] => {
      const late = [...value.matchAll(REFERENCE)]
        .flatMap(([, used]) => used ?? [])
        .filter((used) => env.findIndex((one) => one.name === used) > index)
        .filter((used) => !isOfService(used) && !mayComeFromEnvFrom(store, namespace, container, used));
      if (late.length === 0) return [];
      const what = [...new Set(late)].map((used) => `$(${used})`).join(', ');
      const found = { say: 'literal', object: keyIn(workload), field: name, what } as const;
      return { question: 'literal', name: `literal/${own}:${name}`, found };
    });
  });
}

/** A ConfigMap or a Secret whose content is not known may have any key. */
function mayComeFromEnvFrom(
  store: ObjectStore,
  namespace: string,
  { envFrom = [] }: Container,
  variable: string,
): boolean {
  return envFrom.some(({ configMapRef, secretRef, prefix = '' }) => {
    if (!variable.startsWith(prefix)) return false;
    const holder = store.get(secretRef ? 'Secret' : 'ConfigMap', namespace, (secretRef ?? configMapRef)?.name ?? '');
    if (holder === undefined || isAssumed(holder)) return true;
    return Object.hasOwn((holder as ConfigMap).data ?? {}, variable.slice(prefix.length));
  });
}
