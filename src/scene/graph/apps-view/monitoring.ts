/** Monitors, alerting rules and dashboards get no cards. One line counts them, and they are listed among a namespace's other objects. */
import type { KubernetesObject } from '../../../model/api/object.ts';
import { customResourcesIn, isMonitoring, isUnattended } from '../../kit/custom-resources.ts';
import { either, type Item } from '../../kit/drawing/row.ts';
import type { AppsContext } from './context.ts';
import { note } from './figure.ts';
import { WORDS } from './text.ts';

export function monitoringNote({ state, store }: AppsContext): Item | undefined {
  const customs = customResourcesIn(state).filter((one) => isMonitoring(one) && isUnattended(state, one));
  const all: KubernetesObject[] = [...customs, ...store.list('ConfigMap').filter(isMonitoring)];
  if (all.length === 0) return undefined;
  const kinds = [...new Set(all.map(({ kind }) => kind))].join(', ');
  return either(4, note(WORDS.monitoring(all.length, kinds)), note(WORDS.monitoring(all.length, undefined)));
}
