/** Source: etcd-io/etcd etcdutl/etcdutl/snapshot_command.go and etcdutl/snapshot/v3_snapshot.go at v3.6 */

import { toRFC3339 } from '../../api/time.ts';
import { hashOf, readDatabase, readSnapshot, type Snapshot, snapshotText } from '../../components/etcd/startup/data.ts';
import { newKeyId } from '../../os/node/certificates.ts';
import { databasePath, dataFiles } from '../../os/node/given-files.ts';
import { addressIn } from '../../os/node/kubeconfig.ts';
import { install } from '../../os/shell/file-system.ts';
import type { Options } from '../../os/shell/tools/options.ts';
import { type CommandLine, readCommandLine, type Usage } from '../../os/shell/tools/usage.ts';
import { rows, sizeText } from './etcd-output.ts';
import { etcdVersionAt, printVersion, storageVersionOf } from './etcd-version.ts';
import { machineNamed } from './network.ts';
import { fail, type NodeIo, only } from './tool.ts';

export const SNAPSHOT_COMMANDS: Usage['commands'] = {
  status: { operands: 1 },
  restore: {
    options: `data-dir= name= initial-cluster= initial-cluster-token= initial-advertise-peer-urls= bump-revision=
      mark-compacted skip-hash-check`,
    ignored: 'wal-dir= initial-memory-map-size=',
    operands: 1,
  },
};

export const ETCDUTL: Usage = {
  options: 'w|write-out=',
  commands: { snapshot: { commands: SNAPSHOT_COMMANDS }, version: {} },
};

/** Works on files, without a running member. */
export function etcdutl(argv: readonly string[], io: NodeIo): number {
  // People often give it the options of etcdctl.
  const foreign = argv
    .map((word) => word.split('=')[0])
    .find((name) => /^--(cacert|cert|key|endpoints)$/.test(name ?? ''));
  if (foreign) return fail(io, `Error: unknown flag: ${foreign}`);
  const line = readCommandLine(argv, io, ETCDUTL);
  if (line.command === 'version') return printVersion(io, 'etcdutl');
  return onSnapshot(io, line);
}

/** Runs `snapshot status` or `snapshot restore`. */
export function onSnapshot(io: NodeIo, options: CommandLine): number {
  const verb = options.command.replace('snapshot ', '');
  const [file] = options.operands;
  if (file === undefined) return fail(io, `Error: snapshot ${verb} requires exactly one argument`, 128);
  const text = io.world.readFile(io.path(file));
  if (text === undefined)
    return fail(io, `Error: ${verb === 'status' ? 'stat' : 'open'} ${file}: no such file or directory`);
  const copied = readDatabase(text);
  if (copied && copied.snapshot === undefined)
    throw only('snapshots and copies of a data directory to read from, not a database that is in use');
  if (copied && verb === 'restore' && !options.has('skip-hash-check'))
    return fail(io, 'Error: snapshot missing hash but --skip-hash-check=false');
  const snapshot = readSnapshot(copied?.snapshot ?? text);
  if (snapshot === undefined)
    return fail(
      io,
      `Error: ${text.startsWith('etcd snapshot') ? 'snapshot file integrity check failed' : 'invalid database'}`,
    );
  if (verb === 'restore') return restore(io, options, file, snapshot);
  const hash = hashOf(text);
  const { revision, keys } = snapshot;
  const json = {
    hash: Number.parseInt(hash, 16),
    revision,
    totalKey: keys.length,
    totalSize: text.length,
    version: storageVersionOf(etcdVersionAt(io.world)),
  };
  const cells = [hash, String(revision), String(keys.length), sizeText(text.length), json.version];
  return rows(io, options, 'HASH, REVISION, TOTAL KEYS, TOTAL SIZE, VERSION', [cells], json);
}

function restore(io: NodeIo, options: Options, file: string, snapshot: Snapshot): number {
  const { world } = io;
  const name = options.value('name') ?? 'default';
  const bump = Number(options.value('bump-revision') ?? 0);
  if (!Number.isSafeInteger(bump + snapshot.revision) || bump < 0)
    return fail(io, `Error: invalid argument "${options.value('bump-revision')}" for "--bump-revision" flag`);
  if (bump > 0 !== options.has('mark-compacted'))
    return fail(io, 'Error: --mark-compacted required if --revision-bump > 0', 128);
  const cluster = options.value('initial-cluster') ?? 'default=http://localhost:2380';
  const urls = new Map(cluster.split(',').map((member) => member.split('=') as [string, string]));
  if (!urls.has(name))
    return fail(io, `Error: couldn't find local name "${name}" in the initial cluster configuration`);
  const advertised = options.value('initial-advertise-peer-urls') ?? 'http://localhost:2380';
  if (urls.get(name) !== advertised)
    return fail(
      io,
      `Error: --initial-cluster has ${name}=${urls.get(name)} but missing from --initial-advertise-peer-urls=${advertised}`,
    );
  const given = options.value('data-dir') ?? `${name}.etcd`;
  const directory = io.path(given);
  if (world.list(directory)?.length || world.readFile(directory) !== undefined)
    return fail(io, `Error: data-dir "${given}" not empty or could not be read`);
  const members = [...urls].map(([member, url = '']) => ({
    name: member,
    host: machineNamed(world.site, addressIn(url).host)?.name ?? world.hostname,
  }));
  if (new Set(members.map(({ host }) => host)).size < members.length) throw only('one member on each of its machines');
  const id = newKeyId(`${world.hostname} ${directory}`, world.now);
  const group = {
    name,
    members,
    id: members.length > 1 ? hashOf(`${snapshot.revision} ${options.value('initial-cluster-token')}`) : id,
  };
  install(
    world,
    dataFiles(directory, { id, snapshot: snapshotText({ ...snapshot, revision: snapshot.revision + bump, group }) }),
  );
  if (world.readFile(databasePath(directory)) === undefined)
    return fail(io, `Error: mkdir ${given}: ${world.refusal(directory)?.toLowerCase() ?? 'not a directory'}`);
  const where = `{"path": "${file}", "wal-dir": "${given}/member/wal", "data-dir": "${given}", "snap-dir": "${given}/member/snap"}`;
  for (const said of ['restoring snapshot', 'restored snapshot'])
    io.err(`${toRFC3339(world.wallNow)}\tinfo\tsnapshot/v3_snapshot.go\t${said}\t${where}`);
  return 0;
}
