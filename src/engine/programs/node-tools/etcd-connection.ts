/** etcdctl's way to a member. Failed connections were recorded from v3.4.16. */
import { toRFC3339Micro } from '../../api/time.ts';
import type { Raft } from '../../components/etcd/raft/state.ts';
import type { EtcdState } from '../../components/etcd/state.ts';
import { dialEtcd } from '../../nodes/etcd-clients.ts';
import { pairProblem } from '../../os/node/certificates.ts';
import { readOrFail, StartError } from '../../os/node/flags.ts';
import type { EtcdClient } from '../../os/node/start.ts';
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import type { Options } from '../../os/shell/tools/options.ts';
import { etcdVersionAt } from './etcd-version.ts';
import type { NodeIo } from './tool.ts';

export const NO_ANSWER = 'Error: context deadline exceeded';

/** A member that has taken the connection. */
export interface Reached extends Pick<EtcdState, 'store' | 'config'> {
  readonly endpoint: string;
  readonly host: string;
  readonly raft: Raft;
  readonly version: string;
}

/** Throws a `StartError`. */
export function clientOf(io: NodeIo, options: Options): EtcdClient {
  const [trusted = '', certificate, key] = [options.value('cacert'), options.value('cert'), options.value('key')].map(
    (path) => path && readOrFail(io.world, io.path(path)),
  );
  if ((certificate === undefined) !== (key === undefined))
    throw new StartError('KeyFile and CertFile must both be present');
  const problem = certificate !== undefined && pairProblem(certificate, key ?? '');
  if (problem) throw new StartError(problem);
  const urls = (options.values('endpoints').join() || '127.0.0.1:2379').replace(/[[\]]/g, '').split(',');
  return { urls, trusted: options.has('insecure-skip-tls-verify') ? undefined : trusted, certificate };
}

/** Says why, if it cannot. */
export function connect(io: NodeIo, endpoint: string, client: EtcdClient): Reached | undefined {
  const { kernel, hostname, wallNow } = io.world;
  const result = dialEtcd(kernel, hostname, endpoint, client);
  let problem = 'problem' in result ? result.problem : 'transport: Error while dialing: connect: connection refused';
  if ('host' in result) {
    const { host } = result;
    const member = kernel.state<EtcdState>(`etcd@${host}`);
    if (kernel.disturbances?.wire(`machine@${hostname}`, `etcd@${host}`).dead)
      problem = 'transport: Error while dialing: i/o timeout';
    else if (member?.raft)
      return {
        endpoint,
        host,
        raft: member.raft,
        store: member.store,
        config: member.config,
        version: etcdVersionAt(io.world, host),
      };
  }
  io.err(
    JSON.stringify({
      level: 'warn',
      ts: toRFC3339Micro(wallNow),
      logger: 'etcd-client',
      msg: 'retrying of unary invoker failed',
      target: endpoint,
      error: `rpc error: code = DeadlineExceeded desc = latest balancer error: connection error: desc = "${problem}"`,
    }),
  );
  if (client.certificate === undefined && !problem.includes('while dialing'))
    io.err(
      `${OWN_PREFIX}etcd takes only clients with a certificate: give --cacert, --cert and --key, whose paths are in its manifest.`,
    );
  return undefined;
}

/** The first of the client's endpoints that takes the connection. */
export function connectToAny(io: NodeIo, client: EtcdClient): Reached | undefined {
  let reached: Reached | undefined;
  for (const url of client.urls) reached ??= connect(io, url, client);
  return reached;
}
