/** The controller managers show the controller that acts, with the desired and the actual state of its object. */

import type { Node, Pod } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { componentOf } from '../../../../model/machines/address.ts';
import { keyIn, keyOf, splitKey } from '../../../../model/objects/keys.ts';
import { podsOwnedBy } from '../../../../model/pods/pod-groups.ts';
import { objectsOf } from '../../../../model/protocol/cluster-state.ts';
import { endpointsOf } from '../../../../model/traffic/requests.ts';
import { oldestFirst, readyOf } from '../../../kit/apps.ts';
import { addressOf, type Context } from '../../../kit/cards/context.ts';
import { paragraph, partBoxes } from '../../../kit/cards/part.ts';
import { FAINT, hueOf, INK, SOFT } from '../../../kit/colours.ts';
import { controllerOfKind, controllerTitle, kindOfController } from '../../../kit/controllers.ts';
import { ABSENT, ground } from '../../../kit/drawing/boxes.ts';
import {
  code,
  either,
  group,
  type Item,
  icon,
  optional,
  pod,
  row,
  SMALL,
  text,
  title,
  versionTag,
} from '../../../kit/drawing/row.ts';
import { type Rect, right } from '../../../kit/geometry.ts';
import type { Box, Mark } from '../../../kit/scene.ts';
import { summaryOf } from '../../../kit/summaries.ts';
import { TEXT } from '../../../kit/text.ts';

/** More pods than this are not drawn on the card. */
const MOST_GLYPHS = 12;

/** What a controller is working on. */
interface Work {
  readonly controller: string;
  /** It acts in the current step. */
  readonly acts: boolean;
  readonly object?: KubernetesObject;
  readonly name?: string;
  readonly figures: readonly (readonly [count: number, word: string])[];
  readonly pods: readonly Pod[];
}

export function controllerManagerBoxes(context: Context, area: Rect): Box[] {
  const work = workOf(context, 'controller-manager') ?? restingWork(context);
  const figures = work?.figures.map((figure) => figure.join(' ')) ?? [];
  return partBoxes(context, area, {
    component: 'controller-manager',
    name: TEXT.controllers.title,
    icon: 'controller-manager',
    term: 'controller manager',
    says: [TEXT.running, work && controllerTitle(work.controller), work?.name, ...figures].filter(Boolean).join(', '),
    content: (room) => (work === undefined ? paragraph(TEXT.controllers.does, room) : workMarks(context, work, room)),
  });
}

export function cloudControllerBoxes(context: Context, area: Rect): Box[] {
  const component = 'cloud-controller-manager';
  const name = area.width >= 210 ? TEXT.cloudController.title : TEXT.cloudController.short;
  if (addressOf(context.state, component) === undefined) return [absentBox(context, area)];
  const work = workOf(context, component);
  const [card, ...rest] = partBoxes(context, area, {
    component,
    name,
    icon: 'cloud',
    term: 'cloud controller manager',
    says: TEXT.running,
    content: (room) =>
      work === undefined ? paragraph(TEXT.cloudController.does, room) : workMarks(context, work, room, component),
  }) as [Box, ...Box[]];
  return [{ ...card, label: card.label?.replace(name, TEXT.cloudController.title) }, ...rest];
}

function absentBox({ state }: Context, area: Rect): Box {
  const { title: long, short, notInstalled, absent } = TEXT.cloudController;
  const why = addressOf(state, 'cloud') === undefined ? absent : notInstalled;
  const [pad, size] = area.width >= 240 ? [13, 13] : [8, SMALL];
  const name = either(1, text(long, { size }), text(short, { size }));
  const marks =
    area.height >= 38 && area.width < 240
      ? [...row(pad, area.width - 4, 13, [name]), ...row(pad, area.width - 4, 27, [optional(1, text(why, { size }))])]
      : row(
          pad,
          area.width - pad,
          area.height / 2,
          [optional(3, icon('cloud', FAINT)), name],
          [optional(2, text(why, { size }))],
        );
  return {
    id: 'cloud-controller-manager',
    layer: 'card',
    ...area,
    term: 'cloud controller manager',
    marks: [ground(area, 10, ABSENT), ...marks],
    label: `${long}, ${why}`,
    selects: { type: 'ghost', component: 'cloud-controller-manager' },
  };
}

/** The controller whose requests are part of the step: the last one that has written so far, or else the first to come. */
function workOf(context: Context, component: string): Work | undefined {
  const { state, focus } = context;
  const { step } = focus;
  const all = step?.messages.filter(({ from, actor }) => actor !== undefined && componentOf(from) === component) ?? [];
  // Several controllers may write during one step, and the sentence is about one of them.
  const named = all.filter(({ actor }) => actor === step?.controllers?.[0]);
  const own = named.length > 0 ? named : all;
  const message = own.findLast(({ sentAt }) => sentAt <= state.now) ?? own[0];
  if (step === undefined || message?.actor === undefined) return undefined;
  const written = [...(message.objects ?? []), ...step.objects];
  // A controller writes what its object owns, or that object's status.
  const candidates = objectsOf(state, written).flatMap((object) => [...ownersOf(context, object), object]);
  const reconciled = kindOfController(message.actor);
  const object = candidates.find(({ kind }) => kind === reconciled) ?? candidates[0];
  const name = object?.metadata.name ?? (written[0] && splitKey(written[0]).name);
  return { controller: message.actor, acts: true, object, name, ...stateOf(context, object) };
}

