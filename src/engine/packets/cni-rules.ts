import type { Chain, Match, Rule } from '../components/kube-proxy/rules.ts';
import type { ContainerdState, Sandbox } from '../components/runtime/state.ts';
import { sha256Hex } from '../kernel/sha256.ts';

/** The bit of a packet's mark with which the plugins ask for the machine's address. */
const BIT = '0x2000';
const TO_LOCAL: Match = { match: 'addrtype', side: 'dst' };
/** A chain's name has 28 characters at most. */
const HASH_CHARS = 21;

const about = (text: string): Match => ({ match: 'comment', text });

/**
 * What the CNI plugins of a kind node write into the nat table: portmap for host ports, kindnet's agent so that what
 * leaves the network of pods has the machine's address.
 * Source: containernetworking/plugins plugins/meta/portmap/portmap.go, kubernetes-sigs/kind images/kindnetd.
 */
export function cniChains(runtime: ContainerdState | undefined, podSubnet: string): readonly Chain[] {
  if (runtime === undefined || runtime.podSubnet === '') return [];
  const sandboxes = [...runtime.sandboxes.values()].filter(
    ({ config, state }) => state === 'READY' && config.portMappings.length > 0,
  );
  return [...fixedCniChains(podSubnet), ...hostPortChains(sandboxes, runtime.podSubnet)];
}

/** Those that are the same whatever runs. */
export const fixedCniChains = (podSubnet: string): readonly Chain[] => [
  { name: 'PREROUTING', rules: [{ matches: [TO_LOCAL], jump: 'CNI-HOSTPORT-DNAT' }] },
  { name: 'OUTPUT', rules: [{ matches: [TO_LOCAL], jump: 'CNI-HOSTPORT-DNAT' }] },
  {
    name: 'POSTROUTING',
    rules: [
      { matches: [about('CNI portfwd requiring masquerade')], jump: 'CNI-HOSTPORT-MASQ' },
      { matches: [{ ...TO_LOCAL, not: true }, about(AGENT)], jump: 'KIND-MASQ-AGENT' },
    ],
  },
  { name: 'CNI-HOSTPORT-MASQ', rules: [{ matches: [{ match: 'mark', bit: BIT }], jump: 'MASQUERADE' }] },
  {
    name: 'CNI-HOSTPORT-SETMARK',
    rules: [{ matches: [about('CNI portfwd masquerade mark')], jump: 'MARK', mark: 'set', bit: BIT }],
  },
  {
    name: 'KIND-MASQ-AGENT',
    rules: [
      {
        destination: podSubnet,
        matches: [about('kind-masq-agent: local traffic is not subject to MASQUERADE')],
        jump: 'RETURN',
      },
      {
        matches: [about('kind-masq-agent: outbound traffic is subject to MASQUERADE (must be last in chain)')],
        jump: 'MASQUERADE',
      },
    ],
  },
];

const AGENT =
  'kind-masq-agent: ensure nat POSTROUTING directs all non-LOCAL destination traffic to our custom KIND-MASQ-AGENT chain';

/** For each pod with host ports a line in the shared chain, and a chain of its own. */
export function hostPortChains(sandboxes: readonly Sandbox[], podRange: string): readonly Chain[] {
  const shared: Rule[] = [];
  const own: Chain[] = [];
  for (const { id, ip, config } of sandboxes) {
    // No CNI plugin is called for a pod on the host's network.
    if (config.hostNetwork) continue;
    const name = `CNI-DN-${sha256Hex(`kindnet${id}`).slice(0, HASH_CHARS)}`;
    const rules: Rule[] = [];
    for (const { hostPort: dport, containerPort, protocol: spoken, hostIP } of config.portMappings) {
      // The cluster has no IPv6, so such a mapping takes no packet.
      if (hostIP.includes(':')) continue;
      const only = hostIP === '' || hostIP === '0.0.0.0' ? {} : { destination: hostIP };
      const protocol = spoken.toLowerCase();
      const matches: Match[] = [{ match: 'port', protocol, dport }];
      const title = about(`dnat name: \\"kindnet\\" id: \\"${id}\\"`);
      shared.push({ protocol, matches: [title, { match: 'multiport', dport }], jump: name });
      // The pod itself and the machine's own processes would not see the answer come from where they asked.
      for (const source of [podRange, '127.0.0.1'])
        rules.push({ source, ...only, protocol, matches, jump: 'CNI-HOSTPORT-SETMARK' });
      rules.push({ ...only, protocol, matches, jump: 'DNAT', to: `${ip}:${containerPort}` });
    }
    own.push({ name, rules });
  }
  return [{ name: 'CNI-HOSTPORT-DNAT', rules: shared }, ...own];
}
