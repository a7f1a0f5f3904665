import type { RuleFact } from '../../words/facts.ts';
import type { Rule } from '../components/kube-proxy/rules.ts';

/** What a rule means for the packet that it matches. */
export function meaningOf(chain: string, rule: Rule): RuleFact {
  const { jump = '', destination = '', to = '' } = rule;
  const comment = commentOf(rule);
  const service = comment.split(' ')[0] ?? '';
  switch (jump) {
    case 'DNAT':
      return { say: 'rule-sends', endpoint: to };
    case 'MARK':
      return { say: 'rule-mark', isSet: rule.mark === 'set' };
    case 'MASQUERADE':
      return { say: 'rule-masquerades' };
    case 'REJECT':
      return { say: 'rule-refuses', service };
    case 'DROP':
      return { say: 'rule-drops', ...(service.includes('/') && { service }), because: whyDropped(comment) };
    case 'ACCEPT':
      return { say: 'rule-accepts' };
    case 'CNI-HOSTPORT-SETMARK':
      return { say: 'rule-marks', because: 'itself' };
    case 'KUBE-MARK-MASQ':
      return { say: 'rule-marks', because: chain.startsWith('KUBE-SEP-') ? 'itself' : 'stranger' };
    case 'KUBE-NODEPORTS':
      return { say: 'rule-own-address' };
  }
  const port = portOf(rule);
  if (chain === 'KUBE-NODEPORTS') return { say: 'rule-node-port', service, port };
  if (chain === 'KUBE-SERVICES' && destination !== '')
    return { say: 'rule-address', service, address: destination, port };
  if (jump.startsWith('KUBE-SEP-')) return pickOf(rule, comment);
  if (jump.startsWith('CNI-DN-')) return { say: 'rule-host-port', port };
  return { say: 'rule-leads', chain: jump };
}

function pickOf({ matches = [] }: Rule, comment: string): RuleFact {
  const endpoint = / -> (\S+)$/.exec(comment)?.[1] ?? '';
  for (const match of matches) {
    if (match.match === 'recent') return { say: 'rule-keeps', endpoint, seconds: match.seconds ?? 0 };
    if (match.match === 'statistic') return { say: 'rule-picks', endpoint, oneIn: match.oneIn };
  }
  return { say: 'rule-picks', endpoint, oneIn: 1 };
}

const whyDropped = (comment: string): 'far' | 'source' | 'other' => {
  if (comment.endsWith('has no local endpoints')) return 'far';
  return comment.includes('traffic not accepted by') ? 'source' : 'other';
};

const commentOf = ({ matches }: Rule): string => {
  for (const match of matches ?? []) if (match.match === 'comment') return match.text;
  return '';
};

const portOf = ({ matches }: Rule): number => {
  for (const match of matches ?? []) if (match.match === 'port' || match.match === 'multiport') return match.dport ?? 0;
  return 0;
};
