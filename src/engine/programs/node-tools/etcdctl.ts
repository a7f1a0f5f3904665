/** Source: etcd-io/etcd etcdctl/ctlv3/command at v3.6; failed connections recorded from v3.4.16 */

import { toRFC3339Micro } from '../../api/time.ts';
import type { Raft } from '../../components/etcd/raft/state.ts';
import { snapshotOf, snapshotText } from '../../components/etcd/startup/data.ts';
import type { EtcdState, Store } from '../../components/etcd/state.ts';
import { dialEtcd } from '../../nodes/etcd-clients.ts';
import { pairProblem } from '../../os/node/certificates.ts';
import { readOrFail, StartError } from '../../os/node/flags.ts';
import type { EtcdClient } from '../../os/node/start.ts';
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { print } from '../../os/shell/tools/io.ts';
import { type Options, readOptions } from '../../os/shell/tools/options.ts';
import { changeMembers } from './etcd-members.ts';
import { ETCD_VERSION, hexOf, rows, sizeText, urlOf } from './etcd-output.ts';
import { etcdutl, UTL_OPTIONS } from './etcdutl.ts';
import { fail, type NodeIo, only } from './tool.ts';

const NO_ANSWER = 'Error: context deadline exceeded';
const OPTIONS = `cacert cert key endpoints w write-out limit consistency peer-urls command-timeout dial-timeout ${UTL_OPTIONS}`;
const COMMANDS = [
  'get',
  'member list',
  'member add',
  'member remove',
  'member promote',
  'move-leader',
  'endpoint health',
  'endpoint status',
  'snapshot save',
  'alarm list',
];

/** A member that has taken the connection. */
export interface Reached {
  readonly endpoint: string;
  readonly host: string;
  readonly raft: Raft;
  readonly store: Store;
}

export function etcd(argv: readonly string[], io: NodeIo): number {
  if (!argv.includes('--version')) throw only('etcd --version; the kubelet starts etcd from its manifest');
  return print(io, [`etcd Version: ${ETCD_VERSION}`, 'Go OS/Arch: linux/amd64']);
}

export function etcdctl(argv: readonly string[], io: NodeIo): number {
  const options = readOptions(argv, OPTIONS);
  const [verb = '', what] = options.operands;
  const command = COMMANDS.includes(verb) ? verb : `${verb} ${what}`;
  if (verb === 'version') return print(io, [`etcdctl version: ${ETCD_VERSION}`, 'API version: 3.6']);
  if (command === 'snapshot restore' || command === 'snapshot status') {
    io.err(
      `Deprecated: Use \`etcdutl ${command}\` instead.\n${OWN_PREFIX}etcdctl 3.6 no longer has this command; the model runs it as 3.5 did.`,
    );
    return etcdutl(argv, io);
  }
  if (!COMMANDS.includes(command)) throw only(`${COMMANDS.join(', ')}, snapshot status and snapshot restore`);
  try {
    return run(io, options, command, clientOf(io, options));
  } catch (error) {
    if (!(error instanceof StartError)) throw error;
    return fail(io, `Error: ${error.message}`, 128);
  }
}

function clientOf(io: NodeIo, options: Options): EtcdClient {
  const setting = (name: string): string | undefined => options.value(name) ?? io.get(`ETCDCTL_${name.toUpperCase()}`);
  const [trusted = '', certificate, key] = ['cacert', 'cert', 'key'].map((name) => {
    const path = setting(name);
    return path && readOrFail(io.world, io.path(path));
  });
  if ((certificate === undefined) !== (key === undefined))
    throw new StartError('KeyFile and CertFile must both be present');
  const problem = certificate !== undefined && pairProblem(certificate, key ?? '');
  if (problem) throw new StartError(problem);
  const urls = (setting('endpoints') ?? '127.0.0.1:2379').replace(/[[\]]/g, '').split(',');
  return { urls, trusted: options.has('insecure-skip-tls-verify') ? undefined : trusted, certificate };
}

/** Says why, if it cannot. */
function connect(io: NodeIo, endpoint: string, client: EtcdClient): Reached | undefined {
  const { kernel, hostname, wallNow } = io.world;
  const result = dialEtcd(kernel, hostname, endpoint, client);
  const { raft, store } = ('host' in result && kernel.state<EtcdState>(`etcd@${result.host}`)) || {};
  if ('host' in result && raft && store) return { endpoint, host: result.host, raft, store };
  const problem = 'problem' in result ? result.problem : 'transport: Error while dialing: connect: connection refused';
  const error = `rpc error: code = DeadlineExceeded desc = latest balancer error: connection error: desc = "${problem}"`;
  io.err(
    JSON.stringify({
      level: 'warn',
      ts: toRFC3339Micro(wallNow),
      logger: 'etcd-client',
      msg: 'retrying of unary invoker failed',
      target: endpoint,
      error,
    }),
  );
  if (client.certificate === undefined && !problem.includes('refused'))
    io.err(
      `${OWN_PREFIX}etcd takes only clients with a certificate: give --cacert, --cert and --key, whose paths are in its manifest.`,
    );
  return undefined;
}

