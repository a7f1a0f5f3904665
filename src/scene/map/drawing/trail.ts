/** The first and the last steps of the story stand in a corner. The same numbers stand on who has acted, and on what has changed. */

import { groupBy } from '../../../model/lists.ts';
import { BRAND, INK, SOFT } from '../../kit/colours.ts';
import { centre, type Point, point, type Rect, rect } from '../../kit/geometry.ts';
import { around, shifted } from '../../kit/sheet/marks.ts';
import { text } from '../../kit/sheet/type.ts';
import type { TrailStep } from '../contents/trail.ts';
import { fitting, GAP, LINE, widthOf } from '../measures.ts';
import { clearOfText, textsOn } from './clear-of-text.ts';
import { NUMBER_RADIUS, numberBadge } from './shapes.ts';
import { type MapDrawing, noteText } from './shared.ts';

/** A step takes one line where the corner is wide, and otherwise two. At its briefest it only says who has acted. */
const HEIGHTS = { line: 2 * NUMBER_RADIUS + 5, stacked: 2 * LINE + 1, brief: 2 * NUMBER_RADIUS + 3 };
type Form = keyof typeof HEIGHTS;

const MOST = { line: 4, stacked: 3, ofWhole: 6 };
const INDENT = 34;
const LEAST_WIDTH = 215;
const LEAST_FOR_LINE = 460;

interface ShownStep extends TrailStep {
  /** The number that it has on the map. */
  readonly badge: number;
  readonly isNow: boolean;
}

interface PlacedStep {
  readonly step: TrailStep;
  readonly area: Rect;
  readonly form: Form;
}

export function addTrail(map: MapDrawing, corner: Rect): void {
  const { contents, layout } = map;
  const { trail } = contents;
  const last = trail.at(-1);
  if (last === undefined) return;
  const current = trail.findLast((step) => isCurrent(map, step));
  const isNow = (step: TrailStep): boolean => step === current;
  const news = layout.plane?.news;
  const placed = news ? [] : placeTrail(map, corner);
  // Gaps between the numbers would make the reader look for the missing steps.
  const shown = placed.map(({ step }, i) => ({ ...step, badge: i + 1, isNow: isNow(step) }));
  const single = { ...last, badge: last.number, isNow: isNow(last) };
  for (const [i, step] of shown.entries()) addStep(map, step, placed[i] as PlacedStep);
  // Below the nodes, the API server has one line for the latest step.
  if (news) addStep(map, single, { area: news, form: 'line' });
  addNumbers(map, news ? [single] : shown);
}

/** A whole trail lists only who has acted, if it would otherwise have to leave a step out. */
function placeTrail(map: MapDrawing, corner: Rect): PlacedStep[] {
  const { trail, parts } = map.contents;
  const isWhole = parts.has('whole-trail');
  const usual = corner.width >= LEAST_FOR_LINE ? 'line' : 'stacked';
  const wanted = byWorth(map, trail).slice(0, MOST[isWhole ? 'ofWhole' : usual]);
  const forms: Form[] = isWhole ? [usual, 'stacked', 'brief'] : [usual];
  const ways = forms.map((form) => placeSteps(wanted, corner, form));
  return ways.find(({ length }) => length === wanted.length) ?? ways[0] ?? [];
}

/** The last step stays longest, then the one that is being told, the first, which has caused all, and a turning point. */
function byWorth(map: MapDrawing, steps: readonly TrailStep[]): TrailStep[] {
  const told = map.sheet.focus.step && steps.findLast((step) => isCurrent(map, step));
  const turningPoint = steps.findLast((step) => step.isTurningPoint);
  return [...new Set([steps.at(-1), told, steps[0], turningPoint, ...steps.toReversed()])].flatMap(
    (step) => step ?? [],
  );
}

/** During a story, the step that the sentence tells is blue. Otherwise the last one is, while it is new. */
const isCurrent = ({ sheet, contents }: MapDrawing, { actors, isNews }: TrailStep): boolean =>
  sheet.focus.step === undefined ? isNews : actors.some((id) => contents.roles.agentActs(id, sheet.focus));

