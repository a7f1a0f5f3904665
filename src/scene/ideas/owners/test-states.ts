import { apply, workload } from '../kit/examples.ts';
import type { States } from '../testing/reader.ts';

export const STATES: States = {
  'three kinds': (reader) => reader.example().until(/db-2.*worker3/, { withinMs: 0 }),
  'one of each is deleted': (reader) =>
    reader
      .example()
      .press('delete')
      .wait(3_000)
      .until(/New random name.*Same name and disk.*Same node/),
  'a new node': (reader) =>
    reader
      .example()
      .press('delete')
      .press('add-node')
      .wait(20_000)
      .until(/No extra pod.*No extra pod.*worker4.*new node gets/),
  'the order of a StatefulSet': (reader) => reader.example('order').until(/db-2 waits until db-1/),
  'a DaemonSet misses a node': (reader) => reader.example('taint').until(/keeps this pod away/),
  'the taint is tolerated': (reader) =>
    reader
      .example('taint')
      .press('tolerate')
      .wait(40_000)
      .until(/Add a node/),
  'only one kind': (reader) =>
    reader
      .start()
      .act(apply(workload('web', { replicas: 9 })))
      .wait(20_000)
      .until(/\+\d.*You have none/),
};
