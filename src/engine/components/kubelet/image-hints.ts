import type { Container, ContainerPort, Pod } from '../../../model/api/generated/types.ts';
import { lastResultOf } from '../../api/share.ts';
import { descriptionKey } from '../../os/cri/image-description.ts';

// No code of an image runs, so the runtime is told what the pod says of it.

export function descriptionOf({ metadata }: Pod, container: string): { description?: string } {
  const description = metadata.annotations?.[descriptionKey(container)];
  return description === undefined ? {} : { description };
}

const NO_PORTS: readonly number[] = [];

/** A container that declares ports often leaves out those that only its probes or its arguments name. */
export function portsOf(container: Container): readonly number[] {
  const { ports, command, args, livenessProbe, readinessProbe, startupProbe, lifecycle } = container;
  if (!ports?.length) return NO_PORTS;
  const others = [command, args, livenessProbe, readinessProbe, startupProbe, lifecycle];
  return portsIn(ports, others.some(Boolean) ? JSON.stringify(others) : '');
}

const portsIn = lastResultOf((ports: readonly ContainerPort[], others: string): readonly number[] => {
  const named = [...others.matchAll(/(?:port(?:":|=|",")|[^"]:)(\d{2,5})\b/gi)].map(([, port]) => Number(port));
  return [...new Set([...ports.map(({ containerPort }) => containerPort), ...named])];
});
