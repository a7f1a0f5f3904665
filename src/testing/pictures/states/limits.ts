import type { States } from '../reader.ts';

const MIB = 2 ** 20;

export const STATES: States = {
  'a container within its limits': (reader) => reader.example().until(/Full speed.*Runs/, { withinMs: 0 }),
  'its CPU limit is lowered': (reader) =>
    reader
      .example()
      .set('cpu', '300')
      .wait(12_000)
      .until(/makes it wait.*Runs/),
  'its memory limit is lowered': (reader) =>
    reader
      .example()
      .set('memory', String(96 * MIB))
      .wait(16_000)
      .until(/kills it/, { withinMs: 0 }),
  'and raised again': (reader) =>
    reader
      .example()
      .set('memory', String(96 * MIB))
      .wait(40_000)
      .set('memory', String(192 * MIB))
      .until(/Full speed/, { withinMs: 20_000 })
      .wait(8_000)
      .until(/Runs/, { withinMs: 0 }),
  'a dragged limit is not yet in force': (reader) =>
    reader
      .example('limits')
      .choose('cpu', '1000')
      .until(/new: 1 CPU.*limit: 0.4/),
  'both reach their limits': (reader) =>
    reader.example('limits').until(/wants 0.85 CPUs.*gets 0.4 CPUs.*Slowed down.*OOMKilled/, { withinMs: 0 }),
  'the container is killed': (reader) => reader.example('limits').until(/Killed .OOMKilled/),
  'a higher CPU limit': (reader) =>
    reader
      .example('limits')
      .set('cpu', '1000')
      .wait(30_000)
      .until(/Full speed/),
  'a higher memory limit': (reader) =>
    reader
      .example('limits')
      .set('memory', String(256 * MIB))
      .wait(45_000)
      .until(/limit: 256 MiB/),
  'no limit': (reader) => reader.example('none').until(/gets 0.85 CPUs.*No limit.*No limit/),
  'a node fills up': (reader) => reader.example('eviction').until(/350 MiB.*600 MiB.*nothing.*has evicted no/),
  'a pod is evicted': (reader) =>
    reader
      .example('eviction')
      .until(/Evicted.*has evicted one/, { stepMs: 1_000 })
      .wait(3_000),
  'a kill for memory leaves the other pod slowed down': (reader) =>
    reader
      .example()
      .set('cpu', '300')
      .wait(12_000)
      .set('memory', String(96 * MIB))
      .wait(45_000)
      .until(/encoder Slowed down.*Restarted with the new limit.*shop Killed/, { withinMs: 5_000 }),
  'one pod in both charts is killed': (reader) => {
    reader.example().set('memory', String(96 * MIB)).subject = 'Pod/default/shop';
    reader.until(/Stopped by memory/);
  },
};
