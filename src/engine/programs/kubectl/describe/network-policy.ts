import type { NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { listAt } from './at.ts';
import { selectorLine } from './pod-parts.ts';
import type { DescribeWriter } from './sheet.ts';

const DIRECTIONS = [
  { type: 'Ingress', peers: 'From', end: 'source' },
  { type: 'Egress', peers: 'To', end: 'destination' },
] as const;

export function describeNetworkPolicy(sheet: DescribeWriter, object: KubernetesObject): void {
  const selector = selectorLine((object as NetworkPolicy).spec?.podSelector ?? {});
  const types = listAt<string>(object, 'spec.policyTypes');
  sheet.head(object);
  sheet.field('Created on', object.metadata.creationTimestamp?.replace(/T(.*)Z/, ' $1 +0000 UTC'));
  sheet.marks(object.metadata);
  sheet.line(0, 'Spec:');
  const all = selector === '<none>' ? ' (Allowing the specific traffic to all pods in this namespace)' : '';
  sheet.line(1, `PodSelector:     ${selector}${all}`);
  for (const direction of DIRECTIONS) {
    const way = direction.type.toLowerCase();
    if (!types.includes(direction.type)) {
      sheet.line(1, `Not affecting ${way} traffic`);
      continue;
    }
    sheet.line(1, `Allowing ${way} traffic:`);
    const rules = listAt(object, `spec.${way}`);
    if (rules.length === 0) sheet.line(2, `<none> (Selected pods are isolated for ${way} connectivity)`);
    for (const [i, rule] of rules.entries()) {
      if (i > 0) sheet.line(2, '----------');
      writeRule(sheet, rule, direction);
    }
  }
  sheet.line(1, `Policy Types: ${types.join(', ')}`);
}

function writeRule(sheet: DescribeWriter, rule: unknown, { peers: title, end }: (typeof DIRECTIONS)[number]): void {
  const ports = listAt<NetworkPolicyPort>(rule, 'ports');
  if (ports.length === 0) sheet.line(2, 'To Port: <any> (traffic allowed to all ports)');
  for (const { port = '<nil>', endPort, protocol } of ports)
    sheet.line(2, endPort ? `To Port Range: ${port}-${endPort}/${protocol}` : `To Port: ${port}/${protocol}`);
  const peers = listAt<NetworkPolicyPeer>(rule, title.toLowerCase());
  if (peers.length === 0) sheet.line(2, `${title}: <any> (traffic not restricted by ${end})`);
  for (const { namespaceSelector, podSelector, ipBlock } of peers) {
    sheet.line(2, `${title}:`);
    if (namespaceSelector) sheet.line(3, `NamespaceSelector: ${selectorLine(namespaceSelector)}`);
    if (podSelector) sheet.line(3, `PodSelector: ${selectorLine(podSelector)}`);
    if (!ipBlock) continue;
    sheet.line(3, 'IPBlock:');
    sheet.line(4, `CIDR: ${ipBlock.cidr}`);
    sheet.line(4, `Except: ${ipBlock.except?.join(', ') ?? ''}`);
  }
}
