/** `etcdctl member` and `move-leader`. */

import type { MemberRequest } from '../../components/etcd/messages.ts';
import { addressIn } from '../../os/node/kubeconfig.ts';
import type { CommandLine } from '../../os/shell/tools/usage.ts';
import type { Reached } from './etcd-connection.ts';
import { CLUSTER_ID, headerOf, hexOf, numberOf, rows, urlOf } from './etcd-output.ts';
import { askMember } from './etcd-requests.ts';
import { machineNamed } from './network.ts';
import { fail, type NodeIo, only } from './tool.ts';

export function listMembers(io: NodeIo, line: CommandLine, reached: Reached): number {
  const all = Object.values(reached.raft.members);
  const cells = all.map((member) => [
    hexOf(member.id),
    member.started ? 'started' : 'unstarted',
    member.started ? member.name : '',
    urlOf(io.world, member, 2380),
    member.started ? urlOf(io.world, member, 2379) : '',
    String(member.learner),
  ]);
  const members = all.map((member) => ({
    ID: numberOf(member.id),
    name: member.started ? member.name : undefined,
    peerURLs: [urlOf(io.world, member, 2380)],
    clientURLs: member.started ? [urlOf(io.world, member, 2379)] : undefined,
    isLearner: member.learner || undefined,
  }));
  const header = { ...headerOf(reached), revision: undefined };
  return rows(io, line, 'ID, STATUS, NAME, PEER ADDRS, CLIENT ADDRS, IS LEARNER', cells, { header, members });
}

export function changeMembers(io: NodeIo, options: CommandLine, { host, raft }: Reached): number {
  const { site, request } = io.world;
  const verb = options.command.replace('member ', '');
  const [given] = options.operands;
  const requestId = request.id;
  const ask = (asked: MemberRequest, success?: string): number => askMember(io, options, host, asked, success);
  if (given === undefined)
    return fail(io, verb === 'add' ? 'Error: member name not provided' : 'Error: member ID is not provided', 128);
  if (verb === 'add') {
    const url = options.value('peer-urls');
    if (url === undefined) return fail(io, 'Error: member peer urls not provided', 128);
    if (url.includes(',')) throw only('one peer URL for each member');
    const machine = machineNamed(site, addressIn(url).host);
    if (machine === undefined) throw only(`members on its own machines, and none has the address of ${url}`);
    return ask({
      type: 'memberAdd',
      requestId,
      name: given,
      host: machine.name,
      ...(options.has('learner') && { learner: true }),
    });
  }
  if (!/^[\da-f]{1,16}$/i.test(given))
    return fail(
      io,
      `Error: bad member ID arg (strconv.ParseUint: parsing "${given}": invalid syntax), expecting ID in Hex`,
      128,
    );
  const member = Object.values(raft.members).find(({ id }) => hexOf(id) === given.toLowerCase().padStart(16, '0'));
  if (member === undefined)
    return fail(io, `Error: etcdserver: ${verb === 'move-leader' ? 'bad leader transferee' : 'member not found'}`);
  if (verb === 'remove')
    return ask(
      { type: 'memberRemove', requestId, member: member.name },
      `Member ${given} removed from cluster ${CLUSTER_ID}`,
    );
  if (verb === 'promote')
    return ask(
      { type: 'memberPromote', requestId, member: member.name },
      `Member ${given} promoted in cluster ${CLUSTER_ID}`,
    );
  if (raft.role !== 'leader')
    return fail(io, `Error: no leader endpoint given at [${urlOf(io.world, { host }, 2379)}]`, 128);
  return ask(
    { type: 'moveLeader', requestId, to: member.name },
    `Leadership transferred from ${hexOf(raft.id)} to ${given}`,
  );
}
