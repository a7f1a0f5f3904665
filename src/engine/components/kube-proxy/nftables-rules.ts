import { hasFeature } from '../../../model/versions/features.ts';
import type { RuleFact } from '../../../words/facts.ts';
import { sha256Base32 } from '../../kernel/sha256.ts';
import { isExternallyAccessible, type PortFragment } from '../../os/network/fragments.ts';
import type { Endpoint, ServicePort } from '../../os/network/service-ports.ts';
import type { Chain, Match, PortRules, Rule, RuleConfig } from './rules.ts';

const HASH_LENGTH = 8;
export const MASQUERADE = 'mark-for-masquerade';

/** A rule of nftables: how `nft` writes it, what it does, and what that means where its target does not say so. */
export const nft = (text: string, rule: Rule, fact?: RuleFact): Rule => ({
  ...rule,
  nft: { text, ...(fact && { fact }) },
});

/** Whether the table has the layout in which rules mark packets and rewrite addresses without jumping to a chain. */
export const isDirect = ({ version }: RuleConfig): boolean => hasFeature(version, 'NFTablesDirectDNAT');

export const SET_MARK = 'meta mark set meta mark | 0x00004000';
export const MARKS: Rule = { jump: 'MARK', mark: 'set' };
export const MASQUERADES: Rule = { jump: 'MASQUERADE', isFullyRandom: true };

/** The elements that a Service port has in the sets from which the direct layout decides what to masquerade. */
export function masqueradeSets({ port, reachable }: PortFragment, config: RuleConfig, node: string): Chain[] {
  if (!isDirect(config)) return [];
  const { protocol, clusterIP } = port;
  const hairpins = reachable
    .filter(({ nodeName }) => nodeName === node)
    .map(({ ip, key }) => {
      const dport = Number(key.split(':')[1]);
      const rule: Rule = { ...MASQUERADES, source: ip, destination: ip, matches: [{ match: 'port', protocol, dport }] };
      return nft(`${ip} . ${ip} . ${protocol} . ${dport}`, rule);
    });
  return [
    { name: '@cluster-ips', rules: [nft(clusterIP, { ...MARKS, destination: clusterIP })] },
    { name: '@hairpin-connections', rules: hairpins },
  ];
}

/** `service-LTLJUC5Y-shop/web/tcp/http`. */
function chainOf(prefix: string, { name, protocol }: ServicePort, endpoint?: Endpoint): string {
  const [service, portName = ''] = name.split(':');
  const readable = `${service}/${protocol}/${portName}${endpoint ? `__${endpoint.key.replace(':', '/')}` : ''}`;
  return `${prefix}-${sha256Base32(readable, HASH_LENGTH)}-${readable}`;
}

/**
 * The chains of one Service port, and its elements of the maps that all share, each as a rule.
 * Source: kubernetes/pkg/proxy/nftables/proxier.go (syncProxyRules).
 */
export function nftRules(fragment: PortFragment, config: RuleConfig): PortRules {
  const { port, hasEndpoints, local } = fragment;
  const { name: service, clusterIP } = port;
  const hasInternal = hasEndpoints && (!port.internalLocal || local.length > 0);
  const hasExternal = hasEndpoints && (!port.externalLocal || local.length > 0);
  const addresses = [...new Set([...port.externalIPs, ...port.loadBalancerIPs])];
  const nodePorts = port.nodePort === 0 ? [] : [undefined];
  const leads =
    (prefix: string) =>
    (address?: string): Rule => {
      const fact: RuleFact = address
        ? { say: 'rule-address', service, address, port: port.port }
        : { say: 'rule-node-port', service, port: port.nodePort };
      return element(port, address, `: goto ${chainOf(prefix, port)}`, chainOf(prefix, port), fact);
    };
  const stops = (address?: string): Rule =>
    hasEndpoints
      ? element(port, address, `comment "${service}" : drop`, 'DROP', { say: 'rule-drops', service, because: 'far' })
      : element(port, address, `comment "${service}" : goto reject-chain`, 'REJECT', { say: 'rule-refuses', service });
  const inside = leads(port.internalLocal ? 'local' : 'service');
  return {
    natServices: [
      ...(hasInternal ? [inside(clusterIP)] : []),
      ...(hasEndpoints ? addresses.map(leads('external')) : []),
    ],
    natNodePorts: hasEndpoints ? nodePorts.map(leads('external')) : [],
    natChains: chainsOf(fragment, config, hasExternal),
    filterServices: [...(hasInternal ? [] : [clusterIP]), ...(hasExternal ? [] : addresses)].map(stops),
    filterNodePorts: hasExternal ? [] : nodePorts.map(stops),
    filterExternal: [],
    filterFirewall: port.sourceRanges.length > 0 ? port.loadBalancerIPs.map(leads('firewall')) : [],
    clusterIPs: [nft(clusterIP, { destination: clusterIP, jump: 'REJECT' }, { say: 'rule-wrong-port', service })],
  };
}

