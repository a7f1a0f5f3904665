// @module-tag slow

import { describe, expect, it } from 'vitest';
import { answerOf, detailsOf, drilled } from '../../testing/drills.ts';
import { warningsOf } from '../report/warnings.ts';
import { app, redis, SHOP } from './test-apps.ts';

describe('a drill of policies and permissions', () => {
  it('counts requests at an entrance whose policy expects an ingress controller, and says how', async () => {
    const policy = `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: web}, spec: {podSelector: {},
      ingress: [{from: [{namespaceSelector: {matchLabels: {name: traefik}}}]}]}}`;
    const report = await drilled(app('web', { isEntrance: true, replicas: 2 }) + policy, { kinds: ['api-server'] });
    const { worst } = report;
    expect(worst).toMatchObject({ lost: 0, entrances: [{ service: 'Service/default/web' }] });
    expect(warningsOf(report.survey, report.say)).toEqual([expect.stringContaining('The drill adds a NetworkPolicy')]);
  });

  it('does not claim to add a policy for an entrance that fails in spite of it', async () => {
    const policy = `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: all},
      spec: {podSelector: {}, policyTypes: [Ingress, Egress]}}`;
    const text = app('web', { isEntrance: true, calls: 'cart' }) + app('cart') + policy;
    const { survey } = await drilled(text, { kinds: [] });
    expect([survey.failing, survey.denied]).toEqual([['Service/default/web'], []]);
  });

  it('says who may reach the workloads, and which accounts may do much', async () => {
    const policy = (name: string, ingress: object[]) => ({
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { name },
      spec: { podSelector: { matchLabels: { app: name } }, ingress },
    });
    const binding = (kind: string, role: string) => ({
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind,
      metadata: { name: `app-${role}` },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: role },
      subjects: [{ kind: 'ServiceAccount', name: 'default', namespace: 'default' }],
    });
    const objects = [
      ...[policy('cart', []), policy('web', [{}]), policy('notebook', [])],
      { ...policy('cart-out', []), spec: { ...policy('cart', []).spec, policyTypes: ['Egress'], egress: [{}] } },
      ...Object.entries({ 'allow-dns': {}, 'web-out': { matchLabels: { app: 'web' } } }).map(([name, podSelector]) => ({
        ...policy(name, []),
        spec: { podSelector, policyTypes: ['Egress'], egress: [{ ports: [{ port: 53, protocol: 'UDP' }] }] },
      })),
      ...[binding('RoleBinding', 'cluster-admin'), binding('ClusterRoleBinding', 'view')],
    ];
    const text =
      SHOP + app('other', { pod: { hostNetwork: true } }) + objects.map((one) => JSON.stringify(one)).join('\n---\n');
    const markdown = detailsOf(await drilled(text, { kinds: [] }));
    expect(markdown).toContain(
      'The NetworkPolicies `web-out` and `cart` both lack a rule for the call from `web` to `cart`.',
    );
    expect(markdown).toMatch(/1\. Allow the calls of `web`/);
    expect(markdown).toContain('Any pod in the cluster can reach `other`, because');
    expect(markdown).toContain('`other` uses hostNetwork');
    expect(markdown).toContain('the policy `notebook` selects no pod yet');
    expect(markdown).toContain('The policies let `other` and `cart` connect to the internet');
    expect(markdown).toContain('The policies of `web` admit every pod on port 8080.');
    expect(markdown).toContain('Within the app, no other workload may connect to `cart`.');
    expect(markdown).toContain('`default` may do everything in the namespace `default`.');
    expect(markdown).toMatch(
      /in the whole cluster: read .* in the namespace `default`: do anything with every resource/,
    );
    expect(markdown).not.toMatch(/Risk: .*in the whole cluster/);
  });

  it('names an admin in another namespace, and a database with a NodePort', async () => {
    const admin = JSON.stringify({
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRoleBinding',
      metadata: { name: 'admin' },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' },
      subjects: [{ kind: 'ServiceAccount', name: 'admin', namespace: 'kube-system' }],
    });
    const report = await drilled(app('web') + redis('store', { service: { type: 'NodePort' } }) + admin, { kinds: [] });
    expect(answerOf(report, 'permissions')).toMatch(/^bad: The service account `kube-system.admin` has/);
    expect(answerOf(report, 'network')).toMatch(/^bad: `store` stores data, and is published/);
  });

  it('does not call a database published whose pod publishes only another container', async () => {
    const containers = [
      { name: 'web', image: 'ghcr.io/acme/web:1.0', ports: [{ containerPort: 8080 }] },
      { name: 'cache', image: 'redis:7' },
    ];
    const report = await drilled(app('web', { pod: { containers }, service: { type: 'NodePort' } }), { kinds: [] });
    expect(answerOf(report, 'network')).toMatch(/^warn: (?!.*is published)/);
  });

  it('gives no tick where every workload has a policy, but a database or an entrance has a problem', async () => {
    const policy = (name: string, spec: string): string =>
      `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: ${name}}, spec: {podSelector: {}, ${spec}}}\n---\n`;
    const text =
      app('web') +
      app('api') +
      redis('store', { service: { type: 'NodePort' } }) +
      policy('inside', 'ingress: [{from: [{podSelector: {}}]}]');
    expect(answerOf(await drilled(text, { kinds: [] }), 'network')).toMatch(
      /^warn: .*`store` stores data, and is published.*`inside` blocks requests from outside.*Every workload of the app may connect to `store`/,
    );
    const withoutDns = app('web') + policy('out', 'egress: [{ports: [{port: 443}]}]');
    expect(answerOf(await drilled(withoutDns, { kinds: [] }), 'network')).toMatch(
      /^bad: .*`out` allows no DNS lookups from `web`/,
    );
  });

  it('flags the ways to more power, but none that a RoleBinding cannot grant', async () => {
    const granted = (name: string, rules: object[]): string =>
      [
        { apiVersion: 'v1', kind: 'ServiceAccount' },
        { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'Role', rules },
        {
          apiVersion: 'rbac.authorization.k8s.io/v1',
          kind: 'RoleBinding',
          roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name },
          subjects: [{ kind: 'ServiceAccount', name }],
        },
      ]
        .map((one) => `${JSON.stringify({ ...one, metadata: { name } })}\n---\n`)
        .join('');
    const rule = (resources: string[], verbs: string[], more = {}) => ({ apiGroups: [''], resources, verbs, ...more });
    const text = [
      granted('proxy', [rule(['pods', 'pods/exec'], ['create', 'delete'])]),
      granted('binder', [rule(['roles'], ['bind'], { apiGroups: ['*'] }), rule(['*/token'], ['create'])]),
      granted('reader', [
        rule(['pods', 'nodes/proxy'], ['get']),
        rule(['secrets'], ['get'], { resourceNames: ['own'] }),
      ]),
      app('web', { pod: { serviceAccountName: 'proxy' } }),
    ].join('');
    const report = await drilled(text, { kinds: [] });
    expect(report.exposure.serviceAccounts.map(({ account, powers }) => [account.split('/')[2], powers])).toEqual([
      ['binder', ['roles', 'tokens'].map((power) => ({ power, namespace: 'default' }))],
      ['proxy', ['pods', 'exec', 'delete'].map((power) => ({ power, namespace: 'default' }))],
      ['reader', [{ power: 'secrets', namespace: 'default', isByName: true }]],
    ]);
    expect(answerOf(report, 'permissions')).toMatch(/^bad: The service accounts `binder` and `proxy` have dangerous/);
    expect(answerOf(report, 'permissions')).toMatch(
      /may bind roles and .*may create pods, exec into pods and delete pods in/,
    );
    expect(answerOf(report, 'network')).toMatch(/^warn: According to the manifests, everything may talk to everything/);
    expect(answerOf(report, 'data')).toMatch(/^unknown: The manifests do not show what `web` stores/);
  });
});
