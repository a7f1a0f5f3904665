import type { Reader, States } from '../reader.ts';

const saved = (reader: Reader, example?: string): Reader => reader.example(example).press('save').wait(500);
const MEMBER = 'member/etcd@kind-control-plane';

export const STATES: States = {
  'five members agree': (reader) => reader.example().until(/5 of 5 members(.*value 10){5}/, { withinMs: 0 }),
  'all save a change': (reader) => saved(reader).until(/Value 11 is saved, on 5 members/),
  'the leader is cut off': (reader) =>
    saved(reader)
      .set('cut', '3')
      .until(/electing.*2 of 5.*fewer than 3/, { stepMs: 50 }),
  'only the majority saves': (reader) =>
    saved(reader)
      .set('cut', '2')
      .wait(1_000)
      .press('save')
      .until(/value 11.*value 11.*Value 12 is saved, on 3/, { withinMs: 5_000 }),
  'the minority is on the right': (reader) =>
    saved(reader)
      .set('cut', '3')
      .wait(2_000)
      .press('save')
      .until(/Value 12 is saved, on 3/, { withinMs: 5_000 }),
  'the cut heals': (reader) =>
    saved(reader)
      .set('cut', '3')
      .wait(9_000)
      .press('save')
      .set('cut', 'none')
      .until(/Value 12 is saved, on 5/),
  'three members': (reader) => reader.example('three').until(/3 of 3.*lose 1 member/),
  'one member': (reader) => saved(reader, 'one').until(/1 of 1.*cannot lose/),
  'pods serve without a majority': (reader) =>
    reader
      .example('lost')
      .press('save')
      .wait(8_000)
      .until(/1 of 3.*not saved: no majority.*still answers/),
  'a member starts again': (reader) =>
    reader
      .example('lost')
      .press(MEMBER)
      .until(/2 of 3.*can save.*cannot lose any/),
  'a refused value is not queued': (reader) =>
    reader
      .example('lost')
      .press('save')
      .wait(15_000)
      .press(MEMBER)
      .until(/can save.*Save value 11.*Value 11 was refused/),
  'the leader has a value first': (reader) =>
    reader
      .example()
      .playing()
      .press('save')
      .wait(500)
      .until(/(value 10.*){4}leader sends/, { withinMs: 0 }),
};
