/** Unless a text is the model's own, it is what the real program printed for the same input. */
import { describe, expect, it } from 'vitest';
import { perform } from '../../cluster.ts';
import { typeLine, typist } from '../../testing/typist.ts';
import { bcrypt } from './password-hashes.ts';

const { cluster, run } = typist();
const statusOf = (line: string): number => typeLine(cluster, line).status;

describe('python3 -m json.tool', () => {
  it.each([
    ['{"b":[1,{}],"a":"ü"}', '', '{\n    "b": [\n        1,\n        {}\n    ],\n    "a": "\\u00fc"\n}'],
    [
      '{"2":1.0,"1":1e5,"c":1E-7,"d":12345678901234567890}',
      '--compact',
      '{"2":1.0,"1":100000.0,"c":1e-07,"d":12345678901234567890}',
    ],
    ['{"b":1,"a":"ü"}', '--sort-keys --no-indent --no-ensure-ascii', '{"a": "ü", "b": 1}'],
    [String.raw`"\"\\\n\/\u0001"`, '', String.raw`"\"\\\n/\u0001"`],
    ['', '', 'Expecting value: line 1 column 1 (char 0)'],
    ['{"a":1,}', '', 'Expecting property name enclosed in double quotes: line 1 column 8 (char 7)'],
    ['{"a" 1}', '', "Expecting ':' delimiter: line 1 column 6 (char 5)"],
    ['[1 2]', '', "Expecting ',' delimiter: line 1 column 4 (char 3)"],
    ['{"a":1} x', '', 'Extra data: line 1 column 9 (char 8)'],
    ['"abc', '', 'Unterminated string starting at: line 1 column 1 (char 0)'],
    ['"a\\qb"', '', 'Invalid \\escape: line 1 column 3 (char 2)'],
  ])('%s %s', (input, options, wanted) =>
    expect(run(`printf %s '${input}' | python3 -m json.tool ${options}`)).toBe(wanted),
  );

  it('fails for a missing file, and says what to do instead of a script', () => {
    expect(statusOf('python -m json.tool none')).toBe(2);
    expect(typeLine(cluster, 'python3 app.py')).toEqual({ output: expect.stringContaining('Use jq'), status: 127 });
  });
});

describe('htpasswd', () => {
  it('makes the real hashes', () => {
    expect(bcrypt('b', 'iG5WqerlZC.oxVeGZtS6I.', 5)).toBe(
      '$2y$05$iG5WqerlZC.oxVeGZtS6I.tPYkOmzl.2FuQdo9Zybl7jdwvsWBbOK',
    );
    expect(run('htpasswd -nbs a b')).toBe('a:{SHA}6dcfXufJLW3J6S/9rRe4vUlBj5g=');
    run(`echo 'a:$apr1$gokChHby$aIZ7Q.Y93wQpY3GRmvwVs/' > real`);
    expect(run('htpasswd -vb real a b; htpasswd -vb real a c')).toBe(
      'Password for user a correct.\npassword verification failed',
    );
  });

  it('adds, updates and deletes users', () => {
    expect(run('htpasswd -b auth a b')).toBe("htpasswd: cannot modify file auth; use '-c' to create it");
    expect(run('htpasswd -cb auth a b; echo c | htpasswd -iB auth a; htpasswd -b auth z b; htpasswd -D auth z')).toBe(
      'Adding password for user a\nUpdating password for user a\nAdding password for user z\nDeleting password for user z',
    );
    expect(run('htpasswd -vb auth a c; cut -c1-9 auth')).toBe('Password for user a correct.\na:$2y$05$');
  });

  it('asks for the password, also in a restored cluster', () => {
    perform(cluster, { act: 'type', terminal: 'asks', text: 'htpasswd -c typed a\nsecret\n' });
    cluster.advance(1000);
    const copy = cluster.fork();
    perform(copy, { act: 'type', terminal: 'asks', text: 'secret\nhtpasswd -vb typed a secret\n' });
    copy.advance(1000);
    expect(copy.terminal('asks').text).toContain('Password for user a correct.');
  });

  it('takes no command for a password, so a run that was saved without the question keeps its result', () => {
    cluster.run('htpasswd -c other a\nkubectl create configmap next');
    expect(cluster.get('ConfigMap', 'default', 'next')).toBeDefined();
    expect(statusOf('test -e other')).toBe(1);
  });
});

