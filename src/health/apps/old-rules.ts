import type { Mirror } from '../../mirror/mirror.ts';
import { componentOf, hostOf } from '../../model/machines/address.ts';
import { viewOf } from '../../model/views/components.ts';
import type { AppLine } from './line.ts';

/** Nodes whose kube-proxy runs on without news: whoever asks there is sent where the pods once were. */
export function oldRules(mirror: Mirror): readonly AppLine[] {
  const nodes = mirror.addresses().flatMap((address) => {
    if (componentOf(address) !== 'kube-proxy') return [];
    return viewOf(mirror.component(address), 'kube-proxy')?.hears === false ? [hostOf(address)] : [];
  });
  const [first] = nodes;
  if (first === undefined) return [];
  return [
    {
      of: 'rules',
      to: `Node//${first}`,
      state: 'waits',
      brief: { say: 'rules-old', nodes },
      why: { say: 'rules-unheard', nodes },
    },
  ];
}
