import { scale } from '../kit/acts.ts';
import type { States } from '../testing/reader.ts';

export const STATES: States = {
  'three endpoints': (reader) => reader.example().until(/1 in 3.*1 in 2.*All the rest/),
  'an endpoint goes': (reader) =>
    reader
      .example()
      .press('fewer')
      .wait(4_000)
      .until(/rewritten(?!.*1 in 3).*1 in 2/),
  'an endpoint comes': (reader) =>
    reader
      .example()
      .press('add')
      .until(/rewritten.*1 in 4/)
      .wait(3_000),
  'many endpoints': (reader) =>
    reader
      .example()
      .act(scale('Deployment/default/shop', 12))
      .until(/1 in 12.*9 more rules/)
      .wait(9_000),
  'a connection is kept open': (reader) =>
    reader
      .example()
      .press('keep')
      .wait(5_000)
      .until(/chosen once.* 0 requests/),
  'no endpoints': (reader) => reader.example('empty').until(/REJECT.*No pod is ready/),
  'the first endpoint comes': (reader) =>
    reader
      .example('empty')
      .press('add')
      .until(/Every connection/)
      .wait(2_000),
  nftables: (reader) => reader.example('nftables').until(/nftables draws 0 to 2.*If it is 2/),
};
