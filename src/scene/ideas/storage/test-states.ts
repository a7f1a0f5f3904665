import type { States } from '../testing/reader.ts';

export const STATES: States = {
  'a file in each place': (reader) => reader.example().until(/draft\.txt.*pages\.txt.*orders\.txt/),
  'the container restarts': (reader) =>
    reader
      .example()
      .press('crash')
      .until(/New container.*lost with.*still here.*still here/),
  'the pod is replaced': (reader) =>
    reader
      .example()
      .press('replace')
      .until(/lost with.*lost with.*still here/),
  'the files are written again': (reader) =>
    reader
      .example()
      .press('replace')
      .until(/lost with.*lost with/)
      .press('write')
      .until(/draft\.txt.*pages\.txt.*orders\.txt/),
  'a claim waits for its volume': (reader) => reader.example('new').until(/waits for a disk.*not made yet/),
  'a claim is still in use': (reader) =>
    reader
      .example()
      .press('replace')
      .until(/New folder/)
      .press('delete')
      .until(/a pod still uses it.*will go with its claim/),
  'the volume is deleted with its claim': (reader) =>
    reader
      .example('inUse')
      .press('replace')
      .until(/lost with.*lost with.*New claim.*New disk.*lost with.*policy is Delete/),
  'the volume is retained': (reader) =>
    reader
      .example('inUse')
      .press('retain')
      .press('replace')
      .until(/lost with.*old disk kept.*policy is Retain/),
  'a volume ties its pod to a node': (reader) => reader.example('tied').until(/must run where its disk is/),
  'the node takes pods again': (reader) =>
    reader
      .example('tied')
      .press('open')
      .until(/lost with.*still here/),
};
