/** Cards that hold pods: one for each revision of each app, for each node, or for each zone. */
import type { Pod } from '../../model/api/generated/types.ts';
import { requestedOn, requestsOf } from '../../model/pods/resource-requests.ts';
import { objectsOf } from '../../model/protocol/cluster-state.ts';
import { virtualTime } from '../kit/api-time.ts';
import { type App, byAge } from '../kit/apps.ts';
import { BAD, FAINT, mix, SOFT } from '../kit/colours.ts';
import { bottom, centre, inset, point, type Rect, rect, right } from '../kit/geometry.ts';
import { TRAY } from '../kit/sheet/colours.ts';
import { box } from '../kit/sheet/marks.ts';
import { nodeBar, workersOf, zoneOf } from '../kit/sheet/nodes.ts';
import { isPreempted } from '../kit/sheet/scheduling.ts';
import { nodeStatus } from '../kit/status.ts';
import { LINE, listed, roomFor, words } from './card.ts';
import type { Card, FigureContext, Gauge } from './context.ts';
import { cpuBar } from './gauges.ts';
import { addPods, groupCard, verdictOf } from './pod-group.ts';
import { refusalOf } from './refusals.ts';
import { WORDS } from './text.ts';
import { weightNote } from './weights.ts';

/** The id of the card with the pods that have no node yet. */
export const UNPLACED = 'unplaced';
/** Its height among nodes. */
export const WAITING = 54;
const GAUGE_HEIGHT = 18;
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

/** A pod that is placed at once needs no card, which would push the others and their pipes aside for a moment. */
const isKeptWaiting = ({ sheet }: FigureContext, { spec, status, metadata }: Pod): boolean =>
  spec.nodeName === undefined &&
  (Boolean(status?.conditions?.length) || sheet.state.now - (virtualTime(metadata.creationTimestamp) ?? 0) > 2_000);

/** There are none in a cluster without zones. */
export function zoneCards(context: FigureContext): Card[] {
  const { sheet } = context;
  const [own, workers] = [ownPods(context), workersOf(sheet)];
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
  const waiting = own.filter((pod) => isKeptWaiting(context, pod));
  if ((waiting.length === 0 && !context.hasWaiting) || cards.length === 0) return cards;
  const queue = groupCard(context, UNPLACED, waiting, WORDS.noNode, { isQueue: true });
  // While it is empty it only keeps its place, as it would look like one more zone.
  return [...cards, waiting.length > 0 ? queue : { ...queue, draw: () => {} }];
}

export function nodeCards(context: FigureContext, wanted?: string): Card[] {
  const { state } = context.sheet;
  const own = ownPods(context);
  const nodes = state.machineNames().filter((one) => {
    const role = state.machine(one)?.role;
    if (wanted !== undefined) return one === wanted;
    return role === 'worker' || own.some(({ spec }) => spec.nodeName === one);
  });
  // Where the users' requests or a budget are the subject, CPU is not.
  const hasRequests =
    !context.parts.some((part) => /^(users|pdb|poddisruption)/.test(part)) &&
    own.some((pod) => requestsOf(pod).cpuMillis > 0);
  const on = (node?: string): Pod[] => own.filter(({ spec }) => spec.nodeName === node);
  const cards = nodes.map((node) => nodeCard(context, node, on(node), hasRequests));
  const waiting = on().filter((pod) => !context.parts.includes('users') || isKeptWaiting(context, pod));
  if ((waiting.length === 0 && !context.hasWaiting) || wanted !== undefined) return cards;
  return [
    {
      ...groupCard(context, UNPLACED, waiting, WORDS.noNode, { isQueue: true }),
      width: undefined,
      height: WAITING,
      heightAt: undefined,
    },
    ...cards,
  ];
}

