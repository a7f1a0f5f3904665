import type { Container, ServiceSpec } from '../api/generated/types.ts';

/** The container that declares a Service's target port, or else one with a preStop hook or a readiness probe, or else the first. */
export function servingContainer(containers: readonly Container[], service?: ServiceSpec): Container | undefined {
  const targets = (service?.ports ?? []).map(({ port, targetPort }) => targetPort ?? port);
  return (
    containers.find(({ ports }) =>
      ports?.some(({ name = '', containerPort }) => targets.includes(containerPort) || targets.includes(name)),
    ) ??
    containers.find(({ lifecycle }) => lifecycle?.preStop) ??
    containers.find(({ readinessProbe }) => readinessProbe) ??
    containers[0]
  );
}
