import { scale } from '../kit/acts.ts';
import { apply, workload } from '../kit/examples.ts';
import type { States } from '../testing/reader.ts';

export const STATES: States = {
  'before the update': (reader) => reader.example().until(/keeps 4 pods running/, { withinMs: 0 }),
  'under way': (reader) =>
    reader
      .example()
      .press('version/1.1')
      .wait(5_000)
      .until(/deleted.*until a new one is ready.*5 pods: at most 5.*4 ready: at least 4/),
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
      .until(/at most 5.*25%.*at least 3.*25%/),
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
      .until(/6 pods: at most 6/),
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
      .until(/at most 38/),
  'a StatefulSet': (reader) =>
    reader
      .start()
      .act(apply(workload('db', { kind: 'StatefulSet' })))
      .wait(5_000)
      .until(/only.*Deployments.*db is a StatefulSet/),
};
