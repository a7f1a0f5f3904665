import { expect, it } from 'vitest';
import { createCluster } from '../../../../engine/index.ts';
import type { Span, Trace } from '../../../../model/cluster.ts';
import { toMermaid } from './mermaid.ts';

function traceOfPod(): Trace {
  const cluster = createCluster({ seed: 1 });
  cluster.run('kubectl run web --image=nginx:1.27');
  cluster.advance(20_000);
  return cluster.trace({ kind: 'Pod', namespace: 'default', name: 'web' }) as Trace;
}

const withLabels = (labels: readonly string[]): Trace => ({
  fact: { say: 'turn-awaited' },
  dropped: 0,
  spans: labels.map(
    (name, id): Span => ({
      id,
      parent: 0,
      messageId: id,
      kind: 'message',
      service: 'kubelet@end',
      to: 'apiserver@cp',
      name,
      start: id,
      end: id,
      onPath: true,
    }),
  ),
});

it('a trace becomes requests, responses and watch events between the components, in the order of time', () => {
  const trace = traceOfPod();
  const diagram = toMermaid(trace, true);
  expect(diagram).toMatch(/^sequenceDiagram\n/);
  expect(diagram).toMatch(/participant kubelet_\d as kubelet<br\/>kind-worker/);
  expect(diagram).toMatch(/kubectl_1->>apiserver_2: POST pods.*apiserver_2-\)scheduler_\d: ADDED pod.*binding/s);
  expect(diagram).toMatch(/etcd_3-->>apiserver_2: /);
  expect(toMermaid(trace, false).length).toBeGreaterThan(diagram.length);
});

it('labels stay text', () => {
  const labels = ['a;b #1 %% c', '<br>$$x$$', 'wrap: one\nend', 'nginx:1.27'];
  expect(toMermaid(withLabels(labels), true).match(/(?<=apiserver_2: ).*/g)).toEqual([
    'a#59;b #35;1 #37;#37; c',
    '#60;br#62;#36;#36;x#36;#36;',
    'wrap#58; one end',
    'nginx:1.27',
  ]);
});

it("a long trace ends before Mermaid's limit, and says so", () => {
  const diagram = toMermaid(withLabels(Array(3000).fill('WATCH MODIFIED pod/web')), true);
  expect(diagram.length).toBeLessThan(50_000);
  expect(diagram).toMatch(/Note over kubelet_1: [\d,]+ more messages do not fit\n$/);
});
