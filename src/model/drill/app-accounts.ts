/** The ServiceAccounts of an app in all of its namespaces, for the drill's report and for the table. */
import type { RoleBinding } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import { workloadsIn } from '../apps/app-map.ts';
import { pastJobsIn } from '../apps/past-jobs.ts';
import { accountKeyOf } from '../apps/privileges.ts';
import { risksOf } from '../apps/risks.ts';
import { isAssumed } from '../objects/assumed.ts';
import { isSystemNamespace, keyIn, keyOf, splitKey } from '../objects/keys.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import { createdAt, setupPeriodOf } from '../objects/setup-period.ts';
import { type Identity, POWERS, type Rights } from '../pictures/access.ts';
import type { Account } from './exposure.ts';

/** An app may grant roles to accounts that are in none of its namespaces, such as an admin in kube-system. */
function boundAccounts(store: ObjectStore): string[] {
  const setup = setupPeriodOf(store.get('Namespace', '', 'kube-system'));
  const bindings = [...store.list('ClusterRoleBinding'), ...store.list('RoleBinding')] as RoleBinding[];
  return bindings
    .filter((one) => createdAt(one) > setup.until && !isAssumed(one))
    .flatMap(({ metadata, subjects }) =>
      (subjects ?? []).flatMap(({ kind, name, namespace: home }) =>
        kind === 'ServiceAccount' ? keyOf(kind, home || metadata.namespace, name) : [],
      ),
    );
}

/** Jobs count too, because their accounts stay. */
export const ownWorkloadsIn = (store: ObjectStore): KubernetesObject[] =>
  workloadsIn(store).filter((one) => !isAssumed(one));

const rankOf = (account: Account): number =>
  Math.min(
    1000 - Math.sign(account.rules.length),
    ...risksOf(account).map(
      ({ power, namespace, isByName }) => Object.keys(POWERS).indexOf(power) + (isByName ? 200 : namespace ? 100 : 0),
    ),
  );

/**
 * The accounts that the workloads use or that have a role, the most powerful first. `more` are the keys of accounts to
 * list in any case. Undefined unless `rightsOf` has an answer for each.
 */
export function accountsOf(
  store: ObjectStore,
  present: readonly KubernetesObject[],
  rightsOf: (who: Identity) => Rights | null | undefined,
  more: readonly string[] = [],
): Account[] | undefined {
  // A Job that is gone needs its account again at the next upgrade. One that Helm has deleted too has no rights to show.
  const accountsLeft = store.list('ServiceAccount').map(keyIn);
  const workloads = [...present, ...pastJobsIn(store).filter((one) => accountsLeft.includes(accountKeyOf(one)))];
  const namespaces = new Set(workloads.map(({ metadata }) => metadata.namespace ?? ''));
  const beside = [...namespaces].flatMap((one) => (isSystemNamespace(one) ? [] : store.list('ServiceAccount', one)));
  const used = workloads.map(accountKeyOf);
  const keys = new Set([...used, ...beside.map(keyIn), ...boundAccounts(store), ...more]);
  const accounts = [...keys].flatMap((account) => {
    const rights = rightsOf({ ...splitKey(account), kind: 'ServiceAccount' });
    return rights ? { account, workloads: workloads.filter((_, i) => used[i] === account).map(keyIn), ...rights } : [];
  });
  if (accounts.length < keys.size) return undefined;
  return accounts
    .filter((one) => one.workloads.length + one.rules.length > 0 || more.includes(one.account))
    .sort((a, b) => rankOf(a) - rankOf(b));
}
