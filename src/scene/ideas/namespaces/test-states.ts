import type { States } from '../testing/reader.ts';

export const STATES: States = {
  'a short name stays in its namespace': (reader) =>
    reader.example().until(/shop .dev.svc.cluster.local.*Service shop in dev/),
  'the search list leads to the other one': (reader) =>
    reader
      .example()
      .press('name/shop.prod')
      .until(/shop.prod .dev.svc.cluster.local shop.prod .svc.cluster.local.*Service shop in prod/),
  'a name is not found': (reader) => reader.example('unknown').until(/stock .dev.svc.*Unknown host/),
  'with its namespace it is': (reader) =>
    reader
      .example('unknown')
      .set('url', 'stock.prod')
      .until(/Service stock in prod/),
  'a quota is used up': (reader) => reader.example('quota').until(/3 of 3 pods/),
  'a pod is refused': (reader) =>
    reader
      .example('quota')
      .press('add/dev')
      .press('add/prod')
      .wait(3_000)
      .until(/1 pod is refused/),
  'the quota is raised': (reader) =>
    reader
      .example('quota')
      .press('add/dev')
      .until(/refused/)
      .press('raise')
      .until(/4 of 4 pods/)
      .wait(3_000),
};
