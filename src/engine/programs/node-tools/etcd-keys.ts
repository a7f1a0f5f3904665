/** `etcdctl get`, `put` and `del`. Source: etcd-io/etcd etcdctl/ctlv3/command at v3.6 */
import type { KubernetesObject } from '../../../model/api/object.ts';
import { encodeBase64 } from '../../api/base64.ts';
import { withSkippedRenewal } from '../../api/shortcuts/skipped-renewals.ts';
import type { KeyValue, RangeResponse, TxnRequest } from '../../components/etcd/messages.ts';
import { range } from '../../components/etcd/mvcc.ts';
import { deferredKeys, deletionOf, type Writes } from '../../nodes/deferred-keys.ts';
import { NotModelled } from '../../os/shell/assumptions.ts';
import { sizeOf } from '../../os/shell/bulk.ts';
import { print, read } from '../../os/shell/tools/io.ts';
import type { CommandLine } from '../../os/shell/tools/usage.ts';
import type { Reached } from './etcd-connection.ts';
import { formatOf, headerOf, jsonText } from './etcd-output.ts';
import { askMember } from './etcd-requests.ts';
import { fail, type NodeIo } from './tool.ts';

/** The defaults of the server's and the client's `--max-request-bytes`. */
const REQUEST_BYTES_MAX = 1.5 * 1024 ** 2;
const SENT_BYTES_MAX = 2 * 1024 ** 2;

/** The store holds objects, so a plain text is kept in one that has no kind. */
const holding = (text: string): KubernetesObject => ({ apiVersion: 'v1', metadata: {}, text }) as never;
const textOf = ({ value }: KeyValue): string =>
  value.kind === undefined && 'text' in value ? String(value.text) : JSON.stringify(value);

const ORDERS: Readonly<Record<string, (kv: KeyValue) => number>> = {
  KEY: () => 0,
  CREATE: ({ createRevision }) => createRevision,
  MODIFY: ({ modRevision }) => modRevision,
  VERSION: ({ version }) => version,
};

/** The keys that the operands and options name, in order; or what is wrong. */
function selected(
  { world: { kernel } }: NodeIo,
  { command, operands, has, value }: CommandLine,
  { store }: Reached,
): KeyValue[] | string {
  const [first, end] = operands;
  if (first === undefined) return `${command} command needs one argument as key and an optional argument as range_end`;
  if (has('prefix') && has('from-key')) return '`--prefix` and `--from-key` cannot be set at the same time, choose one';
  if (end !== undefined && has('prefix', 'from-key'))
    return 'too many arguments, only accept one argument when `--prefix` or `--from-key` is set';
  const revision = Number(value('rev') ?? 0);
  if (!Number.isSafeInteger(revision)) return `invalid argument "${value('rev')}" for "--rev" flag`;
  const { kvs, error } = range(store, {
    type: 'range',
    requestId: 0,
    key: '',
    prefix: true,
    revision,
  }) as RangeResponse;
  const isWanted = ({ key }: KeyValue): boolean => {
    if (has('prefix')) return key.startsWith(first);
    if (has('from-key')) return key >= first;
    return end === undefined ? key === first : key >= first && key < end;
  };
  if (error !== undefined) return error;
  const events = deferredKeys(kernel).filter(({ modRevision }) => revision <= 0 || modRevision <= revision);
  const found = [...kvs, ...events].filter(isWanted).sort((a, b) => (a.key < b.key ? -1 : 1));
  return revision > 0 ? found : found.map((kv) => ({ ...kv, value: withSkippedRenewal(kv.value, kernel) }));
}

