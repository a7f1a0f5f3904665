/**
 * Holds a component back until it has what `api-needs.ts` lists. Its connection to the API server is no packet, so the
 * runtime looks at the node's rules before it starts the process. A healthy cluster sets no timer here.
 */

import type { ClientState } from '../../api/client/state.ts';
import { isStrictSubset } from '../../api/ip.ts';
import { type Effect, type Env, timer } from '../../kernel/types.ts';
import type { EditedRules } from '../../os/network/edited-rules.ts';
import type { PacketFilter } from '../../os/network/packet-filter.ts';
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { apiNeedsOf } from './api-needs.ts';
import { componentOf, startComponent } from './component-processes.ts';
import { filesOf } from './files.ts';
import { UNKNOWN_IMAGE } from './image.ts';
import { appendLog, filledIn } from './logs.ts';
import { variableOf } from './programs.ts';
import { type Behaviour, exits } from './software/behaviour.ts';
import { ACCOUNT } from './software/installers.ts';
import type { Container, ContainerdState } from './state.ts';

const RETRY_MS = 1_000;
/** Source: client-go/transport/cache.go */
const DIAL_TIMEOUT_MS = 30_000;
const API_SERVICE = 'default/kubernetes';

/** The part of a machine's state that decides where a Service's address leads. */
interface Rules {
  readonly packetFilter: PacketFilter | null;
  readonly editedRules?: EditedRules;
  readonly rulesFrom?: string;
}

/** The components of a copied cluster have worked in the real one. */
const needsOf = ({ config }: ContainerdState, row: Container): ReturnType<typeof apiNeedsOf> =>
  config.copied ? undefined : apiNeedsOf(row);

export const retryLater = ({ id }: Container): Effect => timer(`api/${id}`, RETRY_MS, { periodic: true });

const addressOfApi = ({ config }: Container): string => variableOf(config, 'KUBERNETES_SERVICE_HOST') ?? '';

function lacksRules(state: ContainerdState, row: Container, env: Env): boolean {
  const rules = env.localState?.('machine') as Rules | undefined;
  if (rules === undefined || rules.rulesFrom !== undefined) return false;
  const hasRules = rules.packetFilter?.services.has(API_SERVICE) && !rules.editedRules?.lost.includes(API_SERVICE);
  // A pod may have been given the API server's own address.
  return !hasRules && isStrictSubset(`${addressOfApi(row)}/32`, state.config.serviceSubnet);
}

function lacksLists(state: ContainerdState, row: Container, env: Env): boolean {
  const process = env.localState?.(componentOf(state, row)?.component ?? '') as { client: ClientState } | undefined;
  const optional = needsOf(state, row)?.optional ?? [];
  return Object.entries(process?.client.informers ?? {}).some(
    ([name, { synced }]) => !synced && !optional.includes(name),
  );
}

/** The program of a component whose pod has no token. Source: client-go/rest/config.go (InClusterConfig) */
export function withoutToken(state: ContainerdState, row: Container): Behaviour | undefined {
  if (!needsOf(state, row)?.isInCluster || row.program.argv.some((word) => /^--?kubeconfig/.test(word)))
    return undefined;
  const path = `${ACCOUNT}/token`;
  if (filesOf(state, row).readFile(path) !== undefined) return undefined;
  const prefix = row.program.component === 'coredns' ? 'plugin/kubernetes: ' : '';
  return exits({ image: UNKNOWN_IMAGE, argv: row.program.argv }, 1, [
    `${prefix}open ${path}: no such file or directory`,
  ]);
}

/** Starts the container's process, unless that has no way to the API server yet. */
export function startOrWait(state: ContainerdState, row: Container, env: Env, flags?: object): Effect[] {
  if (!needsOf(state, row)?.isInCluster || !lacksRules(state, row, env)) return start(state, row, flags);
  state.containers.set(row.id, { ...row, awaits: { what: 'rules', ...(flags && { flags }) } });
  const line = `${OWN_PREFIX}this node has no rules for the Service kubernetes, so ${addressOfApi(row)}:443 does not lead to the API server`;
  appendLog(state, row.id, env.wallNow, [line]);
  return [retryLater(row)];
}

function start(state: ContainerdState, row: Container, flags?: object): Effect[] {
  const effects = startComponent(state, row, flags);
  const needsRange = needsOf(state, row)?.refusalOfRange !== undefined;
  return needsRange ? [...effects, timer(`pod-cidr/${row.id}`, RETRY_MS, { periodic: false })] : effects;
}

const refusalOfRange = (state: ContainerdState, row: Container, podCIDR: string): string | undefined =>
  needsOf(state, row)?.refusalOfRange?.(podCIDR, filesOf(state, row).readFile);

/** Such a network plugin sets nothing up, and is about to exit. */
export const isRangeRefused = (state: ContainerdState, podCIDR: string): boolean =>
  state.containers.by('component', 'kindnet').some((row) => refusalOfRange(state, row, podCIDR) !== undefined);

/** Whether a network plugin exits because it has seen its node, and cannot work with its `podCIDR`. */
export function failsForPodCIDR(state: ContainerdState, row: Container, env: Env): boolean {
  const { podCIDR } = (env.localState?.('kindnet') ?? {}) as { podCIDR?: string };
  if (podCIDR === undefined || lacksLists(state, row, env)) return false;
  const line = refusalOfRange(state, row, podCIDR);
  if (line === undefined) return false;
  appendLog(state, row.id, env.wallNow, filledIn(state, row, [line], env.wallNow));
  return true;
}

/** A probe is about to be answered, and must not pass before the process has its lists. */
export function checkLists(state: ContainerdState, row: Container, env: Env): Effect[] {
  if (row.awaits || row.state !== 'RUNNING' || !needsOf(state, row)?.unready || !lacksLists(state, row, env)) return [];
  state.containers.set(row.id, { ...row, awaits: { what: 'lists' } });
  return [retryLater(row)];
}

/** The effects with which the container goes on, or undefined if it has given up and exits. */
export function retry(state: ContainerdState, row: Container, env: Env): Effect[] | undefined {
  const { awaits, ...released } = row;
  if (awaits === undefined) return [];
  const isOfRules = awaits.what === 'rules';
  if (!(isOfRules ? lacksRules : lacksLists)(state, row, env)) {
    state.containers.set(row.id, released);
    return isOfRules ? start(state, released, awaits.flags) : [];
  }
  const request = needsOf(state, row)?.firstRequest;
  if (request === undefined || env.now - row.upSince < DIAL_TIMEOUT_MS) return [retryLater(row)];
  const server = `${addressOfApi(row)}:443`;
  const pod = state.sandboxes.get(row.podSandboxId)?.config.name ?? '';
  const line = request.lastWords(`Get "https://${server}${request.path}": dial tcp ${server}: i/o timeout`);
  appendLog(state, row.id, env.wallNow, filledIn(state, row, [line.replaceAll('{pod}', pod)], env.wallNow));
  return undefined;
}
