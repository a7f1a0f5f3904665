/** What the reader has done last. The cards tell only the latest change, and a fault is not written to the API at all. */

import { hasFactWords, say } from '../../../words/first-words.ts';
import { ageText } from '../../kit/api-time.ts';
import { BAD, FAINT, SOFT } from '../../kit/colours.ts';
import { point } from '../../kit/geometry.ts';
import { shifted } from '../../kit/sheet/marks.ts';
import { text } from '../../kit/sheet/type.ts';
import { LINE } from '../measures.ts';
import { TEXT } from '../text.ts';
import type { MapDrawing } from './shared.ts';

const MOST = 3;
const AGE_WIDTH = 56;

/** Of a patch, the last field that it sets says more than its first braces. */
const briefly = (command: string): string =>
  command.replace(/^kubectl /, '').replace(/ -p '.*"(\w+)":(?!\{)(.*?)\}[\]}]*'$/, ' … $1: $2');

export function addHistory({ sheet, layout: { history: room } }: MapDrawing): void {
  const { now, marks } = sheet.state;
  const { commandsFrom = 0 } = sheet.focus;
  const lines = Math.floor(room.height / LINE) - 1;
  const latest = marks.filter(({ at }) => at >= commandsFrom && at <= now).slice(-MOST);
  if (latest.length === 0 || lines < MOST || !hasFactWords()) return;
  const failed = latest.map(({ failedAt }) => failedAt !== undefined && failedAt <= now);
  const sentences = latest.map(({ fact }, i) => {
    const sentence = (fact.say === 'command' ? briefly(fact.command) : say(fact)).slice(0, 200);
    return failed[i] ? TEXT.failedCommand(sentence) : sentence;
  });
  const style = { width: room.width - AGE_WIDTH, align: 'start', grows: 'down', colour: SOFT } as const;
  const drawing = text(shifted(room, 0, 12), TEXT.history, { ...style, isBold: true });
  let y = room.y + 12 + LINE;
  // What a short sentence leaves goes to the later ones.
  let spare = Math.max(0, lines - latest.length - 1);
  for (const [i, { at }] of latest.entries()) {
    const words = text(point(room.x + AGE_WIDTH, y), sentences[i] ?? '', {
      ...style,
      colour: failed[i] ? BAD : SOFT,
      lines: 1 + Math.min(2, Math.floor(spare / (latest.length - i))),
    });
    spare -= words.length - 1;
    const age = ageText(now, at).replace(/(?<=[mh])\d.*/, '');
    drawing.push(...text(point(room.x, y), age, { ...style, colour: FAINT }), ...words);
    y += words.length * LINE;
  }
  sheet.add('history', drawing, {
    glides: true,
    label: `${TEXT.history}: ${sentences.join('; ')}`,
    tooltip: sentences.join('\n'),
  });
}
