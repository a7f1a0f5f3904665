import { extended, lastResultOf } from '../../api/share.ts';
import { type Body, type Effect, type Env, type Message, send } from '../../kernel/types.ts';
import type { CniAdd, CniDel, CniResult } from '../../os/cri/cni.ts';
import type {
  DnsConfig,
  PodSandboxConfig,
  PodSandboxStatus,
  PodSandboxStatusRequest,
  RemovePodSandbox,
  RunPodSandbox,
  StopPodSandbox,
} from '../../os/cri/messages.ts';
import { nodeFiles } from '../../os/node/node-files.ts';
import { parseResolvConf } from '../../os/node/resolv-conf.ts';
import { finish, forget } from './containers.ts';
import { chosenId } from './ids.ts';
import { removePodFiles } from './node-files.ts';
import { cannotStart, INIT_KILLED, isTooSmall } from './runc.ts';
import type { Asked, ContainerdState, Sandbox } from './state.ts';
import { NODE_DNS } from './system-files.ts';

const KILLED = 137;
const RESOLV_CONF = '/etc/resolv.conf';
/** A network namespace with its pause container. */
const PAUSE_MS = 80;
/** What the nodes of `kind` are set up for; the second is there for tests. */
const HANDLERS: ReadonlySet<string> = new Set(['runc', 'test-handler']);

/** Source: containerd internal/cri/server/sandbox_run.go (RunPodSandbox). */
export function runPodSandbox(state: ContainerdState, request: RunPodSandbox, message: Message, env: Env): Effect[] {
  const { requestId, runtimeHandler = 'runc' } = request;
  if (!HANDLERS.has(runtimeHandler))
    return [
      refuse(
        message.from,
        requestId,
        `failed to get sandbox runtime: no runtime for "${runtimeHandler}" is configured`,
      ),
    ];
  const config = withDns(state, request.config);
  const id = chosenId(env, config);
  if (isTooSmall(request.memoryLimitBytes))
    return [refuse(message.from, requestId, `failed to start sandbox "${id}": ${cannotStart(INIT_KILLED)}`)];
  const sandbox: Sandbox = { id, config, state: 'NOTREADY', createdAt: env.wallNow, ip: '' };
  if (config.hostNetwork) return ready(state, sandbox, '', message.from, requestId);
  if (state.podSubnet === '')
    return [refuse(message.from, requestId, withoutNetwork(id, 'cni plugin not initialized'))];
  const asked = state.nextId++;
  const body: CniAdd = {
    type: 'cniAdd',
    requestId: asked,
    containerId: id,
    ifName: 'eth0',
    namespace: config.namespace,
    pod: config.name,
    subnet: state.podSubnet,
  };
  state.sandboxes.set(id, sandbox);
  state.asked.set(String(asked), { for: 'sandbox', id, from: message.from, requestId });
  return [send(`cni@${env.host}`, body)];
}

/** Source: pkg/kubelet/network/dns/dns.go (GetPodDNS, appendDNSConfig). */
function withDns(state: ContainerdState, config: PodSandboxConfig): PodSandboxConfig {
  const { dns: more, hostNetwork, dnsPolicy = hostNetwork ? 'Default' : 'ClusterFirst' } = config;
  if (dnsPolicy === 'None') return config;
  const base = dnsPolicy === 'Default' ? (config.nodeDns ?? nodeDnsOf(state)) : configuredClusterDns(state, config);
  if (more === undefined) return extended(config, { dns: base });
  const nameOf = (option: string): string => option.split(':')[0] as string;
  const own = new Set(more.options.map(nameOf));
  const dns = {
    servers: [...new Set([...base.servers, ...more.servers])],
    searches: [...new Set([...base.searches, ...more.searches])],
    options: [...base.options.filter((option) => !own.has(nameOf(option))), ...more.options],
  };
  return extended(config, { dns });
}

function nodeDnsOf(state: ContainerdState): DnsConfig {
  if (!state.files.has(RESOLV_CONF)) return NODE_DNS;
  return parseResolvConf(nodeFiles(state, 0).readFile(RESOLV_CONF) ?? '');
}

function configuredClusterDns(state: ContainerdState, config: PodSandboxConfig): DnsConfig {
  const { namespace, clusterDNS, clusterDomain = 'cluster.local', nodeDns = NODE_DNS } = config;
  const usual = clusterDns(state.config.serviceSubnet, namespace);
  if (clusterDNS === undefined) return usual;
  const own = clusterDomain === '' ? [] : searchesIn(namespace, clusterDomain);
  return { ...usual, servers: clusterDNS, searches: [...new Set([...own, ...nodeDns.searches])] };
}

const searchesIn = (namespace: string, domain: string): string[] => [
  `${namespace}.svc.${domain}`,
  `svc.${domain}`,
  domain,
];

