import { expect, it } from 'vitest';
import type { Setting } from '../../model/workload-settings.ts';
import { stateSettingsIn } from './state-settings.ts';

const file = (value: string): Setting => ({ name: 'config', value, in: 'file' });
const flags = (value: string): Setting => ({ name: 'command', value, in: 'command' });
const env = (name: string, value: string): Setting => ({ name, value, in: 'env' });

it.each([
  [[env('DSN', 'memory')], { memory: 'DSN=memory' }],
  [[env('DB_URL', 'jdbc:h2:mem:shop;PASSWORD=secret')], { memory: 'DB_URL=:mem:…' }],
  [[flags('serve --verbose --graph-backend inmem')], { memory: '--graph-backend=inmem' }],
  [[flags('serve --in-memory --port 80')], { memory: '--in-memory=true' }],
  [[file('web:\n  port: 80\nstorage:\n  type: "memory" # for now')], { memory: 'storage.type: memory' }],
  [[file('{"orders":{"storeType":"in-memory"}}')], { memory: 'orders.storeType: in-memory' }],
  [[file('[database]\ntype = sqlite3')], { sqlite: 'database.type: sqlite…' }],
  [[flags('--db=/data/shop.sqlite')], { sqlite: '--db=sqlite…' }],
  [[file('storage:\n  bucket:\n    type: FILESYSTEM')], { files: 'storage.bucket.type: FILESYSTEM' }],
  [[file('# dsn: memory\ncache:\n  backend: memory\nscaleBy: memory')], {}],
  [[file('search:\n  enabled: false\n  store: memory')], {}],
  [[file('dsn: memory'), env('SHOP_DSN', 'postgres://db/shop')], {}],
  [[env('STORE', 'memcached'), flags('--in-memory=false')], {}],
])('reads %j as %j', (settings, found) => expect(stateSettingsIn(settings)).toEqual(found));
