import type { Container, Pod } from '../../../model/api/generated/types.ts';
import { descriptionKey } from '../cri/image-description.ts';

// No code of an image runs, so the runtime is told what the pod says of it.

export function descriptionOf({ metadata }: Pod, container: string): { description?: string } {
  const description = metadata.annotations?.[descriptionKey(container)];
  return description === undefined ? {} : { description };
}

const NO_PORTS: readonly number[] = [];

/** A container that declares ports often leaves out those that only its probes or its arguments name. */
export function portsOf({
  ports,
  command,
  args,
  livenessProbe,
  readinessProbe,
  startupProbe,
  lifecycle,
}: Container): readonly number[] {
  if (!ports?.length) return NO_PORTS;
  const others = JSON.stringify([command, args, livenessProbe, readinessProbe, startupProbe, lifecycle]);
  const named = [...others.matchAll(/(?:port(?:":|=|",")|[^"]:)(\d{2,5})\b/gi)].map(([, port]) => Number(port));
  return [...new Set([...ports.map(({ containerPort }) => containerPort), ...named])];
}
