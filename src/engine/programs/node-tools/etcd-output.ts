import { hexOf } from '../../components/etcd/log-lines.ts';
import type { Member } from '../../components/etcd/raft/state.ts';
import { print } from '../../os/shell/tools/io.ts';
import type { Options } from '../../os/shell/tools/options.ts';
import type { Reached } from './etcd-connection.ts';
import { machineNamed } from './network.ts';
import { type NodeIo, type NodeWorld, only } from './tool.ts';

/** The model's ids are names; etcd's are numbers. */
export { hexOf };
export const CLUSTER_ID = hexOf('cluster');

export const urlOf = ({ site }: Pick<NodeWorld, 'site'>, { host }: Pick<Member, 'host'>, port: number): string =>
  `https://${machineNamed(site, host)?.internalIP}:${port}`;

/** A member's id as JSON and alarms have it. */
export const numberOf = (id: string): bigint => BigInt(`0x${hexOf(id)}`);

export const alarmLine = (member: string): string => `memberID:${numberOf(member)} alarm:NOSPACE `;

/** What every answer of a member begins with. */
export const headerOf = ({ raft, store }: Reached) => ({
  cluster_id: numberOf('cluster'),
  member_id: numberOf(raft.id),
  revision: store.revision,
  raft_term: raft.term,
});

/** JSON in which ids keep all of their digits. */
export const jsonText = (value: unknown): string =>
  JSON.stringify(value, (_name, inner) => (typeof inner === 'bigint' ? `\0${inner}` : inner)).replace(
    /"\\u0000(\d+)"/g,
    '$1',
  );

const SIZE_UNITS = ['B', 'kB', 'MB', 'GB', 'TB', 'PB', 'EB'];

export function sizeText(bytes: number): string {
  const power = Math.floor(Math.log10(Math.max(1, bytes)) / 3);
  const amount = bytes / 1000 ** power;
  return `${amount.toFixed(amount < 9.95 && power > 0 ? 1 : 0)} ${SIZE_UNITS[power]}`;
}

/** The format that `--write-out` names, which has to be one of these. */
export function formatOf(options: Options, ...formats: string[]): string {
  const format = options.value('write-out') ?? 'simple';
  if (!formats.includes(format)) throw only(`the formats ${formats.join(', ')} for this command`);
  return format;
}

/** Prints rows in the format that `--write-out` names. `json` is what that format prints. */
export function rows(
  io: NodeIo,
  options: Options,
  titles: string,
  cells: readonly (readonly string[])[],
  json: unknown,
): number {
  const format = formatOf(options, 'simple', 'table', 'json');
  if (format === 'json') return print(io, [jsonText(json)]);
  if (format === 'simple')
    return print(
      io,
      cells.map((row) => row.join(', ')),
    );
  const head = titles.split(', ');
  const widths = head.map((title, i) => Math.max(title.length, ...cells.map((row) => row[i]?.length ?? 0)));
  const rule = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+`;
  const line = (row: readonly string[]): string =>
    `| ${row.map((cell, i) => cell.padStart(widths[i] ?? 0)).join(' | ')} |`;
  const centred = head.map((title, i) => title.padEnd(Math.ceil(((widths[i] ?? 0) + title.length) / 2)));
  return print(io, [rule, line(centred), rule, ...cells.map(line), rule]);
}
