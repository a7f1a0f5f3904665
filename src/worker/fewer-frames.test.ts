import { expect, it } from 'vitest';
import { withFewerFrames } from './fewer-frames.ts';
import type { FromWorker } from './protocol.ts';
import { TestHost } from './test-host.ts';

it('leaves out most frames of a step, and nothing that happened in it', () => {
  const host = new TestHost();
  host.input({ act: 'cordon', node: 'kind-worker', unschedulable: true });
  host.send({ type: 'beat', to: 'next' });
  host.pass();
  const kept: FromWorker[] = [];
  let now = 0;
  const say = withFewerFrames(
    (message) => kept.push(message),
    () => now,
  );
  for (const message of host.said) {
    now += 16;
    say(message);
  }
  const [all, few] = [host.said, kept].map((said) => said.flatMap((one) => (one.type === 'frame' ? one.frame : [])));
  expect(few?.length).toBeLessThan((all?.length ?? 0) / 2);
  expect(few?.at(-1)).toBe(all?.at(-1));
  for (const field of ['objects', 'machines', 'components', 'happened', 'captions', 'marks'] as const)
    expect(few?.flatMap((frame): readonly unknown[] => frame[field])).toEqual(
      all?.flatMap((frame): readonly unknown[] => frame[field]),
    );
});
