import { expect } from 'vitest';
import { scale } from '../../../scene/kit/sheet/acts.ts';
import { apply, workload } from '../../../scene/kit/sheet/examples.ts';
import type { States } from '../reader.ts';

export const STATES: States = {
  'before the update': (reader) => reader.example().until(/keeps 4 pods running/, { withinMs: 0 }),
  'under way': (reader) =>
    reader
      .example()
      .press('version/1.1')
      .wait(5_000)
      .until(/^(?!.*maxSurge).*deleted.*for each new one that is ready/),
  done: (reader) =>
    reader
      .example()
      .press('version/1.1')
      .until(/No request failed.*All pods run 1.1/),
  'the default 25 %': (reader) =>
    reader
      .example('usual')
      .press('version/1.1')
      .wait(1_000)
      .until(/Extra pods allowed: 1.*25%.*Missing pods allowed: 1.*25%/),
  'stuck for good': (reader) =>
    reader
      .example()
      .press('version/3.0')
      .wait(90_000)
      .until(/No request failed.*does not get ready/),
  undo: (reader) =>
    reader
      .example('stuck')
      .press('undo')
      .until(/All pods run 1.0/),
  recreate: (reader) =>
    reader
      .example('recreate')
      .press('version/1.1')
      .wait(2_000)
      .until(/\d+ requests failed.*Recreate/),
  'lost requests': (reader) =>
    reader
      .example('lost')
      .wait(20_000)
      .until(/\d+ requests failed.*readiness probe/),
  'a changed limit': (reader) =>
    reader
      .example()
      .press('version/1.1')
      .wait(20_000)
      .press('maxSurge/more')
      .until(/Extra pods allowed: 2/),
  'no rollout yet': (reader) =>
    reader
      .start()
      .act(apply(workload('web', { image: 'nginx:1.27', replicas: 3 })))
      .wait(30_000)
      .until(/keeps 3 pods/),
  'many pods': (reader) =>
    reader
      .example('usual')
      .act(scale('Deployment/default/shop', 30))
      .wait(40_000)
      .press('version/1.1')
      .wait(4_000)
      .until(/Extra pods allowed: 8/),
  'a StatefulSet': (reader) =>
    reader
      .start()
      .act(apply(workload('db', { kind: 'StatefulSet' })))
      .wait(5_000)
      .until(/only.*Deployments.*db is a StatefulSet/),
  'old pods go from left to right': (reader) => {
    const { boxes } = reader.example().press('version/1.1').wait(9_000).scene();
    const areGone = boxes.filter(({ id }) => id.startsWith('old/')).map(({ label }) => label === 'deleted');
    expect(areGone).toEqual([true, true, false, false]);
  },
  'with all pods allowed to be missing, a broken version is an outage': (reader) => {
    reader.example().press('version/3.0').wait(5_000);
    for (let i = 0; i < 3; i++) reader.press('maxUnavailable/more').wait(1_000);
    reader
      .until(/Only 1 of 4/)
      .press('maxUnavailable/more')
      .until(/\d+ requests failed/, { withinMs: 10_000 });
  },
};
