import type { ClusterRole, PolicyRule, Role } from '../../../model/api/generated/types.ts';
import { checkPathSegment } from '../../../model/api/names.ts';
import { type Errors, invalid, required } from '../validation/field.ts';
import { validateLabelSelector } from '../validation/labels.ts';
import { CREATED_AT } from './columns.ts';
import { kind } from './kind.ts';

const RBAC = 'rbac.authorization.k8s.io/v1';
const alike = {
  checkName: checkPathSegment,
  isCreatedByPut: true,
  isUncollected: true,
  checks: { create: validate },
  columns: CREATED_AT,
};

export const role = kind<Role>(RBAC, 'Role', alike);
export const clusterRole = kind<ClusterRole>(RBAC, 'ClusterRole', { ...alike, namespaced: false });

/** Source: pkg/apis/rbac/validation/validation.go (ValidateRole, ValidateClusterRole) */
function validate(errors: Errors, role: Role | ClusterRole): void {
  for (const [index, rule] of (role.rules ?? []).entries())
    validateRule(errors, `rules[${index}]`, rule, role.kind === 'Role');
  if (role.kind !== 'ClusterRole' || role.aggregationRule === undefined) return;
  const selectors = role.aggregationRule.clusterRoleSelectors ?? [];
  if (selectors.length === 0)
    required(
      errors,
      'aggregationRule.clusterRoleSelectors',
      'at least one clusterRoleSelector required if aggregationRule is non-nil',
    );
  for (const [index, selector] of selectors.entries()) {
    const at = `aggregationRule.clusterRoleSelectors[${index}]`;
    const before = errors.length;
    validateLabelSelector(errors, at, selector);
    if (errors.length > before) invalid(errors, at, null, 'invalid label selector.');
  }
}

function validateRule(errors: Errors, at: string, rule: PolicyRule, isNamespaced: boolean): void {
  if (rule.verbs.length === 0) required(errors, `${at}.verbs`, 'verbs must contain at least one value');
  const urls = rule.nonResourceURLs ?? [];
  if (urls.length > 0) {
    if (isNamespaced)
      invalid(errors, `${at}.nonResourceURLs`, urls, 'namespaced rules cannot apply to non-resource URLs');
    if ((rule.apiGroups ?? []).length > 0 || (rule.resources ?? []).length > 0 || (rule.resourceNames ?? []).length > 0)
      invalid(
        errors,
        `${at}.nonResourceURLs`,
        urls,
        'rules cannot apply to both regular resources and non-resource URLs',
      );
    return;
  }
  if ((rule.apiGroups ?? []).length === 0)
    required(errors, `${at}.apiGroups`, 'resource rules must supply at least one api group');
  if ((rule.resources ?? []).length === 0)
    required(errors, `${at}.resources`, 'resource rules must supply at least one resource');
}
