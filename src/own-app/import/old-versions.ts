/** Kubernetes has removed the API versions in which many published apps are written. They are converted as `kubectl convert` does. */
import type { KubernetesObject } from '../../model/api/object.ts';
import { type Fields, fieldsAt, listAt } from '../../model/api/unvalidated.ts';
import { type Build, type Entry, isDeclined } from './build.ts';

/** By kind, the removed versions and today's. */
const VERSIONS: readonly (readonly [kinds: RegExp, removed: RegExp, current: string])[] = [
  [/^(Deployment|(Daemon|Stateful|Replica)Set)$/, /^(extensions|apps)\/v1beta/, 'apps/v1'],
  [/^(Ingress|NetworkPolicy)$/, /^(extensions|networking\.k8s\.io)\/v1beta1/, 'networking.k8s.io/v1'],
  [/^CronJob$/, /^batch\/v1beta1/, 'batch/v1'],
  [/^PodDisruptionBudget$/, /^policy\/v1beta1/, 'policy/v1'],
  [/^HorizontalPodAutoscaler$/, /^autoscaling\/v2beta/, 'autoscaling/v2'],
  [/Role/, /^rbac\.authorization\.k8s\.io\/v1beta1/, 'rbac.authorization.k8s.io/v1'],
  [/^StorageClass$/, /^storage\.k8s\.io\/v1beta1/, 'storage.k8s.io/v1'],
];

export const inCurrentVersions = ({ choice, lacking }: Build, entries: readonly Entry[]): Entry[] =>
  entries.map((entry) => {
    const object = inCurrentVersion(entry.object);
    if (object === entry.object) return entry;
    lacking.versions.push(`${object.kind} ${entry.object.apiVersion}`);
    return isDeclined(choice, 'versions') ? entry : { path: entry.path, line: entry.line, object };
  });

export function inCurrentVersion(object: KubernetesObject): KubernetesObject {
  const { kind, apiVersion: old } = object;
  const [, , apiVersion] = VERSIONS.find(([kinds, removed]) => kinds.test(kind) && removed.test(old)) ?? [];
  if (apiVersion === undefined) return object;
  const convert = converterOf(kind, old, apiVersion);
  return { ...object, apiVersion, ...(convert && { spec: convert(fieldsAt(object, 'spec')) }) };
}

function converterOf(kind: string, old: string, current: string): ((spec: Fields) => Fields) | undefined {
  if (kind === 'Ingress') return ingressSpec;
  if (old === 'autoscaling/v2beta1') return (spec) => ({ ...spec, metrics: listAt(spec, 'metrics').map(metricSpec) });
  return current === 'apps/v1' ? workloadSpec : undefined;
}

/** The name and the target of a metric have become objects. */
function metricSpec({ type, ...sources }: Fields): Fields {
  const converted = Object.keys(sources).map((field) => {
    const { name, container, metricName, metricSelector, selector = metricSelector, ...old } = fieldsAt(sources, field);
    const averageValue = old.targetAverageValue ?? old.averageValue;
    const amount = averageValue ? { type: 'AverageValue', averageValue } : { type: 'Value', value: old.targetValue };
    const averageUtilization = old.targetAverageUtilization;
    const target = averageUtilization ? { type: 'Utilization', averageUtilization } : amount;
    const metric = metricName && { name: metricName, ...(selector ? { selector } : {}) };
    const fields = Object.entries({ name, container, metric, describedObject: old.target, target });
    return [field, Object.fromEntries(fields.filter(([, value]) => value !== undefined))];
  });
  return { type, ...Object.fromEntries(converted) };
}

/** The selector used to follow from the template. */
const workloadSpec = ({ rollbackTo: _to, templateGeneration: _generation, ...spec }: Fields): Fields => ({
  ...spec,
  selector: spec.selector ?? { matchLabels: fieldsAt(spec, 'template', 'metadata', 'labels') },
});

function ingressSpec({ backend, ...spec }: Fields): Fields {
  const converted = (given: unknown): Fields => {
    const { serviceName: name, servicePort: port, ...rest } = fieldsAt(given);
    return name ? { service: { name, port: typeof port === 'string' ? { name: port } : { number: port } } } : rest;
  };
  const rules = listAt(spec, 'rules').map((rule) => {
    const paths = listAt(fieldsAt(rule, 'http'), 'paths').map((path) => {
      return { pathType: 'ImplementationSpecific', ...path, backend: converted(path.backend) };
    });
    return paths.length > 0 ? { ...rule, http: { paths } } : rule;
  });
  return { ...spec, ...(rules.length > 0 && { rules }), ...(backend ? { defaultBackend: converted(backend) } : {}) };
}