export function get(io: NodeIo, line: CommandLine, member: Reached): number {
  const { has, value } = line;
  const format = formatOf(line, 'simple', 'json', 'fields');
  const all = selected(io, line, member);
  if (typeof all === 'string') return fail(io, `Error: ${all}`);
  if (has('count-only') && format !== 'fields')
    return fail(io, 'Error: --count-only is only for `--write-out=fields`', 128);
  if (has('print-value-only') && format !== 'simple')
    return fail(io, 'Error: print-value-only is only for `--write-out=simple`', 128);
  const target = value('sort-by')?.toUpperCase() ?? 'KEY';
  if (!Object.hasOwn(ORDERS, target)) throw new NotModelled(`etcdctl get --sort-by=${target}`);
  const order = value('order')?.toUpperCase() ?? 'ASCEND';
  if (order !== 'ASCEND' && order !== 'DESCEND') return fail(io, `Error: bad sort order ${order}`);
  const limit = Number(value('limit') ?? 0);
  if (!Number.isSafeInteger(limit)) return fail(io, `Error: invalid argument "${value('limit')}" for "--limit" flag`);
  const rank = ORDERS[target] as (kv: KeyValue) => number;
  all.sort((a, b) => rank(a) - rank(b));
  if (order === 'DESCEND') all.reverse();
  const shown = has('count-only') ? [] : all.slice(0, limit > 0 ? limit : undefined);
  const isCut = shown.length > 0 && shown.length < all.length;
  const contentOf = (kv: KeyValue): string => (has('keys-only') ? '' : textOf(kv));
  if (format === 'simple')
    return print(
      io,
      shown.flatMap((kv) => (has('print-value-only') ? [contentOf(kv)] : [kv.key, contentOf(kv)])),
    );
  const header = headerOf(member);
  if (format === 'fields') {
    const fields: [name: string, value: unknown][] = [
      ['ClusterID', header.cluster_id],
      ['MemberID', header.member_id],
      ['Revision', header.revision],
      ['RaftTerm', header.raft_term],
      ...shown.flatMap((kv) =>
        Object.entries({
          Key: kv.key,
          CreateRevision: kv.createRevision,
          ModRevision: kv.modRevision,
          Version: kv.version,
          Value: contentOf(kv),
          Lease: kv.lease ?? 0,
        }),
      ),
      ['More', isCut],
      ['Count', all.length],
    ];
    return print(
      io,
      fields.map(([name, field]) => `"${name}" : ${jsonText(field)}`),
    );
  }
  const kvs = shown.map((kv) => ({
    key: encodeBase64(kv.key),
    create_revision: kv.createRevision,
    mod_revision: kv.modRevision,
    version: kv.version,
    value: encodeBase64(contentOf(kv)) || undefined,
    lease: kv.lease,
  }));
  const json = {
    header,
    kvs: kvs.length > 0 ? kvs : undefined,
    more: isCut || undefined,
    count: all.length || undefined,
  };
  return print(io, [jsonText(json)]);
}

export function put(io: NodeIo, line: CommandLine, member: Reached): number {
  const [key, text = io.isPiped ? read(io) : ''] = line.operands;
  if (!key || (line.operands.length < 2 && text === ''))
    return fail(io, 'Error: put command needs 1 argument and input from stdin or 2 arguments', 128);
  if (key.startsWith('/registry/')) throw new NotModelled("writing bytes to one of the API server's keys");
  const bytes = key.length + sizeOf(text);
  if (bytes > SENT_BYTES_MAX)
    return fail(
      io,
      `Error: rpc error: code = ResourceExhausted desc = trying to send message larger than max (${bytes} vs. ${SENT_BYTES_MAX})`,
    );
  if (bytes > REQUEST_BYTES_MAX) return fail(io, 'Error: etcdserver: request is too large');
  const before = member.store.keys.get(key);
  return write(io, line, member, { success: [{ op: 'put', key, value: holding(text) }] }, 'OK', before ? [before] : []);
}

export function del(io: NodeIo, line: CommandLine, member: Reached): number {
  const found = selected(io, line, member);
  if (typeof found === 'string') return fail(io, `Error: ${found}`, 128);
  const keys = found.map(({ key }) => key);
  const deletions = deletionOf(io.world.kernel, keys);
  return write(io, line, member, deletions, String(found.length), found);
}

function write(
  io: NodeIo,
  line: CommandLine,
  { host }: Reached,
  writes: Writes,
  said: string,
  before: readonly KeyValue[],
): number {
  const request: TxnRequest = { type: 'txn', requestId: io.world.request.id, compare: [], ...writes, failure: [] };
  const previous = line.has('prev-kv') ? before.flatMap((kv) => [kv.key, textOf(kv)]) : [];
  return askMember(io, line, host, request, [said, ...previous].join('\n'));
}
