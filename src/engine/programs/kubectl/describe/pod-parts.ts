import type { PodSpec } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { containers } from './containers.ts';
import type { DescribeWriter, Texts } from './sheet.ts';
import { volumes } from './volumes.ts';

type Template = { readonly metadata?: KubernetesObject['metadata'] | object; readonly spec: PodSpec };

/** Source: staging/src/k8s.io/kubectl/pkg/describe/describe.go (DescribePodTemplate) */
export function podTemplate(sheet: DescribeWriter, template: Template): void {
  const { labels, annotations } = (template.metadata ?? {}) as { labels?: Texts; annotations?: Texts };
  const { spec } = template;
  sheet.line(0, 'Pod Template:');
  sheet.labels('Labels', labels, '  ');
  if (Object.keys(annotations ?? {}).length > 0) sheet.annotations('  Annotations', annotations);
  if (spec.serviceAccountName) sheet.field('Service Account', spec.serviceAccountName, 1);
  if (spec.initContainers?.length) containers(sheet, 'Init Containers', spec.initContainers, [], undefined, '  ');
  containers(sheet, 'Containers', spec.containers, [], undefined, '  ');
  volumes(sheet, spec.volumes, '  ');
  spread(sheet, spec, '  ');
  if (spec.priorityClassName) sheet.field('Priority Class Name', spec.priorityClassName, 1);
  sheet.labels('Node-Selectors', spec.nodeSelector, '  ');
  tolerations(sheet, spec, '  ');
}

export function tolerations(sheet: DescribeWriter, spec: PodSpec, indent = ''): void {
  const sorted = [...(spec.tolerations ?? [])].sort((a, b) => ((a.key ?? '') < (b.key ?? '') ? -1 : 1));
  const texts = sorted.map(({ key = '', value = '', effect = '', operator, tolerationSeconds }) => {
    const what = `${key}${value && `=${value}`}${effect && `:${effect}`}`;
    const exists = operator === 'Exists' && value === '' ? `${what && ' '}op=Exists` : '';
    return `${what}${exists}${tolerationSeconds === undefined ? '' : ` for ${tolerationSeconds}s`}`;
  });
  sheet.list(`${indent}Tolerations`, texts);
}

export function spread(sheet: DescribeWriter, { topologySpreadConstraints = [] }: PodSpec, indent = ''): void {
  if (topologySpreadConstraints.length === 0) return;
  const texts = topologySpreadConstraints.map(({ topologyKey, whenUnsatisfiable, maxSkew, labelSelector }) => {
    const selector = labelSelector === undefined ? '' : ` for selector ${selectorLine(labelSelector)}`;
    return `${topologyKey}:${whenUnsatisfiable} when max skew ${maxSkew} is exceeded${selector}`;
  });
  sheet.list(`${indent}Topology Spread Constraints`, texts);
}

interface LabelSelector {
  readonly matchLabels?: Texts;
  readonly matchExpressions?: readonly { key: string; operator: string; values?: readonly string[] }[];
}

/** `app=web,tier in (a,b)`. */
export function selectorLine(selector: LabelSelector | undefined): string {
  const operators: Texts = { In: 'in', NotIn: 'notin' };
  const pairs = Object.entries(selector?.matchLabels ?? {}).map(([key, value]) => [key, `${key}=${value}`] as const);
  const others = (selector?.matchExpressions ?? []).map(({ key, operator, values = [] }) => {
    const text = operators[operator]
      ? `${key} ${operators[operator]} (${[...values].sort().join(',')})`
      : operator === 'Exists'
        ? key
        : `!${key}`;
    return [key, text] as const;
  });
  const all = [...pairs, ...others].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, text]) => text);
  return all.length === 0 ? '<none>' : all.join(',');
}
