import type { Container, LifecycleHandler, Pod } from '../../../model/api/generated/types.ts';
import { goQuoted } from '../../api/go-value.ts';
import { extended } from '../../api/share.ts';
import type { ExecSyncResponse, NetworkProbe, NetworkProbeResponse } from '../../os/cri/messages.ts';
import { grpcError, podRef } from './kubelet.ts';

/** Where a probe or hook goes, and what it says there. */
export type NetworkTarget = Pick<NetworkProbe, 'host' | 'port' | 'handler'>;

/**
 * Why a lifecycle hook has failed, as the status tells it; undefined when it has not. Of an HTTP hook only the connection
 * counts, not what the server says. Source: pkg/kubelet/lifecycle/handlers.go
 */
export function hookError(
  pod: Pod,
  { name }: Container,
  { exec, httpGet }: LifecycleHandler,
  target: NetworkTarget | undefined,
  answer: ExecSyncResponse | NetworkProbeResponse,
): string | undefined {
  const about = `for Container ${goQuoted(name)} in Pod ${goQuoted(podRef(pod))} failed - error:`;
  if (answer.type === 'networkProbeResponse') {
    // HTTPS that was answered with plain HTTP is tried again without it.
    if (answer.outcome === 'plain' && !answer.url) return undefined;
    const error = answer.error === undefined ? connectionError(target, answer) : grpcError(answer);
    return error && `HTTP lifecycle hook (${httpGet?.path ?? ''}) ${about} ${error}`;
  }
  const command = exec?.command ?? [];
  const { exitCode, stdout, stderr, error } = answer;
  if (error === undefined && exitCode === 0) return undefined;
  const why =
    error === undefined ? `command '${command.join(' ')}' exited with ${exitCode}: ${stderr}` : grpcError(answer);
  return `Exec lifecycle hook ([${command.join(' ')}]) ${about} ${why}, message: ${goQuoted(stdout + stderr)}`;
}

/** Why a hook fails before anything is sent. The API accepts `tcpSocket`, but the kubelet has no such hook. */
export function unsendable(
  pod: Pod,
  { name }: Container,
  { httpGet }: LifecycleHandler,
  { port }: NetworkTarget,
): string | undefined {
  if (!httpGet) return 'Cannot run handler: invalid handler';
  const about = `for Container ${goQuoted(name)} in Pod ${goQuoted(podRef(pod))}`;
  return port === 0
    ? `HTTP lifecycle hook (${httpGet.path ?? ''}) ${about} failed - error: ${noSuchPort(httpGet.port)}`
    : undefined;
}

export const noSuchPort = (port: string | number): string => `strconv.Atoi: parsing "${port}": invalid syntax`;

/** The error of Go's HTTP client when a request got no answer. */
export function connectionError(
  target: NetworkTarget | undefined,
  { outcome, url: last, body }: NetworkProbeResponse,
): string | undefined {
  if (outcome === 'connected' || target?.handler.kind !== 'http') return undefined;
  const { scheme, host, port, path } = last ?? extended(target, target.handler);
  const isUsual = last && port === (scheme === 'https' ? 443 : 80);
  const url = `Get "${scheme.toLowerCase()}://${host}${isUsual ? '' : `:${port}`}${path}"`;
  switch (outcome) {
    case 'refused':
      return `${url}: dial tcp ${host}:${port}: connect: connection refused`;
    case 'timeout':
      return `${url}: context deadline exceeded (Client.Timeout exceeded while awaiting headers)`;
    default:
      return `${url}: ${body}`;
  }
}
