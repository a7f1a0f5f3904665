import type { States } from '../testing/reader.ts';

export const STATES: States = {
  'on schedule': (reader) => reader.example().until(/Every minute.*succeeded.*succeeded/, { withinMs: 0 }),
  'a crash delays the next run': (reader) =>
    reader
      .example()
      .wait(15_000)
      .press('crash')
      .wait(70_000)
      .until(/tried again after 1\d.s.*started late/),
  'a skipped run': (reader) =>
    reader.example('skipped').until(/skipped: may wait only 10.s.*startingDeadlineSeconds/, { withinMs: 0 }),
  'a run is replaced': (reader) =>
    reader
      .example('skipped')
      .press('policy/Replace')
      .wait(70_000)
      .until(/stopped early/),
  'runs overlap': (reader) =>
    reader
      .example('skipped')
      .press('policy/Allow')
      .wait(115_000)
      .until(/side by side/),
  'growing pauses': (reader) => reader.example('limit').until(/waited 1\d.s.*waited 2\d.s.*so far.*new pod/),
  backoffLimit: (reader) => reader.example('limit').until(/Gave up.*backoffLimit: 3/, { stepMs: 5_000 }),
  OnFailure: (reader) =>
    reader
      .example('inPlace')
      .wait(40_000)
      .until(/succeeded.*same pod.*OnFailure/),
  parallelism: (reader) =>
    reader
      .example('parallel')
      .until(/4 of 6 done, 2 at a time/)
      .wait(8_000),
};
