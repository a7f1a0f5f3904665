/** One controller as a ring of four steps, which begins and ends at the API server: cache, queue, compare, write. */
import { splitKey } from '../../../model/objects/keys.ts';
import type { ControllerLoop } from '../../../model/protocol/controller-loop.ts';
import type { ControllerView } from '../../../model/views/controller-manager.ts';
import { aboutController } from '../../kit/about-controller.ts';
import { BAD, BRAND, FAINT, INK, SOFT, WARN, WIRE } from '../../kit/colours.ts';
import { either, optional, row, title } from '../../kit/drawing/row.ts';
import { columns, type Rect, right } from '../../kit/geometry.ts';
import type { Box, Colour, Mark } from '../../kit/scene.ts';
import { TEXT } from '../../kit/text.ts';
import type { Context } from './context.ts';
import { LINE, type Line, linesIn, mono, type Panel, panel, remark, sentence, small } from './lines.ts';
import { WORDS } from './text.ts';

const LOOP = WORDS.loop;
/** Between the steps there is room for an arrow. */
const GAP = 18;

/** A write that came too late is nothing wrong: the controller looks again. */
const ROUTINE = [404, 409];

export function loopBoxes(context: Context, part: string, address: string, own: ControllerView, room: Rect): Box[] {
  const loop = context.questions.ask({ ask: 'controller', address, name: own.name, about: context.about }) ?? undefined;
  const height = (room.height - GAP) / 2;
  // The cache and the write are on the side of the API server.
  const isMirrored = part === 'cloud-controller-manager';
  const halves = columns({ ...room, height }, 2, GAP);
  const [near, far] = (isMirrored ? halves.reverse() : halves) as [Rect, Rect];
  const lower = (area: Rect): Rect => ({ ...area, y: area.y + height + GAP });
  const colour = context.roles.acts(part) || loop?.queueLength ? BRAND : WIRE;
  const step = (name: string, area: Rect, content: Panel, towards?: 'left' | 'right' | 'up'): Box => {
    const box = panel(`${part}/${name}`, area, content);
    return towards ? { ...box, marks: [...box.marks, arrow(area, towards, colour)] } : box;
  };
  return [
    step('cache', lower(near), cachePanel(loop), isMirrored ? 'left' : 'right'),
    step('queue', lower(far), queuePanel(loop, own), 'up'),
    step('compare', far, comparePanel(loop, own.name), isMirrored ? 'right' : 'left'),
    step('write', near, writePanel(context, loop)),
  ];
}

export function arrow(
  { width, height }: Rect,
  towards: 'left' | 'right' | 'up' | 'down',
  stroke: Colour,
  length = GAP,
): Mark {
  const long = length - 3;
  const d = {
    left: `M-1 ${height / 2}h${-long}m5-5-5 5 5 5`,
    right: `M${width + 1} ${height / 2}h${long}m-5-5 5 5-5 5`,
    up: `M${width / 2} -1v${-long}m-5 5 5-5 5 5`,
    down: `M${width / 2} ${height + 1}v${long}m-5-5 5 5 5-5`,
  }[towards];
  return { type: 'path', d, stroke, strokeWidth: 2 };
}

/** `shop/web`, or `web` in the default namespace. */
function nameOf(key: string): string {
  const { namespace, name } = splitKey(key);
  return namespace === '' || namespace === 'default' ? name : `${namespace}/${name}`;
}

function cachePanel(loop: ControllerLoop | undefined): Panel {
  const { subject, related = [], relatedCount = 0, caches = [] } = loop ?? {};
  const objectLine = (key: string, isLit = false): Line => ({
    left: [optional(1, small(splitKey(key).kind, { colour: isLit ? BRAND : FAINT, isBold: isLit }))],
    right: [mono(nameOf(key), { colour: isLit ? BRAND : SOFT, isBold: isLit, isName: true })],
    isLit,
  });
  const counts = caches.filter(({ count }) => count > 0 || caches.length <= 4);
  const objects = [subject && objectLine(subject, true), ...related.map((key) => objectLine(key))].filter(
    (line) => typeof line === 'object',
  );
  const kinds = counts.map(({ kind, count }) => ({
    left: [small(kind, { colour: SOFT })],
    right: [small(LOOP.cached(count))],
  }));
  return {
    name: LOOP.cache,
    note: [remark(LOOP.cacheNote)],
    says: [subject, ...related, ...counts.map(({ kind, count }) => `${kind}: ${LOOP.cached(count)}`)],
    content: (room) => linesIn(room, subject ? objects : kinds, LINE, relatedCount - related.length),
  };
}

