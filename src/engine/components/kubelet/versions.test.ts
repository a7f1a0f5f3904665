import { beforeAll, describe, expect, test } from 'vitest';
import type { Event, Node, Pod } from '../../../model/api/generated/types.ts';
import { whyContainerFails } from '../../../model/pods/why-pod-waits.ts';
import { VERSIONS } from '../../../model/versions/releases.ts';
import { createCluster } from '../../index.ts';
import { typeLine } from '../../testing/typist.ts';
import { condition } from './test-pods.ts';

const sh = (name: string, script: string, more = ''): string =>
  `{name: ${name}, image: "busybox:1.36", command: [sh, -c, "${script}"], ${more}}`;
const idle = (more = ''): string => `containers: [${sh('main', 'sleep 9999', more)}]`;
const mounting = (source: string, more = ''): string =>
  `volumes: [{name: v, ${source}}], ${idle(`volumeMounts: [{name: v, mountPath: /v, ${more}}]`)}`;
const limit = (name: string, amount: string): string => `resources: {limits: {${name}: ${amount}}}`;
const KITTEN = 'image: {reference: "registry.k8s.io/e2e-test-images/kitten:1.8", pullPolicy: Always}';
const ARTIFACT = 'image: {reference: "quay.io/crio/artifact:v2"}';
const SECRET = 'imagePullSecrets: [{name: absent}]';

const PODS = {
  kitten: mounting(KITTEN),
  below: mounting(ARTIFACT, 'subPath: dir'),
  file: mounting(ARTIFACT, 'subPath: file'),
  unknown: mounting('image: {reference: "acme/weights:1"}'),
  typo: `${SECRET}, ${mounting('image: {reference: "nginx:1.161"}')}`,
  never: mounting('image: {reference: "redis:7", pullPolicy: Never}'),
  git: mounting('gitRepo: {repository: repo}'),
  probed: `${SECRET}, hostUsers: false, hostnameOverride: other, ${idle('readinessProbe: {exec: {command: [ls, /home]}, periodSeconds: 1}')}`,
  sysctl: `securityContext: {sysctls: [{name: net.ipv4.tcp_notsent_lowat, value: "1"}]}, ${idle()}`,
  sidecar: `${idle(limit('ephemeral-storage', '1Gi'))},
    initContainers: [${sh('side', 'fallocate -l 9M /f; sleep 9999', `restartPolicy: Always, ${limit('ephemeral-storage', '1Mi')}`)}]`,
  whole: `${limit('memory', '100Mi')}, ${idle()}`,
  init: `initContainers: [${sh('first', 'sleep 9999', limit('memory', '100Mi'))}], ${idle()}`,
};

