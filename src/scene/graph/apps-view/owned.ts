/** What an open workload owns: its ReplicaSets or Jobs, the old above the new, with their pods and those pods' claims. */

import type { PersistentVolumeClaim, Pod, ReplicaSet } from '../../../model/api/generated/types.ts';
import { isControlledBy, type KubernetesObject } from '../../../model/api/object.ts';
import { objectsOf } from '../../../model/cluster-state.ts';
import { keyIn, keyOf } from '../../../model/keys.ts';
import { podsOwnedBy } from '../../../model/pod-groups.ts';
import { podState } from '../../../model/pod-status.ts';
import { referencesOf } from '../../../model/references.ts';
import { type App, byAge, oldestFirst, templateOf } from '../../kit/apps.ts';
import { podBox, podCells, statusOf } from '../../kit/cards/pods.ts';
import { BAD, FAINT, INK, LINE, OUTLINE, SURFACE } from '../../kit/colours.ts';
import { ground, INSET } from '../../kit/drawing/boxes.ts';
import { code, either, optional, pod as podItem, row, SMALL, versionTag } from '../../kit/drawing/row.ts';
import { bottom, type Rect, rect } from '../../kit/geometry.ts';
import type { Box } from '../../kit/scene.ts';
import { summaryOf } from '../../kit/summaries.ts';
import { TEXT } from '../../kit/text.ts';
import { changeChip, toldNodeOf } from './changes.ts';
import type { AppsContext } from './context.ts';
import { LINE_HEIGHT, note, objectBox, paintOf, tileBox } from './figure.ts';
import { claimTiles } from './notes.ts';
import { labelChip, shownLabels } from './ports.ts';
import { WORDS } from './text.ts';
import type { Port } from './units.ts';

export interface Nesting {
  /** No pod's row begins above this, so that its address finds room in the port. */
  readonly firstRow: number;
  readonly isTall: boolean;
  /** The Service whose selector is repeated on the pods. */
  readonly port: Port | undefined;
}

interface Owned {
  readonly boxes: readonly Box[];
  /** The pods that have a row, and not only a shape. */
  readonly rows: readonly Box[];
  /** Where the last box ends. */
  readonly end: number;
}

const SET_HEAD = 44;
const SET_GAP = 14;
/** With more pods than these, rows have one line, and then pods are shapes. */
const [MOST_TALL, MOST_ROWS] = [7, 14];
const MOST_JOBS = 5;

export function ownedBoxes(context: AppsContext, app: App, room: Rect, nesting: Nesting): Owned {
  const { sets, older } = setsOf(context, app);
  if (sets.length === 0)
    return podRows(context, app, app.pods, { ...room, y: Math.max(room.y + 4, nesting.firstRow) }, nesting);
  const parts: Owned[] = [];
  for (const [i, set] of sets.entries()) {
    const y = Math.max((parts.at(-1)?.end ?? room.y) + SET_GAP, nesting.firstRow - SET_HEAD);
    const own = oldestFirst(podsOwnedBy(context.state, set));
    const pods = podRows(context, app, own, rect(room.x + 6, y + SET_HEAD, room.width - 12, 0), nesting);
    const area = rect(room.x, y, room.width, pods.end - y + (own.length > 0 ? 6 : 0));
    const age = set.kind !== 'ReplicaSet' || sets.length === 1 ? undefined : i < sets.length - 1 ? 'old' : 'new';
    const box = setBox(context, app, set, own, area, age, i === 0 ? older : 0);
    const boxes = [box, ...changeChip(context.changes.get(box.id), box), ...pods.boxes];
    parts.push({ boxes, rows: pods.rows, end: bottom(area) });
  }
  return {
    boxes: parts.flatMap(({ boxes }) => boxes),
    rows: parts.flatMap(({ rows }) => rows),
    end: (parts.at(-1)?.end ?? 0) + 2,
  };
}

const revisionOf = ({ metadata }: KubernetesObject): number =>
  Number(metadata.annotations?.['deployment.kubernetes.io/revision'] ?? 0);

