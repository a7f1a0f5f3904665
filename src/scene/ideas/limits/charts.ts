/** What a container has used against its limit, over time, and what has become of it. */
import type { Act } from '../../../model/act.ts';
import type { UseStep } from '../../../model/pictures/resources.ts';
import { BAD, GOOD, INK, mix, OUTLINE, SOFT, SURFACE, WARN } from '../../colours.ts';
import { bottom, centre, type Point, point, type Rect, rect, right } from '../../geometry.ts';
import { typed } from '../kit/acts.ts';
import { amountText, parseAmount, quantityFor, roundAmounts } from '../kit/amounts.ts';
import { chart, scaleOf } from '../kit/charts.ts';
import { knob, note, wasTried } from '../kit/controls.ts';
import { arrow, box, line, shifted } from '../kit/marks.ts';
import { addPod } from '../kit/pods.ts';
import { cross, pill, type Tone } from '../kit/shapes.ts';
import type { Sheet } from '../kit/sheet.ts';
import { captioned, TITLE, text } from '../kit/type.ts';
import { type Charted, type Condition, conditionOf } from './subjects.ts';
import { TEXT } from './text.ts';

export const WINDOW_MS = 60_000;
const HEADROOM = 1.15;

export function addChart(sheet: Sheet, charted: Charted, area: Rect): void {
  const { resource, steps } = charted;
  const { now } = sheet.state;
  const [head, foot] = sheet.by([54, 150], [58, 72]) as [number, number];
  const plot = rect(area.x, area.y + head, area.width - 26, area.height - head - foot);
  const isCpu = resource === 'cpu';
  const used = (step: UseStep): number => (isCpu ? step.cpuMillis : step.memoryBytes);
  const wanted = (step: UseStep): number => (isCpu ? step.wantedMillis : step.memoryBytes);
  const limitAt = (step: UseStep): number => (isCpu ? step.cpuLimit : step.memoryLimit);
  const shown = steps.filter((_, i) => (steps[i + 1]?.at ?? now) > now - WINDOW_MS);
  // Earlier steps count too, so that a limit can always be dragged back to where it was.
  const [need, allowed] = [Math.max(0, ...steps.map(wanted)), Math.max(charted.limit, ...steps.map(limitAt))];
  // A limit above what is wanted needs no room to rise, so the scale stays when it is dragged to the top.
  const most = ceilingOf(
    charted,
    Math.max(need * HEADROOM, allowed * (isCpu || allowed > need * HEADROOM ? 1 : HEADROOM)),
  );
  const [xOf, yOf] = [scaleOf(now - WINDOW_MS, now, plot.x, right(plot)), scaleOf(0, most, bottom(plot), plot.y)];
  const trace = (value: (step: UseStep) => number): Point[] =>
    shown.flatMap((step, i) => [step.at, shown[i + 1]?.at ?? now].map((at) => point(xOf(at), yOf(value(step)))));
  const condition = conditionOf(charted, now - WINDOW_MS);
  const title = { width: 180, size: TITLE, isBold: true, align: 'start' } as const;
  sheet.add(`title/${resource}`, text(point(area.x, area.y + 20), TEXT.resource(resource), title));
  const isDenied = shown.some((step) => wanted(step) > used(step));
  sheet.backdrop(
    `chart/${resource}`,
    [
      isDenied && line([...trace(wanted), ...trace(used).reverse()], { fill: mix(WARN, 14, 'transparent'), radius: 0 }),
      isDenied && line(trace(wanted), { stroke: WARN, isDashed: true, radius: 0 }),
      chart(plot, trace(used), GOOD),
    ],
    { area: plot, label: TEXT.uses(amountText(resource, shown.map(used).at(-1) ?? 0)) },
  );
  const { limit } = charted;
  const dragged = Number(sheet.choice(resource) ?? limit);
  const y = yOf(limit);
  const last = shown.at(-1);
  if (limit > 0) {
    const hasChanged = shown.some((step) => limitAt(step) !== limit);
    const points = [...(hasChanged ? trace(limitAt) : [point(plot.x, y)]), point(right(plot), y)];
    sheet.lines(`limit/${resource}`, [
      hasChanged && line([point(plot.x, y), point(right(plot), y)], { stroke: SOFT, isDotted: true }),
      line(points, { stroke: INK, strokeWidth: 4, radius: 0 }),
    ]);
  }
  if (dragged !== limit) {
    const points = [point(plot.x, yOf(dragged)), point(right(plot), yOf(dragged))];
    sheet.lines(`planned/${resource}`, line(points, { stroke: INK, isDashed: true }));
  }
  const isCut = !isCpu && condition === 'killed' && limit > 0 && need > limit;
  if (isCut) {
    const points = [point(plot.x, yOf(need)), point(right(plot), yOf(need))];
    sheet.lines('peak', line(points, { stroke: WARN, isDashed: true }));
  }
  const amount = (value: (step: UseStep) => number): string => amountText(resource, last ? value(last) : 0);
  addLabels(sheet, resource, plot.x + 4, [
    dragged !== limit && {
      tone: 'plain',
      y: Math.max(plot.y + 8, yOf(dragged)),
      words: TEXT.newLimit(amountText(resource, dragged)),
    },
    limit > 0 && { tone: 'code', y: y - plot.y < 20 ? y + 8 : y - 24, words: TEXT.limit(amountText(resource, limit)) },
    isCut && { tone: 'warn', y: yOf(need) - 22, words: TEXT.peak(amountText(resource, need)) },
    condition === 'throttled' && {
      tone: 'warn',
      y: yOf(last ? wanted(last) : 0) - 22,
      words: TEXT.wants(amount(wanted)),
    },
    last?.isRunning === true &&
      (isCpu || condition === 'within' || limit === 0) &&
      (limit === 0 || y < bottom(plot) - 60) && {
        tone: 'good',
        y: Math.min(bottom(plot) - 22, yOf(used(last)) + 28),
        words: (isCpu ? TEXT.gets : TEXT.uses)(amount(used)),
      },
  ]);
  const kills = shown.filter(({ at, isOutOfMemory }) => !isCpu && isOutOfMemory && at > now - WINDOW_MS);
  sheet.lines(
    `kills/${resource}`,
    kills.map(({ at, memoryLimit }) => cross(point(Math.max(24, xOf(at)), yOf(memoryLimit)), 19)),
  );
  if (!sheet.isNarrow)
    sheet.add(
      `time/${resource}`,
      text(point(plot.x, bottom(plot) + 16), TEXT.time, { width: 200, align: 'start', colour: SOFT }),
    );
  addOutcome(sheet, charted, condition, rect(area.x, bottom(area) - sheet.by(112, 64), area.width, sheet.by(112, 60)));
  if (limit > 0) addKnob(sheet, charted, dragged, most, (amount) => point(right(plot) + 2, yOf(amount)), condition);
}