function ownersOf({ state }: Context, { metadata }: KubernetesObject): KubernetesObject[] {
  const keys = metadata.ownerReferences?.map(({ kind, name }) => keyOf(kind, metadata.namespace, name)) ?? [];
  return objectsOf(state, keys);
}

/** While no controller acts, the card shows what the controller of the open workload is keeping true. */
function restingWork(context: Context): Work | undefined {
  const object = context.app?.object;
  const controller = object && controllerOfKind(object.kind);
  return controller === undefined
    ? undefined
    : { controller, acts: false, object, name: object?.metadata.name, ...stateOf(context, object) };
}

function stateOf({ state, apps }: Context, object: KubernetesObject | undefined): Pick<Work, 'figures' | 'pods'> {
  if (object === undefined) return { figures: [], pods: [] };
  const key = keyIn(object);
  if (object.kind === 'Service') {
    const endpoints = endpointsOf(state, key);
    const pods = objectsOf<Pod>(
      state,
      endpoints.length > MOST_GLYPHS ? [] : endpoints.flatMap((endpoint) => endpoint.pod ?? []),
    );
    const ready = endpoints.filter(({ isReady }) => isReady).length;
    return {
      pods,
      figures: [
        [endpoints.length, TEXT.controllers.endpoints(endpoints.length)],
        [ready, TEXT.controllers.ready],
      ],
    };
  }
  if (object.kind === 'Node') {
    const nodes = objectsOf<Node>(state, state.keysOfKind('Node'));
    const unready = nodes.filter((node) => readyOf(node) !== 'True').length;
    return { pods: [], figures: [[unready, TEXT.controllers.unready(unready)]] };
  }
  const counts = summaryOf(state, object)?.counts;
  const app = apps.of(key);
  const pods = app?.key === key ? app.pods : oldestFirst(podsOwnedBy(state, object));
  if (counts === undefined) return { figures: [], pods };
  return {
    pods,
    figures: [
      [counts.desired, TEXT.controllers.desired],
      [counts.actual, TEXT.controllers[counts.of]],
    ],
  };
}

function workMarks({ apps }: Context, work: Work, room: Rect, component = 'controller-manager'): Mark[] {
  const { controller, object, name = '', figures, pods } = work;
  const from = room.x;
  const to = right(room);
  const size = room.width >= 280 ? 13 : SMALL;
  const [first] = pods;
  const revision = object?.kind === 'ReplicaSet' && first !== undefined ? apps.revisionOf(first) : undefined;
  const who = title(controllerTitle(controller), size, hueOf(component));
  const what = [
    optional(1, code(name, { size, colour: FAINT })),
    revision && optional(2, versionTag(revision.tag, revision.isOld)),
  ];
  const isLarge = room.height >= 66;
  const counts = figures.map(([count, word]) => figure(count, word, isLarge && room.width >= 200));
  const glyph = isLarge ? 26 : 16;
  const glyphs = pods.slice(0, MOST_GLYPHS).map((one) => pod(apps.styleOf(one), glyph));
  const small = pods.slice(0, MOST_GLYPHS).map((one) => pod(apps.styleOf(one), 12));
  const all = pods.length > 0 && pods.length <= MOST_GLYPHS && optional(3, group(glyphs), group(small, 2));
  const short = title(controllerTitle(controller).replace(/ controller$/, ''), size, hueOf(component));
  // The sentence names the controller that acts, so in a single line its name comes before the figures.
  if (room.height < 38) {
    const left = work.acts || counts.length === 0 ? [either(1, who, short)] : [optional(2, who)];
    return row(
      from,
      to,
      room.y + 9,
      [...left, ...counts.map((count, i) => (work.acts || i > 0 ? optional(1 + Number(work.acts), count) : count))],
      [],
      8,
    );
  }
  if (counts.length === 0)
    return [
      ...row(from, to, room.y + 9, [either(1, who, short)]),
      ...row(from, to, room.y + 29, [code(name, { size })]),
    ];
  if (room.width < 130) return counts.flatMap((count, i) => row(from, to, room.y + 9 + 17 * i, [count]));
  return [
    ...row(from, to, room.y + (isLarge ? 14 : 9), [who], what),
    ...row(from, to, room.y + (isLarge ? 50 : 29), counts, [all], isLarge ? 16 : 10),
  ];
}

/** A large number with its word on the same baseline. */
function figure(count: number, word: string, isLarge: boolean): Item {
  const number = title(TEXT.count(count), isLarge ? 28 : 14, INK);
  const unit = text(word, { colour: SOFT, size: isLarge ? 14 : SMALL });
  const gap = isLarge ? 6 : 4;
  return {
    width: number.width + gap + unit.width,
    draw: (x, y) => [...number.draw(x, y), ...unit.draw(x + number.width + gap, y + (isLarge ? 5 : 1))],
  };
}
