import type { NodeSelectorTerm } from '../../../model/api/generated/types.ts';
import { checkLabelValue } from '../../../model/api/names.ts';

/** Node labels that have a successor. Source: pkg/api/node/util.go */
export const OLD_NODE_LABELS: Readonly<Record<string, string>> = {
  'beta.kubernetes.io/arch': 'deprecated since v1.14; use "kubernetes.io/arch" instead',
  'beta.kubernetes.io/os': 'deprecated since v1.14; use "kubernetes.io/os" instead',
  'failure-domain.beta.kubernetes.io/region': 'deprecated since v1.17; use "topology.kubernetes.io/region" instead',
  'failure-domain.beta.kubernetes.io/zone': 'deprecated since v1.17; use "topology.kubernetes.io/zone" instead',
  'beta.kubernetes.io/instance-type': 'deprecated since v1.17; use "node.kubernetes.io/instance-type" instead',
  'app.kubernetes.io/created-by': 'deprecated since v1.9',
  'scheduler.alpha.kubernetes.io/preferAvoidPods': 'deprecated since v1.22; use Taints and Tolerations instead',
  'node-role.kubernetes.io/master': 'use "node-role.kubernetes.io/control-plane" instead',
};

/** A sentence for each key that is an old word; `pathOf` says where the key stands. */
export function oldWords(
  known: Readonly<Record<string, string>>,
  keys: object | undefined,
  pathOf: (key: string) => string,
): string[] {
  return Object.keys(keys ?? {}).flatMap((key) => (known[key] === undefined ? [] : [`${pathOf(key)}: ${known[key]}`]));
}

/** Source: pkg/api/node/util.go (GetWarningsForNodeSelectorTerm) */
export function termWarnings(path: string, term: NodeSelectorTerm, looksAtValues: boolean): string[] {
  return (term.matchExpressions ?? []).flatMap(({ key, values = [] }, i) => {
    const at = `${path}.matchExpressions[${i}]`;
    const old = OLD_NODE_LABELS[key] === undefined ? [] : [`${at}.key: ${key} is ${OLD_NODE_LABELS[key]}`];
    const odd = values.flatMap((value, index) =>
      checkLabelValue(value).map((why) => `${at}.values[${index}]: ${value} is invalid, ${why}`),
    );
    return looksAtValues ? [...old, ...odd] : old;
  });
}
