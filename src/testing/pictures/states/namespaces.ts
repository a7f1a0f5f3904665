import type { States } from '../reader.ts';

export const STATES: States = {
  'a short name stays in its namespace': (reader) => reader.example().until(/dev none given.*Service shop in dev/),
  'the search list leads to the other one': (reader) =>
    reader
      .example('search')
      .until(/shop.prod .dev.svc.cluster.local shop.prod .svc.cluster.local.*Service shop in prod/),
  'a name is not found': (reader) =>
    reader.example('unknown').until(/stock.*dev none given.*no such name.*Unknown host/),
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
  'a name with its namespace': (reader) =>
    reader
      .example()
      .press('name/shop.prod')
      .until(/prod in which namespace.*Service shop in prod/),
};
