import { expect } from 'vitest';
import type { Reader, States } from '../reader.ts';

const draining = (reader: Reader, example?: string): Reader => reader.example(example).press('drain');

export const STATES: States = {
  'before the drain': (reader) => reader.example().until(/3 shop pods are ready.*must leave 2/),
  'the budget sets the pace': (reader) =>
    draining(reader)
      .wait(30_000)
      .until(/2 shop pods.*still needed.*new pod, starting|2 shop pods.*new pod, starting.*still needed/),
  'a pod may go, and the drain has yet to try again': (reader) =>
    draining(reader).until(/^(?!.*still needed).*3 shop pods.*runs until its turn.*tries again/),
  'the node is empty': (reader) =>
    draining(reader)
      .wait(75_000)
      .until(/3 shop pods.*(new pod, ready.*){3}has been drained/),
  'without a budget the app is down': (reader) =>
    draining(reader, 'noBudget')
      .wait(16_000)
      .until(/0 shop pods.*no pod is ready.*all at once/),
  'a budget blocks for ever': (reader) => reader.example('blocked').until(/Stuck: the budget.*wait for ever/),
  'a lower budget lets it go on': (reader) =>
    reader
      .example('blocked')
      .set('least', '1')
      .wait(10_000)
      .until(/1 shop pod is ready.*deleted/),
  'the pod of a DaemonSet stays': (reader) =>
    draining(reader, 'daemon')
      .wait(75_000)
      .until(/stays \(DaemonSet\).*has been drained/),
  'a drain is called off': (reader) =>
    reader
      .example('blocked')
      .press('reopen')
      .set('least', '1')
      .wait(20_000)
      .until(/3 shop pods.*worker takes new pods/, { withinMs: 0 }),
  'the nodes keep their sides for a second drain': (reader) => {
    const { boxes } = draining(reader).wait(100_000).press('reopen').wait(1_000).press('drain').wait(30_000).scene();
    const xOf = (id: string) => boxes.find((one) => one.id === id)?.x ?? Number.NaN;
    expect(xOf('reopen')).toBeGreaterThan(500);
    expect(xOf('node/kind-worker')).toBeLessThan(xOf('node/kind-worker2'));
  },
  'the other node is drained without a minimum': (reader) =>
    draining(reader)
      .wait(100_000)
      .set('least', '0')
      .wait(1_000)
      .press('next')
      .wait(10_000)
      .until(/0 shop pods.*last time/, { withinMs: 0 }),
};
