import type { ClusterRoleBinding, RoleBinding, Subject } from '../../../model/api/generated/types.ts';
import { checkPathSegment, checkSubdomain } from '../../../model/api/names.ts';
import { deepEqual, fill, mapShared, put } from '../share.ts';
import { complain, type Errors, invalid, required, unsupported } from '../validation/field.ts';
import { type Cell, created } from './columns.ts';
import { internalForm } from './internal-form.ts';
import { kind } from './kind.ts';

const GROUP = 'rbac.authorization.k8s.io';
type Binding = RoleBinding | ClusterRoleBinding;

const alike = {
  checkName: checkPathSegment,
  isCreatedByPut: true,
  isUncollected: true,
  defaults: fillIn,
  checks: {
    create: validate,
    /** A binding's role is fixed: changing it would silently change what people may do. */
    update(errors: Errors, binding: Binding, old: Binding): void {
      validate(errors, binding);
      if (!deepEqual(binding.roleRef, old.roleRef))
        invalid(errors, 'roleRef', internalForm('RoleRef', binding.roleRef), 'cannot change roleRef');
    },
  },
  columns: { names: 'Name,Role,Age,Users*,Groups*,ServiceAccounts*', cells },
};

export const roleBinding = kind<RoleBinding>(`${GROUP}/v1`, 'RoleBinding', alike);
export const clusterRoleBinding = kind<ClusterRoleBinding>(`${GROUP}/v1`, 'ClusterRoleBinding', {
  ...alike,
  namespaced: false,
});

/** Source: pkg/apis/rbac/v1/defaults.go */
function fillIn<Any extends Binding>(binding: Any): Any {
  const roleRef = binding.roleRef.apiGroup ? binding.roleRef : { ...binding.roleRef, apiGroup: GROUP };
  const withRole = put(binding, 'roleRef', roleRef as Any['roleRef']);
  if (withRole.subjects === undefined) return withRole;
  return put(withRole, 'subjects', mapShared(withRole.subjects, fillInSubject) as Any['subjects']);
}

function fillInSubject(subject: Subject): Subject {
  return subject.kind === 'User' || subject.kind === 'Group' ? fill(subject, { apiGroup: GROUP }) : subject;
}

/** Source: pkg/apis/rbac/validation/validation.go (ValidateRoleBinding, ValidateClusterRoleBinding) */
function validate(errors: Errors, binding: Binding): void {
  const { roleRef } = binding;
  const isNamespaced = binding.kind === 'RoleBinding';
  if (roleRef.apiGroup !== GROUP) unsupported(errors, 'roleRef.apiGroup', roleRef.apiGroup, [GROUP]);
  const kinds = isNamespaced ? ['Role', 'ClusterRole'] : ['ClusterRole'];
  if (!kinds.includes(roleRef.kind)) unsupported(errors, 'roleRef.kind', roleRef.kind, kinds);
  if (roleRef.name === '') required(errors, 'roleRef.name');
  for (const [index, subject] of (binding.subjects ?? []).entries()) {
    const at = `subjects[${index}]`;
    if (subject.name === '') required(errors, `${at}.name`);
    switch (subject.kind) {
      case 'ServiceAccount':
        if (subject.name !== '') complain(errors, `${at}.name`, subject.name, checkSubdomain(subject.name));
        if ((subject.apiGroup ?? '') !== '') unsupported(errors, `${at}.apiGroup`, subject.apiGroup, ['']);
        if (!isNamespaced && !subject.namespace) required(errors, `${at}.namespace`);
        break;
      case 'User':
      case 'Group':
        if (subject.apiGroup !== GROUP) unsupported(errors, `${at}.apiGroup`, subject.apiGroup ?? '', [GROUP]);
        break;
      default:
        unsupported(errors, `${at}.kind`, subject.kind, ['ServiceAccount', 'User', 'Group']);
    }
  }
}

function cells(binding: Binding, now: number): Cell[] {
  const { metadata, roleRef, subjects = [] } = binding;
  const named = (kind: string): string =>
    subjects
      .filter((subject) => subject.kind === kind)
      .map((subject) => (kind === 'ServiceAccount' ? `${subject.namespace ?? ''}/${subject.name}` : subject.name))
      .join(', ');
  const who = [named('User'), named('Group'), named('ServiceAccount')];
  return [metadata.name, `${roleRef.kind}/${roleRef.name}`, created(binding, now), ...who];
}