interface Label {
  readonly tone: Tone;
  readonly y: number;
  readonly words: string;
}

/** Words on the chart's lines. One that would cover an earlier one is left out. */
function addLabels(sheet: Sheet, resource: string, x: number, labels: readonly (Label | false)[]): void {
  const taken: number[] = [];
  for (const { tone, y, words } of labels.filter((one) => one !== false)) {
    if (taken.some((one) => Math.abs(one - y) < 37)) continue;
    taken.push(y);
    const options = { width: 260, tone, align: 'start', isMono: false, isBold: true } as const;
    sheet.add(`label/${resource}/${tone}`, pill(point(x, y), words, options));
  }
}

/** The top of the chart. It is a round amount, so that it seldom changes. */
function ceilingOf({ resource }: Charted, least: number): number {
  const unit = resource === 'cpu' ? 1000 / 64 : 2 ** 24;
  const power = unit * 2 ** Math.max(0, Math.ceil(Math.log2(least / unit)));
  return power * 0.75 >= least ? power * 0.75 : power;
}

function addOutcome(sheet: Sheet, { resource, pod, container }: Charted, condition: Condition, area: Rect): void {
  const size = sheet.by(68, 50);
  const at = sheet.by(point(area.x + 310, area.y + 38), point(area.x + 30, area.y + 30));
  addPod(sheet, pod, at, size, { id: `pod/${resource}` });
  if (condition === 'unknown') return;
  const restarts = pod.status?.containerStatuses?.find(({ name }) => name === container.name)?.restartCount ?? 0;
  const [meaning, term, colour] = {
    stopped: [TEXT.outcome.stopped, '', SOFT],
    killed: [TEXT.outcome.killed, TEXT.term.killed, BAD],
    restarted: [TEXT.outcome.restarted, TEXT.term.restarted(restarts), BAD],
    throttled: [TEXT.outcome.throttled, TEXT.term.throttled, WARN],
    within: [TEXT.outcome.within(resource), TEXT.term.within, GOOD],
    unlimited: [TEXT.outcome.unlimited, TEXT.term.unlimited, INK],
  }[condition] as [string, string, string];
  if (sheet.isNarrow) {
    const style = { width: area.width - 70, align: 'start', colour } as const;
    sheet.add(`outcome/${resource}`, captioned(shifted(at, 38), meaning, term, style));
    return;
  }
  const { name } = (sheet.apps.ofPod(pod)?.object ?? pod).metadata;
  const isActing = condition === 'throttled' || condition === 'killed' || condition === 'restarted';
  const kernel = rect(area.x, area.y + 4, 220, 68);
  const deed = isActing ? TEXT.deeds[resource] : TEXT.deeds.none;
  sheet.add(`kernel/${resource}`, [
    box(kernel, { fill: isActing ? mix(colour, 12) : SURFACE, stroke: isActing ? colour : OUTLINE }),
    captioned(centre(kernel), TEXT.kernel, deed, { width: kernel.width - 10, colour: isActing ? colour : INK }),
    text(shifted(at, 42), name.length > 7 ? 'Pod' : name, {
      width: 96,
      size: TITLE,
      isBold: true,
      align: 'start',
    }),
    isActing && arrow([point(right(kernel), at.y), shifted(at, -size / 2 - 6)], colour, 6),
  ]);
  const style = { width: area.width, size: TITLE, isBold: true, colour, align: 'start' } as const;
  const words = isActing ? TEXT.result(meaning, resource === 'cpu' ? term : 'OOMKilled') : meaning;
  sheet.add(`outcome/${resource}`, text(point(area.x, bottom(area) - 16), words, style), { tooltip: term });
}

