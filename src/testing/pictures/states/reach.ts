import type { States } from '../reader.ts';

export const STATES: States = {
  'no policy': (reader) => reader.example().until(/No NetworkPolicy limits what comes into db/),
  'a wall with one gate': (reader) =>
    reader.example('wall').until(/lets in app=stock.*no rule lets (shop|client) into db .checked: protect-db/),
  'a policy gets two rules': (reader) =>
    reader
      .example()
      .press('wall')
      .wait(2_000)
      .press('fix/Pod/default/shop')
      .wait(2_000)
      .press('fix/Pod/default/stock')
      .wait(7_000)
      .until(/A NetworkPolicy guards.*lets in app=shop or app=stock/),
  'the last policy is deleted': (reader) =>
    reader
      .example('wall')
      .press('remove/protect-db')
      .until(/No policy/),
  'default deny': (reader) => reader.example('deny').until(/default-deny lists nobody/),
  'outgoing walls': (reader) => reader.example('egress').until(/(?=.*no rule allows DNS)(?=.*no rule lets it out)/),
  'DNS is allowed': (reader) =>
    reader
      .example('egress')
      .press('fix/Pod/default/shop')
      .wait(7_000)
      .until(/^(?!.*no rule allows DNS)/),
  and: (reader) => reader.example('and').until(/app=monitor and namespace ops.*not listed.*lets monitor\.default into/),
  or: (reader) => reader.example('or').until(/^(?!.*not listed).*app=monitor and in this namespace or namespace ops/),
  'a cell names its rule': (reader) =>
    reader
      .example('wall')
      .press('mode/table')
      .press('cell/Pod/default/stock>Pod/default/db')
      .press('try')
      .until(/by rule 1 of protect-db.*was answered/),
  'the table has DNS': (reader) =>
    reader
      .example('egress')
      .press('mode/table')
      .until(/DNS Internet/),
  'two policies make one wall': (reader) =>
    reader
      .example('deny')
      .press('fix/Pod/default/shop')
      .wait(3_000)
      .until(/2 NetworkPolicies.*lists nobody.*lets in app=shop/),
  'the wall outlasts the first policy': (reader) =>
    reader
      .example('deny')
      .press('fix/Pod/default/shop')
      .wait(2_000)
      .press('remove/default-deny')
      .wait(3_000)
      .until(/A NetworkPolicy guards.*blocks unlisted/),
};
