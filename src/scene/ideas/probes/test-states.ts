import { expect } from 'vitest';
import type { States } from '../testing/reader.ts';

export const STATES: States = {
  'all checks pass': (reader) => reader.example().until(/runs.*keeps checking/),
  'the readiness probe stops the requests': (reader) => {
    const { boxes } = reader
      .example()
      .press('break')
      .until(/3 failures in a row: no more requests.*not ready/)
      .wait(4_000)
      .scene();
    expect(boxes.find(({ id }) => id === 'requests')?.label).toMatch(/, [1-9]\d* failed/);
  },
  'the liveness probe restarts the container': (reader) =>
    reader
      .example()
      .press('break')
      .until(/3 failures in a row: restart/)
      .wait(14_000)
      .until(/broken.*restarted.*requests again/),
  'readiness alone never restarts it': (reader) =>
    reader
      .example()
      .press('unready')
      .wait(45_000)
      .until(/^(?!.*(restart it|fails checks)).*other pods.*runs.*never restarts/, { withinMs: 0 }),
  'a liveness probe kills a slow starter': (reader) => reader.example('slow').until(/before it has finished starting/),
  'a startup probe waits for it': (reader) => reader.example('startup').until(/runs.*holds back/),
  'the back-off grows': (reader) =>
    reader.example('crash').until(/after 1\d s.*after 2\d s.*after [45]\d s.*at least 80 s/),
  'the probes of any app can be failed': (reader) =>
    reader
      .example('startup')
      .press('break')
      .until(/no more requests/)
      .press('heal')
      .wait(40_000)
      .until(/runs/),
};
