import { expect, test } from 'vitest';
import { createCluster } from '../index.ts';
import { said } from './storage.ts';

/** Commands whose answers once differed from those of a real v1.35. */

const booted = createCluster({ seed: 1 });
const apply = (object: string): string => `kubectl apply -f - <<'E'\n${object}\nE`;
const pod = (name: string, container: string, spec = ''): string =>
  apply(
    `{apiVersion: v1, kind: Pod, metadata: {name: ${name}, labels: {a: b}}, spec: {${spec} containers: [{name: main, image: "nginx:1.27", ${container}}]}}`,
  );

/** A terminal in a new cluster; it gives what the last command printed. */
function terminal(): (...commands: string[]) => string {
  const cluster = booted.fork();
  return (...commands) => commands.map((command) => said(cluster, command)).at(-1) ?? '';
}

test('a host port is open on its hostIP only, and can be taken once for each address and protocol', () => {
  const run = terminal();
  const on = (name: string, more: string): string =>
    pod(name, `ports: [{containerPort: 80, hostPort: 7443, ${more}}]`, 'nodeName: kind-worker3,');
  const curl = (address: string): string => `curl -s -o /dev/null -w '%{http_code}\\n' ${address}:7443`;
  expect(run(on('local', 'hostIP: 127.0.0.1'), 'sleep 15', curl('172.18.0.5'))).toBe('000');
  expect(run(`docker exec kind-worker3 ${curl('127.0.0.1')}`)).toBe('200');
  expect(
    run(on('public', 'hostIP: 172.18.0.5'), on('udp', 'protocol: UDP'), on('all', ''), 'sleep 10', curl('172.18.0.5')),
  ).toBe('200');
  expect(run('kubectl get pods')).toMatch(/all .*NodePorts.*\nlocal .*Running.*\npublic .*Running.*\nudp .*Running/);
});

test('events name an ephemeral container, and a restart for a resize', () => {
  const events = terminal()(
    pod(
      'a',
      'resizePolicy: [{resourceName: memory, restartPolicy: RestartContainer}], resources: {requests: {memory: 64Mi}, limits: {memory: 128Mi}}',
    ),
    'sleep 15; kubectl debug a --image=alpine -c peek --profile=general -- sleep 60',
    `kubectl patch pod a --subresource=resize -p '{"spec":{"containers":[{"name":"main","resources":{"limits":{"memory":"200Mi"}}}]}}'`,
    'sleep 15; kubectl get events -o custom-columns=:.involvedObject.fieldPath,:.message',
  );
  expect(events).toContain('spec.ephemeralContainers{peek}');
  expect(events).toMatch(/Container main resize requires restart$/m);
});

test('a custom resource warns once, has no scale, and has one storage version', () => {
  const run = terminal();
  const version = (more: string): string => `{served: true, schema: {openAPIV3Schema: {type: object}}, ${more}}`;
  const versions = [version('name: v2, storage: true'), version('name: v1, storage: false, deprecated: true')];
  run(
    apply(
      `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: barns.farm.test}, spec: {group: farm.test, scope: Namespaced, names: {kind: Barn, plural: barns}, versions: [${versions}]}}`,
    ),
    'sleep 2',
  );
  expect(run(apply('{apiVersion: farm.test/v1, kind: Barn, metadata: {name: red}}')).match(/Warning/g)).toHaveLength(1);
  expect(run('kubectl scale barn red --replicas=3')).toContain('barns.farm.test "red" not found');
  const refusal = run(
    `kubectl patch crd barns.farm.test --type=json -p '[{"op":"replace","path":"/spec/versions/1/storage","value":true}]'`,
  );
  expect(refusal).toContain(
    'spec.versions: Invalid value: [{"Name":"v2","Served":true,"Storage":true,"Deprecated":false,"DeprecationWarning":null,"Schema":null,',
  );
  expect(refusal).toContain('status.storedVersions: Invalid value: ["v2"]: must have the storage version v1');
});

test('a drain that fails lists the pods that are left', () => {
  const run = terminal();
  const budget = (name: string): string => `kubectl create pdb ${name} --selector=a=b --min-available=1; sleep 15`;
  const drain = 'kubectl drain kind-worker3 --force --ignore-daemonsets --timeout=8s';
  expect(run(pod('clerk', '', 'nodeName: kind-worker3,'), budget('one'), drain)).toMatch(
    /There are pending pods in node "kind-worker3" when an error occurred: .*global timeout reached: 8s\npod\/clerk\nerror: unable to drain/,
  );
  expect(run(budget('two'), drain)).toContain('-n "default": This pod has more than one PodDisruptionBudget,');
});