function queuePanel(loop: ControllerLoop | undefined, { lastSync }: ControllerView): Panel {
  const { queue = [], queueLength = 0 } = loop ?? {};
  const keys = queue.length === 0 && lastSync ? [{ key: lastSync.key, state: 'done' } as const] : queue;
  const lines = keys.map(({ key, state }): Line => {
    const colour = { working: BRAND, waiting: INK, failing: WARN, done: FAINT }[state];
    const left = [mono(key, { colour, isBold: state === 'working', isName: true })];
    return {
      left,
      right: [optional(1, small(LOOP.states[state], { colour }))],
      isLit: state === 'working',
    };
  });
  const more =
    queueLength > queue.length ? [{ left: [small(WORDS.more(queueLength - queue.length))], continues: true }] : [];
  return {
    name: LOOP.queue,
    note: [remark(queueLength > 1 ? `${queueLength}` : LOOP.queueNote)],
    isAtWork: queueLength > 0,
    says: [...keys.map(({ key, state }) => `${key} ${LOOP.states[state]}`), queueLength === 0 && LOOP.emptyQueue],
    content: (room) =>
      linesIn(room, [...lines, ...more, ...(queueLength === 0 ? sentence(LOOP.emptyQueue, room.width) : [])]),
  };
}

function comparePanel(loop: ControllerLoop | undefined, controller: string): Panel {
  const { does } = aboutController(controller);
  const head = { name: LOOP.compare, note: [remark(LOOP.compareNote)] };
  if (loop?.comparison === undefined)
    return { ...head, says: [does], content: (room) => linesIn(room, sentence(does, room.width, { colour: SOFT })) };
  const { desired, actual, of } = loop.comparison;
  const figure = (count: number, word: string) => [
    either(1, title(TEXT.count(count), 24), title(TEXT.count(count), 14)),
    small(word, { colour: SOFT }),
  ];
  return {
    ...head,
    says: [`${desired} ${LOOP.desired}, ${actual} ${LOOP.actual}`, LOOP.of[of], does],
    content: (room) => [
      ...row(room.x, right(room), room.y + 14, [...figure(desired, LOOP.desired), ...figure(actual, LOOP.actual)]),
      ...linesIn({ ...room, y: room.y + 32, height: room.height - 32 }, sentence(LOOP.of[of], room.width), 16),
    ],
  };
}

function writePanel({ focus }: Context, loop: ControllerLoop | undefined): Panel {
  const { writes = [], account = '' } = loop ?? {};
  const told = new Set(focus.step?.messages.map(({ id }) => id));
  // A controller writes its object's status again and again, which would push everything else out of sight.
  const distinct = writes.filter(
    ({ message }, i) => writes.findIndex((one) => one.message.label === message.label) === i,
  );
  const lines = distinct.map(({ message: { id, label }, status }): Line => {
    const isCurrent = told.has(id) || status === undefined;
    const colour = status !== undefined && status >= 400 && !ROUTINE.includes(status) ? BAD : isCurrent ? BRAND : SOFT;
    const times = writes.filter((one) => one.message.label === label && one.status === status).length;
    const said = (words: string) => mono(words, { colour, isBold: isCurrent, isName: true });
    const left = [
      either(2, said(label), said(label.replace(/ \S+\/status$/, ' …/status'))),
      times > 1 && optional(1, small(`×${times}`)),
    ];
    return {
      left,
      right: [small(`${status ?? LOOP.sent}`, { colour })],
      isLit: isCurrent,
      continues: true,
    };
  });
  return {
    name: LOOP.write,
    note: [loop && remark(LOOP.writeNote(account))],
    isAtWork: lines.some(({ isLit }) => isLit),
    says:
      writes.length > 0
        ? writes.map(({ message, status }) => `${message.label} ${status ?? LOOP.sent}`)
        : [LOOP.noWrites],
    content: (room) =>
      linesIn(
        room,
        loop && lines.length === 0
          ? sentence(LOOP.noWrites, room.width)
          : lines.slice(0, Math.floor(room.height / LINE)),
      ),
  };
}
