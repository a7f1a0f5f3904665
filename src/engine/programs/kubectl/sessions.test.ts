import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../model/api/generated/types.ts';
import { createCluster, type SimulatedCluster } from '../../index.ts';

/** What each line led to, without its echo. */
function session(lines: readonly string[], cluster = createCluster({ seed: 1 })): string[] {
  return lines.map((line) => {
    const { text } = cluster.run(line);
    return text.replace(/^\$ /, '').slice(line.length + 1);
  });
}

function withPod(): SimulatedCluster {
  const cluster = createCluster({ seed: 1 });
  const script = 'while true; do echo tick; sleep 5; done';
  cluster.run(`kubectl run a --image=busybox -- sh -c '${script}' && kubectl wait --for=condition=Ready pod/a`);
  return cluster;
}

describe('kubectl exec', () => {
  it('opens a shell that lasts, with its own place and prompt', () => {
    const lines = [
      'kubectl exec -it a -- sh',
      'cd /etc',
      'pwd',
      'for i in 1 2; do',
      'echo $i; done',
      'exit 4',
      'echo $?',
    ];
    expect(session(lines, withPod())).toEqual([
      '/ # ',
      '/etc # ',
      '/etc\n/etc # ',
      '> ',
      '1\n2\n/etc # ',
      'command terminated with exit code 4\n$ ',
      '4\n$ ',
    ]);
  });

  it('leaves the shell open when Ctrl-C ends what runs in it', () => {
    const cluster = withPod();
    cluster.run('kubectl exec -it a -- sh');
    cluster.submitTyped('1', 'sleep 1000\n');
    cluster.advance(1000);
    cluster.submitTyped('1', '\x03');
    cluster.advance(1000);
    expect(cluster.terminal('1').text).toMatch(/sleep 1000\n\^C\n\/ # $/);
    expect(session(['exit'], cluster)).toEqual(['command terminated with exit code 130\n$ ']);
  });

  it('gives a shell what a pipe brings', () => {
    expect(session(['echo "hostname; echo done" | kubectl exec -i a -- sh'], withPod())).toEqual(['a\ndone\n$ ']);
  });

  it('says what is wrong as the real one does', () => {
    const lines = ['kubectl exec a', 'kubectl exec a ls', 'kubectl exec a -c b -- ls', 'kubectl exec -- ls'];
    expect(session(lines, withPod())).toEqual([
      'error: you must specify at least one command for the container\n$ ',
      "error: exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead\nSee 'kubectl exec -h' for help and examples\n$ ",
      'Error from server (BadRequest): container b is not valid for pod a\n$ ',
      'error: pod, type/name or --filename must be specified\n$ ',
    ]);
  });
});

describe('kubectl run -it', () => {
  it.each([
    [
      "sh -c 'while sleep 1; do echo tick; done'",
      /tick\n\^C\npod "t" deleted.*\npod default\/t terminated \(Error\)\n\$ $/,
    ],
    ["sh -c 'while sleep 1; do printf .; done'", /\.{5}\^C\n+pod "t" deleted/],
    [`sh -c 'trap "echo bye; exit" INT; while :; do sleep 99; done'`, /\^C\nbye\npod "t" deleted/],
    ['sleep 999', /\^C\norrery: process 1 of a container ignores Ctrl-C/],
  ])('shows output at once, and passes Ctrl-C on: %s', (command, shown) => {
    const cluster = createCluster({ seed: 1, workers: 1 });
    cluster.submitTyped('1', `kubectl run t -it --rm --restart=Never --image=busybox:1.36 -- ${command}\n`);
    cluster.advance(12_000);
    cluster.submitTyped('1', '\x03');
    cluster.advance(10_000);
    expect(cluster.terminal('1').text).toMatch(shown);
  });

  it.each([
    'kubectl run t -it --restart=Never --image=acme/tool:1 -- foo',
    'kubectl run t -it --restart=Never --image=python:3',
    'kubectl debug a -it --image=acme/tool:1 -- foo',
  ])('says why a program that is not modelled has no prompt, and how to leave: %s', (line) => {
    const cluster = withPod();
    cluster.submitTyped('2', `${line}\n`);
    cluster.advance(30_000);
    expect(cluster.terminal('2').text).toMatch(/\norrery: .* is not modelled; .*\. Press Ctrl-C to leave\.\n$/);
    cluster.submitTyped('2', '\x03');
    cluster.advance(10_000);
    expect(cluster.terminal('2').text).toMatch(/\n\$ $/);
  });

  it('keeps an interpreter running only while its input is open, and admits that it has no prompt', () => {
    const cluster = createCluster({ seed: 1 });
    const container = (name: string, stdin: boolean) => ({ name, image: 'python:3', stdin });
    const containers = [container('closed', false), container('open', true)];
    cluster.apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' }, spec: { containers } });
    cluster.advance(90_000);
    const [closed, open] = (cluster.get('Pod', 'default', 'a') as Pod).status?.containerStatuses ?? [];
    expect([closed?.lastState?.terminated?.exitCode, open?.restartCount, open?.ready]).toEqual([0, 0, true]);
    const [typed, piped] = session(
      ['kubectl exec -it a -c open -- python3', `echo 'print("hi")' | kubectl exec -i a -c open -- python3`],
      cluster,
    );
    expect(typed).toContain('orrery: the prompt of python3 is not modelled');
    expect(piped).toBe('hi\n$ ');
  });

  it('is a shell in a new pod, which --rm takes away again', () => {
    const [opened, said, left] = session([
      'kubectl run c -it --rm --restart=Never --image=busybox',
      'hostname',
      'exit',
    ]);
    expect(opened).toMatch(/try pressing enter\.\n\/ # $/);
    expect([said, left]).toEqual(['c\n/ # ', 'pod "c" deleted from default namespace\n$ ']);
  });
});

describe('kubectl logs', () => {
  it('follows a log until somebody stops it', () => {
    const cluster = withPod();
    cluster.submitTyped('1', 'kubectl logs -f a\n');
    cluster.advance(11_000);
    cluster.submitTyped('1', '\x03');
    cluster.advance(6000);
    expect(cluster.terminal('1').text).toMatch(/logs -f a\n(tick\n){3}\^C\n\$ $/);
  });

  it('ends with the container that it follows', () => {
    const lines = ['kubectl run b --image=busybox --restart=Never -- sh -c "sleep 3; echo bye"', 'kubectl logs -f b'];
    const cluster = createCluster({ seed: 1 });
    session(lines.slice(0, 1), cluster);
    cluster.advance(3000);
    expect(session(lines.slice(1), cluster)).toEqual(['bye\n$ ']);
  });
});
