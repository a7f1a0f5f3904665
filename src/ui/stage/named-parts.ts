import type { Pod } from '../../model/api/generated/types.ts';
import { isSystemService } from '../../model/pod-names.ts';
import { componentOf, hostOf } from '../session/keys.ts';
import type { Mirror } from '../session/mirror.ts';
import { AGENTS } from './layout/types.ts';

const machines = (mirror: Mirror, role: string): readonly string[] =>
  mirror.machineNames().filter((name) => mirror.machine(name)?.role === role);

const isAgent = (name: string): boolean => AGENTS.some((agent) => agent === name);

/** The parts of the diagram that a name of a `Direction` stands for. */
export function partsNamed(mirror: Mirror, name: string): readonly string[] {
  if (name === 'workers') return machines(mirror, 'worker').map((node) => `node/${node}`);
  if (name === 'control-planes') return machines(mirror, 'control-plane').map((node) => `node/${node}`);
  if (name === 'dns')
    return [
      'Service/kube-system/kube-dns',
      ...mirror.keysOfKind('Pod').filter((key) => key.startsWith('Pod/kube-system/coredns-')),
    ];
  if (name === 'services') return mirror.keysOfKind('Service').filter((key) => !isSystemService(key));
  if (isAgent(name)) return machines(mirror, 'worker').map((node) => `${name}@${node}`);
  return [name, ...mirror.addresses().filter((address) => componentOf(address) === name)];
}

/** The card of the node that an agent or a pod stands on. */
export function cardUnder(mirror: Mirror, part: string): string | undefined {
  if (isAgent(componentOf(part))) return `node/${hostOf(part)}`;
  const node = part.startsWith('Pod/') ? mirror.object<Pod>(part)?.spec?.nodeName : undefined;
  return node === undefined ? undefined : `node/${node}`;
}
