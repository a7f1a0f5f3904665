import type { States } from '../testing/reader.ts';

const SLOWLY = { stepMs: 3_000, withinMs: 300_000 };

export const STATES: States = {
  'two pods are enough': (reader) => reader.example().until(/0.18 ÷ 0.1 = 1.8, so it needs 2.*enough/, { withinMs: 0 }),
  'the load rises': (reader) =>
    reader
      .example()
      .set('rate', '12')
      .until(/pods: 0.[345]\d? CPUs.*Measuring/),
  'it adds pods': (reader) =>
    reader
      .example()
      .set('rate', '12')
      .until(/needs 6 (Adds|Has)/, SLOWLY),
  'a higher target needs fewer pods': (reader) =>
    reader
      .example()
      .set('rate', '12')
      .wait(90_000)
      .set('target', '100')
      .until(/needs 3 Keeps 3 spare pods/, SLOWLY),
  'it waits before scaling down': (reader) => reader.example('calm').until(/needs 1 Keeps 5 spare pods for \d+/),
  'and then scales down': (reader) => reader.example('calm').until(/Removes \d pod/, SLOWLY),
  'maxReplicas is reached': (reader) => reader.example('most').until(/needs 6.*more than 3 pods/),
  'without a request it knows nothing': (reader) => reader.example('unknown').until(/It cannot calculate.*reserve/),
};
