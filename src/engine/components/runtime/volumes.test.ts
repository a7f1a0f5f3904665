import { describe, expect, it } from 'vitest';
import { typist } from '../../testing/typist.ts';

const { cluster, run } = typist();

function pod(name: string, mounts: string, volumes: string, spec = '', more = ''): void {
  const text = `{apiVersion: v1, kind: Pod, metadata: {name: ${name}, labels: {tier: a}}, spec: {volumes: [${volumes}], ${spec}
  containers: [{name: main, image: busybox, command: [sleep, "9999"], volumeMounts: [${mounts}], ${more}}]}}`;
  expect(cluster.apply(text).map(({ verb }) => verb)).toEqual(['created']);
}
const inPod = (name: string, script: string): string =>
  run(`kubectl exec ${name} -c main -- sh -c '${script}' 2>&1 | grep -v '^command terminated'`);
const configMap = (data: object) =>
  cluster.apply({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'conf' },
    data,
    binaryData: { raw: '3sr+ug==' },
  });

const AT_D = '{name: v, mountPath: /d}';
const CONF = '{name: v, configMap: {name: conf, defaultMode: 256}}';
const TOKEN = '{name: v, projected: {sources: [{serviceAccountToken: {path: token}}]}}';
configMap({ key: 'one' });
pod('conf', `${AT_D}, {name: v, mountPath: /only, subPath: key}`, CONF);
pod('grouped', AT_D, CONF, 'securityContext: {runAsUser: 7, fsGroup: 9},');
pod('labels', AT_D, '{name: v, downwardAPI: {items: [{path: in/labels, fieldRef: {fieldPath: metadata.labels}}]}}');
pod('token', AT_D, TOKEN, 'securityContext: {runAsUser: 7, fsGroup: 9},');
pod(
  'parts',
  `${AT_D}, {name: v, mountPath: /part, subPathExpr: "$(WHO)/logs"}`,
  '{name: v, emptyDir: {medium: Memory}}',
  'securityContext: {fsGroup: 9},',
  'env: [{name: WHO, value: me}]',
);
const linking = (target: string): string =>
  `initContainers: [{name: init, image: busybox, command: [sh, -c, "mkdir /d/real; ln -s ${target} /d/link"], volumeMounts: [${AT_D}]}],`;
const THROUGH_LINK = `${AT_D}, {name: v, mountPath: /linked, subPath: link}`;
pod('inside', THROUGH_LINK, '{name: v, emptyDir: {}}', linking('real'));
pod('outside', THROUGH_LINK, '{name: v, emptyDir: {}}', linking('/etc'));
pod(
  'limited',
  '{name: v, mountPath: /node}',
  '{name: v, hostPath: {path: /sys/fs/cgroup}}',
  'securityContext: {sysctls: [{name: kernel.shm_rmid_forced, value: "1"}]},',
  'resources: {requests: {cpu: 500m}, limits: {cpu: "1", memory: 64Mi}}',
);
const ROOT = '{name: v, hostPath: {path: /}}';
pod(
  'admin',
  '{name: v, mountPath: /host, readOnly: true}',
  ROOT,
  'hostPID: true,',
  'securityContext: {privileged: true}',
);
pod('visitor', '{name: v, mountPath: /host}', ROOT, 'hostPID: true,');
cluster.apply(`{apiVersion: v1, kind: PersistentVolume, metadata: {name: local}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce],
  local: {path: /mnt/old}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/os, operator: Exists}]}]}}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: local}, spec: {storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`);
run("ssh kind-worker 'mkdir /mnt/old; touch /mnt/old/f; chmod 600 /mnt/old/f'");
pod('heir', AT_D, '{name: v, persistentVolumeClaim: {claimName: local}}', 'securityContext: {fsGroup: 9},');
cluster.advance(30_000);

describe('a volume that the kubelet fills', () => {
  it('has the links of the atomic writer, as on a real node', () => {
    const listed = inPod('conf', 'ls -lA /d | awk "NR > 1 {print \\$1, \\$9, \\$10, \\$11}"');
    expect(listed.replace(/\.\.2026[\d_.]+/g, '..STAMP').split(/ *\n/)).toEqual([
      'drwxr-xr-x ..STAMP',
      'lrwxrwxrwx ..data -> ..STAMP',
      'lrwxrwxrwx key -> ..data/key',
      'lrwxrwxrwx raw -> ..data/raw',
    ]);
  });

  it.each([
    ['conf', 'stat -Lc "%a %u %g" /d /d/key /only', '777 0 0\n400 0 0\n400 0 0'],
    ['grouped', 'stat -Lc "%a %u %g" /d /d/..data /d/key; cat /d/key', '2777 0 9\n2755 0 9\n440 0 9\none'],
    ['token', 'stat -Lc "%a %u %g" /d /d/token', '3777 0 9\n640 7 9'],
    ['conf', 'hexdump -C /d/raw | cut -c1-21', '00000000  de ca fe ba\n00000004'],
    [
      'conf',
      'mkdir /a /b; cp -r /d/* /a; cp -rL /d/* /b; cat /a/key; cat /b/key',
      "cat: can't open '/a/key': No such file or directory\none",
    ],
    ['labels', 'mount | grep " /d " | cut -d" " -f5-; readlink /d/in', 'tmpfs (ro,relatime)\n..data/in'],
  ])('in %s: %s', (name, script, printed) => expect(inPod(name, script)).toBe(printed));

  it('follows the labels of its pod at once', () => {
    run('kubectl label pod labels tier=b --overwrite; sleep 3');
    expect(inPod('labels', 'cat /d/in/labels')).toBe('tier="b"');
  });

  it('gets a new directory with each update, which a subPath does not see', () => {
    const before = inPod('conf', 'readlink /d/..data');
    configMap({ key: 'two', more: '' });
    cluster.advance(61_000);
    expect(inPod('conf', 'readlink /d/..data')).not.toBe(before);
    expect(inPod('conf', `cat /d/key /only; stat -Lc " %a" /d/more; test -e /d/${before} || echo gone`)).toBe(
      'twoone 400\ngone',
    );
  });
});

