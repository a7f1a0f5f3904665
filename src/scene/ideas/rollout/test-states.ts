import { scale } from '../kit/acts.ts';
import { apply, workload } from '../kit/examples.ts';
import type { States } from '../testing/reader.ts';

export const STATES: States = {
  'under way': (reader) =>
    reader
      .example()
      .until(/Updating to 1.1/, { withinMs: 0 })
      .until(/at most 4 \+ 1 extra.*at least 4/),
  done: (reader) =>
    reader
      .example()
      .wait(20_000)
      .until(/Updated to 1.1/)
      .until(/No request failed/),
  'the default 25 %': (reader) => reader.example('usual').until(/at most 4 \+ 1.*25%.*at least 3.*25%.*may go before/),
  'stuck for good': (reader) =>
    reader
      .example()
      .wait(20_000)
      .press('break')
      .wait(90_000)
      .until(/Nobody rolls it back/),
  undo: (reader) =>
    reader
      .example('stuck')
      .press('undo')
      .until(/Done: all pods run 1.0/),
  recreate: (reader) =>
    reader
      .example('recreate')
      .wait(8_000)
      .until(/\d+ requests failed.*Recreate/),
  'lost requests': (reader) =>
    reader
      .example('lost')
      .wait(20_000)
      .until(/\d+ requests failed.*readiness probe/),
  'a dragged line': (reader) =>
    reader
      .example()
      .wait(20_000)
      .set('maxUnavailable', '2')
      .wait(2_000)
      .until(/at least 2/),
  'no rollout yet': (reader) =>
    reader
      .start()
      .act(apply(workload('web', { image: 'nginx:1.27', replicas: 3 })))
      .wait(30_000)
      .until(/No update/),
  'many pods': (reader) =>
    reader
      .example('usual')
      .act(scale('Deployment/default/shop', 30))
      .wait(40_000)
      .press('update')
      .wait(6_000)
      .until(/at most 30 \+ 8/),
};