/** A tray on its bar, or beside it where the card is low. It says what is wrong, or else how much CPU is requested. */
function nodeCard(context: FigureContext, node: string, pods: readonly Pod[], hasRequests: boolean): Card {
  const { sheet } = context;
  const { state } = sheet;
  const id = `node/${node}`;
  const { word, colour, isReady } = nodeStatus(state, node);
  const { powered, cpuMillis = 0 } = state.machine(node) ?? {};
  const { says, isBad } = verdictOf(context, pods);
  const cores = (millis: number): number => Math.round(millis / 100) / 10;
  const cpu = [cores(requestedOn(node, state).cpuMillis), cores(cpuMillis)] as const;
  const victims = pods.filter(isPreempted).length;
  const [notes, ink] =
    colour !== FAINT
      ? [powered || isReady ? [word] : [`${word}, NotReady`, word], colour]
      : isBad
        ? [says, BAD]
        : victims > 0
          ? [[WORDS.evicted(victims)], BAD]
          : [hasRequests ? [WORDS.cpu(...cpu), WORDS.cpuShort(...cpu)] : [], SOFT];
  const draw = (area: Rect, given?: Gauge): void => {
    const { x, y, width, height } = area;
    const isLow = height < 66;
    const thickness = height < 72 ? 28 : height < 110 ? 32 : 42;
    const bar = isLow
      ? rect(x, y, Math.min(width / 2, 128), height)
      : rect(x, bottom(area) - thickness, width, thickness);
    const tray = isLow
      ? rect(right(bar) + 6, y + 4, width - bar.width - 14, height - 8)
      : inset(rect(x, y, width, height - thickness), 6, height < 110 ? 4 : 9);
    const style = { colour: ink, isBold: colour !== FAINT || victims > 0 };
    const isAbove = tray.height >= (hasRequests ? 84 : 66);
    const gauge = hasRequests && tray.height >= 44 ? (isAbove ? GAUGE_HEIGHT : 12) : 0;
    const most = tray.height - gauge >= 90 || pods.length === 0 ? 2 : 1;
    const side = Math.min(tray.height - gauge, isAbove ? 56 : 40);
    // Beside the pods, a note has only the room that they leave, and is said whole or not at all.
    const beside = Math.max(1, tray.width - 10 - Math.min(pods.length * (side + 10), 160));
    const share = notes.length === 0 ? given?.notes : undefined;
    const note = isAbove
      ? listed(point(centre(tray).x, tray.y + 11), share ?? notes, {
          ...style,
          width: tray.width,
          lines: most,
          grows: 'down',
        })
      : words(point(right(tray) - 5, centre(tray).y - gauge / 2), share ?? notes, {
          ...style,
          width: beside,
          align: 'end',
        }).filter(({ whole }) => whole === undefined);
    const ground = box(area, { radius: 18, fill: powered ? TRAY : mix(SOFT, 16, TRAY) });
    // A share changes all the time, and the pods stay where they are.
    const above = (given || isBad ? most : note.length) * LINE + 4;
    const level = isAbove ? tray.y + above - 2 : bottom(tray) - gauge + 5;
    const load = gauge > 0 && cpuBar(context, rect(tray.x + 6, level, tray.width - 12, gauge - 5), node, pods);
    sheet.add(id, [ground, nodeBar(sheet, node, bar), load, !share && note], {
      area,
      label: `${node}, ${word}: ${says[0]}`,
    });
    if (share && note.length > 0) sheet.add(`share/${id}`, note, { area: roomFor(note), label: share[0] });
    const free = isAbove
      ? rect(tray.x, tray.y + above + gauge, tray.width, tray.height - above - gauge)
      : {
          ...tray,
          x: tray.x + 4,
          height: tray.height - gauge,
          width: Math.min(
            pods.length * (side + 10) - 10,
            (share ? right(tray) - beside : (note[0]?.x ?? right(tray))) - tray.x - 10,
          ),
        };
    addPods(context, id, pods, free, false, side);
  };
  return { id, objects: [...pods, ...objectsOf(state, [`Node//${node}`])], height: Number.POSITIVE_INFINITY, draw };
}