const clusterDns = lastResultOf(
  (serviceSubnet: string, namespace: string): DnsConfig => ({
    servers: [`${serviceSubnet.split('.', 3).join('.')}.10`],
    searches: searchesIn(namespace, 'cluster.local'),
    options: ['ndots:5'],
  }),
);

export function cniResult(
  state: ContainerdState,
  asked: Asked,
  { ip, error }: Pick<CniResult, 'ip' | 'error'>,
): Effect[] {
  if (asked.for === 'teardown') return [stopped(asked.from, asked.requestId)];
  if (asked.for !== 'sandbox') return [];
  const sandbox = state.sandboxes.get(asked.id);
  if (!sandbox) return [];
  if (ip !== undefined) return ready(state, sandbox, ip, asked.from, asked.requestId);
  state.sandboxes.delete(asked.id);
  return [refuse(asked.from, asked.requestId, withoutNetwork(asked.id, error ?? 'the plugin did not answer'))];
}

/** Who asked for sandboxes is gone: those that are not ready yet are undone. Source: sandbox_run.go (deferred clean-up) */
export function abandonSandboxes(state: ContainerdState, peer: string, env: Env): Effect[] {
  const effects: Effect[] = [];
  for (const [key, asked] of [...state.asked.entries()]) {
    if (asked.for !== 'sandbox' || asked.from !== peer) continue;
    state.asked.delete(key);
    state.sandboxes.delete(asked.id);
    const body: CniDel = { type: 'cniDel', requestId: state.nextId++, containerId: asked.id };
    effects.push(send(`cni@${env.host}`, body));
  }
  return effects;
}

function ready(
  state: ContainerdState,
  { id, config, createdAt }: Sandbox,
  ip: string,
  to: string,
  requestId: number,
): Effect[] {
  state.sandboxes.set(id, { id, config, state: 'READY', createdAt, ip });
  return [send(to, { type: 'runPodSandboxResponse', reply: true, requestId, podSandboxId: id }, { delayMs: PAUSE_MS })];
}

const withoutNetwork = (id: string, why: string): string => `failed to setup network for sandbox "${id}": ${why}`;

function refuse(to: string, requestId: number, error: string): Effect {
  return send(to, { type: 'runPodSandboxResponse', reply: true, requestId, podSandboxId: '', error } as Body);
}

export function podSandboxStatus(state: ContainerdState, request: PodSandboxStatusRequest, message: Message): Effect[] {
  const { requestId, podSandboxId } = request;
  const sandbox = state.sandboxes.get(podSandboxId);
  const found = sandbox
    ? { status: sandboxStatus(sandbox) }
    : { code: 'NotFound', error: `an error occurred when try to find sandbox: not found` };
  return [send(message.from, { type: 'podSandboxStatusResponse', reply: true, requestId, ...found } as Body)];
}

/** Kills what still runs and undoes the network. Source: containerd internal/cri/server/sandbox_stop.go. */
export function stopPodSandbox(state: ContainerdState, request: StopPodSandbox, message: Message, env: Env): Effect[] {
  const { requestId, podSandboxId } = request;
  const sandbox = state.sandboxes.get(podSandboxId);
  if (sandbox?.state !== 'READY') return [stopped(message.from, requestId)];
  const effects: Effect[] = [];
  for (const row of state.containers.by('sandbox', podSandboxId))
    if (row.state === 'RUNNING') effects.push(...finish(state, row, KILLED, env));
  state.sandboxes.set(podSandboxId, { ...sandbox, state: 'NOTREADY' });
  if (sandbox.config.hostNetwork) return [...effects, stopped(message.from, requestId)];
  const asked = state.nextId++;
  state.asked.set(String(asked), { for: 'teardown', from: message.from, requestId });
  const body: CniDel = { type: 'cniDel', requestId: asked, containerId: podSandboxId };
  return [...effects, send(`cni@${env.host}`, body)];
}

function stopped(to: string, requestId: number): Effect {
  return send(to, { type: 'stopPodSandboxResponse', reply: true, requestId } as Body);
}

export function removePodSandbox(state: ContainerdState, request: RemovePodSandbox, message: Message): Effect[] {
  const { requestId, podSandboxId } = request;
  const rows = state.containers.by('sandbox', podSandboxId);
  for (const row of rows) forget(state, row);
  const sandbox = state.sandboxes.delete(podSandboxId);
  if (sandbox) removePodFiles(state, sandbox, rows);
  return [send(message.from, { type: 'removePodSandboxResponse', reply: true, requestId } as Body)];
}

export function sandboxStatus({ id, config, state, createdAt, ip }: Sandbox): PodSandboxStatus {
  const { name, namespace, uid, attempt, hostNetwork } = config;
  return { id, name, namespace, uid, attempt, state, createdAt, hostNetwork, ip };
}
