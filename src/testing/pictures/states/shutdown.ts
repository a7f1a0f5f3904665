import { apply, workload } from '../../../scene/kit/sheet/examples.ts';
import type { Reader, States } from '../reader.ts';

const replaced = (reader: Reader, example?: string): Reader => reader.example(example).press('replace').wait(6_000);

export const STATES: States = {
  'a pod answers': (reader) => reader.example().until(/now answers sends to this pod/, { withinMs: 0 }),
  'the new pod starts first': (reader) =>
    reader
      .example()
      .press('replace')
      .until(/A new pod starts first/),
  'lost requests': (reader) =>
    replaced(reader).until(/not told yet.*told 1.s later.*\d requests lost/, { withinMs: 0 }),
  'a new setting needs a new pod': (reader) =>
    replaced(reader)
      .set('wait', '2')
      .wait(2_000)
      .until(/with this setting.*will wait/, { withinMs: 0 }),
  'preStop saves them': (reader) =>
    replaced(reader)
      .set('wait', '2')
      .until(/keeps serving.*not told yet.*No request lost.*waiting 0.s: \d lost/, { withinMs: 10_000 }),
  'open requests are cut off': (reader) => replaced(reader, 'slow').until(/cut off.*\d+ requests lost/),
  SIGKILL: (reader) => replaced(reader, 'killed').until(/SIGKILL.*ignores SIGTERM.*Killed after 5.s/),
  'preStop off again': (reader) =>
    replaced(reader)
      .set('wait', '3')
      .wait(15_000)
      .set('wait', '0')
      .until(/\d requests? lost.*waiting 3.s: 0 lost/),
  'no Service': (reader) =>
    reader
      .start()
      .act(apply(workload('web')))
      .wait(20_000)
      .press('replace')
      .wait(9_000)
      .until(/exited/),
};
