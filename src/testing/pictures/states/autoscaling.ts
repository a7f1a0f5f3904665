import type { Reader, States } from '../reader.ts';

const SLOWLY = { stepMs: 3_000, withinMs: 300_000 };

const rush = (reader: Reader): Reader => reader.example().set('rate', '30');

export const STATES: States = {
  'two pods are within the tolerance': (reader) =>
    reader.example().until(/close to the target needs 2 pods.*none fail now/i, { withinMs: 0 }),
  'users suffer while the pods are too few': (reader) => rush(reader).until(/[1-9]\d% failing/),
  'it adds pods': (reader) => rush(reader).until(/2 pods × \d+% ÷ 50%, rounded up needs [34] pods Adds/, SLOWLY),
  'and the users are served again': (reader) =>
    rush(reader)
      .wait(100_000)
      .until(/needs [67] pods.*none fail now/, SLOWLY),
  'a higher target needs fewer pods': (reader) =>
    rush(reader)
      .wait(150_000)
      .set('target', '80')
      .until(/÷ 80%, rounded up needs 4 pods Keeps \d spare/, SLOWLY),
  'it waits before scaling down': (reader) => reader.example('calm').until(/needs 1 pod Keeps \d spare pods for \d+/),
  'a crowd arrives while it waits': (reader) =>
    reader
      .example('calm')
      .until(/Fewer pods would do/)
      .set('rate', '30')
      .until(/The load has changed/, { withinMs: 8_000 }),
  'and then scales down': (reader) => reader.example('calm').until(/Removes \d pod/, SLOWLY),
  'a newcomer sees it add pods, without the arithmetic': (reader) =>
    rush(reader)
      .choose('detail', 'simple')
      .until(/past my mark, so I am adding \d pod/, SLOWLY),
  'a newcomer sees it wait': (reader) =>
    reader
      .example('calm')
      .choose('detail', 'simple')
      .until(/If it stays this quiet/),
  'maxReplicas is reached': (reader) => reader.example('most').until(/needs 6.*more than 3.*% failing/),
  'without a request it knows nothing': (reader) => reader.example('unknown').until(/It cannot calculate.*reserve/),
};
