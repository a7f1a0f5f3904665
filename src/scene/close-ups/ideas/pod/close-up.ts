/** A pod with one container: the tile of the other pictures, enlarged and cut open, on its node. */

import type { Pod } from '../../../../model/api/generated/types.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import { glyphFor } from '../../../kit/app-glyphs.ts';
import { BAD_SURFACE, BRAND, INK, inkOf, mix, SOFT, SURFACE } from '../../../kit/colours.ts';
import { inset, type Point, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import { type CrateLook, crate } from '../../../kit/sheet/crate.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { around, box, type Drawing, disc, glyph, line, ornament, shifted } from '../../../kit/sheet/marks.ts';
import { addNode, BAR_HEIGHT } from '../../../kit/sheet/nodes.ts';
import { containerName, statusOf } from '../../../kit/sheet/opened-pod.ts';
import { podName, tileBody, tileOf } from '../../../kit/sheet/pods.ts';
import { pill } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { BODY, named, SMALL, TITLE, text } from '../../../kit/sheet/type.ts';
import { podLabel } from '../../../kit/status.ts';
import { type Member, wordsFor } from './containers.ts';
import { addressOf, comparedAddress } from './events.ts';
import { TEXT } from './text.ts';

const WIDE = {
  node: rect(40, 48, 880, 436),
  at: point(234, 240),
  size: 332,
  left: 446,
  rows: { pod: 102, container: 206, pitch: 32 },
  status: point(446, 283),
  footer: rect(440, 316, 466, 110),
};
const NARROW: typeof WIDE = {
  node: rect(4, 42, 472, 392),
  at: point(106, 146),
  size: 180,
  left: 210,
  rows: { pod: 74, container: 166, pitch: 26 },
  status: point(16, 270),
  footer: rect(14, 298, 452, 80),
};

/** The room for a button, or for the cause of a failure. */
export const footerOf = (sheet: Sheet): Rect => sheet.by(WIDE, NARROW).footer;

export function addCloseUp(sheet: Sheet, pod: Pod, member: Member, hasCause: boolean): void {
  const { node, footer } = sheet.by(WIDE, NARROW);
  const hasCrashed =
    member.look === 'runs' && Boolean(statusOf(pod, member.container)?.lastState?.terminated?.exitCode);
  const isOfUser = sheet.choice('detail') === 'user' && member.doing === 'runs';
  const container = containerName(pod, member.container);
  const isLow = sheet.isNarrow && !hasCause && !hasCrashed && !isOfUser && !sheet.canAct;
  if (pod.spec.nodeName !== undefined)
    addNode(sheet, pod.spec.nodeName, isLow ? { ...node, height: footer.y + BAR_HEIGHT + 4 - node.y } : node);
  addShell(sheet, pod, member);
  addContainer(sheet, member, (isOfUser ? sheet.ask('containerUser', container) : undefined) ?? undefined);
  if (isOfUser && !hasCrashed) addWritten(sheet, sheet.ask('writtenFiles', container)?.own?.at(-1));
  if (hasCrashed) {
    const at = shifted(footer, sheet.by(66, 48), footer.height / 2);
    sheet.add('former', [
      crate(at, sheet.by(100, 76), 'dead', GLYPHS.x),
      text(shifted(at, sheet.by(66, 52)), TEXT.former, { width: 170, lines: 2, colour: SOFT, align: 'start' }),
    ]);
  }
}

function addWritten(sheet: Sheet, path: string | undefined): void {
  if (path === undefined) return;
  const footer = footerOf(sheet);
  const at = shifted(footer, 26, footer.height / 2);
  const style = { width: footer.width - 60, size: BODY, align: 'start', isMono: true, isName: true } as const;
  sheet.add('written', [glyph(at, GLYPHS.fileText, 40, INK), text(shifted(at, 30), path, style)], { label: path });
}

/** From a thing to the words that name it. */
const leader = (from: Point, x: number): Drawing => [
  line([from, point(x - 9, from.y)], { stroke: SOFT, strokeWidth: 2 }),
  disc(from, 5, { fill: SURFACE, stroke: INK, strokeWidth: 2 }),
];

function addShell(sheet: Sheet, pod: Pod, { look }: Member): void {
  const { node, at, size, left, rows } = sheet.by(WIDE, NARROW);
  const key = keyIn(pod);
  const area = around(at, size);
  const { colour, state } = tileOf(sheet, pod);
  // The pod outlives its container, so it keeps its colour while that is down.
  const shell = state === 'gone' ? state : pod.spec.nodeName === undefined ? 'pending' : 'ready';
  const fill = look === 'fails' ? BAD_SURFACE : mix(colour, 14);
  const style = { width: right(node) - left - 6, align: 'start', isName: true } as const;
  sheet.backdrop(
    key,
    [
      tileBody(at, size, shell, colour),
      shell === 'ready' && box(inset(area, size * 0.1), { radius: size * 0.17, fill, stroke: inkOf(colour) }),
      leader(point(at.x + size * 0.38, rows.pod), left),
      named(point(left, rows.pod), 'Pod', podName(sheet, key), { ...style, size: sheet.by(30, TITLE) }),
    ],
    { label: podLabel(sheet.state, pod), tooltip: pod.metadata.name, selects: { type: 'object', key } },
  );
  const first = point(left, rows.pod + rows.pitch);
  sheet.add(
    'address',
    [
      text(first, addressOf(pod), { ...style, size: sheet.by(23, SMALL) }),
      text(shifted(first, 0, 26), comparedAddress(sheet, pod) ?? '', { ...style, colour: BRAND }),
    ],
    { label: addressOf(pod) },
  );
}

function addContainer(sheet: Sheet, member: Member, uid: number | undefined): void {
  const { node, at, size, left, rows, status } = sheet.by(WIDE, NARROW);
  const { container, doing, look } = member;
  const { name, image = '' } = container;
  const own: CrateLook = ['crashed', 'noMemory', 'keepsEnding'].includes(doing) ? 'dead' : look;
  const waiting = doing === 'pulls' ? GLYPHS.download : GLYPHS.hourglass;
  const sign = { runs: glyphFor(name, image), done: GLYPHS.check, fails: GLYPHS.x, waits: waiting }[look];
  const style = { width: right(node) - left - 6, align: 'start', isName: true } as const;
  const words = uid === undefined ? wordsFor(member) : TEXT.runsAs(String(uid));
  const puff = (i: number): Drawing =>
    disc(shifted(at, -size * (0.1 + 0.055 * i), -size * (0.19 + 0.05 * i)), size * (0.03 + 0.014 * i), {
      fill: mix(SOFT, 70 - 16 * i),
    });
  sheet.add(
    `container/${name}`,
    [
      own === 'dead' && ornament([2, 1, 0].map(puff)),
      crate(shifted(at, 0, size * 0.02), size * 0.66, own, sign),
      leader(point(at.x + size * 0.29, rows.container), left),
      named(point(left, rows.container), TEXT.container, name, { ...style, size: sheet.by(30, TITLE) }),
      text(point(left, rows.container + rows.pitch), image, { ...style, size: BODY, colour: SOFT, isMono: true }),
      pill(status, words, {
        width: 452,
        align: 'start',
        size: sheet.by(23, BODY),
        tone: look === 'fails' ? 'bad' : uid === 0 ? 'warn' : doing === 'runs' ? 'good' : 'plain',
      }),
    ],
    { label: `${name}, ${TEXT.roles.app}: ${words}`, tooltip: image },
  );
}
