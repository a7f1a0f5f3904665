/** The commands of etcdctl that go to each endpoint. Source: etcd-io/etcd etcdctl/ctlv3/command at v3.6 */

import { hasAlarm, quotaOf } from '../../components/etcd/quota.ts';
import { bytesInUse, defragment, fileBytes } from '../../components/etcd/size.ts';
import type { EtcdClient } from '../../os/node/start.ts';
import { print } from '../../os/shell/tools/io.ts';
import type { CommandLine } from '../../os/shell/tools/usage.ts';
import { connect, connectToAny, NO_ANSWER, type Reached } from './etcd-connection.ts';
import { alarmLine, headerOf, hexOf, numberOf, rows, sizeText, urlOf } from './etcd-output.ts';
import { storageVersionOf } from './etcd-version.ts';
import { fail, type NodeIo } from './tool.ts';

const TIMED_OUT = 'context deadline exceeded';

interface Endpoint {
  readonly url: string;
  readonly reached: Reached | undefined;
}

/** Runs `defrag`, `endpoint status` or `endpoint health`. */
export function atEachEndpoint(io: NodeIo, line: CommandLine, client: EtcdClient): number {
  const first = line.has('cluster') ? connectToAny(io, client) : undefined;
  if (line.has('cluster') && first === undefined) return fail(io, NO_ANSWER);
  const urls = first ? Object.values(first.raft.members).map((member) => urlOf(io.world, member, 2379)) : client.urls;
  const all = urls.map((url) => ({ url, reached: connect(io, url, client) }));
  if (line.command === 'defrag') return defrag(io, all);
  return line.command === 'endpoint status' ? status(io, line, all) : health(io, line, all);
}

function defrag(io: NodeIo, all: readonly Endpoint[]): number {
  for (const { url, reached } of all) {
    if (reached === undefined) {
      io.err(`Failed to defragment etcd member[${url}]. took 0s. (${TIMED_OUT})`);
      continue;
    }
    defragment(reached.store);
    print(io, [`Finished defragmenting etcd member[${url}]. took 0s`]);
  }
  return Number(all.some(({ reached }) => reached === undefined));
}

const STATUS_TITLES =
  'ENDPOINT, ID, VERSION, STORAGE VERSION, DB SIZE, IN USE, PERCENTAGE NOT IN USE, QUOTA, IS LEADER, IS LEARNER, RAFT TERM, RAFT INDEX, RAFT APPLIED INDEX, ERRORS, DOWNGRADE TARGET VERSION, DOWNGRADE ENABLED';

function status(io: NodeIo, line: CommandLine, all: readonly Endpoint[]): number {
  const members = all.flatMap(({ url, reached }) => {
    if (reached === undefined) io.err(`Failed to get the status of endpoint ${url} (${TIMED_OUT})`);
    return reached ?? [];
  });
  const json = members.map((member) => ({ Endpoint: member.endpoint, Status: statusOf(member) }));
  return rows(io, line, STATUS_TITLES, members.map(statusCells), json) || Number(members.length < all.length);
}

const errorsOf = ({ raft, store: { alarms } }: Reached): string[] => [
  ...(raft.leader === '' ? ['etcdserver: no leader'] : []),
  ...alarms.map(alarmLine),
];

function statusOf(member: Reached): object {
  const { raft, store } = member;
  const errors = errorsOf(member);
  return {
    header: headerOf(member),
    version: member.version,
    dbSize: fileBytes(store),
    leader: raft.leader === '' ? undefined : numberOf(raft.leader),
    raftIndex: raft.commit,
    raftTerm: raft.term,
    raftAppliedIndex: raft.applied,
    errors: errors.length > 0 ? errors : undefined,
    dbSizeInUse: bytesInUse(store),
    isLearner: raft.members[raft.id]?.learner || undefined,
    storageVersion: storageVersionOf(member.version),
    dbSizeQuota: quotaOf(member),
    downgradeInfo: {},
  };
}

function statusCells(member: Reached): string[] {
  const { endpoint, raft, store } = member;
  const quota = quotaOf(member);
  return [
    endpoint,
    hexOf(raft.id),
    member.version,
    storageVersionOf(member.version),
    sizeText(fileBytes(store)),
    sizeText(bytesInUse(store)),
    `${100 - Math.floor((100 * bytesInUse(store)) / fileBytes(store))}%`,
    // etcdctl reads the number as an unsigned one.
    sizeText(quota < 0 ? 2 ** 64 + quota : quota),
    raft.leader === raft.id,
    raft.members[raft.id]?.learner === true,
    raft.term,
    raft.commit,
    raft.applied,
    errorsOf(member).join(', '),
    '',
    false,
  ].map(String);
}

function health(io: NodeIo, line: CommandLine, all: readonly Endpoint[]): number {
  const results = all.map(({ url, reached }) => {
    const error = healthProblem(reached);
    return { endpoint: url, health: error === undefined, took: '0s', error };
  });
  const cells = results.map(({ endpoint, health, took, error = '' }) => [endpoint, String(health), took, error]);
  if ((line.value('write-out') ?? 'simple') !== 'simple')
    rows(io, line, 'ENDPOINT, HEALTH, TOOK, ERROR', cells, results);
  else
    for (const { endpoint, took, error } of results)
      if (error) io.err(`${endpoint} is unhealthy: failed to commit proposal: ${error}`);
      else print(io, [`${endpoint} is healthy: successfully committed proposal: took = ${took}`]);
  return results.every(({ health }) => health) ? 0 : fail(io, 'Error: unhealthy cluster');
}

function healthProblem(member: Reached | undefined): string | undefined {
  if (!member?.raft.leader) return TIMED_OUT;
  return hasAlarm(member.store) ? `Active Alarm(s): ${member.store.alarms.map(() => 'NOSPACE ').join('')}` : undefined;
}
