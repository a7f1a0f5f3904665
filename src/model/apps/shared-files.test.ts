import { expect, it } from 'vitest';
import type { KubernetesObject } from '../api/object.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import { appMapOf, idleCallsOf } from './app-map.ts';
import { doubtsOf } from './doubts.ts';

const object = (kind: string, name: string, rest: object): object => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, namespace: 'default' },
  ...rest,
});

const service = (name: string, selector: object = { app: name }): object =>
  object('Service', name, {
    spec: {
      selector,
      ports: [
        { name: 'http', port: 80 },
        { name: 'grpc', port: 9095 },
      ],
    },
  });

function reader(name: string, container: object = {}, gossip = 'yes'): object[] {
  const containers = [{ volumeMounts: [{ name: 'all' }], ...container }];
  const spec = { containers, volumes: [{ name: 'all', configMap: { name: 'all' } }] };
  const template = { metadata: { labels: { app: name, gossip } }, spec };
  return [object('Deployment', name, { spec: { template } }), service(name)];
}

function storeWith(file: string, ...objects: object[]): ObjectStore {
  const all = [object('ConfigMap', 'all', { data: { 'app.conf': file } }), ...objects] as KubernetesObject[];
  const list: ObjectStore['list'] = (kind) => all.filter((one) => one.kind === kind);
  return { list, get: (kind, _, name) => list(kind).find((one) => one.metadata.name === name) };
}

const pairsOf = (calls: readonly { from: string; service: string }[]): string[] =>
  calls.map(({ from, service }) => `${from}>${service}`.replace(/\w+\/default\//g, ''));

it('each reader of a shared file may call, and a ring is no call', () => {
  const file = `
memberlist:
  join_members:
  - gossip:7946
reader:
  archive_address: archive:9095
router:
  check_writers: true`;
  const roles = ['reader', 'writer', 'archive', 'router'].flatMap((name) =>
    reader(name, {}, name === 'writer' ? 'no' : 'yes'),
  );
  const store = storeWith(
    file,
    ...roles,
    object('Service', 'gossip', { spec: { selector: { gossip: 'yes' }, ports: [{ name: 'memberlist', port: 7946 }] } }),
  );
  const map = appMapOf(store);
  expect(pairsOf(map.calls)).toEqual(['reader>archive', 'writer>archive', 'router>archive']);
  expect(doubtsOf(map).likely.size).toBe(3);

  expect(idleCallsOf(store, map)).toContain('Deployment/default/writer>Service/default/gossip');
});

it.each([
  ['search:\n  enabled: false\n  client:\n    url: http://index:80', {}, 0],
  ['search:\n  tls:\n    enabled: false\n  url: http://index:80', {}, 1],
  ['sinks:\n- enabled: false\n  url: http://old:80\n- url: http://index:80', {}, 1],
  ['{\n "search": {\n  "url": "http://index:80",\n  "disabled": true\n }\n}', {}, 0],
  ['[search]\nenable = no\nurl = http://index:80', {}, 0],
  ['app.search.enabled=false\napp.search.url=tcp://search.acme.com:9200', {}, 0],
  ['search.enabled=false\nsearch.url=http://index:80\nbackup.url=http://index:80', {}, 1],
  ['search.enabled=false\nsearch.url=http://index:80', { SEARCH_ENABLED: 'true' }, 1],
  ['', { USE_SEARCH: 'false', SEARCH_URL: 'http://index' }, 0],

  ['health.kafka.enabled=false', { KAFKA_SERVER: 'kafka:9092' }, 1],
  ['kafka.tls.enabled=false', { KAFKA_SERVER: 'kafka:9092' }, 1],
])('an address is no call if its feature is off: %j with %j', (file, variables, count) => {
  const env = Object.entries(variables).map(([name, value]) => ({ name, value }));
  const { calls, outside } = appMapOf(storeWith(file, ...reader('api', { env }), service('index')));
  expect(calls.length + outside.length).toBe(count);
});

it('an SRV record names its port', () => {
  const args = ['--endpoint=dnssrv+_grpc._tcp.index'];
  expect(appMapOf(storeWith('', ...reader('api', { args }), service('index'))).calls[0]?.port).toBe(9095);
});

it('every host of a long list is a call', () => {
  const names = Array.from({ length: 20 }, (_, i) => `peer${i}`);
  const file = names.map((name) => `${name}:\n  host: ${name}`).join('\n');
  expect(appMapOf(storeWith(file, ...reader('api'), ...names.map((name) => service(name)))).calls).toHaveLength(20);
});
