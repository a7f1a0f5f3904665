import { expect, it } from 'vitest';
import { loadAllParts } from '../../engine/parts.ts';
import { TestHost } from '../../worker/test-host.ts';

loadAllParts();

function labWith(...lines: string[]): TestHost {
  const host = new TestHost({ seed: 1 }, { playing: false, speed: 1 });
  typeIn(host, ...lines);
  return host;
}

function typeIn(host: TestHost, ...lines: string[]): void {
  for (const line of lines) {
    host.input({ act: 'type', terminal: '1', text: `${line}\n` });
    host.send({ type: 'advance', ms: 5_000 });
    host.pass();
  }
}

function loaded(...given: [run: ReturnType<typeof runOf>, resumePoint?: string]): TestHost {
  const host = labWith();
  host.send({ type: 'load', run: given[0], resumePoint: given[1] });
  host.pass();
  return host;
}

const runOf = (host: TestHost) => host.ask({ ask: 'run', isQuick: true });
const keptFrom = (host: TestHost) => {
  host.send({ type: 'seek', at: 0 });
  return host.now;
};

it('a run that is resumed goes on, and is saved, exactly like the original', () => {
  const original = labWith('kubectl create deployment web --image=nginx', 'kubectl get pod wbe', 'sleep 8; false');
  const point = original.ask({ ask: 'resumePoint' }) as string;
  typeIn(original, 'kubectl scale deployment web --replicas=3');
  const resumed = loaded(runOf(original), point);
  for (const host of [original, resumed]) typeIn(host, 'kubectl delete pod -l app=web');
  expect(resumed.ask({ ask: 'digest' })).toBe(original.ask({ ask: 'digest' }));
  expect(runOf(resumed)).toEqual(runOf(original));
  expect(runOf(resumed).inputs[1]).toMatchObject({ failed: true });
  // It has not replayed the beginning, but a page without the point still can.
  const replayed = loaded(runOf(resumed));
  expect(replayed.ask({ ask: 'digest' })).toBe(original.ask({ ask: 'digest' }));
  expect([keptFrom(resumed), keptFrom(replayed)]).toEqual([15_000, 0]);
});

it('a point that is damaged, or lies beyond the run, is not used', () => {
  const original = labWith('kubectl run web --image=nginx');
  const run = runOf(original);
  const digest = original.ask({ ask: 'digest' });
  typeIn(original, 'kubectl delete pod web');
  const later = original.ask({ ask: 'resumePoint' }) as string;
  for (const point of [later, later.slice(0, 1000)]) expect(loaded(run, point).ask({ ask: 'digest' })).toBe(digest);
});
