import { describe, expect, it } from 'vitest';
import { typist } from '../../testing/typist.ts';

const { cluster, run } = typist();

function startPod(name: string, container: object): void {
  const spec = { containers: [{ name, ...container }] };
  cluster.apply(JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec }));
}

startPod('web', { image: 'nginx:1.27' });
startPod('shell', { image: 'busybox', stdin: true });
startPod('db', { image: 'postgres:17', env: [{ name: 'POSTGRES_HOST_AUTH_METHOD', value: 'trust' }] });
startPod('zk', {
  image: 'registry.k8s.io/kubernetes-zookeeper:1.0-3.4.10',
  livenessProbe: { exec: { command: ['sh', '-c', 'zookeeper-ready 2181'] }, initialDelaySeconds: 5, periodSeconds: 2 },
});
run(
  'kubectl expose pod db --port 5432 --selector db=yes; kubectl label pod db db=yes; kubectl wait --for condition=Ready pod --all --timeout 2m',
);

describe('input that is piped into a container', () => {
  const piped = (input: string, image: string, command: string): string =>
    run(`printf '${input}' | kubectl run reader -q -i --rm --restart=Never --image=${image} -- ${command}`);

  it.each([
    ['arrives byte for byte', 'a\\nb', 'busybox', 'wc -c', '3'],
    ['waits for a program that reads late', 'b\\na\\n', 'busybox', "sh -c 'sleep 3; sort'", 'a\nb'],
    ['may be a script with long commands', 'for i in 1 2\\ndo echo $i; sleep 1\\ndone\\n', 'busybox', 'sh', '1\n2'],
    [
      'may be SQL over several lines',
      'CREATE DATABASE\\n pears;\\n',
      'postgres:17',
      'psql -h db -U postgres',
      'CREATE DATABASE',
    ],
  ])('%s', (_title, input, image, command, output) => {
    expect(piped(input, image, command)).toBe(output);
  });

  it('does not end a process whose input stays open', () => {
    run("printf 'sleep 1\\necho one\\n' | kubectl attach -q -i shell; echo 'echo two' | kubectl attach -q -i shell");
    expect(run('sleep 2; kubectl logs shell')).toBe('one\ntwo');
  });
});

describe('a program', () => {
  const inWeb = (script: string): string => run(`kubectl exec web -- sh -c '${script}'`);

  it('goes where its file is moved', () => {
    expect(inWeb('mv /usr/bin/curl /tmp/parked; curl localhost')).toContain('curl: not found');
    expect(run('kubectl exec web -- curl localhost')).toContain('executable file not found');
    expect(inWeb('which curl; /tmp/parked -s localhost | head -1')).toBe('<!DOCTYPE html>');
    expect(inWeb('mv /tmp/parked /usr/bin/curl; curl -s localhost | head -1')).toBe('<!DOCTYPE html>');
  });

  it('needs to be executable, unless the shell has it built in', () => {
    expect(inWeb('chmod -x /bin/cat /bin/echo; cat /etc/hosts; echo $?')).toBe('sh: cat: Permission denied\n126');
    expect(run('kubectl exec web -- /bin/echo')).toContain('permission denied');
  });

  it('is missed by a probe, and is back in the next container', () => {
    const restarts = (): string => run("kubectl get pod zk -o jsonpath='{..restartCount}'");
    expect(restarts()).toBe('0');
    run('kubectl exec zk -- rm /opt/zookeeper/bin/zookeeper-ready; sleep 90');
    expect(restarts()).toBe('1');
  });

  it('needs its file on a node too', () => {
    expect(run("ssh kind-worker 'rm /usr/bin/kubeadm; kubeadm version'")).toContain('kubeadm: command not found');
  });

  it('is listed by ps in the real columns', () => {
    const titles = (options: string): string => run(`kubectl exec zk -- ps ${options} | head -1`).replace(/ +/g, ' ');
    expect(titles('aux')).toBe('USER PID %CPU %MEM VSZ RSS TTY STAT START TIME COMMAND');
    expect(titles('-ef')).toBe('UID PID PPID C STIME TTY TIME CMD');
    expect(titles('-elf')).toBe('F S UID PID PPID C PRI NI ADDR SZ WCHAN STIME TTY TIME CMD');
    expect(run('kubectl exec zk -- ps -p 1 -o rss=,comm=')).toBe('204800 start-zookeeper');
  });
});

describe('what stands in for the real thing says so', () => {
  it('as an image', () => {
    expect(run('kubectl logs zk')).toMatch(/^orrery: .*a stand-in listens on port 2181/);
    expect(run('kubectl logs web')).not.toContain('stand-in');
  });

  it('as an example, and no other file is fetched in a program', () => {
    expect(run('curl -s https://k8s.io/examples/pods/inject/secret.yaml')).toMatch(
      /built-in version.*Mzk1MjgkdmRnN0pi/s,
    );
    expect(run('kubectl apply -f https://k8s.io/examples/other.yaml')).toMatch(/^error: .*a program fetches nothing/);
  });
});
