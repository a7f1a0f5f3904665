/** Which workloads a Service is drawn on, also where its selector misses them. */
import type { Service } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Labels } from '../../../model/api/selectors.ts';
import { labelsLeftToApp, workloadsMeantBy } from '../../../model/network/selected-workloads.ts';
import { podTemplateOf } from '../../../model/objects/references.ts';
import { selectsLabels } from '../../../model/objects/relations.ts';
import type { App } from '../../kit/apps.ts';

/** The labels that an app's pods have or will have. */
export const labelsOf = ({ object }: App): Labels => podTemplateOf(object)?.metadata?.labels ?? {};

/** A selector may name a label that only the controller adds, such as a StatefulSet's pod name. */
export const selectsApp = (selector: KubernetesObject, app: App): boolean =>
  selectsLabels(selector, labelsOf(app)) || app.sample.some(({ metadata }) => selectsLabels(selector, metadata.labels));

/** For a Service that matches no pod template: the apps whose running pods it selects, or the one that it narrowly misses. */
export function appsMeantBy(service: Service, apps: readonly App[]): App[] {
  const selected = apps.filter((app) => selectsApp(service, app));
  if (selected.length > 0) return selected;
  const misses = apps.filter((app) => nearMiss(service, app) !== undefined);
  const namesakes = misses.filter(({ object }) => object.metadata.name === service.metadata.name);
  return [...namesakes, ...misses].slice(0, 1);
}

/** A label of the selector that only the running app would set, and that no pod has. */
export const awaitedLabel = (service: Service, app: App): string | undefined =>
  selectsApp(service, app) ? undefined : labelsLeftToApp(service, app.object)?.[0];

/** The label of the selector that is all that keeps the Service from the app. */
export const missedLabel = (service: Service, app: App): string | undefined =>
  selectsApp(service, app) || workloadsMeantBy(service, [app.object]).length > 0 ? undefined : nearMiss(service, app);

/** The label of a selector that an app fails, if the Service is likely to be meant for that app. */
function nearMiss({ metadata, spec }: Service, app: App): string | undefined {
  if (spec.type === 'ExternalName' || app.object.kind.endsWith('Job')) return undefined;
  const labels = labelsOf(app);
  const wanted = Object.entries(spec.selector ?? {});
  const [failed, ...more] = wanted.filter(([name, value]) => labels[name] !== value);
  if (failed === undefined || more.length > 0) return undefined;
  const [name, value] = failed;
  const isMeant =
    metadata.name === app.object.metadata.name ||
    isMistyped(value, labels[name] ?? '') ||
    Object.values(labels).includes(value) ||
    (wanted.length > 1 && labels[name] === undefined);
  return isMeant ? name : undefined;
}

/** One begins with the other, or they differ only in two neighbouring letters. */
function isMistyped(one: string, other: string): boolean {
  const shorter = Math.min(one.length, other.length);
  let start = 0;
  let end = 0;
  while (start < shorter && one[start] === other[start]) start++;
  while (start + end < shorter && one.at(-1 - end) === other.at(-1 - end)) end++;
  return start + end > 0 && (start === shorter || Math.max(one.length, other.length) - start - end <= 2);
}