describe('text tools', () => {
  run('echo hi > h; mkdir -p t/a/b t/c; touch t/a/x t/z t/.h');
  run(String.raw`printf 'a: 1\nl:\n- x: q\n- z\n---\na: 2\n' > y.yaml`);

  it.each([
    ['md5sum h', '764efa883dda1e11db47671c4a3bbd9e  h'],
    ['sha1sum < h', '55ca6286e3e4f4fba5d0448333fa99fc5a404a73  -'],
    ['sha256sum h > sums; sha256sum --check sums', 'h: OK'],
    [
      'cp h g; md5sum g > sums; echo x > g; md5sum -c sums',
      'g: FAILED\nmd5sum: WARNING: 1 computed checksum did NOT match',
    ],
    ['xxd h', '00000000: 6869 0a                                  hi.'],
    ['xxd -p h | xxd -r -p', 'hi'],
    ['tree t', 't\n├── a\n│   ├── b\n│   └── x\n├── c\n└── z\n\n4 directories, 2 files'],
    ['tree -d -L 1 t', 't\n├── a\n└── c\n\n3 directories'],
    ['uuidgen', expect.stringMatching(/^\w{8}-\w{4}-4\w{3}-[89ab]\w{3}-\w{12}$/)],
    ['date +%3N', expect.stringMatching(/^\d{3}$/)],
    ['yq .a y.yaml', '1\n---\n2'],
    ["yq e 'select(di == 0)' y.yaml", 'a: 1\nl:\n  - x: q\n  - z'],
    ["yq -o=json -I0 '.l[]' y.yaml", '{"x":"q"}\n"z"'],
    ["cp y.yaml z.yaml; N=5 yq -i 'del(.l) | .a = env(N) | .b-c = strenv(N)' z.yaml; head -2 z.yaml", 'a: 5\nb-c: "5"'],
    ['yq .a none', 'Error: open none: no such file or directory'],
    ["yq '.a | line_comment' y.yaml", expect.stringMatching(/^orrery: .* is not modelled$/)],
    ['kubens kube-system | tail -1; kubens -c', 'Active namespace is "kube-system".\nkube-system'],
    ['kubens none; kubens default > /dev/null; kubectx', 'error: no namespace exists with name "none".\nkind-kind'],
  ])('%s', (line, wanted) => expect(run(line)).toEqual(wanted));
});