describe('a subPath', () => {
  it('is made with the mode of its volume', () => {
    expect(inPod('parts', 'touch /part/a; stat -c "%a %g" /d/me/logs /d/me/logs/a')).toBe('3777 9\n644 9');
  });

  it('may be a link, but not one that leaves its volume', () => {
    expect(inPod('inside', 'echo hi > /linked/a; cat /d/real/a')).toBe('hi');
    expect(run('kubectl get pod outside -o jsonpath={..waiting.message}')).toContain('failed to prepare subPath');
  });
});

it.each([
  ['mkdir /t; echo a > /t/f; ln -s /t /l; echo b >> /l/f; cat /t/f; rm /l; ls /t', 'a\nb\nf'],
  ['ln -s t/f /m; ln -s m /n; readlink /n; readlink -f /n; test -L /n && test -f /n && echo both', 'm\n/t/f\nboth'],
  ['ln -s /x /y; ln -s /y /x; cat /x; rm /x /y', "cat: can't open '/x': No such file or directory"],
  ['ln -s /t /t/up; find /t -type l; find -L /t | wc -l', '/t/up\n3'],
  ['ln -s /tmp /m; ln -sfn /tmp /m; readlink /m', "ln: can't create symbolic link '/m': File exists\n/tmp"],
])('symbolic links: %s', (script, printed) => expect(inPod('conf', script)).toBe(printed));

describe('the kernel shows', () => {
  const LIMITS = 'cat cpu.max cpu.weight memory.max';

  it("a container's limits, also after a resize", () => {
    expect(inPod('limited', `cd /sys/fs/cgroup; ${LIMITS}`)).toBe('100000 100000\n59\n67108864');
    run(
      `kubectl patch pod limited --subresource resize -p '{"spec":{"containers":[{"name":"main","resources":{"limits":{"cpu":"2"}}}]}}'; sleep 3`,
    );
    expect(inPod('limited', 'cat /sys/fs/cgroup/cpu.max')).toBe('200000 100000');
  });

  it("a pod's cgroup on the node", () => {
    const uid = run('kubectl get pod limited -o jsonpath={.metadata.uid}').replaceAll('-', '_');
    expect(inPod('limited', `cd $(find /node -name "*burstable-pod${uid}*"); cat cpu.weight memory.max`)).toBe(
      '20\n67108864',
    );
  });

  it("a pod's sysctls, which it cannot change", () => {
    expect(
      inPod('limited', 'sysctl kernel.shm_rmid_forced; sysctl -w kernel.shm_rmid_forced=0; ip link add d type dummy'),
    ).toBe(
      "kernel.shm_rmid_forced = 1\nsysctl: error setting key 'kernel.shm_rmid_forced': Read-only file system\nip: RTNETLINK answers: Operation not permitted",
    );
  });
});

it('fsGroup opens what is on a persistent volume already', () => {
  expect(inPod('heir', 'stat -c "%a %g" /d /d/f')).toBe('2775 9\n660 9');
});

describe("a container reaches its node's files", () => {
  it.each([
    ['visitor', 'echo in | chroot /host sh -c "sleep 1; cat - /etc/hostname; exit 3"; echo $?', 'in\nkind-worker\n3'],
    ['admin', 'chroot /host touch /tmp/a', "touch: cannot touch '/tmp/a': Read-only file system"],
    ['admin', 'nsenter -t 1 -m -- mkdir /tmp/b; nsenter --mount=/host/proc/1/ns/mnt ls /tmp', 'b'],
    ['visitor', 'nsenter -t 1 -m ls', 'nsenter: cannot open /proc/1/ns/mnt: Permission denied'],
    ['visitor', 'chroot /host crictl ps', "orrery: running the node's crictl from a container is not modelled"],
  ])('in %s: %s', (name, script, printed) => expect(inPod(name, script)).toBe(printed));

  it('in a shell in which somebody types', () => {
    run('kubectl exec -it visitor -- chroot /host');
    expect(run('cat /etc/hostname')).toBe('kind-worker');
    run('exit');
    expect(run('kubectl get pod visitor -o name')).toBe('pod/visitor');
  });
});

it('a local volume is mounted only once its directory exists', () => {
  cluster.apply(`{apiVersion: v1, kind: PersistentVolume, metadata: {name: absent}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce],
  local: {path: /mnt/new}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/os, operator: Exists}]}]}}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: absent}, spec: {storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`);
  pod('early', AT_D, '{name: v, persistentVolumeClaim: {claimName: absent}}');
  expect(run('sleep 20; kubectl events --for pod/early')).toContain(
    'MountVolume.NewMounter initialization failed for volume "absent" : path "/mnt/new" does not exist',
  );
  expect(run('ssh kind-worker mkdir /mnt/new; sleep 130; kubectl get pod early')).toContain('Running');
});
