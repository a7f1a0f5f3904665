import { hexOf } from '../../components/etcd/log-lines.ts';
import type { Member } from '../../components/etcd/raft/state.ts';
import { print } from '../../os/shell/tools/io.ts';
import type { Options } from '../../os/shell/tools/options.ts';
import { machineNamed } from './network.ts';
import { type NodeIo, type NodeWorld, only } from './tool.ts';

export const ETCD_VERSION = '3.6.6';

/** The model's ids are names; etcd's are numbers. */
export { hexOf };
export const CLUSTER_ID = hexOf('cluster');

export const urlOf = ({ site }: Pick<NodeWorld, 'site'>, { host }: Pick<Member, 'host'>, port: number): string =>
  `https://${machineNamed(site, host)?.internalIP}:${port}`;

export const sizeText = (bytes: number): string =>
  bytes < 1e6 ? `${Math.round(bytes / 1000)} kB` : `${(bytes / 1e6).toFixed(1)} MB`;

/** Prints rows in the format that `--write-out` names. `json` is what that format prints, where the model has it. */
export function rows(
  io: NodeIo,
  options: Options,
  titles: string,
  cells: readonly (readonly string[])[],
  json?: unknown,
): number {
  const format = options.value('w', 'write-out') ?? 'simple';
  if (format === 'json' && json !== undefined) return print(io, [JSON.stringify(json)]);
  if (format === 'simple')
    return print(
      io,
      cells.map((row) => row.join(', ')),
    );
  if (!format.endsWith('table')) throw only('the formats simple and table for this command');
  const head = titles.split(', ');
  const widths = head.map((title, i) => Math.max(title.length, ...cells.map((row) => row[i]?.length ?? 0)));
  const rule = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+`;
  const line = (row: readonly string[]): string =>
    `| ${row.map((cell, i) => cell.padStart(widths[i] ?? 0)).join(' | ')} |`;
  const centred = head.map((title, i) => title.padEnd(Math.ceil(((widths[i] ?? 0) + title.length) / 2)));
  return print(io, [rule, line(centred), rule, ...cells.map(line), rule]);
}
