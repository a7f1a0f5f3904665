import type { States } from '../testing/reader.ts';

export const STATES: States = {
  'a wall with one gate': (reader) =>
    reader.example().until(/Lets in only pods with app=stock.*no rule lets (shop|client) into db .checked: protect-db/),
  'two policies in one wall': (reader) =>
    reader
      .example()
      .press('fix/Pod/default/shop')
      .wait(7_000)
      .until(/2 NetworkPolicies add up.*app=shop/),
  'no policy': (reader) => reader.example('open').until(/No NetworkPolicy limits what comes into db/),
  'default deny': (reader) => reader.example('deny').until(/default-deny Lets no other pod in/),
  'outgoing walls': (reader) => reader.example('egress').until(/(?=.*no rule allows DNS)(?=.*no rule lets it out)/),
  'DNS is allowed': (reader) =>
    reader
      .example('egress')
      .press('fix/Pod/default/shop')
      .wait(7_000)
      .until(/^(?!.*no rule allows DNS)/),
  and: (reader) =>
    reader.example('and').until(/app=monitor and namespace ops.*no rule lets it in.*lets monitor\.default into/),
  or: (reader) => reader.example('or').until(/^(?!.*no rule).*app=monitor and in this namespace or namespace ops/),
  'a cell names its rule': (reader) =>
    reader
      .example()
      .press('mode/table')
      .press('cell/Pod/default/stock>Pod/default/db')
      .press('try')
      .until(/by rule 1 of protect-db.*was answered/),
  'the table has DNS': (reader) =>
    reader
      .example('egress')
      .press('mode/table')
      .until(/DNS Internet/),
};
