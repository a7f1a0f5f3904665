/** Source: etcd-io/etcd etcdctl/ctlv3/command at v3.6 */

import { toRFC3339Micro } from '../../api/time.ts';
import { snapshotOf, snapshotText } from '../../components/etcd/startup/data.ts';
import { withDeferredKeys } from '../../nodes/deferred-keys.ts';
import { StartError } from '../../os/node/flags.ts';
import type { EtcdClient } from '../../os/node/start.ts';
import { OWN_PREFIX, warn } from '../../os/shell/assumptions.ts';
import { print } from '../../os/shell/tools/io.ts';
import { type CommandLine, readCommandLine, type Usage } from '../../os/shell/tools/usage.ts';
import { clientOf, connectToAny, NO_ANSWER, type Reached } from './etcd-connection.ts';
import { atEachEndpoint } from './etcd-endpoints.ts';
import { del, get, put } from './etcd-keys.ts';
import { changeMembers, listMembers } from './etcd-members.ts';
import { alarmLine, formatOf, headerOf, jsonText, numberOf, sizeText } from './etcd-output.ts';
import { askMember } from './etcd-requests.ts';
import { etcdVersionAt, printVersion, storageVersionOf } from './etcd-version.ts';
import { onSnapshot, SNAPSHOT_COMMANDS } from './etcdutl.ts';
import { fail, type NodeIo, only } from './tool.ts';

export const ETCDCTL: Usage = {
  options: 'cacert= cert= key= endpoints= insecure-skip-tls-verify command-timeout= w|write-out=',
  ignored: 'debug dial-timeout= keepalive-time= keepalive-timeout= insecure-transport insecure-discovery',
  commands: {
    get: {
      options: 'prefix from-key keys-only count-only print-value-only limit= rev= order= sort-by= consistency=',
      operands: 2,
    },
    put: { options: 'prev-kv', operands: 2 },
    del: { options: 'prefix from-key prev-kv', implied: 'range', operands: 2 },
    'compaction|compact': { implied: 'physical', operands: 1 },
    defrag: { options: 'cluster' },
    alarm: { commands: { list: {}, disarm: {} } },
    endpoint: { options: 'cluster', commands: { health: {}, status: {} } },
    member: {
      commands: {
        list: { options: 'consistency=' },
        add: { options: 'peer-urls= learner', operands: 1 },
        remove: { operands: 1 },
        promote: { operands: 1 },
      },
    },
    'move-leader': { operands: 1 },
    snapshot: { commands: { save: { operands: 1 }, ...SNAPSHOT_COMMANDS } },
    version: {},
  },
};

/** The commands that print in more than one format. */
const FORMATTED = /^(get|alarm list|endpoint .*|member list|snapshot status)$/;

export function etcd(argv: readonly string[], io: NodeIo): number {
  if (!readCommandLine(argv, io, { options: 'version' }).has('version'))
    throw only('etcd --version; the kubelet starts etcd from its manifest');
  return print(io, [`etcd Version: ${etcdVersionAt(io.world)}`, 'Go OS/Arch: linux/amd64']);
}

export function etcdctl([name = '', ...words]: readonly string[], io: NodeIo): number {
  const line = readCommandLine([name, ...optionsFromVariables(io, words), ...words], io, ETCDCTL);
  const { command } = line;
  if (!FORMATTED.test(command) && (line.value('write-out') ?? 'simple') !== 'simple')
    warn(io, `the option --write-out of etcdctl ${command}`, 'it has no effect');
  if (command === 'version') return printVersion(io, 'etcdctl');
  if (command === 'snapshot restore' || command === 'snapshot status') {
    io.err(
      `Deprecated: Use \`etcdutl ${command}\` instead.\n${OWN_PREFIX}etcdctl 3.6 no longer has this command; the model runs it as 3.5 did.`,
    );
    return onSnapshot(io, line);
  }
  try {
    return run(io, line, clientOf(io, line));
  } catch (error) {
    if (!(error instanceof StartError)) throw error;
    return fail(io, `Error: ${error.message}`, 128);
  }
}

/** Each global option can also be given as a variable, such as `ETCDCTL_CACERT`. */
function optionsFromVariables(io: NodeIo, words: readonly string[]): string[] {
  return io.env().flatMap((entry) => {
    const [, name, value] = /^ETCDCTL_(\w+)=(.+)$/s.exec(entry) ?? [];
    const option = name?.toLowerCase().replaceAll('_', '-');
    const isGlobal = `${ETCDCTL.options} ${ETCDCTL.ignored}`.split(/[ |=]+/).includes(option ?? '-');
    const isGiven = words.some((word) => word.split('=')[0] === `--${option}`);
    return isGlobal && !isGiven ? `--${option}=${value}` : [];
  });
}

function run(io: NodeIo, line: CommandLine, client: EtcdClient): number {
  const { command } = line;
  if (command === 'defrag' || command.startsWith('endpoint')) return atEachEndpoint(io, line, client);
  if (command === 'snapshot save' && client.urls.length > 1)
    return fail(
      io,
      `Error: snapshot must be requested to one selected node, not multiple [${client.urls.join(' ')}]`,
      5,
    );
  const consistency = line.value('consistency') ?? 'l';
  if (consistency !== 'l' && consistency !== 's') return fail(io, `Error: unknown consistency flag "${consistency}"`);
  const reached = connectToAny(io, client);
  if (reached === undefined) return fail(io, NO_ANSWER);
  if (command === 'snapshot save') return save(io, line, reached);
  // What has to be up to date needs a leader.
  if (reached.raft.leader === '' && consistency === 'l') return fail(io, NO_ANSWER);
  return (AT_ONE_MEMBER[command] ?? changeMembers)(io, line, reached);
}

const AT_ONE_MEMBER: Readonly<Record<string, (io: NodeIo, line: CommandLine, member: Reached) => number>> = {
  get,
  put,
  del,
  compaction,
  'alarm list': listAlarms,
  'alarm disarm': disarm,
  'member list': listMembers,
};

function compaction(io: NodeIo, line: CommandLine, { host }: Reached): number {
  const [given] = line.operands;
  if (given === undefined) return fail(io, 'Error: compaction command needs 1 argument', 128);
  if (!/^\d{1,15}$/.test(given)) return fail(io, `Error: strconv.ParseInt: parsing "${given}": invalid syntax`);
  const revision = Number(given);
  const requestId = io.world.request.id;
  return askMember(io, line, host, { type: 'compact', requestId, revision }, `compacted revision ${revision}`);
}

function listAlarms(io: NodeIo, line: CommandLine, member: Reached): number {
  const { alarms } = member.store;
  if (formatOf(line, 'simple', 'json') === 'simple') return print(io, alarms.map(alarmLine));
  const raised = alarms.map((id) => ({ memberID: numberOf(id), alarm: 1 }));
  return print(io, [jsonText({ header: headerOf(member), alarms: raised.length > 0 ? raised : undefined })]);
}

function disarm(io: NodeIo, line: CommandLine, { host, store: { alarms } }: Reached): number {
  return askMember(io, line, host, { type: 'alarm', requestId: io.world.request.id }, alarms.map(alarmLine).join('\n'));
}

function save(io: NodeIo, { operands: [file] }: CommandLine, { endpoint, store, version }: Reached): number {
  if (file === undefined) return fail(io, 'Error: snapshot save expects one argument <filename>', 128);
  const text = snapshotText(withDeferredKeys(io.world.kernel, snapshotOf(store)));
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
  return print(io, [`Snapshot saved at ${file}`, `Server version ${storageVersionOf(version)}`]);
}