/** In as many columns as fit. Those at the end of the list give way. */
function placeSteps(steps: readonly TrailStep[], corner: Rect, form: Form): PlacedStep[] {
  const height = HEIGHTS[form];
  const widthFor = (step: TrailStep): number => {
    const [who, did] = [widthOf(step.who, true), widthOf(step.wordings[0] ?? '')];
    return INDENT + { line: who + GAP + did + 1, stacked: Math.max(who, did), brief: who }[form];
  };
  const lines = Math.floor((corner.height + 2) / height);
  if (lines < 1 || corner.width < LEAST_WIDTH) return [];
  const fits = (some: readonly TrailStep[], perColumn: number): boolean =>
    [...groupBy(some, (step) => Math.floor(some.indexOf(step) / perColumn)).values()].reduce(
      (sum, column) => sum + Math.max(...column.map(widthFor)) + 3 * GAP,
      -3 * GAP,
    ) <= corner.width;
  const choices = steps.map((_, i) => steps.slice(0, steps.length - i).sort((one, other) => one.number - other.number));
  const shown = choices.find((some) => some.length <= lines || fits(some, lines)) ?? [];
  let { x } = corner;
  return [...groupBy(shown, (step) => Math.floor(shown.indexOf(step) / lines)).values()].flatMap((column) => {
    const width = Math.min(corner.width, Math.max(...column.map(widthFor)));
    const left = x;
    x += width + 3 * GAP;
    return column.map((step, i) => ({ step, form, area: rect(left, corner.y + i * height, width, height - 2) }));
  });
}

const labelOf = ({ badge, who, wordings }: ShownStep): string => `${badge}. ${who} ${wordings[0]}`;

function addStep({ sheet }: MapDrawing, step: ShownStep, { area, form }: Omit<PlacedStep, 'step'>): void {
  const { isNow } = step;
  const at = point(area.x + INDENT, form === 'line' ? centre(area).y : area.y + 13);
  const width = area.width - INDENT;
  const taken = form === 'line' ? Math.min(widthOf(step.who, true), width) + GAP : 0;
  const words = fitting(width - taken, step.wordings);
  const style = { width, align: 'start', isName: true } as const;
  const drawing = [
    numberBadge(point(area.x + NUMBER_RADIUS, at.y), step.badge, isNow),
    text(at, step.who, { ...style, isBold: true, colour: isNow ? BRAND : INK }),
    form === 'line' && noteText(shifted(at, taken), { words, colour: SOFT }, width - taken),
    form === 'stacked' && text(shifted(at, 0, LINE - 2), words, { ...style, colour: SOFT }),
  ];
  sheet.add(`trail/${step.number}`, drawing, {
    area,
    glides: true,
    aliases: [`card/${step.number}`],
    label: labelOf(step),
  });
}

/** A component has the numbers of its last two steps, and a record that of its last. */
function addNumbers({ sheet, drawn }: MapDrawing, steps: readonly ShownStep[]): void {
  const ofActors = steps.flatMap((step) =>
    step.actors.map((id) => ({ id, step, most: id.includes('@') || id === 'kubectl' ? 1 : 2 })),
  );
  const ofChanges = steps.flatMap((step) => (step.changed ? { id: step.changed, step, most: 1 } : []));
  const spotted = [...ofActors, ...ofChanges].flatMap((one) => {
    const spot = drawn.spots.get(one.id);
    return spot ? { ...one, spot } : [];
  });
  const texts = textsOn(sheet);
  for (const [, all] of groupBy(spotted, ({ spot }) => `${spot.x} ${spot.y}`)) {
    const shown = all.slice(-all[0].most);
    const inLine = shown.map(({ spot }, i) => shifted(spot, (i + 1 - shown.length) * (2 * NUMBER_RADIUS + 1)));
    const places = clearOfText(sheet, texts, inLine, NUMBER_RADIUS);
    // The next badge keeps clear of these as well.
    texts.push(...places.map((at) => around(at, NUMBER_RADIUS)));
    for (const [i, { id, step }] of shown.entries()) {
      sheet.add(`number/${step.number}/${id}`, numberBadge(places[i] as Point, step.badge, step.isNow), {
        layer: 'control',
        isPinned: id.startsWith('node/'),
      });
    }
  }
}
