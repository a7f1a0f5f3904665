/** What a closed card adds where there is room: the nodes, the image, and what each pod requests. */
import type { Pod } from '../../../model/api/generated/types.ts';
import { isAssumed } from '../../../model/assumed.ts';
import { podTemplateOf } from '../../../model/references.ts';
import { requestsOf } from '../../../model/resource-requests.ts';
import type { App } from '../../kit/apps.ts';
import { cpuText, memoryText } from '../../kit/node-text.ts';
import { toldNodeOf } from './changes.ts';
import type { AppsContext } from './context.ts';
import { WORDS } from './text.ts';

/** A longer tag is most likely a hash. */
const LONG_TAG = /:.{15,}$/;

/** During a rollout, the versions matter more than the nodes. */
export function whereOf(context: AppsContext, { pods, revisions }: App): string | undefined {
  if (pods.length === 0) return WORDS.card.noPods;
  if (revisions.length > 1) return `${revisions.at(-1)?.tag} → ${revisions[0]?.tag}`;
  const nodes = [...new Set(pods.flatMap((pod) => toldNodeOf(context, pod) ?? []))];
  return nodes.length > 1 ? WORDS.card.onNodes(nodes.length) : nodes[0];
}

/** The first container's image, without its registry. */
export const imageOf = ({ object, sample }: App): string | undefined =>
  (sample[0] ?? podTemplateOf(object))?.spec?.containers[0]?.image?.replace(/^.*\/|@.*$/g, '').replace(LONG_TAG, '');

export function factsOf(app: App): string[] {
  const { object, sample } = app;
  // A pod also has the requests that follow from its limits or from a LimitRange.
  const pod = (sample[0] ?? podTemplateOf(object)) as Pod | undefined;
  const [image, others] = [imageOf(app), pod?.spec.containers.slice(1) ?? []];
  if (pod === undefined || image === undefined || isAssumed(object)) return [];
  const { cpuMillis, memoryBytes } = requestsOf(pod);
  const amounts = [cpuMillis > 0 && `${cpuText(cpuMillis)} CPU`, memoryBytes > 0 && memoryText(memoryBytes)].filter(
    Boolean,
  );
  return [
    others.length > 0 ? `${image} +${others.length}` : image,
    amounts.length > 0 ? WORDS.large.requests(amounts.join(', ')) : WORDS.large.noRequests,
  ];
}