describe.each(VERSIONS)('a kubelet of %s', (version) => {
  const cluster = createCluster({ version, workers: 1, controlPlanes: 0 });
  const since36 = version !== '1.35';
  const since37 = version === '1.37';
  const start = (name: string, spec: string): unknown =>
    cluster.apply(`apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}}\nspec: {${spec}}`);
  const podOf = (name: string): Pod => cluster.get('Pod', 'default', name) as Pod;
  const mainOf = (name: string) => podOf(name).status?.containerStatuses?.[0];
  const run = (command: string): string => typeLine(cluster, `kubectl ${command}`).output;
  const eventsOf = (name: string): string =>
    (cluster.list('Event', 'default') as Event[])
      .flatMap(({ involvedObject, message }) => (involvedObject.name === name ? message : []))
      .join('\n');

  beforeAll(() => {
    for (const [name, spec] of Object.entries(PODS)) start(name, spec);
    cluster.advance(90_000);
  });

  test('reports the sandbox during the pull, and the container at once, from 1.36', () => {
    start('web', 'containers: [{name: main, image: "nginx:1.27"}]');
    cluster.advance(1500);
    expect(condition(podOf('web'), 'PodReadyToStartContainers')?.status).toBe(since36 ? 'True' : 'False');
    expect(podOf('web').status?.podIP).toBeUndefined();
    for (let i = 0; i < 500 && !eventsOf('web').includes('Container started'); i++) cluster.advance(10);
    cluster.advance(30);
    expect(podOf('web').status?.phase).toBe(since36 ? 'Running' : 'Pending');
  });

  test('mounts images read-only, and says which files it does not know', () => {
    expect(run('exec kitten -- /bin/cat /v/data.json /v/etc/os-release')).toMatch(/kitten\.jpg.*Alpine Linux/s);
    expect(run('exec kitten -- touch /v/new')).toContain('Read-only file system');
    expect(run('exec below -- cat /v/file')).toBe('1');
    expect(run('exec unknown -- cat /v/file')).toContain('not modelled');
    expect(eventsOf('unknown')).toContain('the files of its volume are not known');
  });

  test('holds up a container whose volume cannot be mounted', () => {
    expect(mainOf('file')?.state?.waiting?.reason).toBe('CreateContainerError');
    expect(mainOf('never')?.state?.waiting?.reason).toBe('ErrImageNeverPull');
    expect(podOf('typo').status?.containerStatuses?.map(whyContainerFails)).toEqual([
      { because: 'image', image: 'nginx:1.161' },
    ]);
    expect(eventsOf('git')).toContain('git-repo volume plugin has been disabled');
    expect(condition(podOf('git'), 'PodReadyToStartContainers')?.message).toBe(
      since37 ? 'no pod sandbox exists' : undefined,
    );
  });

  test('overrides a host name, and announces that it has no user namespaces', () => {
    expect(run('exec probed -- hostname')).toBe('other');
    expect(eventsOf('probed')).toContain('hostUsers and procMount have no effect');
  });

  test('declares its features from 1.36', () => {
    expect((cluster.list('Node') as Node[])[0]?.status?.declaredFeatures?.length).toBe(since36 ? 4 : undefined);
  });

  test('reports a missing pull secret, from 1.37 only after a failed pull', () => {
    expect(eventsOf('typo')).toContain('image pull secrets (absent)');
    expect(eventsOf('probed').includes('image pull secrets (absent)')).toBe(!since37);
  });

  test('allows more sysctls and limits the storage of sidecars from 1.37', () => {
    expect(podOf('sysctl').status?.reason).toBe(since37 ? undefined : 'SysctlForbidden');
    expect(podOf('sidecar').status?.reason).toBe(since37 ? 'Evicted' : undefined);
  });

  test('runs the exec probes of a terminating pod from 1.37', () => {
    run('delete pod probed --wait=false');
    run('exec probed -- rmdir /home');
    cluster.advance(6000);
    expect(mainOf('probed')?.ready).toBe(!since37);
    expect(eventsOf('probed').includes('context canceled')).toBe(!since37);
  });

  test('resizes a whole pod and an init container from 1.36', () => {
    const larger = limit('memory', '200Mi');
    run(`patch pod whole --subresource=resize -p 'spec: {${larger}}'`);
    run(`patch pod init --subresource=resize -p 'spec: {initContainers: [{name: first, ${larger}}]}'`);
    cluster.advance(3000);
    for (const target of ['whole', 'init -c first'])
      expect(Number(run(`exec ${target} -- cat /sys/fs/cgroup/memory.max`)) / 2 ** 20).toBe(since36 ? 200 : 100);
    expect(podOf('whole').status?.resources?.limits?.memory).toBe(since36 ? '200Mi' : undefined);
  });

  if (since36)
    test('restarts all containers in the same sandbox', () => {
      const mount = 'volumeMounts: [{name: v, mountPath: /v}]';
      const rule = 'restartPolicyRules: [{action: RestartAllContainers, exitCodes: {operator: In, values: [88]}}]';
      const watcher = sh(
        'watch',
        '[ -f /v/once ] && sleep 9999; touch /v/once; sleep 5; exit 88',
        `${mount}, restartPolicy: Never, ${rule}`,
      );
      start(
        'all',
        `restartPolicy: Never, volumes: [{name: v, emptyDir: {}}], initContainers: [${sh('first', 'echo ran >> /v/log', mount)}],
        containers: [${sh('main', 'sleep 9999', mount)}, ${watcher}]`,
      );
      expect(run('wait pod/all --for=condition=AllContainersRestarting')).toContain('condition met');
      const { podIP } = podOf('all').status ?? {};
      cluster.advance(6000);
      const restarted = {
        ready: true,
        restartCount: 1,
        lastState: { terminated: { reason: 'RestartingAllContainers' } },
      };
      expect(podOf('all').status).toMatchObject({ podIP, phase: 'Running', containerStatuses: [restarted, restarted] });
      expect(condition(podOf('all'), 'AllContainersRestarting')?.status).toBe('False');
      expect(run('exec all -c main -- cat /v/log')).toBe('ran\nran');
    });
});
