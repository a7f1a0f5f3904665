/** MetalLB's speaker answers ARP requests for the addresses that its node has won. Source: metallb/metallb speaker/layer2_controller.go */
import type { Node, Service } from '../../../model/api/generated/types.ts';
import {
  type ClientState,
  hasSynced,
  involvedOf,
  newRecorder,
  objectKey,
  type Recorder,
  receive,
  recordEvent,
  startInformers,
} from '../../api/client/index.ts';
import { sha256Hex } from '../../kernel/sha256.ts';
import { defineTable, type Table } from '../../kernel/table.ts';
import { type Body, type ComponentDefinition, type Effect, type Env, log, type Step } from '../../kernel/types.ts';
import {
  addOnClient,
  cached,
  flagOf,
  listed,
  SERVICES_AND_SLICES,
  serviceOfSlice,
  slicesOf,
} from '../../os/network/add-on.ts';
import type { AddOnConfig } from '../../os/network/messages.ts';
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import {
  addressOf,
  contains,
  type IPAddressPool,
  isBalanced,
  type L2Advertisement,
  resourcePath,
  selectsAny,
} from './pools.ts';

export interface SpeakerState {
  readonly client: ClientState;
  readonly recorder: Recorder;
  readonly config: AddOnConfig;
  /** By address: the nodes that may announce it, in their order. The first whose speaker runs does. */
  readonly candidates: Table<readonly string[]>;
}

const newCandidates = defineTable<readonly string[]>('metallb/candidates');
const EXCLUDED = 'node.kubernetes.io/exclude-from-external-load-balancers';

const step: Step<SpeakerState, Body> = (state, message, env) => {
  const { client, config } = state;
  if (message.body.type === 'start') return startInformers(client, env);
  const wasSynced = hasSynced(client);
  const received = receive(client, message, env);
  if (received === undefined || !hasSynced(client)) return received?.effects ?? [];
  const hasNews = received.deltas.some(({ informer, object }) => {
    const service = informer === 'endpointslices' && cached<Service>(client, 'services', serviceOfSlice(object) ?? '');
    return service === false || (service !== undefined && isBalanced(config, service));
  });
  return hasNews || !wasSynced ? [...received.effects, ...sync(state, env)] : received.effects;
};

function sync(state: SpeakerState, env: Env): Effect[] {
  const { client, config, recorder, candidates } = state;
  const before = new Map(candidates.entries());
  candidates.clear();
  return listed<Service>(client, 'services').flatMap((service) => {
    const address = addressOf(service);
    if (address === undefined || !isBalanced(config, service)) return [];
    const suitable = nodesFor(state, service, address);
    if (suitable.length === 0) {
      candidates.delete(address);
      return [];
    }
    const nodes = suitable.filter((node) => !isExcluded(state, node));
    candidates.set(address, nodes);
    if (nodes.length === 0) return before.get(address)?.length === 0 ? [] : [log(excludedLine(address, suitable))];
    if (nodes[0] !== env.host || before.get(address)?.[0] === env.host) return [];
    const line = {
      event: 'serviceAnnounced',
      ips: [address],
      level: 'info',
      msg: 'service has IP, announcing',
      protocol: 'layer2',
      ts: '{iso}',
    };
    const text = `announcing from node "${env.host}" with protocol "layer2"`;
    return [
      log(JSON.stringify(line)),
      ...recordEvent(recorder, client, env, involvedOf(service), 'Normal', 'nodeAssigned', text),
    ];
  });
}

const isExcluded = ({ client, config }: SpeakerState, node: string): boolean =>
  cached<Node>(client, 'nodes', node)?.metadata.labels?.[EXCLUDED] !== undefined &&
  flagOf(config, 'ignore-exclude-lb') !== 'true';

/** This happens when a Service with a local traffic policy has pods only on the control plane. */
const excludedLine = (address: string, nodes: readonly string[]): string =>
  `${OWN_PREFIX}no node announces ${address}, because each that could (${nodes.join(', ')}) has the label ${EXCLUDED}; remove it, or start the speakers with --ignore-exclude-lb`;

function nodesFor({ client }: SpeakerState, service: Service, address: string): string[] {
  const pool = listed<IPAddressPool>(client, 'ipaddresspools').find((one) => contains(one, address));
  const ready = slicesOf(client, objectKey(service))
    .flatMap(({ endpoints }) => endpoints ?? [])
    .filter(({ conditions }) => conditions?.ready !== false);
  if (pool === undefined || ready.length === 0) return [];
  const advertisements = listed<L2Advertisement>(client, 'l2advertisements').filter(({ spec }) => {
    const { ipAddressPools: names = [], ipAddressPoolSelectors: selectors = [] } = spec ?? {};
    return (
      names.includes(pool.metadata.name) ||
      ((names.length === 0 || selectors.length > 0) && selectsAny(selectors, pool))
    );
  });
  const rankOf = (node: string): string => sha256Hex(`${node}#${address}`);
  return listed<Node>(client, 'nodes')
    .filter((node) => advertisements.some(({ spec }) => selectsAny(spec?.nodeSelectors, node)))
    .map(({ metadata }) => metadata.name)
    .filter((node) => service.spec.externalTrafficPolicy !== 'Local' || ready.some(({ nodeName }) => nodeName === node))
    .sort((one, other) => (rankOf(one) < rankOf(other) ? -1 : 1));
}

export const definition: ComponentDefinition<SpeakerState, Body, AddOnConfig> = {
  component: 'metallb-speaker',
  create: (config) => ({
    client: addOnClient(config, 'speaker', [
      ...SERVICES_AND_SLICES,
      '/api/v1/nodes',
      ...['ipaddresspools', 'l2advertisements'].map((resource) => resourcePath(config, resource)),
    ]),
    recorder: newRecorder('metallb-speaker'),
    config,
    candidates: newCandidates(),
  }),
  step,
  peers: ({ client }) => [client.server],
  view: ({ client, candidates }) => ({ synced: hasSynced(client), addresses: candidates.size }),
};
