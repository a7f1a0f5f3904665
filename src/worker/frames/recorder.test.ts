import { expect, it } from 'vitest';
import { createCluster, type Frame } from '../../engine/cluster.ts';
import { recordOf } from './recorder.ts';

it('records what the frames of the same time report', () => {
  const cluster = createCluster({ seed: 1 });
  const frames: Frame[] = [];
  cluster.observe(
    (frame) => frames.push(frame),
    () => [],
  );
  const recorder = recordOf(cluster);
  cluster.apply({ apiVersion: 'v1', kind: 'Service', metadata: { name: 'web' }, spec: { ports: [{ port: 80 }] } });
  cluster.ask({ to: 'Service/default/web', from: '*' });
  cluster.advance(3_000);
  const record = recorder.take();
  expect(record).toEqual({
    messages: frames.flatMap(({ happened }) => happened),
    captions: frames.flatMap(({ captions }) => captions),
    marks: frames.flatMap(({ marks }) => marks),
    seconds: frames.at(-1)?.users?.[0]?.seconds,
  });
  for (const list of Object.values(record)) expect(list).not.toHaveLength(0);
});