/** Of a verdict map: for an address of the Service, or without one for its node port. */
function element(
  port: ServicePort,
  destination: string | undefined,
  verdict: string,
  jump: string,
  fact: RuleFact,
): Rule {
  const { protocol } = port;
  const dport = destination ? port.port : port.nodePort;
  const text = `${destination ? `${destination} . ` : ''}${protocol} . ${dport} ${verdict}`;
  return nft(
    text,
    { ...(destination && { destination }), protocol, matches: [{ match: 'port', protocol, dport }], jump },
    fact,
  );
}

function chainsOf(fragment: PortFragment, config: RuleConfig, hasExternal: boolean): Chain[] {
  const { port, cluster, local, reachable, hasEndpoints } = fragment;
  const hasEndpointChains = !isDirect(config) || port.affinitySeconds > 0;
  const chains = hasEndpointChains ? reachable.map((endpoint) => endpointChain(port, endpoint, config)) : [];
  for (const [prefix, endpoints] of [
    ['service', cluster],
    ['local', local],
  ] as const) {
    const head = !isDirect(config) && port.internalLocal === (prefix === 'local') ? masqueradeOthers(port, config) : [];
    const picks = hasEndpointChains ? spread(port, endpoints) : translate(port, endpoints, config);
    if (endpoints.length > 0) chains.push({ name: chainOf(prefix, port), rules: [...head, ...picks] });
  }
  if (hasEndpoints && isExternallyAccessible(port))
    chains.push({ name: chainOf('external', port), rules: externalRules(port, config, hasExternal) });
  if (port.loadBalancerIPs.length > 0 && port.sourceRanges.length > 0) chains.push(firewallChain(fragment));
  return chains;
}

export const ITSELF: RuleFact = { say: 'rule-marks', because: 'itself' };
export const STRANGER: RuleFact = { say: 'rule-marks', because: 'stranger' };

function masqueradeOthers({ clusterIP: destination }: ServicePort, { masqueradeAll, clusterCIDR }: RuleConfig): Rule[] {
  const rule = { destination, jump: MASQUERADE };
  if (masqueradeAll) return [nft(`ip daddr ${destination} jump ${MASQUERADE}`, rule, STRANGER)];
  const text = `ip daddr ${destination} ip saddr != ${clusterCIDR} jump ${MASQUERADE}`;
  return clusterCIDR === '' ? [] : [nft(text, { ...rule, notSource: clusterCIDR }, STRANGER)];
}

