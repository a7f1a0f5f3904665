/** The callers from outside an app that its NetworkPolicies name, such as an ingress controller. They need not exist. */
import type { LabelSelector, NetworkPolicyPeer, Pod } from '../api/generated/types.ts';
import { type Labels, selectorOf, selects } from '../api/selectors.ts';
import { policiesOf, rulesOf } from '../network/network-policies.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import type { Outsider } from '../pictures/reach.ts';

/** The fewest labels that a selector asks for. */
const labelsFor = (selector: LabelSelector | undefined): Labels =>
  Object.fromEntries(
    (selectorOf(selector) ?? []).flatMap(({ key, operator, values: [value = ''] }) =>
      operator === 'In' || operator === 'Exists' ? [[key, value]] : [],
    ),
  );

const nameOf = (labels: Labels): string =>
  Object.entries(labels)
    .map(([key, value]) => (value && /(name|app)$/.test(key) ? value : `${key.replace(/.*\//, '')}=${value}`))
    .join();

/** A name is a block of addresses, or `namespace/pods` with `*` for any. */
export function outsidersOf(store: ObjectStore, pods: readonly Pod[]): Outsider[] {
  const outsiderOf = ({ ipBlock, namespaceSelector, podSelector = {} }: NetworkPolicyPeer): Outsider | [] => {
    if (ipBlock) {
      const [address, bits] = ipBlock.cidr.split('/');
      return bits === '0' || address?.includes(':') ? [] : { key: ipBlock.cidr, name: ipBlock.cidr, address };
    }
    const isMeant = ({ metadata: { namespace = '', labels } }: Pod): boolean =>
      selects(podSelector, labels) &&
      selects(namespaceSelector, store.get('Namespace', '', namespace)?.metadata.labels);
    if (namespaceSelector === undefined || pods.some(isMeant)) return [];
    const pod = { namespaceLabels: labelsFor(namespaceSelector), labels: labelsFor(podSelector) };
    return {
      key: JSON.stringify(pod),
      name: `${nameOf(pod.namespaceLabels) || '*'}/${nameOf(pod.labels) || '*'}`,
      pod,
    };
  };
  const all = [...new Set(pods.flatMap((pod) => policiesOf(store, 'Ingress', pod)))]
    .flatMap((policy) => rulesOf(policy, 'Ingress'))
    .flatMap(({ peers }) => peers.flatMap(outsiderOf));
  return [...new Map(all.map((one) => [one.key, one])).values()];
}
