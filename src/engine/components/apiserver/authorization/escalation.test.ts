import { expect, test } from 'vitest';
import { clusterWith } from '../../../testing/workloads.ts';

const RBAC = 'rbac.authorization.k8s.io';
const NOT_HELD = 'is attempting to grant RBAC permissions not currently held:';
const rule = (verbs: string, group: string, resources: string, more: object = {}): object => ({
  verbs: verbs.split(','),
  apiGroups: [group],
  resources: resources.split(','),
  ...more,
});
const role = (name: string, rules: object[], more: object = {}): object => ({
  apiVersion: `${RBAC}/v1`,
  kind: 'ClusterRole',
  metadata: { name },
  rules,
  ...more,
});
const EDITS_RBAC = rule('get,create,update,patch', RBAC, 'roles,clusterroles,rolebindings,clusterrolebindings');

/** Runs kubectl as somebody who may write roles and bindings, and has these rules besides. */
function userWith(...rules: object[]): (command: string, input?: object) => string {
  const cluster = clusterWith(role('own', [EDITS_RBAC, ...rules]), role('vault', [rule('get', '', 'secrets')]));
  cluster.run('kubectl create clusterrolebinding own --clusterrole=own --user=ana');
  cluster.run('kubectl create clusterrolebinding vault --clusterrole=vault --user=bo');
  return (command, input) =>
    cluster.run(`${input ? `echo '${JSON.stringify(input)}' | ` : ''}kubectl --as=ana ${command}`).text;
}

test('the admin of a namespace can hand on view, edit and admin there, and not cluster-admin', () => {
  const cluster = clusterWith();
  cluster.run('kubectl create rolebinding a --clusterrole=admin --user=ana');
  const bind = (name: string): string =>
    cluster.run(`kubectl create rolebinding ${name} --as=ana --clusterrole=${name} --user=bo`).text;
  for (const name of ['view', 'edit', 'admin']) expect(bind(name)).toContain('created');
  expect(bind('cluster-admin')).toContain(
    `rolebindings.${RBAC} "cluster-admin" is forbidden: user "ana" (groups=["system:authenticated"]) ${NOT_HELD}\n{APIGroups:["*"], Resources:["*"], Verbs:["*"]}\n{NonResourceURLs:["*"], Verbs:["*"]}`,
  );
  expect(bind('absent')).toContain(`clusterroles.${RBAC} "absent" not found`);
});

test.each([
  [
    rule('get', '', 'pods'),
    rule('get,list,watch', '', 'pods'),
    '{APIGroups:[""], Resources:["pods"], Verbs:["list" "watch"]}',
  ],
  [rule('get', '', 'pods'), rule('get', '', 'pods/log'), 'Resources:["pods/log"]'],
  [rule('get', '', 'pods', { resourceNames: ['a'] }), rule('get', '', 'pods'), NOT_HELD],
  [
    rule('get', '', 'pods', { resourceNames: ['a'] }),
    rule('get', '', 'pods', { resourceNames: ['a', 'b'] }),
    'ResourceNames:["b"], Verbs',
  ],
  [rule('get', '', 'pods'), rule('get', '', 'pods', { resourceNames: ['a'] }), 'created'],
  [rule('*', '*', '*/scale'), rule('update', 'apps', 'deployments/scale'), 'created'],
  [{ verbs: ['get'], nonResourceURLs: ['/logs/*'] }, { verbs: ['get'], nonResourceURLs: ['/logs/a'] }, 'created'],
  [rule('escalate', RBAC, 'clusterroles'), rule('*', '*', '*'), 'created'],
  [rule('escalate', RBAC, 'roles'), rule('*', '*', '*'), NOT_HELD],
  [rule('bind', RBAC, 'clusterroles'), rule('*', '*', '*'), NOT_HELD],
])('who holds %j and grants %j sees %s', (held, granted, outcome) => {
  expect(userWith(held)('create -f -', role('new', [granted]))).toContain(outcome);
});

test.each(['replace -f -', 'apply -f -', 'apply --server-side --force-conflicts -f -'])(
  '%s cannot widen a role',
  (command) => {
    expect(userWith()(command, role('own', [rule('*', '*', '*')]))).toContain(NOT_HELD);
  },
);

test('nobody adds themselves to a binding, but a finalizer grants nothing', () => {
  const run = userWith();
  expect(run('set subject clusterrolebinding vault --user=ana')).toContain(NOT_HELD);
  expect(run('label clusterrole vault a=b')).toContain(NOT_HELD);
  expect(run(`patch clusterrole vault -p '{"metadata":{"finalizers":["a.test/b"]}}'`)).toContain('vault patched');
});

test('bind lifts the check for the roles that it names', () => {
  const run = userWith(rule('bind', RBAC, 'clusterroles', { resourceNames: ['vault'] }));
  expect(run('create rolebinding a --clusterrole=vault --user=ana')).toContain('created');
  expect(run('create clusterrolebinding a --clusterrole=view --user=ana')).toContain(NOT_HELD);
});

test('an aggregation rule takes all rights', () => {
  const gathering = role('all', [], { aggregationRule: { clusterRoleSelectors: [{}] } });
  expect(userWith()('create -f -', gathering)).toContain(
    'must have cluster-admin privileges to use the aggregationRule',
  );
});
