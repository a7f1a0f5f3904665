import { scale } from '../../../scene/kit/sheet/acts.ts';
import type { States } from '../reader.ts';

export const STATES: States = {
  'three endpoints': (reader) => reader.example().until(/rewrites it.*(share: 1\/3.*){3}/),
  'an endpoint goes': (reader) =>
    reader
      .example()
      .press('fewer')
      .wait(4_000)
      .until(/rewrote(?!.*1\/3).*share: 1\/2.*rule erased/),
  'an endpoint comes': (reader) =>
    reader
      .example()
      .press('add')
      .until(/rewrote.*share: 1\/4/)
      .wait(3_000),
  'many endpoints': (reader) =>
    reader
      .example()
      .act(scale('Deployment/default/shop', 12))
      .until(/1\/12.*9 more rules/)
      .wait(9_000),
  'a connection is kept open': (reader) =>
    reader
      .example()
      .press('fewer')
      .wait(2_000)
      .press('keep')
      .wait(5_000)
      .until(/picked once, then kept/),
  'no endpoints': (reader) => reader.example('empty').until(/REJECT.*No ready endpoints/),
  'the first endpoint comes': (reader) =>
    reader
      .example('empty')
      .press('add')
      .until(/Every connection/)
      .wait(2_000),
  nftables: (reader) => reader.example('nftables').until(/number 2.*nftables draws 0 to 2/),
  'the remaining rules keep their places': (reader) => {
    const places = () =>
      reader
        .scene()
        .boxes.filter(({ id }) => id.startsWith('rule/'))
        .map(({ id, y }) => `${id} ${y}`);
    reader.example();
    const before = places();
    reader
      .press('fewer')
      .wait(3_000)
      .press('fewer')
      .wait(3_000)
      .until(/(rule erased.*){2}/);
    if (!places().every((one) => before.includes(one)))
      throw new Error(`A rule has moved: ${before} and then ${places()}.`);
  },
};
