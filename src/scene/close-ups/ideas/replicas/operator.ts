/** The same loop for a kind of one's own: the object says what is wanted, and an operator makes its children match. */

import type { KubernetesObject } from '../../../../model/api/object.ts';
import { keyIn, splitKey } from '../../../../model/objects/keys.ts';
import { translatedSubject } from '../../../../words/output.ts';
import { withStop } from '../../../../words/writing.ts';
import { BRAND, GOOD, OUTLINE } from '../../../kit/colours.ts';
import { columns, type Point, point, type Rect, rect } from '../../../kit/geometry.ts';
import { arrow } from '../../../kit/sheet/marks.ts';
import { part, pill } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { isJustNow } from '../../../kit/sheet/slow-motion.ts';
import { BODY, text } from '../../../kit/sheet/type.ts';
import { addChildren, type Child, childOf, missingChild } from './operator-children.ts';
import { type OperatorLoop, operatorLoops } from './operator-loop.ts';
import { addParent } from './operator-parent.ts';
import { OPERATOR as TEXT } from './text.ts';

/** An operator acts within milliseconds. The picture tells of it for this long, and longer while the clock runs fast. */
const TOLD_MS = 8_000;

export function drawOperator(sheet: Sheet, object: KubernetesObject): void {
  const { kind, metadata } = object;
  const key = keyIn(object);
  sheet.shown = { key, title: TEXT.title };
  // With this answer at hand, the picture can stay when the object goes.
  sheet.ask('deletions', { key });
  const loops = operatorLoops(sheet, object);
  const writes = loops.filter(
    ({ lastWrite }) => lastWrite && (sheet.state.now - lastWrite.at < TOLD_MS || isJustNow(sheet, lastWrite.at, 3)),
  );
  const acting = writes.sort((a, b) => (b.lastWrite?.at ?? 0) - (a.lastWrite?.at ?? 0))[0];
  const created = acting?.lastWrite?.did === 'create' ? acting.lastWrite.keys : [];
  // A child is back within milliseconds, so the gap is shown first.
  const awaited = isJustNow(sheet, acting?.lastWrite?.at) ? created : [];
  sheet.isSlowed = awaited.length > 0;
  const present = sheet.state.ownedBy(metadata.uid ?? '').filter((child) => !awaited.includes(child));
  const missing = [...new Set([...awaited, ...loops.flatMap((one) => one.missing)])].filter(
    (child) => !present.includes(child),
  );
  const children = present.map((child): Child => {
    const found = childOf(sheet, child);
    return created.includes(child) && found.word === undefined ? { ...found, word: TEXT.new, colour: BRAND } : found;
  });
  // A child of a kind that the code no longer watches is still there, but the operator does not find it.
  const actual = present.filter((child) => loops.some((one) => one.childKinds.includes(splitKey(child).kind))).length;
  addParent(sheet, object);
  addChildren(sheet, metadata.name, [...children, ...missing.map(missingChild)], true);
  addOperators(sheet, loops, sheet.isSlowed ? undefined : acting, actual, missing.length);
  const [first] = loops;
  const problem = loops.find((one) => one.problem)?.problem;
  const troubled = children.find(({ isTroubled }) => isTroubled);
  if (first === undefined) sheet.say(TEXT.say.alone(kind, metadata.name), TEXT.say.aloneRest);
  else if (problem) sheet.say(withStop(wordsOf(problem)), TEXT.say.problemRest);
  else if (troubled) {
    const child = splitKey(troubled.key);
    sheet.say(withStop(`${child.kind} ${child.name}: ${troubled.word}`), TEXT.say.troubledRest);
  } else sheet.say(TEXT.say.compared(first.desired ?? 0, actual), TEXT.say.loop);
}

function wordsOf({ cause, denied }: NonNullable<OperatorLoop['problem']>): string {
  if (denied) return TEXT.denied(denied.verb, denied.resource);
  return TEXT.problems[cause === 'permission' ? 'request' : cause];
}

function addOperators(
  sheet: Sheet,
  loops: readonly OperatorLoop[],
  acting: OperatorLoop | undefined,
  actual: number,
  missing: number,
): void {
  const area: Rect = sheet.by(rect(230, 404, 500, 80), rect(20, 222, 440, 76));
  const [first] = loops;
  if (first === undefined) {
    sheet.add('controller', part(area, TEXT.absent, { job: TEXT.nobodyActs, mode: 'absent' }));
    return;
  }
  for (const [i, place] of columns(area, loops.length, 18).entries()) {
    const loop = loops[i] as OperatorLoop;
    const isStuck = loop.problem !== undefined && loop.problem.cause !== 'fight';
    const mode = isStuck ? 'down' : loop === acting ? 'acting' : 'idle';
    const most = Math.floor(place.width / 13);
    const name = loop.name.length > most ? `${loop.name.slice(0, most - 1)}…` : loop.name;
    sheet.add(
      i === 0 ? 'controller' : `controller/${i}`,
      part(place, name, { job: loops.length > 1 ? TEXT.operator : TEXT.job, mode }),
      { label: `${TEXT.operator} ${loop.name}`, selects: { type: 'object', key: loop.pod } },
    );
  }
  const problem = loops.find((one) => one.problem)?.problem;
  const ways: Point[][] = sheet.by(
    [
      [point(110, 334), point(110, 444), point(216, 444)],
      [point(420, 334), point(420, 392)],
      [point(742, 444), point(776, 444), point(776, 338)],
    ],
    [
      [point(70, 176), point(70, 212)],
      [point(70, 416), point(70, 310)],
      [point(250, 308), point(250, 412)],
    ],
  );
  sheet.lines(
    'loop',
    ways.map((way, i) => arrow(way, i < 2 || acting ? BRAND : OUTLINE, 4.5)),
  );
  const style = { size: BODY, colour: BRAND, isBold: true, align: 'start' } as const;
  const { desired } = acting ?? first;
  // A write that has partly failed would be told as if it had been all that was needed.
  const { did, keys = [] } = (problem?.cause === 'request' ? undefined : acting?.lastWrite) ?? {};
  // While the picture tells of a write, the count is the one that led to it.
  const counts =
    did === 'create' || did === 'delete'
      ? TEXT.found(Math.max(0, actual + (did === 'create' ? -keys.length : keys.length)))
      : TEXT.finds(actual);
  if (desired !== undefined) {
    sheet.add('wants', text(sheet.by(point(124, 366), point(88, 196)), TEXT.wants(desired), { ...style, width: 270 }));
    sheet.add('counts', text(sheet.by(point(436, 366), point(88, 362)), counts, { ...style, width: 150 }));
  }
  const isIdle = did === undefined && desired === actual && missing === 0;
  const does = did ? TEXT.did[did](keys.length) : isIdle ? TEXT.nothingToDo : '';
  if (problem !== undefined) {
    const at = sheet.by(point(480, 514), point(264, 360));
    const options = sheet.by({ width: 900 }, { width: 212, lines: 4, align: 'start' as const });
    sheet.add('problem', pill(at, wordsOf(problem), { tone: 'bad', ...options }), {
      tooltip: translatedSubject(problem.text),
    });
  }
  if (does !== '' && (problem === undefined || (did && !sheet.isNarrow)))
    sheet.add(
      'does',
      text(sheet.by(point(792, 386), point(268, 362)), does, {
        ...style,
        width: sheet.by(162, 204),
        lines: 3,
        colour: isIdle ? GOOD : BRAND,
      }),
    );
}
