import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Container, Deployment } from '../../model/api/generated/types.ts';
import type { Act } from '../../model/protocol/act.ts';
import type { CompareWith } from '../../model/protocol/comparison.ts';

type Spec = NonNullable<Deployment['spec']>;
type Change = (spec: Spec, value: number) => object;

/** What makes no sense is left as it is, for the API server to refuse. */
const ofContainers =
  (change: (container: Container, value: number) => object): Change =>
  ({ template }, value) => {
    if (!Array.isArray(template?.spec?.containers)) return {};
    const containers = template.spec.containers.map((one) => one && { ...one, ...change(one, value) });
    return { template: { ...template, spec: { ...template.spec, containers } } };
  };

const CHANGES: Readonly<Partial<Record<CompareWith['with'], Change>>> = {
  // With no surge, one pod at a time may be missing.
  maxSurge: ({ strategy }, maxSurge) => ({
    strategy: {
      type: 'RollingUpdate',
      rollingUpdate: { ...strategy?.rollingUpdate, maxSurge, ...(maxSurge === 0 && { maxUnavailable: 1 }) },
    },
  }),
  replicas: (_, replicas) => ({ replicas }),
  readinessProbe: ofContainers(({ ports, readinessProbe }, periodSeconds) => {
    const port = ports?.[0]?.containerPort;
    const made = port === undefined ? undefined : { tcpSocket: { port }, periodSeconds };
    return { readinessProbe: periodSeconds === 0 ? undefined : (readinessProbe ?? made) };
  }),
  preStop: ofContainers(({ lifecycle }, seconds) => ({
    lifecycle: { ...lifecycle, preStop: seconds === 0 ? undefined : { sleep: { seconds } } },
  })),
};

/** An act as the other cluster of a comparison gets it: the Deployments of a manifest have the one difference. */
export function varied(cluster: SimulatedCluster, input: Act, what: CompareWith): Act {
  const change = CHANGES[what.with];
  if (input.act !== 'apply' || change === undefined || what.with === 'branch') return input;
  const read = cluster.parse(input.text);
  if ('error' in read) return input;
  const changed = read.objects.map((object) => {
    const { spec } = object as Deployment;
    return object.kind === 'Deployment' && spec
      ? { ...object, spec: { ...spec, ...change(spec, what.value) } }
      : object;
  });
  return { ...input, text: changed.map((object) => JSON.stringify(object)).join('\n---\n') };
}
