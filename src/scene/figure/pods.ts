/** Cards that hold pods: one for each revision of each app, or for each zone. */
import type { Pod } from '../../model/api/generated/types.ts';
import { objectsOf } from '../../model/protocol/cluster-state.ts';
import { type App, byAge } from '../kit/apps.ts';
import { workersOf, zoneOf } from '../kit/sheet/nodes.ts';
import { isKeptWaiting, isPreempted } from '../kit/sheet/scheduling.ts';
import type { Card, FigureContext } from './context.ts';
import { groupCard } from './pod-group.ts';
import { refusalOf } from './refusals.ts';
import { WORDS } from './text.ts';
import { weightNote } from './weights.ts';

/** The id of the card with the pods that have no node yet. */
export const UNPLACED = 'unplaced';
const MOST_DETAILS = 6;

/** The apps that the author made, which a Gateway's proxy is not. With a name, only that one. */
const appsNamed = ({ sheet, namespace }: FigureContext, wanted?: string): App[] =>
  sheet.apps.all.filter(({ object: { metadata } }) =>
    wanted === undefined
      ? metadata.namespace === namespace && metadata.ownerReferences?.[0]?.kind !== 'Gateway'
      : metadata.name === wanted,
  );

export function podCards(context: FigureContext, wanted?: string): Card[] {
  const all = appsNamed(context, wanted);
  const bare = all.filter(({ object }) => object.kind === 'Pod');
  const apps = all.filter((app) => !bare.includes(app));
  const isOnly =
    !(wanted && context.parts.includes('pods')) &&
    apps.length + Math.sign(bare.length) <= 1 &&
    context.parts.filter((part) => /^pods\b/.test(part)).length === 1;
  const cards = apps.flatMap((app) => {
    const { key, object, pods, revisions } = app;
    const own = object.metadata.name;
    const groups = revisions.length > 0 ? revisions.toReversed() : [{ tag: '', isOld: false, pods }];
    const hasOwnCard = groups.length === 1 && !context.parts.some((part) => /^(service|svc)/.test(part));
    const weight = hasOwnCard
      ? weightNote(context, (service) => context.sheet.apps.of(service)?.key === key)
      : undefined;
    const refusal = refusalOf(app);
    const admitted = groups
      .filter((group) => refusal === undefined || group.pods.length > 0)
      .map(({ tag, isOld, pods: members }) => {
        const title = !isOnly ? own : revisions.length === 0 ? WORDS.pods : isOld ? WORDS.oldPods : WORDS.newPods;
        // A revision keeps its card when a rollout begins or ends.
        const hash = members[0]?.metadata.labels?.['pod-template-hash'] ?? (isOld ? tag : 'new');
        const image = imageOf(members);
        const rivals = appsNamed(context).map((other) => imageOf(other.pods));
        const differs = rivals.some(
          ([other]) => other !== image[0] && other?.split(':')[0] === image[0]?.split(':')[0],
        );
        // A bare version is only understood beside another one.
        const version = tag ? (tag === image[1] ? image : [tag]) : differs ? image : image.slice(0, isOnly ? 1 : 0);
        const options = {
          tag: weight ? [weight] : version,
          colour: app.colour,
          details: detailsOf(context, members),
        };
        return { ...groupCard(context, `pods/${key}/${hash}`, members, title, options), app };
      });
    if (refusal === undefined) return admitted;
    return [
      ...admitted,
      { ...groupCard(context, `pods/${key}/refused`, [], isOnly ? WORDS.newPods : own, { refusal }), app },
    ];
  });
  if (bare.length === 0 && cards.length > 0) return cards;
  const pods = bare.flatMap((app) => app.pods);
  const title = wanted ?? (pods.length === 1 && !isOnly ? pods[0]?.metadata.name : undefined) ?? WORDS.pods;
  return [
    ...cards,
    {
      ...groupCard(context, `pods/${wanted ?? ''}`, pods, title, { details: detailsOf(context, pods) }),
      app: bare.length === 1 ? bare[0] : undefined,
    },
  ];
}

/** The chosen fields, once for each value that these pods have. */
const detailsOf = ({ fieldsOf }: FigureContext, pods: readonly Pod[]): string[][] =>
  [...new Map(pods.flatMap(fieldsOf).map((texts) => [texts[0], texts])).values()].slice(0, MOST_DETAILS);

/** Such as `nginx:1.27` and `1.27`, if all the pods have one container with the same image. */
function imageOf(pods: readonly Pod[]): string[] {
  const [image = '', other] = new Set(pods.flatMap(({ spec }) => spec.containers.map((container) => container.image)));
  return other === undefined ? [...(/[^/]+:([\w.-]{1,12})$/.exec(image) ?? [])] : [];
}

/** A victim whose containers have exited holds no room any more, and another pod may already have it. */
const ownPods = (context: FigureContext): Pod[] =>
  appsNamed(context)
    .flatMap(({ pods }) => pods)
    .filter((pod) => !(isPreempted(pod) && /^(Succeeded|Failed)$/.test(pod.status?.phase ?? '')))
    .sort(byAge);

/** There are none in a cluster without zones. */
export function zoneCards(context: FigureContext): Card[] {
  const { sheet } = context;
  const own = ownPods(context);
  const workers = workersOf(sheet);
  const zones = [...new Set(workers.flatMap((node) => zoneOf(sheet, node) ?? []))].sort();
  const cards = zones.map((zone) => {
    const nodes = workers.filter((node) => zoneOf(sheet, node) === zone);
    const pods = own.filter(({ spec }) => nodes.includes(spec.nodeName ?? ''));
    const isDark = nodes.every((node) => sheet.state.machine(node)?.powered === false);
    const card = groupCard(context, `zone/${zone}`, pods, zone, {
      tag: [isDark ? WORDS.noPower : WORDS.nodes(nodes.length)],
      isDown: isDark,
    });
    return {
      ...card,
      objects: [
        ...pods,
        ...objectsOf(
          sheet.state,
          nodes.map((node) => `Node//${node}`),
        ),
      ],
    };
  });
  const waiting = own.filter((pod) => isKeptWaiting(pod, sheet.state.now));
  if ((waiting.length === 0 && !context.hasWaiting) || cards.length === 0) return cards;
  const queue = groupCard(context, UNPLACED, waiting, WORDS.noNode, { isQueue: true });
  // While it is empty it only keeps its place, as it would look like one more zone.
  return [...cards, waiting.length > 0 ? queue : { ...queue, draw: () => {} }];
}
