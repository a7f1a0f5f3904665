/** What a card says about a workload's image, requests, strategy and data. */

import type { Deployment, Pod } from '../../../model/api/generated/types.ts';
import { dataPlaceOf, isFragile } from '../../../model/apps/workload-data.ts';
import { isAssumed } from '../../../model/objects/assumed.ts';
import { podTemplateOf } from '../../../model/objects/references.ts';
import { requestsOf } from '../../../model/pods/resource-requests.ts';
import { listed } from '../../../words/lists.ts';
import type { App } from '../../kit/apps.ts';
import { INK, WARN } from '../../kit/colours.ts';
import { group, type Item } from '../../kit/drawing/row.ts';
import { cpuText, memoryText } from '../../kit/node-text.ts';
import { note } from '../drawing/blocks.ts';
import { signOf } from '../drawing/signs.ts';
import type { Row } from '../reading/parts.ts';
import { volumesOf } from '../reading/volumes.ts';
import type { AppsContext } from './context.ts';
import { WORDS } from './text.ts';

/** A longer tag is most likely a hash. */
const LONG_TAG = /:.{15,}$/;

/** The first container's image, without its registry. */
const imageOf = ({ object }: App): string | undefined =>
  podTemplateOf(object)
    ?.spec?.containers[0]?.image?.replace(/^.*\/|@.*$/g, '')
    .replace(LONG_TAG, '');

export function factsOf(app: App): string[] {
  const { object, sample } = app;
  // A pod also has the requests that follow from its limits or from a LimitRange.
  const pod = (sample[0] ?? podTemplateOf(object)) as Pod | undefined;
  const image = imageOf(app);
  const others = pod?.spec.containers.slice(1) ?? [];
  if (pod === undefined || image === undefined || isAssumed(object)) return [];
  const { cpuMillis, memoryBytes } = requestsOf(pod);
  const amounts = [cpuMillis > 0 && `${cpuText(cpuMillis)} CPU`, memoryBytes > 0 && memoryText(memoryBytes)].filter(
    Boolean,
  );
  return [
    others.length > 0 ? `${image} +${others.length}` : image,
    amounts.length > 0 ? WORDS.large.requests(listed(amounts)) : WORDS.large.noRequests,
  ];
}

/** An import also assumes add-ons, which are the real ones. */
export const standsForChart = ({ object }: App): boolean => object.kind === 'StatefulSet' && isAssumed(object);

/** The names of the other workloads that mount the same claim. */
function sharersOf({ apps }: AppsContext, app: App, { name, isObject }: Row): string {
  const mounts = ({ object }: App): boolean =>
    object.metadata.namespace === app.object.metadata.namespace &&
    (podTemplateOf(object)?.spec?.volumes ?? []).some((one) => one.persistentVolumeClaim?.claimName === name);
  const others = isObject ? apps.all.filter((one) => one.key !== app.key && mounts(one)) : [];
  return listed(others.map(({ object }) => object.metadata.name));
}

/** The size or the type of the largest volume. Data that stays on a node or goes with its pod stands out. */
export function storageOf(context: AppsContext, app: App): Item | undefined {
  const { store } = context;
  if (standsForChart(app)) return undefined;
  const { object } = app;
  const [first, ...others] = volumesOf(store, object);
  const isAtRisk = isFragile(dataPlaceOf(store, object));
  if (first === undefined) return isAtRisk ? note(WORDS.card.noVolume, WARN) : undefined;
  const size = first.note ?? 'PVC';
  const says = `${sharersOf(context, app, first) ? WORDS.card.shared(size) : size}${others.length > 0 ? ` +${others.length}` : ''}`;
  return group([signOf('volume'), note(says, isAtRisk ? WARN : INK)], 3);
}

export function strategyOf({ spec }: Deployment): string {
  const { maxSurge, maxUnavailable } = spec?.strategy?.rollingUpdate ?? {};
  return maxSurge === undefined ? WORDS.card.recreates : WORDS.card.rolling(`${maxSurge}`, `${maxUnavailable}`);
}
