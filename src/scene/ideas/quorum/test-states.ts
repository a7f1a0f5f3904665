import type { States } from '../testing/reader.ts';

export const STATES: States = {
  'five members are cut into three and two': (reader) =>
    reader.example().until(/3 of 5: a majority.*leader.*2 of 5: too few.*behind/),
  'the cut is being dragged': (reader) =>
    reader
      .example()
      .choose('cut', '2')
      .until(/3 of 5.*2 of 5.*\d+ behind/),
  'the leader is cut off': (reader) =>
    reader
      .example()
      .set('cut', '2')
      .until(/2 of 5: too few.*old leader.*electing/, { stepMs: 50 }),
  'the majority elects a new leader': (reader) =>
    reader
      .example()
      .set('cut', '2')
      .wait(6_000)
      .until(/too few.*behind.*a majority.*leader/),
  'the cut heals': (reader) =>
    reader
      .example()
      .set('cut', 'none')
      .until(/^(?!.*behind).*5 of 5/),
  'three members': (reader) => reader.example('three').until(/3 of 3.*lose 1 member/),
  'one of three is cut off': (reader) =>
    reader
      .example('three')
      .set('cut', '1')
      .wait(8_000)
      .until(/1 of 3.*2 of 3/),
  'one member': (reader) => reader.example('one').until(/1 of 1.*cannot lose/),
  'pods serve without a majority': (reader) =>
    reader
      .example('lost')
      .wait(20_000)
      .until(/1 of 3: too few.*still answers/),
  'a member starts again': (reader) =>
    reader
      .example('lost')
      .press('etcd@kind-control-plane')
      .until(/2 of 3: a majority saves.*cannot lose any/),
};
