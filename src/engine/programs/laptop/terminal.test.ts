// @module-tag slow

import { describe, expect, it } from 'vitest';
import { createCluster, restore, type SimulatedCluster } from '../../index.ts';

const TERMINAL = '1';

/** What the terminal shows once nothing runs in it any more. */
function finished(cluster: SimulatedCluster): string {
  cluster.runUntil(({ terminal }) => terminal.call(cluster, TERMINAL).waitsFor === 'command', 60_000);
  return cluster.terminal(TERMINAL).text;
}

describe('a terminal of the laptop', () => {
  it('shows what was typed, what came of it, and a prompt', () => {
    const cluster = createCluster({ seed: 1 });
    expect(cluster.run('kubectl get pods').text).toBe(
      '$ kubectl get pods\nNo resources found in default namespace.\n$ ',
    );
    expect(cluster.run('kubectl get pod nope')).toEqual({
      text: 'kubectl get pod nope\nError from server (NotFound): pods "nope" not found\n$ ',
      status: 1,
    });
  });

  it('takes a paste line by line, and asks for the rest of a command', () => {
    const cluster = createCluster({ seed: 1 });
    cluster.submitTyped(TERMINAL, 'cat <<EOF > a.txt\none\nEOF\ncat a.txt # shows it\n');
    cluster.advance(1000);
    expect(cluster.terminal(TERMINAL).text).toBe('$ cat <<EOF > a.txt\n> one\n> EOF\n$ cat a.txt # shows it\none\n$ ');
  });

  it('goes on from a moment and from a snapshot in the middle of a command', () => {
    const cluster = createCluster({ seed: 1 });
    cluster.submitTyped(TERMINAL, 'kubectl get nodes && kubectl get pods -A -o name\n');
    cluster.advance(20);
    expect(cluster.terminal(TERMINAL).waitsFor).toBe('nothing');
    const copy = cluster.fork();
    const restored = restore(JSON.parse(JSON.stringify(cluster.snapshot())));
    const text = finished(cluster);
    expect(text).toContain('pod/kube-scheduler-kind-control-plane');
    expect(finished(copy)).toBe(text);
    expect(finished(restored)).toBe(text);
    expect(copy.digest()).toBe(cluster.digest());
  });

  it('stops a watch with Ctrl-C, and an endless loop too', () => {
    const cluster = createCluster({ seed: 1 });
    for (const command of ['kubectl get pods -A -w', 'while true; do echo y; done', 'sleep infinity']) {
      cluster.submitTyped(TERMINAL, `${command}\n`);
      cluster.advance(3000);
      expect(cluster.terminal(TERMINAL).waitsFor).toBe('nothing');
      cluster.submitTyped(TERMINAL, '\x03');
      cluster.advance(10);
      expect(cluster.terminal(TERMINAL)).toMatchObject({
        waitsFor: 'command',
        status: command.startsWith('kubectl') ? 1 : 130,
      });
      expect(cluster.terminal(TERMINAL).text.endsWith('^C\n$ ')).toBe(true);
    }
  });

  it('keeps a bounded part of what it has shown', () => {
    const cluster = createCluster({ seed: 1 });
    const { text } = cluster.run('for i in 1 2 3; do seq -f "line %g of a text that nobody reads" 10000; done');
    expect(cluster.terminal(TERMINAL).from).toBeGreaterThan(0);
    expect(text.length).toBeLessThanOrEqual(256 * 4096);
    expect(text.endsWith('line 10000 of a text that nobody reads\n$ ')).toBe(true);
  });
});
