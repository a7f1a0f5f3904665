/** The commands of etcdctl that change something. They go to a member as messages, and end when it has answered. */
import { writing } from '../../../model/protocol/access.ts';
import { durationMs } from '../../api/go-duration.ts';
import type { EtcdRequest, MemberRequest } from '../../components/etcd/messages.ts';
import type { Raft } from '../../components/etcd/raft/state.ts';
import type { EtcdState } from '../../components/etcd/state.ts';
import type { BaseBody, Message } from '../../kernel/types.ts';
import type { MachineRequest } from '../../os/node/machine-requests.ts';
import type { Options } from '../../os/shell/tools/options.ts';
import type { Site } from '../../packets/site.ts';
import { CLUSTER_ID, hexOf, urlOf } from './etcd-output.ts';
import { respondTo } from './index.ts';
import { fail, type NodeIo } from './tool.ts';

type Asked = MemberRequest | EtcdRequest;

/** It arrives if no answer has come in time, and holds what is needed for the answer until then. */
interface EtcdctlTimeout extends BaseBody {
  readonly type: 'etcdctlTimeout';
  readonly command: Message<MachineRequest>;
  readonly asked: Asked;
  /** What is printed on success; a new member's id is not known before. */
  readonly success?: string;
}

declare module '../../kernel/types.ts' {
  interface Bodies {
    etcdctlTimeout: EtcdctlTimeout;
  }
}

/** Sends a request to the member on `host`, and leaves the end of the command to `endEtcdCommand`. */
export function askMember(io: NodeIo, options: Options, host: string, asked: Asked, success?: string): number {
  const { kernel, request: command } = io.world;
  const timeout = options.value('command-timeout') ?? '5s';
  const timeoutMs = durationMs(timeout);
  if (timeoutMs === undefined || timeoutMs < 0)
    return fail(io, `Error: invalid argument "${timeout}" for "--command-timeout" flag`);
  const member = `etcd@${host}`;
  kernel.post(command.to, member, asked, kernel.arrival(command.to, member, kernel.now), command.id, false);
  const waiting: EtcdctlTimeout = { type: 'etcdctlTimeout', command, asked, ...(success !== undefined && { success }) };
  io.world.tell('machine', waiting, Math.ceil(timeoutMs));
  io.world.defer();
  return 0;
}

/** Ends the command that a message to a machine is the answer to, or the time-out of. */
export function endEtcdCommand(site: Site, { from, to, body }: Message): void {
  const { kernel } = site;
  const isIt = (one: Message): boolean =>
    one.to === to && one.body.type === 'etcdctlTimeout' && one.body.asked.requestId === body.requestId;
  const waiting = body.type === 'etcdctlTimeout' ? body : kernel.agenda.takeBack(isIt)[0]?.body;
  if (waiting?.type !== 'etcdctlTimeout') return;
  const { command, asked, success } = waiting;
  const isAnswer = body.type === 'etcdError' || body.type.endsWith('Response');
  const error = isAnswer ? 'error' in body && body.error : 'context deadline exceeded';
  const out = error ? '' : (success ?? added(site, asked, kernel.state<EtcdState>(from)?.raft));
  const result = { out: out && `${out}\n`, err: error ? `Error: ${error}\n` : '', code: error ? 1 : 0 };
  const isRefused = isAnswer && error;
  respondTo(kernel, command, result, isRefused ? undefined : writing('etcd'));
}

function added(site: Site, asked: Asked, raft: Raft | null | undefined): string {
  const members = Object.values(raft?.members ?? {});
  const member = members.find(({ name }) => asked.type === 'memberAdd' && name === asked.name);
  if (member === undefined) return '';
  return `Member ${hexOf(member.id)} added${member.learner ? ' as learner' : ''} to cluster ${CLUSTER_ID}

ETCD_NAME="${member.name}"
ETCD_INITIAL_CLUSTER="${members.map((one) => `${one.name}=${urlOf({ site }, one, 2380)}`).join()}"
ETCD_INITIAL_ADVERTISE_PEER_URLS="${urlOf({ site }, member, 2380)}"
ETCD_INITIAL_CLUSTER_STATE="existing"`;
}
