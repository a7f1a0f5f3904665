/** etcd: its newest keys with their revisions, and with several members their logs. */
import { isSystemKey } from '../../../model/objects/keys.ts';
import { BRAND, FAINT, INK, SOFT } from '../../kit/colours.ts';
import { rule } from '../../kit/drawing/boxes.ts';
import { either, type Item, optional, space } from '../../kit/drawing/row.ts';
import { bottom, columns, type Rect, rect } from '../../kit/geometry.ts';
import type { Box } from '../../kit/scene.ts';
import { replicasOf } from '../../kit/status.ts';
import { TEXT } from '../../kit/text.ts';
import { cardBoxes } from './card.ts';
import type { Context } from './context.ts';
import { etcdKeyOf, newestObjects } from './etcd-keys.ts';
import type { ComponentArea } from './layout.ts';
import { LINE, linesIn, mono, remark, sentence, small } from './lines.ts';
import { groupBoxes, groupOf } from './raft.ts';
import { WORDS } from './text.ts';

const KEY_HEIGHT = 26;
const MOST_KEYS = 14;
/** With fewer keys than this, those of the system fill the list. */
const LEAST_KEYS = 4;
const SIDE_BY_SIDE = 580;

export function etcdBoxes(context: Context, place: ComponentArea): Box[] {
  const { state } = context;
  const group = replicasOf(state, 'etcd').length > 1 ? groupOf(state) : undefined;
  const revision = TEXT.etcd.revisionIs(state.etcdRevision);
  const isBad = group?.canWrite === false;
  const summary = group === undefined ? revision : group.summary;
  return cardBoxes(context, place, {
    part: 'etcd',
    summary,
    isBad,
    note: [remark(summary, isBad)],
    inside(room) {
      if (group === undefined) return keyBoxes(context, room);
      const [left = room, beside] = room.width >= SIDE_BY_SIDE ? columns(room, 2, 16) : [];
      const boxes = groupBoxes(context, group, left);
      const end = Math.max(...boxes.map(bottom)) + 6;
      return [...boxes, ...keyBoxes(context, beside ?? { ...room, y: end, height: bottom(room) - end })];
    },
  });
}

/** In the order of their last write, so the newest is at the foot, near the API server's storage stage. */
function keyBoxes(context: Context, room: Rect): Box[] {
  const { state, request } = context;
  const note = room.height >= 300 ? sentence(WORDS.etcd.note, room.width - 8) : [];
  const count = Math.min(MOST_KEYS, Math.floor((room.height - note.length * LINE - 8) / KEY_HEIGHT) - 1);
  if (count < 1) return [];
  const { key: written = '', value } = request?.record?.write ?? {};
  const own =
    request?.revision === undefined
      ? undefined
      : { path: written.replace('/registry/', ''), revision: request.revision };
  const rows: { key?: string; path: string; revision: number }[] = newestObjects(context, count).map(
    ([key, object]) => ({
      key,
      path: etcdKeyOf(state, object),
      revision: Number(object.metadata.resourceVersion),
    }),
  );
  // A deletion has a revision too.
  if (own && value === undefined && rows.every(({ path }) => path !== own.path)) rows.push(own);
  rows.sort((one, other) => one.revision - other.revision);
  const others = rows.filter(({ key }) => key === undefined || !isSystemKey(key));
  const shown = (others.length >= LEAST_KEYS ? others : rows).slice(-count);
  const column = small(WORDS.etcd.revision).width + 4;
  const padded = (item: Item): Item[] => [item, space(Math.max(0, column - item.width))];
  const heading: Box = {
    id: 'keys',
    layer: 'item',
    ...room,
    height: KEY_HEIGHT - 2,
    marks: [
      ...linesIn(rect(4, 2, room.width - 8, LINE), [
        { left: [...padded(small(WORDS.etcd.revision)), small(WORDS.etcd.key)] },
      ]),
      rule(4, room.width - 4, KEY_HEIGHT - 4),
    ],
  };
  const keys = shown.map(({ key, path, revision }, i): Box => {
    const isOwn = own ? path === own.path : !request && i === shown.length - 1;
    const style = { colour: isOwn ? BRAND : key && context.roles.concerns(key) ? INK : SOFT, isBold: isOwn };
    const name = (words: string): Item => mono(words, { ...style, isName: true });
    const left = [
      ...padded(mono(`${revision}`, { ...style, colour: isOwn ? BRAND : FAINT })),
      either(1, name(path), name(path.replace(/\/[^/]+\/(?=[^/]+$)/, '/…/'))),
    ];
    const line = {
      left,
      right: [key === undefined && optional(1, small(WORDS.etcd.deleted))],
      isLit: isOwn,
    };
    const label = `/registry/${path}, ${TEXT.etcd.revisionIs(revision)}${key ? '' : `, ${WORDS.etcd.deleted}`}`;
    return {
      id: `key/${key ?? path}`,
      layer: 'item',
      ...rect(room.x, room.y + (i + 1) * KEY_HEIGHT, room.width, KEY_HEIGHT - 2),
      label,
      tooltip: label,
      selects: key === undefined ? undefined : { type: 'object', key },
      marks: linesIn(rect(4, 0, room.width - 8, KEY_HEIGHT - 2), [line], KEY_HEIGHT - 2),
    };
  });
  const foot = rect(room.x, bottom(room) - note.length * LINE, room.width, note.length * LINE);
  const explained: Box = { id: 'keys/note', layer: 'item', ...foot, marks: linesIn({ ...foot, x: 4, y: 0 }, note) };
  return [heading, ...keys, ...(note.length > 0 ? [explained] : [])];
}
