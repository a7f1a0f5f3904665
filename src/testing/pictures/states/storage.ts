import type { States } from '../reader.ts';

export const STATES: States = {
  'a file in each place': (reader) => reader.example().until(/(1 file.*){3}/),
  'the container restarts': (reader) =>
    reader
      .example()
      .press('crash')
      .until(/New container.*only the image.*survived.*survived.*Old container/),
  'the pod is replaced': (reader) =>
    reader
      .example()
      .press('replace')
      .until(/only the image.*starts empty.*survived.*Old pod.*Old container.*Old folder/),
  'more files are written': (reader) =>
    reader
      .example()
      .press('write/claim')
      .until(/2 files/)
      .press('write/claim')
      .until(/3 files/),
  'a claim waits for its volume': (reader) => reader.example('new').until(/waits for a disk.*not made yet/),
  'and gets it once its pod has a node': (reader) =>
    reader
      .example('new')
      .press('open')
      .until(/It waits for its disk/, { stepMs: 200 })
      .until(/reserves a disk/),
  'a claim is still in use': (reader) => reader.example('inUse').until(/a pod still uses it.*will go with its claim/),
  'the volume is deleted with its claim': (reader) =>
    reader
      .example('inUse')
      .press('replace')
      .until(/starts empty.*New claim.*New disk.*old disk deleted.*policy is Delete/),
  'the volume is retained': (reader) =>
    reader
      .example('inUse')
      .press('retain')
      .press('replace')
      .until(/starts empty.*old disk kept.*policy is Retain/),
  'a volume ties its pod to a node': (reader) => reader.example('tied').until(/must run where its disk is/),
  'the node takes pods again': (reader) =>
    reader
      .example('tied')
      .press('open')
      .until(/starts empty.*survived/),
  'the crash is seen first': (reader) =>
    reader
      .example()
      .playing()
      .press('crash')
      .until(/It has crashed/, { withinMs: 3_000 }),
  'the gap is seen first': (reader) =>
    reader
      .example()
      .playing()
      .press('replace')
      .until(/pod is deleted.*Old pod/, { withinMs: 3_000 }),
};
