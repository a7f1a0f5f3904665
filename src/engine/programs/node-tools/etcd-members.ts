/** `etcdctl member` and `move-leader`, which go to the member as messages and end when it has answered. */

import type { MemberRequest } from '../../components/etcd/messages.ts';
import type { Raft } from '../../components/etcd/raft/state.ts';
import type { EtcdState } from '../../components/etcd/state.ts';
import type { BaseBody, Message } from '../../kernel/types.ts';
import { addressIn } from '../../os/node/kubeconfig.ts';
import type { MachineRequest } from '../../os/node/machine-requests.ts';
import type { Options } from '../../os/shell/tools/options.ts';
import type { Site } from '../../packets/site.ts';
import { CLUSTER_ID, hexOf, urlOf } from './etcd-output.ts';
import { respondTo } from './index.ts';
import { machineNamed } from './network.ts';
import { fail, type NodeIo, only } from './tool.ts';

/** It arrives if no answer has come in time, and holds what is needed for the answer until then. */
interface EtcdctlTimeout extends BaseBody {
  readonly type: 'etcdctlTimeout';
  readonly command: Message<MachineRequest>;
  readonly asked: MemberRequest;
  /** What is printed on success; the new member's id is not known before. */
  readonly success?: string;
}

declare module '../../kernel/types.ts' {
  interface Bodies {
    etcdctlTimeout: EtcdctlTimeout;
  }
}

const COMMAND_TIMEOUT_MS = 5_000;

export function changeMembers(io: NodeIo, options: Options, { host, raft }: { host: string; raft: Raft }): number {
  const { kernel, site, request: command } = io.world;
  const [verb = '', given] = options.operands.slice(options.operands[0] === 'member' ? 1 : 0);
  const requestId = command.id;
  const ask = (asked: MemberRequest, success?: string): number => {
    const [machine, member] = [command.to, `etcd@${host}`];
    kernel.post(machine, member, asked, kernel.arrival(machine, member, kernel.now), command.id, false);
    io.world.tell(
      'machine',
      { type: 'etcdctlTimeout', command, asked, ...(success && { success }) },
      COMMAND_TIMEOUT_MS,
    );
    io.world.defer();
    return 0;
  };
  if (given === undefined)
    return fail(io, verb === 'add' ? 'Error: member name not provided' : 'Error: member ID is not provided', 128);
  if (verb === 'add') {
    const url = options.value('peer-urls');
    if (url === undefined) return fail(io, 'Error: member peer urls not provided', 128);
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

/** Ends the command that a message to a machine is the answer to, or the time-out of. */
export function endMemberCommand(site: Site, { from, to, body }: Message): void {
  const { kernel } = site;
  const isIt = (one: Message): boolean =>
    one.to === to && one.body.type === 'etcdctlTimeout' && one.body.asked.requestId === body.requestId;
  const waiting = body.type === 'etcdctlTimeout' ? body : kernel.agenda.takeBack(isIt)[0]?.body;
  if (waiting?.type !== 'etcdctlTimeout') return;
  const { command, asked, success } = waiting;
  const error = body.type === 'memberResponse' || body.type === 'etcdError' ? body.error : 'context deadline exceeded';
  const out = error ? '' : `${success ?? added(site, asked, kernel.state<EtcdState>(from)?.raft)}\n`;
  respondTo(kernel, command, { out, err: error ? `Error: ${error}\n` : '', code: error ? 1 : 0 });
}

function added(site: Site, asked: MemberRequest, raft: Raft | null | undefined): string {
  const members = Object.values(raft?.members ?? {});
  const member = members.find(({ name }) => asked.type === 'memberAdd' && name === asked.name);
  if (member === undefined) return '';
  return `Member ${hexOf(member.id)} added${member.learner ? ' as learner' : ''} to cluster ${CLUSTER_ID}

ETCD_NAME="${member.name}"
ETCD_INITIAL_CLUSTER="${members.map((one) => `${one.name}=${urlOf({ site }, one, 2380)}`).join()}"
ETCD_INITIAL_ADVERTISE_PEER_URLS="${urlOf({ site }, member, 2380)}"
ETCD_INITIAL_CLUSTER_STATE="existing"`;
}
