import { expect, test } from 'vitest';
import { createCluster } from '../../../../index.ts';
import { applied, startServer } from '../test-webhooks.ts';

const cluster = createCluster({ version: '1.36', workers: 0 });
const HEAD = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name: 'p' } };
const run = (command: string): string => cluster.run(command).text.trim();
const rulesFor = (resource: string): object[] => [
  { operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: [resource] },
];

function enforce(resource: string, expression: string): void {
  const mutation = expression.startsWith('[')
    ? { patchType: 'JSONPatch', jsonPatch: { expression } }
    : { patchType: 'ApplyConfiguration', applyConfiguration: { expression } };
  const spec = {
    matchConstraints: { resourceRules: rulesFor(resource) },
    reinvocationPolicy: 'IfNeeded',
    mutations: [mutation],
  };
  expect(applied(cluster, { ...HEAD, kind: 'MutatingAdmissionPolicy', spec })).toMatch(/^(created|configured)$/);
  applied(cluster, { ...HEAD, kind: 'MutatingAdmissionPolicyBinding', spec: { policyName: 'p' } });
  cluster.advance(100);
}

test('every new pod of a Deployment gets the sidecar, and the old one stays as it is', () => {
  run('kubectl create deployment web --image=nginx; sleep 1');
  enforce(
    'pods',
    'Object{spec: Object.spec{initContainers: [Object.spec.initContainers{name: "cache", image: "redis", restartPolicy: "Always"}]}}',
  );
  run('kubectl scale deployment web --replicas=3; kubectl rollout status deployment web');
  expect(
    run('kubectl get pods')
      .match(/\d\/\d/g)
      ?.sort(),
  ).toEqual(['1/1', '2/2', '2/2']);
  expect(run('kubectl get mutatingadmissionpolicies')).toMatch(/^NAME +MUTATIONS +PARAMKIND +AGE\np +1 +<unset>/m);
});

test('a patch at which a real server panics is refused with an explanation', () => {
  enforce('pods', '[JSONPatch{op: "add", path: "/spec/tolerations", value: [Object.spec.tolerations{key: "a"}]}]');
  expect(run('kubectl run one --image=nginx')).toContain('Use maps, or add the items one by one.');
});

test('a policy runs again after a webhook has changed the object', () => {
  enforce('configmaps', 'Object{data: object.metadata.?labels.orValue({})}');
  const hook = {
    name: 'label.example.com',
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
    clientConfig: startServer(cluster, 'webhook')('/add-label'),
    rules: rulesFor('configmaps'),
  };
  applied(cluster, { ...HEAD, kind: 'MutatingWebhookConfiguration', webhooks: [hook] });
  expect(run('sleep 1; kubectl create configmap a -o jsonpath={.data}')).toContain('{"added-label":"yes"}');
});
