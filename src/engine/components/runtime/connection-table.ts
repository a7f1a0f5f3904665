import { durationMs } from '../../api/go-duration.ts';
import {
  conntrackConfigOf,
  countDrop,
  dropsOf,
  isTableFull,
  pathOfSetting,
  sizeFor,
  sweep,
  tableSize,
} from '../../os/network/conntrack.ts';
import { addToJournal } from '../../os/node/journal.ts';
import { putFile } from '../../os/shell/disk.ts';
import { versionOfImage } from './component-config.ts';
import type { ContainerdState } from './state.ts';

/** The kernel limits the rate of its message. */
const LOG_EVERY_MS = 5_000;

/** Whether the node drops the first packet of a connection, because its table is full. */
export function dropsNewConnection(state: ContainerdState, now: number, wallNow: number): boolean {
  const { connectionTable: table } = state;
  if (table === undefined) return false;
  sweep(table, now);
  if (!isTableFull(state, now)) return false;
  const { lastAt = -LOG_EVERY_MS } = dropsOf(state);
  if (Math.floor(lastAt / LOG_EVERY_MS) !== Math.floor(now / LOG_EVERY_MS))
    addToJournal(state.files, 'kernel', wallNow, ['kernel: nf_conntrack: nf_conntrack: table full, dropping packet']);
  countDrop(table, now);
  return true;
}

/** kube-proxy sets the table's size each time it starts, whatever somebody has set before. Source: cmd/kube-proxy/app/conntrack.go */
export function setUpConntrack(state: ContainerdState, image: string, proxyConfig = state.config.proxyConfig): void {
  const config = conntrackConfigOf(proxyConfig);
  const set = (name: string, value: number): void => putFile(state.files, pathOfSetting(name), { text: `${value}\n` });
  const { version = state.config.version } = versionOfImage(image, state.config);
  const size = sizeFor(config, state.config.cpu, version);
  if (size !== undefined && size > 0 && size !== tableSize(state)) set('max', size);
  const udpMs = durationMs(String(config.udpTimeout)) ?? 0;
  if (udpMs >= 1_000) set('udp_timeout', Math.floor(udpMs / 1_000));
}
