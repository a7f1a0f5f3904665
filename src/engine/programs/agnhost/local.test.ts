import { describe, expect, it } from 'vitest';
import { typist } from '../../testing/typist.ts';

const { cluster, run } = typist();
const IMAGES = 'registry.k8s.io/e2e-test-images';

function pod(name: string, container: string, spec = '', image = 'agnhost:2.59'): void {
  const text = `{apiVersion: v1, kind: Pod, metadata: {name: ${name}},
  spec: {restartPolicy: Never, containers: [{name: main, image: "${IMAGES}/${image}", ${container}}], ${spec}}}`;
  expect(cluster.apply(text).map(({ verb }) => verb)).toEqual(['created']);
}
const field = (name: string, path: string): string => run(`kubectl get pod ${name} -o jsonpath='{${path}}'`);
const events = (name: string): string => run(`kubectl events --for pod/${name}`);
const redirected = (to: string): string =>
  `args: [liveness], readinessProbe: {httpGet: {port: 8080, path: "/redirect?loc=${to}"}}`;

pod('idle', '', 'securityContext: {runAsUser: 1000, supplementalGroups: [7]}');
pod('words', 'command: [/agnhost-2], args: [entrypoint-tester, a, b]');
pod(
  'mounts',
  'args: [mounttest, --fs_type=/v, --new_file_0660=/v/f, --file_mode=/v, --file_perm=/v/f, --file_owner=/v/f, --file_content=/v/none], volumeMounts: [{name: v, mountPath: /v}]',
  'volumes: [{name: v, emptyDir: {medium: Memory}}], securityContext: {runAsUser: 5, fsGroup: 6}',
);
pod('lines', 'args: [logs-generator, -t, "500", -d, 5s]');
pod('client', 'args: [inclusterclient, --poll-interval=10]');
pod('hungry', 'args: [stress, --mem-total=100Mi, --mem-alloc-size=1Mi], resources: {limits: {memory: 50Mi}}');
pod('grpc', 'args: [grpc-health-checking], readinessProbe: {grpc: {port: 5000}, periodSeconds: 1}');
pod('files', 'args: [test-webserver]');
pod('counter', 'args: [nettest]');
pod('near', redirected('/healthz'));
pod('far', redirected('http://other/'));
pod('unended', 'command: [sh, -c, "printf DONE; false"], terminationMessagePolicy: FallbackToLogsOnError');
pod('fixed', 'command: [/bin/sh, -c, "echo > /f"], securityContext: {readOnlyRootFilesystem: true}');
pod('barred', 'securityContext: {runAsUser: 5, allowPrivilegeEscalation: false}', '', 'nonewprivs:1.3');
pod('raised', 'securityContext: {runAsUser: 5}', '', 'nonewprivs:1.3');
cluster.advance(60_000);