/** Those with pods, the newest, and the one before it, to which a rollback would return. The rest is counted. */
function setsOf({ state, selected }: AppsContext, { object, pods }: App): { sets: KubernetesObject[]; older: number } {
  const keys = state.ownedBy(object.metadata.uid ?? '').filter((key) => /^(ReplicaSet|Job)\//.test(key));
  const all = objectsOf(state, keys).sort((one, other) => revisionOf(one) - revisionOf(other) || byAge(one, other));
  const isShown = (set: KubernetesObject, i: number): boolean => {
    if (keyIn(set) === selected) return true;
    if (set.kind === 'Job') return i >= all.length - MOST_JOBS;
    return i >= all.length - 2 || pods.some((pod) => isControlledBy(pod, set));
  };
  const sets = all.filter(isShown);
  return { sets, older: all.length - sets.length };
}

function setBox(
  context: AppsContext,
  app: App,
  set: KubernetesObject,
  pods: readonly Pod[],
  area: Rect,
  age: 'old' | 'new' | undefined,
  older: number,
): Box {
  const key = keyIn(set);
  const summary = summaryOf(context.state, set);
  const desired = (set as ReplicaSet).spec?.replicas ?? 0;
  // The pods are counted here, because the status follows a moment later.
  const ready = pods.filter((pod) => podState(pod).look === 'running').length;
  const isKept = age === 'old' && desired === 0 && pods.length === 0;
  const counts = set.kind === 'Job' ? (summary?.long ?? '') : WORDS.set.counts(desired, ready);
  const revision = set.kind === 'ReplicaSet' && WORDS.set.revision(revisionOf(set));
  const image = age && changedImage(context, app, set);
  const to = area.width - 8;
  const marks = [
    ground(area, 8, paintOf(context, key, isKept ? { ...INSET, fill: SURFACE } : INSET)),
    ...row(
      8,
      to,
      16,
      [note(set.kind), code(set.metadata.name, { size: SMALL, isBold: true })],
      [age && versionTag(WORDS.set[age], age === 'old')],
    ),
    ...row(
      8,
      to,
      34,
      [
        isKept ? note(`${TEXT.pods(0)}, ${WORDS.set.kept}`) : note(counts, summary?.isBad ? BAD : INK),
        revision && optional(2, note(`· ${revision}`)),
        image && optional(1, note(`· ${image}`), note(`· ${image.replace(/^[^:@]*(?=:)/, '…')}`)),
        older > 0 && optional(3, note(`· ${WORDS.set.older(older)}`)),
      ],
      [],
      4,
    ),
  ];
  const box = objectBox(context, key, area, marks, [
    age && WORDS.set[age],
    revision,
    image,
    counts,
    older > 0 && WORDS.set.older(older),
  ]);
  return { ...box, handle: rect(0, 0, area.width, SET_HEAD) };
}

/** The image that sets a ReplicaSet apart from the others, without its registry. */
function changedImage(context: AppsContext, app: App, set: KubernetesObject): string | undefined {
  const imagesOf = (one: KubernetesObject): (string | undefined)[] =>
    templateOf(one)?.spec.containers.map(({ image }) => image) ?? [];
  const all = setsOf(context, app).sets.map(imagesOf);
  return imagesOf(set)
    .find((image) => all.some((other) => !other.includes(image)))
    ?.replace(/^.*\//, '');
}

function podRows(context: AppsContext, app: App, pods: readonly Pod[], room: Rect, { isTall, port }: Nesting): Owned {
  if (pods.length === 0) return { boxes: [], rows: [], end: room.y };
  if (app.pods.length > MOST_ROWS) {
    const owner = pods[0]?.metadata.ownerReferences?.[0]?.name ?? app.object.metadata.name;
    const { boxes, group } = podCells(context, pods, { ...room, height: 100 }, Math.max(pods.length, 30), owner);
    const counted = group && {
      ...group,
      id: `pods/${app.key}/${owner}`,
      selects: { type: 'object', key: app.key } as const,
      opens: undefined,
    };
    return { boxes: counted ? [counted] : boxes, rows: [], end: Math.max(...boxes.map(bottom)) };
  }
  const height = isTall && app.pods.length <= MOST_TALL ? 42 : 24;
  const isOrdered = app.object.kind === 'StatefulSet';
  const ordinal = ({ metadata }: Pod): number => Number(metadata.name.split('-').at(-1));
  const [rows, claims]: [Box[], Box[]] = [[], []];
  let { y } = room;
  for (const pod of isOrdered ? pods.toSorted((one, other) => ordinal(one) - ordinal(other)) : pods) {
    rows.push(podRow(context, pod, rect(room.x, y, room.width, height), port));
    y += height + 4;
    for (const claim of isOrdered ? ownClaims(context, app, pod) : []) {
      const [tile] = claimTiles(context, claim);
      if (tile === undefined) continue;
      const title = `PVC ${claim.metadata.name}`;
      claims.push(tileBox(context, { ...tile, title }, rect(room.x + 24, y - 2, room.width - 24, LINE_HEIGHT)));
      y += LINE_HEIGHT + 4;
    }
  }
  return { boxes: [...rows, ...claims], rows, end: y - 4 };
}

/** The claims that were made for one pod, and that its workload's template does not name. */
function ownClaims({ state }: AppsContext, { object }: App, pod: Pod): PersistentVolumeClaim[] {
  const shared = referencesOf(object).map(({ kind, name }) => `${kind}/${name}`);
  const own = referencesOf(pod).filter(
    ({ kind, name }) => kind === 'PersistentVolumeClaim' && !shared.includes(`${kind}/${name}`),
  );
  return objectsOf(
    state,
    own.map(({ kind, namespace, name }) => keyOf(kind, namespace, name)),
  );
}

function podRow(context: AppsContext, pod: Pod, area: Rect, port: Port | undefined): Box {
  const { name, labels = {} } = pod.metadata;
  const style = context.apps.styleOf(pod);
  const { said, colour } = statusOf(context, pod);
  const isOver = style.look === 'terminating';
  const isTall = area.height > 30;
  const stroke = colour === BAD ? BAD : context.roles.concerns(keyIn(pod)) ? INK : isOver ? OUTLINE : LINE;
  const glyph = isTall ? 28 : 18;
  const [from, to] = [glyph + 12, area.width - 5];
  const type = { size: SMALL, isBold: isTall && !isOver, colour: isOver ? FAINT : INK };
  const called = either(3, code(name, type), code(name.replace(/-[a-z0-9]{8,10}(-[a-z0-9]{5})$/, '-…$1'), type));
  const [first, second] = (port === undefined ? [] : shownLabels(port))
    .filter(([label]) => labels[label] !== undefined)
    .map(([label, value]) => optional(1, labelChip(label, labels[label] ?? '', labels[label] !== value)));
  const node = toldNodeOf(context, pod) && optional(2, note(`· ${pod.spec.nodeName}`));
  const status = note(said, colour);
  const words = isTall
    ? [...row(from, to, 12, [called], [second && first]), ...row(from, to, 30, [status, node], [second ?? first], 4)]
    : row(from, to, 12, [colour === FAINT ? called : optional(1, called), style.look !== 'running' && status], [first]);
  return podBox(context, pod, area, [
    ground(area, isTall ? 8 : 6, { fill: SURFACE, stroke, isDashed: isOver }),
    ...podItem(style, glyph).draw(6, area.height / 2),
    ...words,
  ]);
}