function run(io: NodeIo, options: Options, command: string, client: EtcdClient): number {
  if (command.startsWith('endpoint')) return endpoints(io, options, command, client);
  if (command === 'snapshot save' && client.urls.length > 1)
    return fail(
      io,
      `Error: snapshot must be requested to one selected node, not multiple [${client.urls.join(' ')}]`,
      5,
    );
  let reached: Reached | undefined;
  for (const url of client.urls) reached ??= connect(io, url, client);
  if (reached === undefined) return fail(io, NO_ANSWER);
  if (command === 'snapshot save') return save(io, options, reached);
  // What has to be up to date needs a leader.
  if (reached.raft.leader === '' && options.value('consistency') !== 's') return fail(io, NO_ANSWER);
  if (command === 'get') return get(io, reached.store, options);
  if (command === 'alarm list') return 0;
  if (command !== 'member list') return changeMembers(io, options, reached);
  const members = Object.values(reached.raft.members).map((member) => {
    const { id, started, name, learner } = member;
    return [
      hexOf(id),
      started ? 'started' : 'unstarted',
      started ? name : '',
      urlOf(io.world, member, 2380),
      started ? urlOf(io.world, member, 2379) : '',
      String(learner),
    ];
  });
  return rows(io, options, 'ID, STATUS, NAME, PEER ADDRS, CLIENT ADDRS, IS LEARNER', members);
}

function endpoints(io: NodeIo, options: Options, command: string, client: EtcdClient): number {
  const first = options.has('cluster') ? connect(io, client.urls[0] ?? '', client) : undefined;
  if (options.has('cluster') && first === undefined) return fail(io, NO_ANSWER);
  const urls = first ? Object.values(first.raft.members).map((member) => urlOf(io.world, member, 2379)) : client.urls;
  const all = urls.map((url) => ({ url, reached: connect(io, url, client) }));
  if (command === 'endpoint status') {
    const cells = all.flatMap(({ url, reached }) => {
      if (reached === undefined) io.err(`Failed to get the status of endpoint ${url} (context deadline exceeded)`);
      return reached ? [statusOf(reached)] : [];
    });
    return rows(io, options, STATUS_TITLES, cells) || Number(cells.length < all.length);
  }
  const isHealthy = ({ reached }: (typeof all)[0]): boolean => Boolean(reached?.raft.leader);
  if (options.has('w', 'write-out'))
    rows(
      io,
      options,
      'ENDPOINT, HEALTH, ERROR',
      all.map((one) => [one.url, String(isHealthy(one)), isHealthy(one) ? '' : 'context deadline exceeded']),
    );
  else
    for (const one of all)
      if (isHealthy(one)) print(io, [`${one.url} is healthy: successfully committed proposal`]);
      else io.err(`${one.url} is unhealthy: failed to commit proposal: context deadline exceeded`);
  return all.every(isHealthy) ? 0 : fail(io, 'Error: unhealthy cluster');
}

const STATUS_TITLES =
  'ENDPOINT, ID, VERSION, DB SIZE, IS LEADER, IS LEARNER, RAFT TERM, RAFT INDEX, RAFT APPLIED INDEX';

function statusOf({ endpoint, raft: { id, leader, members, term, commit, applied }, store }: Reached): string[] {
  const size = sizeText(snapshotText(snapshotOf(store)).length);
  return [
    endpoint,
    hexOf(id),
    ETCD_VERSION,
    size,
    leader === id,
    members[id]?.learner === true,
    term,
    commit,
    applied,
  ].map(String);
}

function save(io: NodeIo, { operands: [, , file] }: Options, { endpoint, store }: Reached): number {
  if (file === undefined) return fail(io, 'Error: snapshot save expects one argument <filename>', 128);
  const text = snapshotText(snapshotOf(store));
  const path = io.path(file);
  if (!io.world.writeFile(path, text, false))
    return fail(
      io,
      `Error: could not open ${file}.part (open ${file}.part: ${io.world.refusal(path)?.toLowerCase() ?? 'no such file or directory'})`,
      5,
    );
  io.world.change(path, { mode: 0o600 });
  const say = (msg: string, more: object): void =>
    io.err(JSON.stringify({ level: 'info', ts: toRFC3339Micro(io.world.wallNow), msg, ...more }));
  say('fetching snapshot', { endpoint });
  say('fetched snapshot', { endpoint, size: sizeText(text.length) });
  say('saved', { path: file });
  return print(io, [`Snapshot saved at ${file}`, 'Server version 3.6.0']);
}

function get(io: NodeIo, store: Store, { operands: [, wanted], has, value: option }: Options): number {
  if (wanted === undefined)
    return fail(io, 'Error: get command needs one argument as key and an optional argument as range_end');
  const keys = [...store.keys.keys()].filter((key) => (has('prefix') ? key.startsWith(wanted) : key === wanted)).sort();
  return print(
    io,
    keys.slice(0, Number(option('limit')) || undefined).flatMap((key) => {
      const value = has('keys-only') ? '' : JSON.stringify(store.keys.get(key)?.value);
      return has('print-value-only') ? [value] : [key, value];
    }),
  );
}