test('a drain without evictions says that it has deleted the pods', () => {
  const drain = 'kubectl drain kind-worker3 --force --ignore-daemonsets --disable-eviction';
  const printed = terminal()(pod('clerk', '', 'nodeName: kind-worker3,'), drain);
  expect(printed).toContain('pod/clerk deleted');
  expect(printed).not.toContain('evict');
});

test('a Service keeps its address, and a dry run does not check the range of node ports', () => {
  const run = terminal();
  const service = (spec: string, verb: string): string =>
    run(
      `echo '{apiVersion: v1, kind: Service, metadata: {name: peers}, spec: {selector: {a: b}, ports: [{port: 80}], ${spec}}}' | kubectl ${verb} -f -`,
    );
  const checked = 'type: LoadBalancer, externalTrafficPolicy: Local, healthCheckNodePort: 70000';
  expect(service(checked, 'create --dry-run=server')).toContain(
    'spec.healthCheckNodePort: Invalid value: 70000: must be between 1 and 65535, inclusive',
  );
  expect(service(checked, 'create')).toContain('failed to allocate requested HealthCheck NodePort 70000');
  service('clusterIP: None', 'create');
  expect(service('clusterIP: 10.96.7.7', 'replace')).toBe(
    'The Service "peers" is invalid: spec.clusterIPs[0]: Invalid value: ["10.96.7.7"]: may not change once set',
  );
});

test('describe resolves only the name and namespace of a pod, and a dump begins with the kind', () => {
  const run = terminal();
  const env = ["metadata.labels['a']", 'metadata.name', 'spec.nodeName'].map(
    (path, i) => `{name: V${i}, valueFrom: {fieldRef: {fieldPath: "${path}"}}}`,
  );
  expect(run(pod('badge', `env: [${env}]`), 'sleep 5; kubectl describe pod badge')).toMatch(
    /V0: +\(v1:.*\n +V1: +badge \(v1:.*\n +V2: +\(v1:/,
  );
  expect(run('kubectl cluster-info dump -n kube-public | head -n 3')).toBe(
    '{\n    "kind": "NodeList",\n    "apiVersion": "v1",',
  );
});

test.each([
  ['0 2,3,4 * * *', 0],
  ['0 2 * * *', 1],
])('after two missed days the schedule "%s" makes up %i runs', (schedule, count) => {
  const jobs = terminal()(
    `kubectl create cronjob digest --image=busybox:1.36 --schedule='${schedule}' -- true`,
    `kubectl patch cronjob digest --subresource=status --type=merge -p '{"status":{"lastScheduleTime":"2025-12-30T02:00:00Z"}}'`,
    'sleep 10; kubectl get jobs -o name | wc -l',
  );
  expect(Number(jobs)).toBe(count);
});

test('a new cluster has the provisioner and the ConfigMaps of kind', () => {
  const run = terminal();
  expect(run('kubectl -n local-path-storage get pods -o wide')).toMatch(
    /local-path-provisioner-\S+ +1\/1 +Running .* kind-control-plane /,
  );
  expect(run('kubectl -n kube-system get cm -o name').replaceAll('configmap/', '').split('\n')).toEqual([
    'coredns',
    'extension-apiserver-authentication',
    'kube-apiserver-legacy-service-account-token-tracking',
    'kube-proxy',
    'kube-root-ca.crt',
    'kubeadm-config',
    'kubelet-config',
  ]);
  expect(run('kubectl -n kube-public get cm cluster-info --as=system:anonymous -o yaml')).toContain(
    'server: https://kind-control-plane:6443',
  );
  expect(run('kubectl get clusterrole view -o yaml | grep -c bindings')).toBe('1');
});

test('claims wait while the provisioner has no pod', () => {
  const run = terminal();
  const scale = (replicas: number): string =>
    `kubectl -n local-path-storage scale deploy local-path-provisioner --replicas=${replicas}; sleep 40`;
  const phase = 'kubectl get pvc data --no-headers -o custom-columns=:.status.phase';
  run(
    scale(0),
    apply(
      '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}',
    ),
  );
  expect(
    run(pod('user', '', 'volumes: [{name: data, persistentVolumeClaim: {claimName: data}}],'), 'sleep 40', phase),
  ).toBe('Pending');
  expect(run(scale(1), phase)).toBe('Bound');
});
