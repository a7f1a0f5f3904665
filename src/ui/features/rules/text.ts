import { spoken } from '../../../words/spoken.ts';

/** What the panel of packet filter rules and routes says. */
export const TEXT = spoken('rules', {
  node: 'Node',
  otherNode: 'The other node',
  view: 'How',
  views: {
    service: 'By Service',
    text: 'All rules as text',
    sync: 'What the last sync changed',
    difference: 'What differs from',
    routes: 'Routes to other nodes',
  },
  printed: {
    iptables: 'As iptables-save prints it. In front of a rule: how many connections have matched it.',
    nftables: 'As “nft list table ip kube-proxy” prints it.',
  },
  routesIntro:
    'The ways from this node to the pods of other nodes, in its kernel. kindnet set them; they stay when it stops, and are gone after a reboot until it has run.',
  cloudRoutes:
    'The node hands packets for the pods of other nodes to the cloud’s network, which has the routes that the route controller ordered.',
  noRoutes:
    'No routes: kindnet has set none since this node was switched on, or the cluster has too many nodes to list them.',
  find: 'Find',
  findHint: 'Service, address or chain',
  none: 'No rules: nothing has written to the kernel of this node since it was switched on.',
  noNodes: 'No node yet.',
  noMachine: 'No machine stands behind this Node.',
  noMatch: 'Nothing matches.',
  andMore: (count: number) => `And ${count} more: find one by its name.`,
  intro:
    'Any connection that this node opens or passes on goes through these rules in its kernel. No process is asked.*',
  userspace:
    '* Older introductions say that kube-proxy forwards traffic itself if there is no packet filter. That userspace mode was removed in Kubernetes 1.26.',
  connectionsTo: (protocol: string, addresses: readonly string[], nodePort: number) =>
    `${protocol.toUpperCase()} connections to ${[...addresses, ...(nodePort ? [`port ${nodePort} of this node`] : [])].join(' or ')}`,
  goTo: (count: number, isSticky: boolean) =>
    count === 1
      ? 'go to'
      : `go to one of these, each with a chance of 1 in ${count}${isSticky ? '; a client then stays with it' : ''}:`,
  refused: 'are refused: there is no endpoint.',
  dropped: 'are dropped: there is no endpoint on this node.',
  soFar: (count: number) => `${count} so far`,
  showLines: (count: number) =>
    count === 1 ? 'Its rule, and how often it matched' : `Its ${count} rules, and how often each matched`,
  powerOff: 'This node has no power: its kernel, and with it all rules, is gone until it boots.',
  noSync: 'kube-proxy does not run on this node, or has not written anything since it started.',
  synced: (seconds: number, services: number) =>
    `${seconds === 0 ? 'Just now' : `${seconds} s ago`} kube-proxy wrote the rules of ${services === 1 ? 'one Service' : `${services} Services`}.`,
  unchanged: 'They came out as they were.',
  firstOnly: 'These are the first of its changes.',
  added: 'Added',
  removed: 'Removed',
  noOther: 'This cluster has no other node.',
  same: (node: string, other: string) => `${node} and ${other} have the same rules for every Service.`,
  differ: 'Rules differ where a Service prefers endpoints that are near, or where one kube-proxy is behind.',
  onlyOn: (node: string) => `Only on ${node}`,
} as const);
