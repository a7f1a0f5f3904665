import type { States } from '../testing/reader.ts';

export const STATES: States = {
  'a dragged limit is not yet in force': (reader) =>
    reader
      .example()
      .choose('cpu', '1000')
      .until(/let go to set 1 CPU.*limit: 0.4/),
  'both reach their limits': (reader) =>
    reader.example().until(/wants 0.85 CPUs.*gets 0.4 CPUs.*Slowed down.*OOMKilled/, { withinMs: 0 }),
  'the container is killed': (reader) => reader.example().until(/Killed OOMKilled/),
  'a higher CPU limit': (reader) =>
    reader
      .example()
      .set('cpu', '1000')
      .wait(30_000)
      .until(/Not slowed down/),
  'a higher memory limit': (reader) =>
    reader
      .example()
      .set('memory', String(256 * 2 ** 20))
      .wait(45_000)
      .until(/limit: 256 MiB/),
  'no limit': (reader) => reader.example('none').until(/gets 0.85 CPUs.*No limit.*No limit/),
  'a node fills up': (reader) => reader.example('eviction').until(/Burstable.*Guaranteed.*BestEffort.*has evicted no/),
  'a pod is evicted': (reader) =>
    reader
      .example('eviction')
      .until(/Evicted.*has evicted one/, { stepMs: 1_000 })
      .wait(3_000),
};
