/** The parts of a figure that are lines of text: what commands print, a pod's log, and events. */
import type { Event, Pod } from '../../model/api/generated/types.ts';
import { objectsOf } from '../../model/state/cluster-state.ts';
import { BAD, FAINT, INK, OUTLINE, SOFT, SUNKEN } from '../kit/colours.ts';
import { inset, type Rect } from '../kit/geometry.ts';
import type { Colour } from '../kit/scene.ts';
import { box } from '../kit/sheet/marks.ts';
import { INSET, LINE, line, lines } from './card.ts';
import type { Card, FigureContext } from './context.ts';
import { WORDS } from './text.ts';

type Strip = keyof typeof WORDS.strips;
type Line = readonly [text: string, colour: Colour];

/** Of one character, with the room to spare that all text in a figure has. */
const LETTER = 11.7;

function linesOf(context: FigureContext, strip: Strip, pod: Pod | undefined): Line[] {
  const { sheet, printed, namespace } = context;
  const { state, questions } = sheet;
  if (strip === 'output' || strip === 'terminal')
    return printed.map(({ text, isCommand }) => (isCommand ? [`$ ${text}`, INK] : [text, SOFT]));
  if (strip === 'logs') {
    const log = pod && questions.ask({ ask: 'logs', namespace: pod.metadata.namespace ?? '', pod: pod.metadata.name });
    return (log ?? '')
      .split('\n')
      .filter(Boolean)
      .slice(-20)
      .map((text) => [text, SOFT]);
  }
  const events = objectsOf<Event>(state, state.keysOfKind('Event'))
    .filter(({ metadata, involvedObject }) => metadata.namespace === namespace && involvedObject.kind !== 'Node')
    .sort((one, other) => Number(one.metadata.resourceVersion) - Number(other.metadata.resourceVersion));
  return eventLines(events).slice(-20);
}

/** From this length on, a message leaves out the details that it has in parentheses. */
const LONG_MESSAGE = 280;
const MOST_LINES = 12;

/** Warnings that differ only in the generated name of a pod are shown once, with their count. */
function eventLines(events: readonly Event[]): Line[] {
  const said = new Map<string, { readonly line: Line; readonly times: number }>();
  for (const { type, reason, message = '', count = 1 } of events) {
    const isWarning = type === 'Warning';
    const whole = message.replace('(combined from similar events): ', '');
    const key = `${reason} ${isWarning ? whole.replace(/-[b-df-hj-np-tv-xz24-9]{5}\b/g, '') : whole}`;
    const times = (said.get(key)?.times ?? 0) + count;
    const text = whole.length > LONG_MESSAGE ? whole.replace(/ \([^()]{20,}\)/g, '') : whole;
    said.delete(key);
    said.set(key, {
      times,
      line: [`${reason}${isWarning && times > 1 ? ` (x${times})` : ''}: ${text}`, isWarning ? BAD : SOFT],
    });
  }
  return [...said.values()].map((one) => one.line);
}

const lettersIn = (width: number): number => Math.max(8, Math.floor((width - 2 * INSET) / LETTER));

function wrapped([text, colour]: Line, letters: number): Line[] {
  const pieces = new RegExp(`\\S.{0,${letters - 1}}(?=\\s|$)|\\S{${letters}}`, 'g');
  return (/\S {3,}\S/.test(text) ? [text] : (text.match(pieces) ?? [])).map((piece) => [piece, colour]);
}

/** Where lines are left out, the last one that is kept ends in an ellipsis. */
const firstOf = (all: readonly Line[], count: number, letters: number): Line[] =>
  all
    .slice(0, count)
    .map(([text, colour], i) => [
      i === count - 1 && count < all.length ? `${text.slice(0, letters - 1)}…` : text,
      colour,
    ]);

/** The newest lines that fit. A sentence is broken into lines, and the row of a table is cut. */
export function stripCard(context: FigureContext, strip: Strip, pod: Pod | undefined): Card {
  const all = linesOf(context, strip, pod);
  const title = WORDS.strips[strip];
  const draw = (area: Rect): void => {
    const letters = lettersIn(area.width);
    const broken = all.map((one) => wrapped(one, letters));
    const count = Math.max(1, Math.floor((area.height - 12) / LINE));
    // An earlier event is shown whole or not at all.
    const whole = broken.filter((_, i) => i === broken.length - 1 || broken.slice(i).flat().length <= count);
    const newest = strip === 'events' ? firstOf(whole.flat(), count, letters) : broken.flat().slice(-count);
    const shown: Line[] = all.length === 0 ? [[title, FAINT]] : newest;
    const rows = Array.from({ length: count }, (_, i) =>
      line(shown[i]?.[0] ?? '', { isMono: true, colour: shown[i]?.[1] }),
    );
    const said = all.slice(-count).map(([text]) => text);
    const ground = box(area, { fill: SUNKEN, stroke: OUTLINE, strokeWidth: 2 });
    context.sheet.add(strip, [ground, lines(inset(area, INSET, 0), rows)], {
      area,
      label: `${title}: ${said.join('. ')}`,
    });
  };
  const heightAt = (width: number): number =>
    Math.max(
      0,
      ...all.map((one) =>
        one[1] === BAD ? 16 + LINE * Math.min(MOST_LINES, wrapped(one, lettersIn(width)).length) : 0,
      ),
    );
  return { id: strip, heightAt, draw };
}
