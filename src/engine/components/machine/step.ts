import { part } from '../../kernel/parts.ts';
import {
  type Body,
  type Effect,
  type Env,
  type ProcessExitedBody,
  type Step,
  send,
  timer,
} from '../../kernel/types.ts';
import type { EditedRules } from '../../os/network/edited-rules.ts';
import { type RuleChange, restoreRules } from '../../os/network/packet-filter.ts';
import { prefixOf } from '../../os/network/routes.ts';
import { isAdministered } from '../../os/node/administration.ts';
import { nodeDiskAt } from '../../os/node/node-files.ts';
import type { IptablesRestored, Service, ServiceRequest } from './messages.ts';
import { type MachineState, newReplaced } from './state.ts';

/** Firmware and operating system, until systemd starts the services; a first boot of a kind node takes less. */
const BOOT_MS = 2_000;
const REBOOT_MS = 15_000;
/** `RestartSec` of the units: kubelet 10 s (kubeadm's package), containerd 5 s. */
const RESTART_MS: Record<Service, number> = { containerd: 5_000, kubelet: 10_000 };
/** What runs beside them, at least so long that a crash at each start does not stop the clock. */
const AGENT_RESTART_MS = 1_000;
/** The kubelet's unit comes after containerd's. */
const KUBELET_AFTER_MS = 500;

/** A computer: boots, keeps its services running as systemd does, and holds the packet filter's rules. */
export const step: Step<MachineState, Body> = (state, message, env) => {
  const { body } = message;
  switch (body.type) {
    case 'start':
      return [timer('boot', (state.config.boots ?? 1) > 1 ? REBOOT_MS : BOOT_MS, { periodic: false })];
    case 'timer':
      return fire(state, body.key, env);
    case 'systemctl':
      return systemctl(state, body, env);
    case 'processExited':
      return exited(state, body);
    case 'iptablesRestore': {
      const { requestId, rules } = body;
      if (rules.full === undefined) rememberReplaced(state, rules, env.now);
      let error: string | undefined;
      if (state.editedRules) error = part('administration').syncEditedRules(state, rules);
      else state.packetFilter = restoreRules(state.packetFilter, rules);
      state.packetFilterAt = env.now;
      const done: IptablesRestored = { type: 'iptablesRestored', reply: true, requestId, ...(error && { error }) };
      return [send(message.from, done)];
    }
    case 'cleanUpRules':
      state.packetFilter = null;
      state.packetFilterAt = env.now;
      if (state.editedRules) state.editedRules = part('administration').withoutProxyRules(state.editedRules);
      return [];
    case 'replaceRoutes':
      for (const route of body.routes) state.routes.set(prefixOf(route.destination), route);
      return [];
    default:
      return [];
  }
};

const REPLACED_KEPT = 6;

function rememberReplaced(state: MachineState, { set }: RuleChange, at: number): void {
  state.forDisplay ??= newReplaced();
  const { forDisplay: replaced, packetFilter } = state;
  for (const [key] of set.slice(-REPLACED_KEPT))
    replaced.set(`${at} ${key}`, { at, key, rules: packetFilter?.services.get(key) ?? null });
  while (replaced.size > REPLACED_KEPT) replaced.delete(replaced.firstKey() as string);
}

function fire(state: MachineState, key: string, env: Env): Effect[] {
  if (key === 'boot') {
    state.booted = true;
    if (!isNode(state)) return startAgents(state);
    const runtime = state.services.containerd === 'stopped' ? [] : start(state, 'containerd', env);
    return [...runtime, timer('start/kubelet', KUBELET_AFTER_MS, { periodic: env.periodic })];
  }
  const service = key.slice('start/'.length) as Service;
  const agent = agentOf(state, service);
  if (agent !== undefined) return [agent];
  if (state.services[service] === 'stopped') return [];
  const effects = start(state, service, env);
  if (service === 'kubelet' && !state.agentsStarted) effects.push(...startAgents(state));
  return effects;
}

/** Load balancers and machines for etcd alone have neither kubelet nor containers. */
function isNode({ config }: MachineState): boolean {
  return config.role === 'control-plane' || config.role === 'worker';
}

function startAgents(state: MachineState): Effect[] {
  state.agentsStarted = true;
  return (state.config.agents ?? []).map(({ component, config }) => {
    return { effect: 'startProcess', component, config, tag: component };
  });
}

function agentOf(state: MachineState, tag: string): Effect | undefined {
  const agent = state.config.agents?.find(({ component }) => component === tag);
  return agent && { effect: 'startProcess', ...agent, tag };
}

declare module '../../os/node/administration.ts' {
  interface Administration {
    /** Starts the kubelet as its unit and its configuration say. */
    startKubelet(state: MachineState, env: Env): Effect[];
    /** Writes kube-proxy's change into rules that somebody has edited. Returns the error if that fails. */
    syncEditedRules(state: MachineState, change: RuleChange): string | undefined;
    withoutProxyRules(rules: EditedRules): EditedRules;
  }
}

function readsFiles({ config }: MachineState, env: Env): boolean {
  const node = nodeDiskAt(env, env.host);
  return node ? isAdministered(node.config, node.files) : isAdministered(config);
}

function start(state: MachineState, service: Service, env: Env): Effect[] {
  if (state.services[service] === 'active') return [];
  const fromFiles = service === 'kubelet' && readsFiles(state, env) && part('administration').startKubelet(state, env);
  if (fromFiles) return fromFiles;
  state.services[service] = 'active';
  const config = state.config;
  return [{ effect: 'startProcess', component: service, config, tag: service }];
}

function systemctl(state: MachineState, { action, service }: ServiceRequest, env: Env): Effect[] {
  if (action === 'start') return start(state, service, env);
  if (state.services[service] !== 'active') {
    state.services[service] = 'stopped';
    return [];
  }
  state.services[service] = 'stopped';
  return [{ effect: 'stopProcess', component: service }];
}

/** A service that ends by itself is started again, as `Restart=always` asks. */
function exited(state: MachineState, { tag }: ProcessExitedBody): Effect[] {
  if (agentOf(state, tag) !== undefined) return [timer(`start/${tag}`, AGENT_RESTART_MS, { periodic: false })];
  const service = tag as Service;
  if (state.services[service] !== 'active') return [];
  state.services[service] = 'restarting';
  return [timer(`start/${service}`, RESTART_MS[service], { periodic: false })];
}
