import type { States } from '../testing/reader.ts';

export const STATES: States = {
  'nothing fits': (reader) => reader.example().until(/Wrong label.*Kept out.*Wrong label.*Pending/),
  'a toleration opens the tainted node': (reader) =>
    reader
      .example()
      .press('toleration')
      .wait(8_000)
      .until(/placed the pod on worker2/),
  'another label is asked for': (reader) =>
    reader
      .example()
      .press('selector/hdd')
      .wait(8_000)
      .until(/and wrong label.*Also allowed.*placed the pod on worker3?\./),
  'a toleration only permits': (reader) => reader.example('permits').until(/only permits/),
  'NoSchedule leaves running pods': (reader) => reader.example('evicts').until(/may stay/),
  'NoExecute evicts': (reader) =>
    reader
      .example('evicts')
      .press('effect/NoExecute')
      .wait(5_000)
      .until(/thrown out/),
  'anti-affinity runs out of nodes': (reader) =>
    reader
      .example('apart')
      .press('add')
      .wait(5_000)
      .press('add')
      .until(/(Already has one.*){3}Pending/),
  'spreading across zones': (reader) => reader.example('zones').until(/Its zone had more/),
};
