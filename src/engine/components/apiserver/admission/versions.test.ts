import { expect, test } from 'vitest';
import type { ApiResponse } from '../../../api/client/messages.ts';
import { podToken } from '../../../os/cri/service-account.ts';
import { knownPlugins } from '../startup/admission.ts';
import { merge, message, PODS, pod, post } from '../test-calls.ts';
import { TestServer } from '../test-server.ts';

const VERSIONS = [undefined, 'v1.36.3', 'v1.37.0'];
const RBAC = '/apis/rbac.authorization.k8s.io/v1';
const WEBHOOKS = '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations';
const WHO_AM_I = { method: 'POST', path: '/apis/authentication.k8s.io/v1/selfsubjectreviews', body: {} } as const;

const onNode = (cpu: string): object =>
  pod('a', { nodeName: 'n', containers: [{ name: 'c', image: 'x:1', resources: { requests: { cpu } } }] });

const servers = VERSIONS.map((version) => {
  const server = new TestServer(version);
  post(server, '/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'default' } });
  post(server, '/api/v1/nodes', { metadata: { name: 'n' }, status: { capacity: { cpu: '2' } } });
  post(server, PODS, onNode('1'));
  return server;
});

const answers = (call: Parameters<TestServer['call']>[0]): ApiResponse[] => servers.map((server) => server.call(call));
const codes = (call: Parameters<TestServer['call']>[0]): number[] => answers(call).map(({ status }) => status);

function create(path: string, body: object): void {
  for (const server of servers) post(server, path, body);
}

test('PodResizeValidator: a resize beyond the node is refused', () => {
  const contentType = 'application/strategic-merge-patch+json';
  expect(codes({ method: 'PATCH', path: `${PODS}/a/resize`, contentType, body: onNode('3') })).toEqual([200, 403, 403]);
});

test.each(['PodResizeValidator', 'JobValidation'])(
  'WorkloadAdmissionPlugins: flags can name %s from 1.36 on',
  (name) => {
    expect(VERSIONS.map((version) => knownPlugins(version).includes(name))).toEqual([false, true, true]);
  },
);

test('ConstrainedImpersonation: a pod may impersonate its own node only', () => {
  const metadata = { name: 'agent' };
  const user = 'system:serviceaccount:default:default';
  const verbs = ['impersonate:associated-node', 'impersonate-on:associated-node:create'];
  create(`${RBAC}/clusterroles`, {
    metadata,
    rules: [{ verbs, apiGroups: ['authentication.k8s.io'], resources: ['*'] }],
  });
  create(`${RBAC}/clusterrolebindings`, {
    metadata,
    roleRef: { kind: 'ClusterRole', name: 'agent' },
    subjects: [{ kind: 'User', name: user }],
  });
  for (const origin of [{ from: 'containerd@n' }, { token: podToken({ namespace: 'default', name: 'a' }) }]) {
    const as = (node: string): number[] =>
      codes({ ...WHO_AM_I, ...origin, user, impersonate: { user: `system:node:${node}` } });
    expect(as('n')).toEqual([403, 201, 201]);
    expect(as('other')).toEqual([403, 403, 403]);
  }
});

test.each(['/statusz', '/flagz'])('ComponentStatusz: %s is for administrators and monitoring', (path) => {
  expect(codes({ method: 'GET', path })).toEqual([404, 200, 200]);
  expect(codes({ method: 'GET', path, user: 'jo\nsystem:monitoring' })).toEqual([403, 200, 200]);
  expect(codes({ method: 'GET', path, user: 'jo' })).toEqual([403, 403, 403]);
});

test('StaticAdmissionNameWarning, ManifestBasedAdmissionControlConfig: the names of manifest files are reserved', () => {
  const found = answers({ method: 'POST', path: WEBHOOKS, body: { metadata: { name: 'a.static.k8s.io' } } });
  expect(found.map(({ status, warnings = [] }) => `${status} ${warnings.length}`)).toEqual(['201 0', '201 1', '422 0']);
});

test('PodSecurityTcpSysctls: `latest` follows the server, and a pinned version does not', () => {
  const body = pod('b', { securityContext: { sysctls: [{ name: 'net.ipv4.tcp_notsent_lowat', value: '1' }] } });
  const under = (version: string): number[] => {
    const labels = {
      'pod-security.kubernetes.io/enforce': 'baseline',
      'pod-security.kubernetes.io/enforce-version': version,
    };
    answers(merge('/api/v1/namespaces/default', { metadata: { labels } }));
    return codes({ method: 'POST', path: PODS, body });
  };
  expect(under('v1.36')).toEqual([403, 403, 403]);
  expect(under('latest')).toEqual([403, 403, 201]);
});

test('ExcludeAdmissionWebhookVirtualResources: a broken webhook no longer blocks reviews', () => {
  const hook = {
    name: 'all.example.com',
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
    clientConfig: { service: { namespace: 'default', name: 'gone' } },
    rules: [{ operations: ['*'], apiGroups: ['authentication.k8s.io'], apiVersions: ['*'], resources: ['*'] }],
    matchConditions: [{ name: 'broken', expression: 'object.nothing' }],
  };
  create(WEBHOOKS, { metadata: { name: 'all' }, webhooks: [hook] });
  const blocked = expect.stringContaining('no such key: nothing');
  expect(answers(WHO_AM_I).map(message)).toEqual([blocked, blocked, undefined]);
});
