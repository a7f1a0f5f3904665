/** The controllers of Ingresses, Gateways and load balancers that people install, and the proxies that they configure. */

import { gatewayServedBy } from '../../../model/api/gateway.ts';
import { userOfToken } from '../../api/tokens.ts';
import { part } from '../../kernel/parts.ts';
import { hash32 } from '../../kernel/random.ts';
import type { AddOnConfig, ConfigureProxy } from '../../os/network/messages.ts';
import type { ProxyConfig } from '../../os/network/proxy-config.ts';
import type { HttpReply } from '../../os/shell/network.ts';
import { filesOf } from './files.ts';
import { appendLog } from './logs.ts';
import { ACCOUNT } from './software/installers.ts';
import type { HttpAnswer } from './software/web-servers.ts';
import type { Container, ContainerdState, Incoming, Sandbox } from './state.ts';

/** It runs in any namespace, with the rights of its pod's service account. */
export const isAddOn = (component: string): boolean => /ingress|gateway|metallb|^operator/.test(component);

export function addOnConfigOf(state: ContainerdState, row: Container): AddOnConfig {
  const { namespace = '', name: pod = '' } = state.sandboxes.get(row.podSandboxId)?.config ?? {};
  const account = userOfToken(filesOf(state, row).readFile(`${ACCOUNT}/token`) ?? '');
  return { server: state.config.apiServer, image: row.config.image, argv: row.program.argv, namespace, pod, account };
}

export function configureProxy(state: ContainerdState, { pod, config }: ConfigureProxy): void {
  // The replicas of ingress-nginx on one node share one process here.
  const replicas = state.containers.by('component', config.software).map(({ podSandboxId }) => podSandboxId);
  for (const id of new Set([...state.sandboxes.keysBy('pod', pod), ...replicas]))
    state.sandboxes.set(id, { ...(state.sandboxes.get(id) as Sandbox), proxy: config });
}

/** What a controller has told the container to do with requests to that port. */
export function proxyConfigOf(
  state: ContainerdState,
  { podSandboxId, program }: Container,
  port: number,
): ProxyConfig | undefined {
  const config = state.sandboxes.get(podSandboxId)?.proxy;
  const isProxied = program.isProxy ? !program.ports.includes(port) : config?.servers.some((one) => one.port === port);
  return isProxied ? config : undefined;
}

/** Undefined if the container is nobody's proxy. */
export function answerAsProxy(
  state: ContainerdState,
  row: Container,
  request: Incoming,
  at: number,
  upstream?: HttpReply,
): HttpAnswer | undefined {
  const config = proxyConfigOf(state, row, request.port);
  if (config === undefined) {
    // The proxy of a Gateway is ready once it has been configured.
    const { proxy, config: metadata } = state.sandboxes.get(row.podSandboxId) as Sandbox;
    const isManaged = row.program.isProxy && gatewayServedBy({ metadata });
    return isManaged ? { status: proxy ? 200 : 503, body: '' } : undefined;
  }
  const requests = (row.requests ?? 0) + 1;
  const { excess, ...answer } = part('routing').answer(
    config,
    row.excess ? { ...request, excess: row.excess } : request,
    upstream?.turn ?? hash32(String(requests) + row.id),
    at,
    upstream,
  );
  if (!upstream) state.containers.set(row.id, { ...row, requests, ...(excess && { excess }) });
  if (answer.log) appendLog(state, row.id, at, answer.log.split('\n'));
  return answer;
}