describe('disks and networks', () => {
  const volume = { name: 'cache', emptyDir: { medium: 'Memory', sizeLimit: '10Mi' } };
  const container = { name: 'web', image: 'nginx', volumeMounts: [{ name: 'cache', mountPath: '/cache' }] };
  const spec = JSON.stringify({ spec: { containers: [container], volumes: [volume] } });
  run(`kubectl run web --image=nginx --overrides='${spec}'; kubectl run box --image=busybox:1.37 -- httpd -f -p 81`);
  run('kubectl run py --image=python:3.12 -- sleep 999; kubectl run apache --image=httpd; sleep 30');

  it('df shows what a container has written to a volume', () => {
    run('kubectl exec web -- dd if=/dev/zero of=/cache/a bs=1M count=4');
    expect(run('kubectl exec web -- df -hT /cache/a /none')).toContain('df: /none: No such file or directory\n');
    expect(run('kubectl exec web -- df -hT /cache/a')).toBe(
      'Filesystem     Type   Size  Used Avail Use% Mounted on\ntmpfs          tmpfs   10M  4.0M  6.0M  40% /cache',
    );
    expect(run('kubectl exec box -- df -h /dev/shm')).toBe(
      'Filesystem                Size      Used Available Use% Mounted on\nshm                      64.0M         0     64.0M   0% /dev/shm',
    );
    expect(run('df -h')).toContain('the size of the disk at / is not modelled');
  });

  it("df does not take a cloud's disk for the node's", () => {
    const cloud = typist({ profile: 'cloud' });
    const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
    const disk = { name: 'cache', ephemeral: { volumeClaimTemplate: { spec: claim } } };
    const pod = JSON.stringify({ spec: { containers: [container], volumes: [disk] } });
    cloud.run(`kubectl run web --image=nginx --overrides='${pod}'; sleep 90`);
    expect(cloud.run('kubectl exec web -- df /cache')).toMatch(/^\/dev\/vdb +- +0 +- +- \/cache$/m);
    expect(cloud.run('ip -br addr show eth0')).toContain('192.0.2.44');
  });

  it.each([
    [
      'ip -o -4 addr show eth0',
      /^2: eth0 {4}inet 172\.18\.0\.1\/16 brd 172\.18\.255\.255 scope global eth0\\ {7}valid/,
    ],
    [
      'ifconfig eth0',
      /^eth0: flags=4163<.*\n {8}inet 172\.18\.0\.1 {2}netmask 255\.255\.0\.0 {2}broadcast 172\.18\.255\.255/,
    ],
    ['ifconfig none', /^none: error fetching interface information: Device not found$/],
    ['ssh kind-worker ip route get 1', /^1\.0\.0\.0 via 172\.18\.0\.1 dev eth0 src 172\.18\.0\.3 uid 0/],
    ['ssh kind-worker ip route get 10.244.0.9', /^10\.244\.0\.9 via 172\.18\.0\.2 /],
    ['ssh kind-worker route -n', /^10\.244\.0\.0 {6}172\.18\.0\.2 {6}255\.255\.255\.0 {3}UG {4}0 {6}0 {8}0 eth0$/m],
    [
      'ssh kind-control-plane netstat -tlnp | grep sched',
      /^tcp +0 +0 127\.0\.0\.1:10259 .* LISTEN +\d+\/kube-schedule/,
    ],
    ['ssh kind-control-plane ss -ltnp | grep -c etcd', /^3$/],
    [
      'kubectl exec box -- ifconfig eth0',
      /inet addr:10\.244\.1\.\d+ {2}Bcast:10\.244\.1\.255 {2}Mask:255\.255\.255\.0/,
    ],
    ['kubectl exec box -- netstat -ltnp', /0\.0\.0\.0:81 .* 1\/httpd$/],
    ['kubectl exec box -- netstat', /open connections is not modelled/],
    ['kubectl exec web -- ip addr', /executable file not found/],
    ['kubectl exec web -- htpasswd -nb a b', /executable file not found/],
    ['kubectl exec apache -- htpasswd -nb a b', /^a:\$apr1\$/],
    ["kubectl exec py -- sh -c 'echo [1] | python -m json.tool'", /^\[\n {4}1\n\]$/],
    ['kubectl port-forward web 8080:80 > /dev/null & sleep 1; ss -ltnp; kill %1', /127\.0\.0\.1:8080 .*"kubectl",pid=/],
  ])('%s', (line, wanted) => expect(run(line)).toMatch(wanted));
});

describe('a program that is missing', () => {
  it.each([
    ['kubeseal -o yaml', 127, 'kubectl create secret generic'],
    ['sudo systemctl status kubelet', 127, 'ssh NODE'],
    ['kubectl krew install ns', 1, 'no plugins'],
    ['docker export web', 1, 'docker cp'],
    ['podman build .', 127, 'with docker'],
    ['openssl s_client -connect web:443', 1, 'curl -vk'],
  ])('%s fails, and says what to do instead', (line, status, advice) =>
    expect(typeLine(cluster, line)).toEqual({ status, output: expect.stringContaining(advice) }),
  );

  it('is not found by a script that looks for it, and a typing mistake gets no advice', () => {
    expect(statusOf('command -v kubeseal')).not.toBe(0);
    expect(run('kubctl get pods')).toBe('bash: kubctl: command not found');
  });
});

it.each([
  ['docker rm web', 1, /^Error response from daemon: No such container: web\n/],
  ['docker rm -f web', 0, /^$/],
  ['docker container rm kind-worker', 1, /container is running: stop the container before removing/],
  ['docker rm -f kind-worker', 1, /cannot remove a node\. docker stop kind-worker/],
])('%s', (line, status, output) =>
  expect(typeLine(cluster, line)).toEqual({ status, output: expect.stringMatching(output) }),
);

it('runs a script that was copied from the computer', () => {
  perform(cluster, { act: 'copyFiles', terminal: 'files', files: { 'setup.sh': '#!/bin/sh\necho ran\n' } });
  cluster.advance(100);
  expect(run('./setup.sh')).toBe('ran');
});