function addKnob(
  sheet: Sheet,
  charted: Charted,
  limit: number,
  most: number,
  placeOf: (amount: number) => Point,
  condition: Condition,
): void {
  const { resource, container, pod } = charted;
  const request = parseAmount(resource, container.resources?.requests?.[resource]);
  // A resize may not change a pod's QoS class.
  const isGuaranteed = pod.status?.qosClass === 'Guaranteed';
  const amounts = roundAmounts(resource, most, 8).filter((one) => isGuaranteed || one > request);
  const stops = [...new Set([...amounts, charted.limit])]
    .sort((one, other) => one - other)
    .map((one) => ({ ...placeOf(one), value: String(one), label: amountText(resource, one) }));
  const acts = limit === charted.limit ? [] : resize(charted, limit, isGuaranteed);
  knob(sheet, resource, placeOf(limit), 'down', { label: TEXT.knob(resource), value: String(limit), stops, acts });
  const isNext = resource === 'cpu' || wasTried(sheet, 'cpu');
  if (isNext && (condition === 'throttled' || condition === 'within'))
    note(sheet, resource, shifted(placeOf(limit), -24, 0), condition === 'within' ? TEXT.tryLower : TEXT.tryRaise, {
      ...{ side: 'left', width: 220 },
    });
}

/** In place, so that the same container goes on with another limit. */
function resize({ resource, pod, container }: Charted, limit: number, withRequest: boolean): Act {
  const value = { [resource]: quantityFor(resource, limit) };
  const containers = [{ name: container.name, resources: { limits: value, ...(withRequest && { requests: value }) } }];
  const { name, namespace } = pod.metadata;
  const place = namespace === 'default' ? '' : ` -n ${namespace}`;
  return typed(
    `kubectl patch pod ${name}${place} --subresource resize -p '${JSON.stringify({ spec: { containers } })}'`,
  );
}