describe('agnhost', () => {
  it.each([
    ['words', '[/agnhost-2 entrypoint-tester a b]'],
    ['fixed', "/bin/sh: can't create /f: Read-only file system"],
    ['barred', 'Effective uid: 5'],
    ['raised', 'Effective uid: 0'],
  ])('%s logs %s', (name, logged) => expect(run(`kubectl logs ${name}`)).toBe(logged));

  it('mounttest reports on real files, and fails for a missing one', () => {
    expect(run('kubectl logs mounts').split('\n')).toEqual([
      'mount type of "/v": tmpfs',
      'content of file "/v/f": mount-tester new file',
      '',
      'mode of file "/v": dgtrwxrwxrwx',
      'perms of file "/v/f": -rw-rw----',
      'owner UID of "/v/f": 5',
      'owner GID of "/v/f": 6',
      'error reading file content for "/v/none": open /v/none: no such file or directory',
    ]);
    expect(field('mounts', '..exitCode')).toBe('1');
  });

  it.each([
    ['nothing', 'Error: unknown command "nothing" for "app"'],
    ['pause --x', 'Error: unknown flag: --x'],
    ['mtlsserver', 'orrery: agnhost mtlsserver is not modelled'],
  ])('refuses %s', (words, said) => expect(run(`kubectl exec idle -- /agnhost ${words}`)).toContain(said));

  it('logs-generator numbers its lines and ends in time', () => {
    const lines = run('kubectl logs lines').split('\n');
    expect(lines.map((line) => Number(line.split('] ')[1]?.split(' ')[0]))).toEqual([...Array(500).keys()]);
    expect(field('lines', '.status.phase')).toBe('Succeeded');
  });

  it('inclusterclient reaches the API server', () => {
    const logged = run('kubectl logs client');
    expect(logged.match(/calling \/healthz/g)?.length).toBeGreaterThan(2);
    expect(logged).not.toContain('status=failed');
  });

  it('stress is killed at its limit', () => expect(field('hungry', '..terminated.reason')).toBe('OOMKilled'));

  it('grpc-health-checking answers probes as it was told', () => {
    expect(field('grpc', '..containerStatuses[0].ready')).toBe('true');
    run('kubectl exec grpc -- curl -s localhost:8080/make-not-serving; sleep 6');
    expect(events('grpc')).toContain('service unhealthy (responded with "NOT_SERVING")');
  });

  it('test-webserver serves its files', () => {
    expect(run('kubectl exec files -- curl -s localhost/etc/hostname')).toBe('files');
  });

  it("its user has the image's groups", () => {
    expect(run('kubectl exec idle -- id -G')).toBe('1000 7 50000');
    expect(field('idle', '..user.linux.supplementalGroups')).toBe('[1000,50000,7]');
  });

  it('pause says which signal has ended it', () => {
    run('kubectl exec idle -- kill 1; sleep 3');
    expect(field('idle', '..terminated.exitCode} {..terminated.message')).toBe(
      '2 exiting because of signal "terminated"',
    );
  });
});

describe('the kubelet', () => {
  it('follows a redirect on the same host, and warns of any other', () => {
    expect(events('near')).toContain('HTTP probe failed with statuscode: 500');
    expect(events('far')).toContain('Readiness probe warning: Probe terminated redirects');
    expect(field('far', '..containerStatuses[0].ready')).toBe('true');
  });

  it('sends a hook to the host that it names', () => {
    const host = field('counter', '.status.podIP');
    pod('hooked', `lifecycle: {postStart: {httpGet: {host: ${host}, port: 8080, path: /read}}}`);
    pod('refused', `lifecycle: {postStart: {httpGet: {host: ${host}, port: 9}}}`);
    cluster.advance(10_000);
    expect(field('hooked', '.status.phase')).toBe('Running');
    expect(events('refused')).toContain('FailedPostStartHook');
  });

  it('adds no line end to output that has none', () => {
    expect(field('unended', '..terminated.message}{"|"')).toBe('DONE|');
    expect(run('kubectl logs unended | wc -c; kubectl exec files -- printf ab | wc -c')).toBe('4\n2');
  });

  it('says which pods it has, and which of them run', () => {
    const names = (path: string): string =>
      run(
        `kubectl get --raw /api/v1/nodes/kind-worker/proxy/${path} | jq -r '.items[].metadata.name' | grep -x 'files\\|words' | sort`,
      );
    expect([names('pods'), names('runningpods/')]).toEqual(['files\nwords', 'files']);
  });

  it('has observed the generation of a pod that it rejects', () => {
    pod('huge', 'resources: {requests: {cpu: "100"}}', 'nodeName: kind-worker');
    cluster.advance(2000);
    expect(field('huge', '.status.reason} {.status.observedGeneration')).toBe('OutOfcpu 1');
  });

  it('is not asked for a resize beyond a LimitRange', () => {
    cluster.apply(
      '{apiVersion: v1, kind: LimitRange, metadata: {name: most}, spec: {limits: [{type: Container, max: {cpu: "1"}}]}}',
    );
    pod('bounded', '');
    cluster.advance(5000);
    const patch = '{"spec":{"containers":[{"name":"main","resources":{"limits":{"cpu":"2"}}}]}}';
    expect(run(`kubectl patch pod bounded --subresource resize -p '${patch}'`)).toContain(
      'maximum cpu usage per Container is 1',
    );
  });

  it("has its events described after the scheduler's", () => {
    const reasons = run('kubectl describe pod words').match(/(?<=Normal +)\w+/g);
    expect(reasons?.[0]).toBe('Scheduled');
  });
});
