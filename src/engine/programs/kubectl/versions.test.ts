import { describe, expect, it } from 'vitest';
import { FEATURES, type Feature } from '../../../model/versions/features.ts';
import { type KubernetesVersion, RELEASES, VERSIONS } from '../../../model/versions/releases.ts';
import { typist } from '../../testing/typist.ts';

const { cluster, run } = typist({ version: '1.37' });

cluster.apply(`
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: things.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { plural: things, kind: Thing }
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            useTLS: { type: boolean, externalDocs: { url: 'https://example.com' } }
`);
run('k apply -f examples/application/web/web.yaml -f examples/pods/probe/tcp-liveness-readiness.yaml');
run('minikube addons enable metrics-server; k run solo --image=nginx; sleep 100');
cluster.apply({ apiVersion: 'example.com/v1', kind: 'Thing', metadata: { name: 'one' }, useTLS: true });

function install(version: KubernetesVersion): void {
  const url = `https://dl.k8s.io/release/${RELEASES[version].kubernetes}/bin/linux/amd64/kubectl`;
  run(`curl -sLO ${url}; sudo install kubectl /usr/local/bin/kubectl`);
}

const CASES: readonly (readonly [Feature, line: string, before: RegExp, after: RegExp])[] = [
  [
    'KubectlKustomize58',
    'k version',
    /v5.7.1\n.*\nWarning: .*client \(1.35\) and server \(1.37\)/,
    /v1.36.3\n.*v5.8.1\n.*v1.37.0$/,
  ],
  [
    'KubectlMergedDryRun',
    'k apply -f examples/application/web/web.yaml --dry-run=client',
    /nginx configured/,
    /nginx unchanged/,
  ],
  [
    'KubectlGeneralDebugProfile',
    'k debug solo --image=busybox; k get pod solo -o yaml | grep -c PTRACE',
    /legacy.*\n0$/s,
    /^Default.*\n1$/,
  ],
  ['KubectlEventsOfOneObject', 'k describe pod web | grep -c ^Events', /^2$/, /^0$/],
  ['KubectlDescribeMoreFields', 'k describe node kind-worker | grep -c Kube-Proxy', /^1$/, /^0$/],
  ['KubectlDescribeAcronyms', 'k describe thing one', /Use Tls/, /Use TLS/],
  [
    'KubectlShowSecrets',
    'k diff -f examples/pods/inject/secret.yaml --show-secrets',
    /unknown flag/,
    /username: bXktYXBw/,
  ],
  ['KubectlExplainShorthand', 'k explain -R pod.spec.os', /unknown shorthand/, /name\t<string>/],
  ['KubectlExplainExternalDocs', 'k explain thing.useTLS', /<empty>$/, /EXTERNAL DOCS:\n +URL/],
  ['KubectlDetachKeys', 'timeout 1 kubectl attach solo --detach-keys=ctrl-a', /unknown flag/, /has no effect/],
  ['KubectlLabelModified', 'k label pod solo run- longer=name --dry-run=client', / labeled/, / modified/],
  [
    'KubectlLogsRetry',
    'k run late-$N --image=busybox --restart=Never -- echo hi; sleep 0.2; k logs -f late-$N',
    /BadRequest/,
    /waiting to start.*\nhi$/,
  ],
  ['KubectlContainerNames', 'k exec solo -c x -- true', /for pod solo$/, /out of: solo/],
  [
    'KubectlLogsBeforeAttach',
    'k run early-$N -iq --image=busybox --restart=Never -- sh -c "echo a; sleep 9; echo b" </dev/null',
    /^b$/,
    /^a\nb$/,
  ],
  ['KubectlUndoWarning', 'k rollout undo sts/web', /^error: no last/, /^Warning: resource statefulsets\/web/],
  ['KubectlScaleShowsCount', 'k scale sts web --replicas=7 --dry-run=server -o jsonpath={.spec.replicas}', /^2/, /^7/],
  [
    'KubectlWaitForSeveral',
    'k wait pod solo --for=condition=No --for=condition=Ready --timeout=1s',
    /condition met/,
    /timed out/,
  ],
  [
    'KubectlDrainMessage',
    'k drain kind-worker --dry-run=client',
    /^cannot delete cannot/m,
    /^cannot delete Pods that declare/m,
  ],
  ['KubectlMoreSuggestions', 'k inspect', /"kubectl"$/, /\tdescribe/],
  [
    'KubectlKuberc',
    'k kuberc set --section aliases --name names --command get --option output=name && k names sts',
    /unknown command/,
    /\nstatefulset.apps\/web$/,
  ],
  ['KubectlExplainMaxDepth', 'k explain pod -R --max-depth=1', /unknown flag/, /<PodSpec>\n {2}status/],
  ['KubectlProxyURL', 'k get pods --proxy-url=http://proxy', /unknown flag/, /not modelled/],
  [
    'KubectlDescribeStatefulSet',
    'k describe sts web',
    /<none>\nReplicas/,
    /Service Name: +nginx.*WhenScaled: +Retain/s,
  ],
  ['KubectlProbeThresholds', 'k describe pod goproxy', /#failure=3/, /failureThreshold=3/],
  [
    'KubectlRunValidation',
    'k run x --image=x --restart=x -f x',
    /^error: .*x\nSee/,
    /deprecated.*valid values are: Always/s,
  ],
  ['KubectlUnknownGroup', 'k get foo.a.io', /"foo"$/, /"foo" in group "a.io"$/],
  [
    'KubectlRefusesIgnoredArguments',
    'k get sts -L app -o custom-columns=N:.metadata.name',
    /^N\nweb/,
    /cannot be used/,
  ],
  ['KubectlTopFieldSelector', 'k top pod --field-selector spec.nodeName=kind-worker', /BadRequest/, /^solo /m],
];

describe('kubectl follows its own version', () => {
  it('has the version of the cluster at first, as do Helm and the stable release', () => {
    expect(run('k version --client')).toContain('v1.37.0');
    expect(run('helm version')).toContain('KubeClientVersion:"v1.37"');
    expect(run('curl -sL https://dl.k8s.io/release/stable.txt')).toContain('v1.37.0');
  });

  it.each(CASES)('%s', (feature, line, before, after) => {
    install(VERSIONS[VERSIONS.indexOf(FEATURES[feature]) - 1] as KubernetesVersion);
    expect(run(`N=old; ${line}`)).toMatch(before);
    install(FEATURES[feature]);
    expect(run(`N=new; ${line}`)).toMatch(after);
  });

  it("is the node's on a node, and the image's in a pod", () => {
    install('1.35');
    expect(run('ssh kind-worker kubectl version --client')).toContain('v1.37.0');
    run('k run own --image=bitnami/kubectl:1.36.1 --restart=Never -- version; sleep 20');
    expect(run('k logs own')).toContain('Client Version: v1.36.1');
  });

  it('completes its own flags, and the kinds of the server', () => {
    install('1.35');
    expect(cluster.completions('1', 'k diff --show-s')).toEqual([]);
    expect(cluster.completions('1', 'k get clustertrust')).toEqual(['clustertrustbundles']);
    expect(run('k explain clustertrustbundle.spec')).toContain('trustBundle\t<string>');
    expect(run('k api-resources -o name')).toContain('clustertrustbundles');
  });

  it('keeps its version in a copy of the cluster that is made while it waits', () => {
    install('1.36');
    cluster.run('kubectl wait cm later --for=create --for=jsonpath={.kind}', { maxMs: 1000 });
    for (const one of [cluster, cluster.fork()]) {
      one.apply({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'later' } });
      one.advance(2000);
      expect(one.terminal('1').text).toMatch(/(configmap\/later condition met\n){2}\$ $/);
    }
  });
});
