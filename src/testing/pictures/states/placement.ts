import type { States } from '../reader.ts';

export const STATES: States = {
  'the best score wins': (reader) =>
    reader.example().until(/Most points.*Allowed.*Allowed.*The most free room wins.*pod on kind-worker\./),
  'nodes are ruled out before any is scored': (reader) =>
    reader
      .example()
      .playing()
      .press('selector/ssd')
      .until(/Wrong label (?!.*(\d\d|Most)).*Allowed.*Allowed/),
  'a label rules nodes out': (reader) =>
    reader
      .example()
      .press('selector/ssd')
      .wait(8_000)
      .until(/^(?!.*deleted).*Wrong label.*Most points.*pod on kind-worker2/),
  'the next pod is spread': (reader) =>
    reader
      .example()
      .press('selector/ssd')
      .wait(8_000)
      .press('add')
      .wait(8_000)
      .until(/Fewer copies win.*placed the pod on kind-worker3/),
  'nothing fits': (reader) => reader.example('rules').until(/Wrong label.*Kept out.*Wrong label.*Pending/),
  'a toleration opens the tainted node': (reader) =>
    reader
      .example('rules')
      .press('toleration')
      .wait(8_000)
      .until(/placed the pod on kind-worker2/),
  'another label is asked for': (reader) =>
    reader
      .example('rules')
      .press('selector/hdd')
      .wait(8_000)
      .until(/and wrong label.*placed the pod on kind-worker3?\./),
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
