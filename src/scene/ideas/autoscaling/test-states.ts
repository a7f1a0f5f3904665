import type { States } from '../testing/reader.ts';

const SLOWLY = { stepMs: 5_000, withinMs: 300_000 };

export const STATES: States = {
  'two pods are enough': (reader) => reader.example().until(/needs 2 pods.*is enough/, { withinMs: 0 }),
  'the load rises': (reader) =>
    reader
      .example()
      .set('rate', '30')
      .until(/Adds pods/, SLOWLY),
  'new pods have not been measured yet': (reader) =>
    reader
      .example()
      .wait(5_000)
      .set('rate', '40')
      .until(/new new.*Unmeasured pods counted as 0/, SLOWLY),
  'it catches up with an earlier calculation': (reader) =>
    reader
      .example()
      .set('rate', '40')
      .until(/Adds pods in steps: now 4/, SLOWLY)
      .until(/needs 5 pods.*highest recent result/, SLOWLY),
  'more pods share it': (reader) =>
    reader
      .example()
      .set('rate', '40')
      .wait(100_000)
      .until(/needs 6 pods/, SLOWLY),
  'it waits before scaling down': (reader) => reader.example('calm').until(/needs 1 pod.*Waits \d:\d\d/),
  'and then scales down': (reader) =>
    reader
      .example('calm')
      .until(/Removes pods/, SLOWLY)
      .wait(60_000),
  'maxReplicas is reached': (reader) => reader.example('most').until(/Stops at 3/),
  'without a request it knows nothing': (reader) => reader.example('unknown').until(/<unknown>.*reserve/),
};
