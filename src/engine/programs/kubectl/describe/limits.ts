import type { KubernetesObject } from '../../../../model/api/object.ts';
import type { Run } from '../../laptop/program.ts';
import type { Kubectl } from '../kubectl.ts';
import { labelText } from '../print/table.ts';
import { at, listAt, numberAt } from './at.ts';
import { selectorLine } from './pod-parts.ts';
import type { DescribeWriter, Texts } from './sheet.ts';

type List = { readonly items: readonly KubernetesObject[] };

export function* describeNamespace(sheet: DescribeWriter, object: KubernetesObject, kubectl: Kubectl): Run<void> {
  sheet.head(object);
  sheet.marks(object.metadata);
  sheet.field('Status', at(object, 'status.phase'));
  const path = `/api/v1/namespaces/${object.metadata.name}`;
  const quotas = (yield* kubectl.get<List>(`${path}/resourcequotas`)).items;
  const ranges = (yield* kubectl.get<List>(`${path}/limitranges`)).items;
  sheet.line(0, '');
  sheet.line(0, quotas.length === 0 ? 'No resource quota.' : 'Resource Quotas');
  for (const quota of quotas) {
    sheet.field('Name', quota.metadata.name, 1);
    amounts(sheet, quota, 1, '---');
  }
  sheet.line(0, '');
  if (ranges.length === 0) sheet.line(0, 'No LimitRange resource.');
  else {
    sheet.line(0, 'Resource Limits');
    limits(sheet, ranges, ' ');
  }
}

const SCOPES: Texts = {
  BestEffort: 'do not have resource requirements set. These pods have a best effort quality of service',
  NotBestEffort:
    'have at least one resource requirement set. These pods have a burstable or guaranteed quality of service',
  NotTerminating:
    'do not have an active deadline. These pods usually include long running pods whose container command is not expected to terminate',
  Terminating:
    'have an active deadline. These pods have a limited lifespan on a node before being actively terminated by the system',
};

function amounts(sheet: DescribeWriter, quota: KubernetesObject, level: number, rule: string): void {
  const scopes = listAt<string>(quota, 'spec.scopes').toSorted();
  if (scopes.length > 0) sheet.field('Scopes', scopes.join(', '), level);
  for (const scope of scopes)
    if (SCOPES[scope]) sheet.line(0, `${' '.repeat(level + 1)}* Matches all pods that ${SCOPES[scope]}.`);
  const hard = at<Texts>(quota, 'status.hard') ?? {};
  const used = at<Texts>(quota, 'status.used') ?? {};
  sheet.line(level, 'Resource\tUsed\tHard');
  sheet.line(level, `--------\t${rule}\t${rule}`);
  for (const name of Object.keys(hard).sort()) sheet.line(level, `${name}\t${used[name] ?? '0'}\t${hard[name]}`);
}

export function describeQuota(sheet: DescribeWriter, object: KubernetesObject): void {
  sheet.head(object);
  amounts(sheet, object, 0, '----');
}

const LIMITS = ['min', 'max', 'defaultRequest', 'default', 'maxLimitRequestRatio'];

function limits(sheet: DescribeWriter, ranges: readonly KubernetesObject[], margin: string): void {
  sheet.line(0, `${margin}Type\tResource\tMin\tMax\tDefault Request\tDefault Limit\tMax Limit/Request Ratio`);
  sheet.line(0, `${margin}----\t--------\t---\t---\t---------------\t-------------\t-----------------------`);
  for (const item of ranges.flatMap((range) => listAt<Record<string, Texts>>(range, 'spec.limits'))) {
    const names = new Set(LIMITS.flatMap((field) => Object.keys(item[field] ?? {})));
    for (const name of [...names].sort())
      sheet.line(0, `${margin}${item.type}\t${name}\t${LIMITS.map((field) => item[field]?.[name] ?? '-').join('\t')}`);
  }
}

export function describeLimitRange(sheet: DescribeWriter, object: KubernetesObject): void {
  sheet.head(object);
  limits(sheet, [object], '');
}

export function describeBudget(sheet: DescribeWriter, object: KubernetesObject): void {
  sheet.head(object);
  sheet.field('Min available', at(object, 'spec.minAvailable'));
  sheet.field('Max unavailable', at(object, 'spec.maxUnavailable'));
  sheet.field('Selector', selectorLine(at(object, 'spec.selector')));
  sheet.line(0, 'Status:');
  for (const [title, field] of [
    ['Allowed disruptions', 'disruptionsAllowed'],
    ['Current', 'currentHealthy'],
    ['Desired', 'desiredHealthy'],
    ['Total', 'expectedPods'],
  ] as const)
    sheet.field(title, numberAt(object, `status.${field}`), 2);
}

export function describePriorityClass(sheet: DescribeWriter, object: KubernetesObject): void {
  sheet.head(object);
  sheet.field('Value', at(object, 'value'));
  sheet.field('GlobalDefault', at(object, 'globalDefault') ?? false);
  sheet.field('PreemptionPolicy', at(object, 'preemptionPolicy'));
  sheet.field('Description', at(object, 'description') ?? '');
  sheet.field('Annotations', labelText(object.metadata.annotations));
}