function externalRules(port: ServicePort, config: RuleConfig, hasExternal: boolean): Rule[] {
  const source = config.clusterCIDR;
  const mark = isDirect(config) ? SET_MARK : `jump ${MASQUERADE}`;
  const marks = isDirect(config) ? MARKS : { jump: MASQUERADE };
  const jump = chainOf('service', port);
  const near = chainOf('local', port);
  if (!port.externalLocal)
    return [
      nft(isDirect(config) ? `${mark} comment "masquerade"` : mark, marks, STRANGER),
      nft(`goto ${jump}`, { jump }),
    ];
  const matches: Match[] = [{ match: 'addrtype', side: 'src' }];
  return [
    ...(source === ''
      ? []
      : [nft(`ip saddr ${source} goto ${jump} comment "short-circuit pod traffic"`, { source, jump })]),
    nft(`fib saddr type local ${mark} comment "masquerade local traffic"`, { matches, ...marks }, STRANGER),
    nft(`fib saddr type local goto ${jump} comment "short-circuit local traffic"`, { matches, jump }),
    ...(hasExternal ? [nft(`goto ${near}`, { jump: near })] : []),
  ];
}

function firewallChain({ port, allowFromNode }: PortFragment): Chain {
  const ranges = [...port.sourceRanges, ...(allowFromNode ? port.loadBalancerIPs : [])];
  const text = `ip saddr != ${ranges.length > 1 ? `{ ${ranges.join(', ')} }` : ranges[0]} drop`;
  const fact: RuleFact = { say: 'rule-drops', service: port.name, because: 'source' };
  return { name: chainOf('firewall', port), rules: [nft(text, { notSources: ranges, jump: 'DROP' }, fact)] };
}

/** A client with session affinity keeps its endpoint. For all others one number is drawn, and each element of the map is a rule here. */
function spread(port: ServicePort, endpoints: readonly Endpoint[]): Rule[] {
  const { affinitySeconds: seconds } = port;
  const kept = (seconds > 0 ? endpoints : []).map((endpoint) => {
    const list = chainOf('affinity', port, endpoint);
    const jump = chainOf('endpoint', port, endpoint);
    const fact: RuleFact = { say: 'rule-keeps', endpoint: endpoint.key, seconds };
    return nft(`ip saddr @${list} goto ${jump}`, { matches: [{ match: 'recent', list, seconds }], jump }, fact);
  });
  const mod = endpoints.length;
  const drawn = endpoints.map((endpoint, is) => {
    const jump = chainOf('endpoint', port, endpoint);
    const fact: RuleFact = { say: 'rule-picks', endpoint: endpoint.key, oneIn: mod };
    return nft(`numgen random mod ${mod} vmap { ${is} : goto ${jump} }`, { numgen: { mod, is }, jump }, fact);
  });
  return [...kept, ...drawn];
}

/** The map leads straight to the endpoints' addresses. */
function translate({ protocol }: ServicePort, endpoints: readonly Endpoint[], { version }: RuleConfig): Rule[] {
  const mod = endpoints.length;
  return endpoints.map(({ key: to }, is) => {
    const rule = { protocol, jump: 'DNAT', to };
    if (mod === 1 && hasFeature(version, 'NFTablesSingleEndpoint'))
      return nft(`meta l4proto ${protocol} dnat to ${to}`, rule);
    const text = `meta l4proto ${protocol} dnat ip to numgen random mod ${mod} map { ${is} : ${inMap(to)} }`;
    return nft(text, { ...rule, numgen: { mod, is } }, { say: 'rule-picks', endpoint: to, oneIn: mod });
  });
}

/** How a map writes `IP:port`. */
export const inMap = (address: string): string => address.replace(':', ' . ');

function endpointChain(port: ServicePort, endpoint: Endpoint, config: RuleConfig): Chain {
  const { protocol, affinitySeconds } = port;
  const { ip: source, key: to } = endpoint;
  const list = affinitySeconds > 0 && chainOf('affinity', port, endpoint);
  return {
    name: chainOf('endpoint', port, endpoint),
    rules: [
      ...(isDirect(config) ? [] : [nft(`ip saddr ${source} jump ${MASQUERADE}`, { source, jump: MASQUERADE }, ITSELF)]),
      ...(list ? [nft(`update @${list} { ip saddr }`, { matches: [{ match: 'recent', list }] })] : []),
      nft(`meta l4proto ${protocol} dnat to ${to}`, { protocol, jump: 'DNAT', to }),
    ],
  };
}
