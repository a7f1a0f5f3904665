/** The labels and taints with which a kubelet may register. Source: cmd/kubelet/app/options/options.go, pkg/util/taints */
import { checkLabelValue, checkQualifiedName } from '../../../../model/api/names.ts';
import { StartError } from '../../../os/node/flags.ts';

export interface GivenTaint {
  readonly key?: string;
  readonly value?: string;
  readonly effect?: string;
}

const EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];

export const isValidTaint = ({ key = '', value = '', effect = '' }: GivenTaint): boolean =>
  checkQualifiedName(key).length === 0 && checkLabelValue(value).length === 0 && ['', ...EFFECTS].includes(effect);

/** Reads `key=value:Effect`, and throws a `StartError`. */
export function parseTaint(text: string): GivenTaint {
  const [, key, value, effect] = /^([^=:]*)(?:=([^=:]*))?:([^:]*)$/.exec(text) ?? [];
  if (key === undefined || effect === undefined) throw new StartError(`invalid taint spec: ${text}`);
  if (!EFFECTS.includes(effect)) throw new StartError(`invalid taint effect: ${effect}, unsupported taint effect`);
  const complaints = [...checkLabelValue(value ?? ''), ...checkQualifiedName(key)];
  if (complaints.length > 0) throw new StartError(`invalid taint spec: ${text}, ${complaints.join('; ')}`);
  return { key, effect, ...(value && { value }) };
}

const OWN_LABELS = [
  'beta.kubernetes.io/arch',
  'beta.kubernetes.io/instance-type',
  'beta.kubernetes.io/os',
  'failure-domain.beta.kubernetes.io/region',
  'failure-domain.beta.kubernetes.io/zone',
  'kubernetes.io/arch',
  'kubernetes.io/hostname',
  'kubernetes.io/os',
  'node.kubernetes.io/instance-type',
  'topology.kubernetes.io/region',
  'topology.kubernetes.io/zone',
];

const isReserved = (key: string): boolean =>
  /^([^/]*\.)?(kubernetes|k8s)\.io\//.test(key) &&
  !/^([^/]*\.)?(kubelet|node)\.kubernetes\.io\//.test(key) &&
  !OWN_LABELS.includes(key);

/** Throws a `StartError` for `--node-labels` that a kubelet may not give itself, such as a role. */
export function checkNodeLabels(labels: Readonly<Record<string, string>>): void {
  const reserved = Object.keys(labels).filter(isReserved).sort();
  if (reserved.length > 0)
    throw new StartError(
      `unknown 'kubernetes.io' or 'k8s.io' labels specified with --node-labels: [${reserved.join(' ')}]\n--node-labels in the 'kubernetes.io' namespace must begin with an allowed prefix (kubelet.kubernetes.io, node.kubernetes.io) or be in the specifically allowed set (${OWN_LABELS.join(', ')})`,
    );
  const described = (text: string, complaints: readonly string[]): string[] =>
    complaints.length === 0 ? [] : [`'${text}' - ${complaints.join(', ')}`];
  const problems = Object.entries(labels).flatMap(([key, value]) => [
    ...described(key, checkQualifiedName(key)),
    ...described(value, checkLabelValue(value)),
  ]);
  if (problems.length > 0) throw new StartError(`invalid node labels: ${problems.join('; ')}`);
}
