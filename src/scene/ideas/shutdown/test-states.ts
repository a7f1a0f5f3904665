import { apply, workload } from '../kit/examples.ts';
import type { States } from '../testing/reader.ts';

export const STATES: States = {
  'lost requests': (reader) => reader.example().until(/\d+ requests lost.*still sends.*routing is/, { withinMs: 0 }),
  'the new pod starts first': (reader) =>
    reader
      .example()
      .press('replace')
      .until(/A new pod is starting/),
  'during the pause': (reader) =>
    reader
      .example()
      .press('replace')
      .until(/is terminating/)
      .wait(1_500)
      .until(/keeps serving.*still sends/),
  'preStop saves them': (reader) =>
    reader
      .example()
      .press('replace')
      .wait(15_000)
      .until(/\d+ requests lost.*No request lost/),
  'open requests finish': (reader) =>
    reader
      .example('slow')
      .press('replace')
      .wait(15_000)
      .until(/\d+ requests lost.*No request lost/),
  SIGKILL: (reader) => reader.example('killed').until(/Killed after 5.s.*SIGKILL.*ignores SIGTERM/, { withinMs: 0 }),
  'preStop off again': (reader) =>
    reader
      .example()
      .press('pause')
      .wait(15_000)
      .press('replace')
      .wait(15_000)
      .until(/No request lost.*\d+ requests lost/),
  'no Service': (reader) =>
    reader
      .start()
      .act(apply(workload('web')))
      .wait(20_000)
      .press('replace')
      .wait(9_000)
      .until(/exited/),
};
