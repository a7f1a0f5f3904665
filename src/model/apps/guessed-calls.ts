/** Calls that no address confirms, but for which a NetworkPolicy has a rule. */

import type { NetworkPolicy, Pod, Service } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import { selects } from '../api/selectors.ts';
import { portsOf } from '../api/service-pods.ts';
import { type PolicyRule, rulesOf } from '../network/network-policies.ts';
import { keyIn, splitKey } from '../objects/keys.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import { podTemplateOf } from '../objects/references.ts';
import { roleOf } from './app-roles.ts';
import { callId, HIDDEN_CALLS, hostIn, listedIn } from './calls.ts';
import type { Found, Guess, Known } from './known-calls.ts';

export function guessesIn(store: ObjectStore, known: Known): Guess[] {
  const { behind, calls } = known;
  const pairsOf = (from: string, service: string): string[] =>
    [service, ...(behind.get(service) ?? []).map(keyIn)].map((to) => callId(from, to));
  const joined = new Set(calls.flatMap(({ from, service }) => pairsOf(from, service)));
  return allowedIn(store, known).flatMap(({ caller, ...guess }) => {
    const from = keyIn(caller);
    const pairs = pairsOf(from, guess.service);
    const hidden = listedIn(caller, HIDDEN_CALLS).map((one) => hostIn(one).split('.')[0]);
    if (pairs.some((pair) => joined.has(pair))) return [];
    for (const pair of pairs) joined.add(pair);
    return hidden.includes(splitKey(guess.service).name) ? [] : { from, ...guess };
  });
}

function allowedIn(store: ObjectStore, { workloads, behind }: Known): Found[] {
  return (store.list('NetworkPolicy') as readonly NetworkPolicy[]).flatMap((policy) => {
    const { name, namespace } = policy.metadata;
    const named = ({ podSelector, namespaceSelector }: PolicyRule['peers'][number]): KubernetesObject[] => {
      if (Object.keys(podSelector ?? {}).length === 0) return [];
      const isInReach = (home = ''): boolean =>
        namespaceSelector
          ? selects(namespaceSelector, store.get('Namespace', '', home)?.metadata.labels)
          : home === namespace;
      const all = workloads.filter(
        (one) => selects(podSelector, podTemplateOf(one)?.metadata?.labels) && isInReach(one.metadata.namespace),
      );
      // A selector of several workloads does not say which of them calls or is called.
      return all.length > 1 ? [] : all;
    };
    const between = (callers: KubernetesObject[], callees: KubernetesObject[], rule: PolicyRule): Found[] =>
      callees.flatMap((callee) => {
        const service = serviceOf(store, behind, callee, rule);
        const others = callers.filter((one) => one !== callee && roleOf(one) !== 'telemetry');
        return service === undefined ? [] : others.map((caller) => ({ caller, service, policy: name }));
      });
    const own = named({ podSelector: policy.spec?.podSelector });
    return [
      ...rulesOf(policy, 'Ingress').flatMap((rule) => between(rule.peers.flatMap(named), own, rule)),
      ...rulesOf(policy, 'Egress').flatMap((rule) => between(own, rule.peers.flatMap(named), rule)),
    ];
  });
}

/** A Service of the workload that leads to a port of the rule. */
function serviceOf(
  store: ObjectStore,
  behind: Known['behind'],
  callee: KubernetesObject,
  { ports }: PolicyRule,
): string | undefined {
  const isAllowed = (key: string): boolean => {
    const { namespace, name } = splitKey(key);
    return portsOf(store.get('Service', namespace, name) as Service, podTemplateOf(callee) as Pod).some(
      ({ port = 0 }) =>
        ports.length === 0 ||
        ports.some((one) => typeof one.port !== 'number' || (port >= one.port && port <= (one.endPort ?? one.port))),
    );
  };
  return [...behind].find(([key, selected]) => selected.includes(callee) && isAllowed(key))?.[0];
}
