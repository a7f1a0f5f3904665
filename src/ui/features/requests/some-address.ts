import type { Ingress, Pod } from '../../../model/api/generated/types.ts';
import type { Mirror } from '../../session/mirror.ts';

const takesWebPort = (pod: Pod | undefined): boolean =>
  pod?.spec?.containers.some(({ ports }) => ports?.some(({ hostPort }) => hostPort === 80)) ?? false;

/** An address to begin with: the first host and path of an Ingress, on a node where a pod takes port 80. */
export function someAddress(
  mirror: Mirror,
  ingress = mirror.keysOfKind('Ingress')[0],
): { readonly to: string; readonly host: string } {
  const [rule] = mirror.object<Ingress>(ingress ?? '')?.spec?.rules ?? [];
  const controller =
    rule &&
    mirror
      .keysOfKind('Pod')
      .map((key) => mirror.object<Pod>(key))
      .find(takesWebPort);
  const node = controller?.spec?.nodeName ?? mirror.object(mirror.keysOfKind('Node')[0] ?? '')?.metadata.name;
  return { to: `http://${node}${rule?.http?.paths[0]?.path ?? '/'}`, host: rule?.host ?? '' };
}
