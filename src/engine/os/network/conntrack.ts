/**
 * A node's connection table. Entries are only counted, by the second in which they time out, so a table costs the same at
 * any size. Source: Linux, net/netfilter/nf_conntrack_core.c and Documentation/networking/nf_conntrack-sysctl.rst
 */

import { cpuMillis } from '../../../model/api/quantity.ts';
import { hasFeature } from '../../../model/versions/features.ts';
import { defineTable, type Table } from '../../kernel/table.ts';
import type { Disk } from '../shell/disk.ts';

/** What of a node has to do with its table. */
export interface Tracker {
  readonly config: { readonly cpu: string; readonly proxyConfig?: object };
  readonly files: Disk;
  /** The entries by the second in which they end, the rows below, and until when each kept connection is counted. */
  connectionTable?: Table<number> | undefined;
}

const COUNT = 'count';
const SWEPT = 'swept';
const DROPS = 'drops';
const DROPPED_AT = 'dropped at';
const KEPT = 'kept ';

export const newConnectionTable = defineTable<number>('containerd/conntrack');

export const NETFILTER = '/proc/sys/net/netfilter';
export const pathOfSetting = (name: string): string => `${NETFILTER}/nf_conntrack_${name}`;

/** In seconds. */
export const TIMEOUTS = { tcp_timeout_time_wait: 120, tcp_timeout_syn_sent: 120, udp_timeout: 30, icmp_timeout: 30 };
export type Timeout = keyof typeof TIMEOUTS;

/** The field `conntrack` of a KubeProxyConfiguration. */
export interface ConntrackConfig {
  readonly maxPerCore?: number | null;
  readonly min?: number | null;
  readonly udpTimeout?: string;
}

export const conntrackConfigOf = (proxyConfig: unknown): ConntrackConfig =>
  (proxyConfig as { conntrack?: ConntrackConfig } | null | undefined)?.conntrack ?? {};

/** The size that kube-proxy sets, if any. Source: cmd/kube-proxy/app/server_linux.go (getConntrackMax) */
export function sizeFor({ maxPerCore, min }: ConntrackConfig, cpu: string, version?: string): number | undefined {
  if (maxPerCore === 0) return undefined;
  const scaled = (maxPerCore ?? 32_768) * Math.ceil(cpuMillis(cpu) / 1000);
  return scaled > SIZE_CAP && hasFeature(version, 'ConntrackMaxCap') ? SIZE_CAP : Math.max(scaled, min ?? 131_072);
}

const SIZE_CAP = 1_048_576;

/** Linux's own size on a machine with more than 4 GB. */
const KERNEL_SIZE = 262_144;
const usualSizes = new WeakMap<Tracker['config'], number>();

function written({ files }: Tracker, path: string): number | undefined {
  const text = files.get(path)?.text;
  return text !== undefined && /^\s*\d+\s*$/.test(text) ? Number(text) : undefined;
}

const MAX_PATH = pathOfSetting('max');
const PATHS = Object.fromEntries(Object.keys(TIMEOUTS).map((name) => [name, pathOfSetting(name)]));

/** `nf_conntrack_max`; 0 means that there is no limit. */
export function tableSize(node: Tracker): number {
  const { config } = node;
  if (!usualSizes.has(config))
    usualSizes.set(config, sizeFor(conntrackConfigOf(config.proxyConfig), config.cpu) ?? KERNEL_SIZE);
  return written(node, MAX_PATH) ?? (usualSizes.get(config) as number);
}

export const timeoutOf = (node: Tracker, name: Timeout): number =>
  written(node, PATHS[name] as string) ?? TIMEOUTS[name];

const secondAt = (now: number): number => Math.floor(now / 1000);

/** `nf_conntrack_count`. */
export function entriesOf({ connectionTable: table }: Tracker, now: number): number {
  if (table === undefined) return 0;
  const second = secondAt(now);
  if (table.get(SWEPT) === second) return table.get(COUNT) ?? 0;
  let count = 0;
  for (const [key, entries] of table.entries()) if (Number(key) > second) count += entries;
  return count;
}

export function isTableFull(node: Tracker, now: number): boolean {
  const size = tableSize(node);
  return size > 0 && entriesOf(node, now) >= size;
}

/** How many packets have found the table full, and when the last one did. */
export const dropsOf = ({ connectionTable: table }: Tracker): { drops: number; lastAt: number | undefined } => ({
  drops: table?.get(DROPS) ?? 0,
  lastAt: table?.get(DROPPED_AT),
});

export function countDrop(table: Table<number>, now: number): void {
  table.set(DROPS, (table.get(DROPS) ?? 0) + 1);
  table.set(DROPPED_AT, now);
}

/** Removes what has timed out, once a second. */
export function sweep(table: Table<number>, now: number): void {
  const second = secondAt(now);
  if (table.get(SWEPT) === second) return;
  let count = 0;
  for (const [key, value] of table.entries()) {
    const endsAt = key.startsWith(KEPT) ? value : Number(key);
    if (endsAt <= second) table.delete(key);
    else if (Number(key) > second) count += value;
  }
  table.set(COUNT, count);
  table.set(SWEPT, second);
}

export function addEntries(table: Table<number>, entries: number, seconds: number, now: number): void {
  sweep(table, now);
  if (seconds === 0) return;
  const key = String(secondAt(now) + seconds);
  table.set(key, (table.get(key) ?? 0) + entries);
  table.set(COUNT, (table.get(COUNT) ?? 0) + entries);
}

/** A connection that is kept alive has one entry for as long as it is used. `isNew`: its first packet has just made that. */
export function keepEntry(table: Table<number>, flow: string, isNew: boolean, seconds: number, now: number): void {
  sweep(table, now);
  if (table.has(KEPT + flow)) return;
  table.set(KEPT + flow, secondAt(now) + seconds);
  if (!isNew) addEntries(table, 1, seconds, now);
}

/** `conntrack -F`. */
export function flush(table: Table<number>): void {
  for (const key of table.keys()) if (key !== DROPS && key !== DROPPED_AT) table.delete(key);
}
