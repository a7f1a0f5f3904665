/** Whose permissions are shown, and in which namespace. */
import type { Pod, RoleBinding } from '../../../../model/api/generated/types.ts';
import { isSystemNamespace, keyOf, splitKey } from '../../../../model/objects/keys.ts';
import type { Identity } from '../../../../model/pictures/access.ts';
import { templateOf } from '../../../kit/apps.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { appOf, ownObjects, subjectOf } from '../../../kit/sheet/subjects.ts';
import { TEXT } from './text.ts';

export const isSystem = ({ name, namespace = '' }: Identity): boolean =>
  /^(system|kubeadm):/.test(name) || isSystemNamespace(namespace);

export const keyOfIdentity = ({ kind, namespace, name }: Identity): string => keyOf(kind, namespace, name);

const namedBy = ({ metadata, subjects }: RoleBinding): Identity[] =>
  (subjects ?? []).map(
    ({ kind, name, namespace }) =>
      ({ kind, name, ...(kind === 'ServiceAccount' && { namespace: namespace || metadata.namespace }) }) as Identity,
  );

const accountOf = (pod: Pick<Pod, 'spec'> | undefined, namespace: string | undefined): Identity | undefined =>
  pod && { kind: 'ServiceAccount', name: pod.spec.serviceAccountName || 'default', namespace };

/** A binding or a role leads to the first whom it names, and a pod or a workload to its ServiceAccount. */
export function identityOf(sheet: Sheet): Identity | undefined {
  const bindings = ['RoleBinding', 'ClusterRoleBinding'].flatMap((kind) => ownObjects<RoleBinding>(sheet, kind));
  const ofApps = sheet.apps.all.flatMap(({ isSystem, object }) =>
    isSystem ? [] : (accountOf(templateOf(object), object.metadata.namespace) ?? []),
  );
  const all = [...bindings.flatMap(namedBy).filter((one) => !isSystem(one)), ...ofApps];
  const from = (key: string): Identity | undefined => {
    const { kind, namespace, name } = splitKey(key);
    if (/^(user|group)$/i.test(kind)) return { kind: /^u/i.test(kind) ? 'User' : 'Group', name };
    if (kind === 'ServiceAccount') return { kind, name, namespace };
    if (kind === 'Namespace')
      return all.find((one) => one.namespace === name) ?? { kind: 'ServiceAccount', name: 'default', namespace: name };
    if (kind.endsWith('RoleBinding')) return [sheet.state.object<RoleBinding>(key) ?? []].flat().flatMap(namedBy)[0];
    const binds = ({ roleRef, metadata }: RoleBinding): boolean =>
      roleRef.kind === kind && roleRef.name === name && (namespace === '' || metadata.namespace === namespace);
    if (kind.endsWith('Role')) return bindings.filter(binds).flatMap(namedBy)[0];
    const { object } = appOf(sheet, key) ?? {};
    return object && accountOf(templateOf(object), namespace);
  };
  // The table of a namespace opens an account with the one choice `one KEY`.
  const chosen = sheet.choice('mode')?.split(' ')[1] ?? sheet.choice('who');
  return (chosen && from(chosen)) || subjectOf(sheet, { from, all: () => all, lack: TEXT.lack });
}

/** The user's namespaces, beginning with the one that the address or the identity suggests. */
export function namespacesFor(sheet: Sheet, who: Identity): string[] {
  const { state, subject = '' } = sheet;
  const { kind, namespace, name } = splitKey(subject);
  const first = (kind === 'Namespace' ? name : namespace) || who.namespace || 'default';
  return [
    ...new Set([
      // An account from the table opens in its own namespace.
      (sheet.choice('mode')?.startsWith('one ') && who.namespace) || first,
      first,
      ...state
        .keysOfKind('Namespace')
        .map((key) => splitKey(key).name)
        .filter((one) => !isSystemNamespace(one)),
    ]),
  ];
}
