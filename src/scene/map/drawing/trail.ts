/** The first and the last steps of the story stand in a corner. The same numbers stand on who has acted, and on what has changed. */

import { BRAND, INK, SOFT } from '../../kit/colours.ts';
import { centre, point, type Rect, rect } from '../../kit/geometry.ts';
import { groupBy } from '../../kit/group-by.ts';
import { shifted } from '../../kit/sheet/marks.ts';
import { text } from '../../kit/sheet/type.ts';
import type { TrailStep } from '../contents/trail.ts';
import { fitting, GAP, LINE, widthOf } from '../measures.ts';
import { NUMBER_RADIUS, numberBadge } from './shapes.ts';
import { type MapDrawing, noteText } from './shared.ts';

const MOST = 3;
const MOST_OF_WHOLE = 6;
const INDENT = 34;
const HEIGHT = 2 * LINE + 1;
const BRIEF_HEIGHT = 2 * NUMBER_RADIUS + 3;
const LEAST_WIDTH = 215;

interface ShownStep extends TrailStep {
  /** The number that it has on the map. */
  readonly badge: number;
  readonly isNow: boolean;
}

interface PlacedStep {
  readonly step: TrailStep;
  readonly area: Rect;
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
  for (const [i, step] of shown.entries()) addStep(map, step, (placed[i] as PlacedStep).area);
  if (news) addLine(map, single, news);
  addNumbers(map, news ? [single] : shown);
}

/** A whole trail lists only who has acted, if it would otherwise have to leave a step out. */
function placeTrail(map: MapDrawing, corner: Rect): PlacedStep[] {
  const { trail, parts } = map.contents;
  const isWhole = parts.has('whole-trail');
  const wanted = byWorth(map, trail).slice(0, isWhole ? MOST_OF_WHOLE : MOST);
  const usual = placeSteps(wanted, corner, HEIGHT);
  if (!isWhole || usual.length === wanted.length) return usual;
  const brief = placeSteps(wanted, corner, BRIEF_HEIGHT);
  return brief.length === wanted.length ? brief : usual;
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
function placeSteps(steps: readonly TrailStep[], corner: Rect, height: number): PlacedStep[] {
  const widthFor = ({ who, wordings }: TrailStep): number =>
    INDENT + Math.max(widthOf(who, true), height === HEIGHT ? widthOf(wordings[0] ?? '') : 0);
  const lines = Math.floor((corner.height + 2) / height);
  if (lines < 1 || corner.width < LEAST_WIDTH) return [];
  const fits = (some: readonly TrailStep[], perColumn: number): boolean =>
    [...groupBy(some, (step) => Math.floor(some.indexOf(step) / perColumn)).values()].reduce(
      (sum, column) => sum + Math.max(...column.map(widthFor)) + 3 * GAP,
      -3 * GAP,
    ) <= corner.width;
  const forms = steps.map((_, i) => steps.slice(0, steps.length - i).sort((one, other) => one.number - other.number));
  const shown = forms.find((some) => some.length <= lines || fits(some, lines)) ?? [];
  let { x } = corner;
  return [...groupBy(shown, (step) => Math.floor(shown.indexOf(step) / lines)).values()].flatMap((column) => {
    const width = Math.min(corner.width, Math.max(...column.map(widthFor)));
    const left = x;
    x += width + 3 * GAP;
    return column.map((step, i) => ({ step, area: rect(left, corner.y + i * height, width, height - 2) }));
  });
}

const labelOf = ({ badge, who, wordings }: ShownStep): string => `${badge}. ${who} ${wordings[0]}`;

function addStep({ sheet }: MapDrawing, step: ShownStep, area: Rect): void {
  const { isNow } = step;
  const at = point(area.x + INDENT, area.y + 13);
  const style = { width: area.width - INDENT, align: 'start', isName: true } as const;
  const drawing = [
    numberBadge(point(area.x + NUMBER_RADIUS, at.y), step.badge, isNow),
    text(at, step.who, { ...style, isBold: true, colour: isNow ? BRAND : INK }),
    area.height > BRIEF_HEIGHT &&
      text(shifted(at, 0, LINE - 2), fitting(style.width, step.wordings), { ...style, colour: SOFT }),
  ];
  sheet.add(`trail/${step.number}`, drawing, {
    area,
    glides: true,
    aliases: [`card/${step.number}`],
    label: labelOf(step),
  });
}

/** Below the nodes, the API server has one line for the latest step. */
function addLine({ sheet }: MapDrawing, step: ShownStep, area: Rect): void {
  const { isNow } = step;
  const { y } = centre(area);
  const who = Math.min(widthOf(step.who, true), area.width - INDENT);
  const rest = area.width - INDENT - who - GAP;
  const drawing = [
    numberBadge(point(area.x + NUMBER_RADIUS, y), step.badge, isNow),
    text(point(area.x + INDENT, y), step.who, {
      width: who,
      align: 'start',
      isBold: true,
      isName: true,
      colour: isNow ? BRAND : INK,
    }),
    noteText(point(area.x + INDENT + who + GAP, y), { words: fitting(rest, step.wordings), colour: SOFT }, rest),
  ];
  sheet.add(`trail/${step.number}`, drawing, { area, aliases: [`card/${step.number}`], label: labelOf(step) });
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
  for (const [, all] of groupBy(spotted, ({ spot }) => `${spot.x} ${spot.y}`)) {
    const shown = all.slice(-all[0].most);
    for (const [i, { id, step, spot }] of shown.entries()) {
      const at = shifted(spot, (i + 1 - shown.length) * (2 * NUMBER_RADIUS + 1));
      sheet.add(`number/${step.number}/${id}`, numberBadge(at, step.badge, step.isNow), {
        layer: 'control',
        isPinned: id.startsWith('node/'),
      });
    }
  }
}
