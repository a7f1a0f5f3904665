/** What a container has used against its limit, over time, and what has become of it. */
import type { Act } from '../../../model/act.ts';
import type { UseStep } from '../../../model/pictures/resources.ts';
import { BAD, GOOD, INK, mix, SOFT, WARN } from '../../colours.ts';
import { bottom, type Point, point, type Rect, rect, right } from '../../geometry.ts';
import { typed } from '../kit/acts.ts';
import { amountText, parseAmount, quantityFor, roundAmounts } from '../kit/amounts.ts';
import { chart, scaleOf } from '../kit/charts.ts';
import { knob, note } from '../kit/controls.ts';
import { line, shifted } from '../kit/marks.ts';
import { addPod } from '../kit/pods.ts';
import { cross, pill, type Tone } from '../kit/shapes.ts';
import type { Sheet } from '../kit/sheet.ts';
import { BODY, captioned, HUGE, TITLE, text } from '../kit/type.ts';
import { type Charted, type Condition, conditionOf } from './subjects.ts';
import { TEXT } from './text.ts';

export const WINDOW_MS = 120_000;
const HEADROOM = 1.15;

export function addChart(sheet: Sheet, charted: Charted, area: Rect): void {
  const { resource, steps } = charted;
  const { now } = sheet.state;
  const [head, foot] = sheet.by([58, 136], [58, 72]) as [number, number];
  const plot = rect(area.x, area.y + head, area.width - 26, area.height - head - foot);
  const isCpu = resource === 'cpu';
  const used = (step: UseStep): number => (isCpu ? step.cpuMillis : step.memoryBytes);
  const wanted = (step: UseStep): number => (isCpu ? step.wantedMillis : step.memoryBytes);
  const limitAt = (step: UseStep): number => (isCpu ? step.cpuLimit : step.memoryLimit);
  const shown = steps.filter((_, i) => (steps[i + 1]?.at ?? now) > now - WINDOW_MS);
  const [need, allowed] = [Math.max(0, ...shown.map(wanted)), Math.max(charted.limit, ...shown.map(limitAt))];
  // A CPU limit above what is wanted needs no room to rise, so the scale stays when it is dragged to the top.
  const most = ceilingOf(charted, Math.max(need * HEADROOM, allowed * (isCpu ? 1 : HEADROOM)));
  const [xOf, yOf] = [scaleOf(now - WINDOW_MS, now, plot.x, right(plot)), scaleOf(0, most, bottom(plot), plot.y)];
  const trace = (value: (step: UseStep) => number): Point[] =>
    shown.flatMap((step, i) => [step.at, shown[i + 1]?.at ?? now].map((at) => point(xOf(at), yOf(value(step)))));
  const condition = conditionOf(charted, now - WINDOW_MS);
  const title = { width: 180, size: sheet.by(HUGE, TITLE), isBold: true, align: 'start' } as const;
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
    sheet.lines(`limit/${resource}`, line(points, { stroke: INK, strokeWidth: 4, radius: 0 }));
  }
  if (dragged !== limit) {
    const points = [point(plot.x, yOf(dragged)), point(right(plot), yOf(dragged))];
    sheet.lines(`planned/${resource}`, line(points, { stroke: INK, isDashed: true }));
  }
  const amount = (value: (step: UseStep) => number): string => amountText(resource, last ? value(last) : 0);
  addLabels(sheet, resource, right(plot) - 24, [
    dragged !== limit && { tone: 'plain', y: yOf(dragged), words: TEXT.newLimit(amountText(resource, dragged)) },
    limit > 0 && { tone: 'code', y: y - 40, words: TEXT.limit(amountText(resource, limit)) },
    condition === 'throttled' && { tone: 'warn', y: yOf(last ? wanted(last) : 0), words: TEXT.wants(amount(wanted)) },
    last?.isRunning === true &&
      (isCpu || limit === 0) &&
      (limit === 0 || y < bottom(plot) - 60) && {
        tone: 'good',
        y: Math.min(bottom(plot) - 22, yOf(used(last)) + 44),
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
      text(point(right(plot), bottom(plot) + 20), TEXT.time, { width: 200, align: 'end', colour: SOFT }),
    );
  addOutcome(sheet, charted, condition, rect(area.x, bottom(area) - sheet.by(96, 64), area.width, sheet.by(90, 60)));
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
    const options = { width: 260, tone, align: 'end', isMono: false, isBold: true } as const;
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
  const at = point(area.x + area.height / 2, area.y + area.height / 2);
  addPod(sheet, pod, at, area.height - 10, { id: `pod/${resource}` });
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
  const style = { width: area.width - area.height - 10, size: sheet.by(TITLE, BODY), align: 'start', colour } as const;
  sheet.add(`outcome/${resource}`, captioned(shifted(at, area.height / 2 + 8), meaning, term, style));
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
  if (condition === 'throttled' && limit === charted.limit)
    note(sheet, resource, shifted(placeOf(limit), -24), TEXT.tryRaise, { side: 'left', width: 290 });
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
