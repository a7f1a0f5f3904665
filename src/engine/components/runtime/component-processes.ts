/** Starts and stops the processes of the engine that stand behind the containers of the cluster's components. */

import type { Effect, Env } from '../../kernel/types.ts';
import { addOnConfigOf, isAddOn } from './add-ons.ts';
import { componentProcess, versionOfImage } from './component-config.ts';
import { setUpConntrack } from './connection-table.ts';
import { isOperator, operatorConfigOf } from './operators.ts';
import type { Behaviour } from './software/behaviour.ts';
import type { Container, ContainerdState, Sandbox } from './state.ts';

/** What a part of the cluster does once it has read its flags and files. */
export interface Launched {
  readonly program: Behaviour;
  /** Replaces these fields of its process's usual configuration. */
  readonly config?: object;
  readonly effects?: readonly Effect[];
}

declare module '../../os/node/administration.ts' {
  interface Administration {
    /** Undefined for a container that is not a part of the cluster. */
    launch(state: ContainerdState, container: Container, env: Env): Launched | undefined;
    /** Ends a kube-proxy whose configuration file has been written to. */
    checkProxyFile(state: ContainerdState, container: Container, env: Env): Effect[];
    /** Writes the CNI configuration to its file, for containerd to find it there. */
    writeNetworkConfig(state: ContainerdState, subnet: string, env: Env): void;
  }
}

/** `flags` replace fields of the process's usual configuration. */
export function startComponent(state: ContainerdState, row: Container, flags?: { readonly config?: object }): Effect[] {
  const process = componentOf(state, row);
  if (row.program.component === 'kube-proxy') setUpConntrack(state, row.config.image, flags?.config);
  if (!process || !startsAnew(state, row)) return [];
  return [
    { effect: 'stopProcess', component: process.component },
    { effect: 'startProcess', ...process, ...(flags && { config: { ...process.config, ...flags } }), tag: row.id },
  ];
}

/** A process ends with the last of its containers on the node. */
export function stopComponent(state: ContainerdState, row: Container): Effect[] {
  const { component } = row.program;
  if (component === undefined || state.containers.keysBy('component', component).size > 0) return [];
  const process = componentOf(state, row);
  return process ? [{ effect: 'stopProcess', component: process.component }] : [];
}

/** Images of the cluster's components in somebody's own pod are just programs. */
export function withoutForeignComponent(
  state: ContainerdState,
  program: Behaviour,
  sandbox: Sandbox | undefined,
): Behaviour {
  if (program.component === undefined || isAddOn(program.component)) return program;
  const namespace = sandbox?.config.namespace;
  const machine = state.config;
  const isHere = namespace === 'kube-system' || program.component === 'local-path-provisioner';
  const isOurs = isHere && componentProcess(program.component, program.argv, machine, '');
  return isOurs ? program : { ...program, component: undefined };
}

/** Replicas that start within this time of each other belong to one rollout. */
const TOGETHER_MS = 10_000;

/**
 * Replicas on one node share one process. That of CoreDNS begins anew with each rollout, and of an add-on the newest
 * counts, which may have other flags.
 */
function startsAnew(state: ContainerdState, { id, program: { component = '' }, upSince }: Container): boolean {
  const others = state.containers
    .by('component', component)
    .filter((row) => row.id !== id && row.awaits?.what !== 'rules');
  const isRollout = component === 'coredns' && others.every((row) => upSince - row.upSince > TOGETHER_MS);
  const hasFlags = component === 'metrics-server' || component === 'cluster-autoscaler';
  return others.length === 0 || isRollout || hasFlags || isAddOn(component);
}

export function componentOf(state: ContainerdState, row: Container): { component: string; config: object } | undefined {
  if (row.program.component === undefined) return undefined;
  if (isOperator(row)) return { component: row.program.component, config: operatorConfigOf(state, row) };
  if (isAddOn(row.program.component)) return { component: row.program.component, config: addOnConfigOf(state, row) };
  const machine = state.config;
  const process = componentProcess(row.program.component, row.program.argv, machine, row.id);
  const given = { ...versionOfImage(row.image, machine), ...otherAccountOf(state, row) };
  return process && { ...process, config: { ...process.config, ...given } };
}

/** CoreDNS has the rights of its pod's service account. In a copied cluster it only stands in for another server. */
function otherAccountOf({ config }: ContainerdState, row: Container): { account?: string } {
  if (row.program.component !== 'coredns' || config.copied) return {};
  const name = row.config.mounts.find(({ serviceAccount }) => serviceAccount)?.serviceAccount ?? 'coredns';
  return name === 'coredns' ? {} : { account: `system:serviceaccount:kube-system:${name}` };
}
