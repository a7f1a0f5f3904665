import type { Node, Taint } from '../../../model/api/generated/types.ts';
import { checkLabelValue, checkQualifiedName } from '../../../model/api/names.ts';
import { checkLegacyCIDR, isCIDR, isIPv4, networkWarnings } from '../ip.ts';
import { parseJson } from '../json.ts';
import { complain, duplicate, type Errors, forbidden, invalid, oneOf, required } from '../validation/field.ts';
import { validateAmount } from '../validation/resources.ts';
import { internalForm } from './internal-form.ts';

const EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];
const AVOID_PODS = 'scheduler.alpha.kubernetes.io/preferAvoidPods';

/** Source: pkg/apis/core/validation/validation.go (ValidateNode) */
export function validateNode(errors: Errors, node: Node): void {
  validateAvoidedPods(errors, node.metadata.annotations?.[AVOID_PODS]);
  validateTaints(errors, node.spec.taints);
  validateAmounts(errors, node);
  const swap = node.status?.nodeInfo?.swap?.capacity;
  if (swap !== undefined && swap <= 0)
    invalid(errors, 'metadata.nodeSwapStatus.capacity', swap, 'must be greater than zero');
  const ranges = node.spec.podCIDRs ?? [];
  for (const [index, range] of ranges.entries())
    complain(errors, `spec.podCIDRs[${index}]`, range, checkLegacyCIDR(range, errors.version));
  const families = ranges.filter(isCIDR).map((range) => isIPv4(range.slice(0, range.indexOf('/'))));
  if (new Set(families).size < families.length)
    invalid(errors, 'spec.podCIDRs', ranges, 'may specify no more than one CIDR for each IP family');
}

/** Source: the same file (ValidateNodeUpdate); a write of the status is looked at by this alone */
export function validateNodeUpdate(errors: Errors, node: Node, old: Node): void {
  if (node.status?.capacity !== old.status?.capacity || node.status?.allocatable !== old.status?.allocatable)
    validateAmounts(errors, node);
  if (node.status?.addresses !== old.status?.addresses) validateAddresses(errors, node);
  if (node.spec === old.spec) return;
  const before = old.spec.podCIDRs ?? [];
  const now = node.spec.podCIDRs ?? [];
  const changed = before.length === now.length ? before.filter((range, i) => range !== now[i]).length : 1;
  for (let i = 0; i < (before.length > 0 ? changed : 0); i++)
    forbidden(errors, 'spec.podCIDRs', 'node updates may not change podCIDR except from "" to valid');
  if (old.spec.providerID !== undefined && node.spec.providerID !== old.spec.providerID)
    forbidden(errors, 'spec.providerID', 'node updates may not change providerID except from "" to valid');
  validateTaints(errors, node.spec.taints);
  if (node.spec.externalID !== old.spec.externalID) forbidden(errors, 'spec.externalID', 'may not be updated');
}

function validateAmounts(errors: Errors, node: Node): void {
  for (const list of ['capacity', 'allocatable'] as const) {
    const amounts = node.status?.[list];
    for (const name in amounts) validateAmount(errors, `status.${list}.${name}`, name, amounts[name] as string);
  }
}

function validateAddresses(errors: Errors, { status }: Node): void {
  const seen = new Set<string>();
  for (const [index, address] of (status?.addresses ?? []).entries()) {
    const identity = `${address.type}/${address.address}`;
    if (seen.has(identity)) duplicate(errors, `status.addresses[${index}]`, internalForm('NodeAddress', address));
    seen.add(identity);
  }
}

/** Source: the same file (validateNodeTaints), which places them in the metadata */
function validateTaints(errors: Errors, taints: readonly Taint[] = []): void {
  const seen = new Set<string>();
  for (const [index, taint] of taints.entries()) {
    const at = `metadata.taints[${index}]`;
    complain(errors, `${at}.key`, taint.key, checkQualifiedName(taint.key));
    const faults = checkLabelValue(taint.value ?? '');
    if (faults.length > 0) invalid(errors, `${at}.value`, taint.value, faults.join(';'));
    oneOf(errors, `${at}.effect`, taint.effect, EFFECTS);
    const identity = `${taint.key}:${taint.effect}`;
    if (seen.has(identity)) {
      const detail = 'taints must be unique by key and effect pair';
      errors.push({ type: 'Duplicate', field: at, value: internalForm('Taint', taint), detail });
    }
    seen.add(identity);
  }
}

/** An old annotation that kept pods of some controllers away. Source: the same file (ValidateAvoidPodsInNodeAnnotations) */
function validateAvoidedPods(errors: Errors, text = ''): void {
  if (text === '') return;
  const result = parseJson(text);
  if ('error' in result) {
    invalid(errors, 'metadata.annotations.AvoidPods', AVOID_PODS, result.error);
    return;
  }
  const { preferAvoidPods = [] } = (result.value ?? {}) as AvoidedPods;
  for (const [index, { podSignature }] of preferAvoidPods.entries()) {
    const at = `metadata.annotations.${AVOID_PODS}[${index}].PodSignature`;
    const controller = podSignature?.podController;
    if (controller === undefined) required(errors, at);
    else if (controller.controller !== true)
      invalid(errors, `${at}.PodController.Controller`, false, 'must point to a controller');
  }
}

interface AvoidedPods {
  readonly preferAvoidPods?: readonly {
    readonly podSignature?: { readonly podController?: { readonly controller?: boolean } };
  }[];
}

/** Source: pkg/registry/core/node/strategy.go (nodeWarnings) */
export function nodeWarnings({ spec }: Node): string[] {
  return [
    ...(spec.configSource === undefined ? [] : ['spec.configSource: the feature is removed']),
    ...(spec.externalID ? ['spec.externalID: this field is deprecated, and is unused by Kubernetes'] : []),
    ...(spec.podCIDRs ?? []).flatMap((range, index) => networkWarnings(`spec.podCIDRs[${index}]`, range)),
  ];
}
