/** What a container has used against its limit, over time, and what has become of it. */

import type { UseStep } from '../../../../model/pictures/resources.ts';
import type { Act } from '../../../../model/protocol/act.ts';
import { namespaceFlagOf } from '../../../../model/protocol/command-line.ts';
import { sh } from '../../../../model/text/shell-word.ts';
import { BAD, GOOD, INK, mix, OUTLINE, SOFT, SURFACE, WARN } from '../../../kit/colours.ts';
import { bottom, centre, clamp, type Point, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import { typed } from '../../../kit/sheet/acts.ts';
import { amountText, parseAmount, quantityFor, roundAmounts } from '../../../kit/sheet/amounts.ts';
import { chart, scaleOf } from '../../../kit/sheet/charts.ts';
import { knob, note, wasTried } from '../../../kit/sheet/controls.ts';
import { arrow, box, line, shifted } from '../../../kit/sheet/marks.ts';
import { addPod } from '../../../kit/sheet/pods.ts';
import { cross } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { BODY, captioned, TITLE, text } from '../../../kit/sheet/type.ts';
import { type Charted, type Condition, conditionOf } from './subjects.ts';
import { TEXT } from './text.ts';

export const WINDOW_MS = 60_000;
const HEADROOM = 1.15;
/** The room at the right of a chart for the values of this moment, and the height that each of them needs. */
const PRESENT = 216;
const LABEL_PITCH = 28;

export function addChart(sheet: Sheet, charted: Charted, area: Rect): void {
  const { resource, steps } = charted;
  const { now } = sheet.state;
  const [head, foot] = sheet.by([54, 150], [58, 72]) as [number, number];
  const plot = rect(area.x, area.y + head, area.width - PRESENT, area.height - head - foot);
  const isCpu = resource === 'cpu';
  const used = (step: UseStep): number => (isCpu ? step.cpuMillis : step.memoryBytes);
  const wanted = (step: UseStep): number => (isCpu ? step.wantedMillis : step.memoryBytes);
  const limitAt = (step: UseStep): number => (isCpu ? step.cpuLimit : step.memoryLimit);
  const shown = steps.filter((_, i) => (steps[i + 1]?.at ?? now) > now - WINDOW_MS);
  // Earlier stops count too, so that a limit can always be dragged back to where it was.
  const need = Math.max(0, ...steps.map(wanted));
  const allowed = Math.max(charted.limit, ...steps.map(limitAt));
  // A limit above what is wanted needs no room to rise, so the scale stays when it is dragged to the top.
  const most = ceilingOf(
    charted,
    Math.max(need * HEADROOM, allowed * (isCpu || allowed > need * HEADROOM ? 1 : HEADROOM)),
  );
  const xOf = scaleOf(now - WINDOW_MS, now, plot.x, right(plot));
  const yOf = scaleOf(0, most, bottom(plot), plot.y);
  const trace = (value: (step: UseStep) => number): Point[] =>
    shown.flatMap((step, i) => [step.at, shown[i + 1]?.at ?? now].map((at) => point(xOf(at), yOf(value(step)))));
  const condition = conditionOf(charted, now - WINDOW_MS);
  const title = { width: 124, size: TITLE, isBold: true, align: 'start' } as const;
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
  addLabels(sheet, resource, plot, [
    isCut && { name: 'warn', colour: WARN, y: yOf(need), words: TEXT.peak(amountText(resource, need)) },
    condition === 'throttled' && {
      name: 'warn',
      colour: WARN,
      y: yOf(last ? wanted(last) : 0),
      words: TEXT.wants(amount(wanted)),
    },
    dragged !== limit && {
      name: 'plain',
      colour: SOFT,
      y: yOf(dragged),
      words: TEXT.newLimit(amountText(resource, dragged)),
    },
    limit > 0 && { name: 'code', colour: INK, y, words: TEXT.limit(amountText(resource, limit)) },
    last?.isRunning === true &&
      (isCpu || condition === 'within' || limit === 0) && {
        name: 'good',
        colour: GOOD,
        y: yOf(used(last)),
        words: (isCpu ? TEXT.gets : TEXT.uses)(amount(used)),
      },
  ]);
  const kills = shown.filter(({ at, isOutOfMemory }) => !isCpu && isOutOfMemory && at > now - WINDOW_MS);
  sheet.lines(
    `kills/${resource}`,
    kills
      .filter(({ at }, i) => xOf(at) - xOf(kills[i - 1]?.at ?? 0) > 26 || i === 0)
      .map(({ at, memoryLimit }) =>
        cross(point(clamp(xOf(at), plot.x + 14, right(plot) - 34), yOf(memoryLimit) - 16), 13),
      ),
  );
  if (!sheet.isNarrow)
    sheet.add(`time/${resource}`, [
      text(point(plot.x, bottom(plot) + 16), TEXT.time, { width: 160, align: 'start', colour: SOFT }),
      text(point(right(plot), bottom(plot) + 16), TEXT.now, { width: 70, align: 'end', colour: SOFT }),
    ]);
  const restartsForLimit = charted.container.resizePolicy?.some(
    (one) => one.resourceName === resource && one.restartPolicy === 'RestartContainer',
  );
  const isRepeated = steps.filter(({ isOutOfMemory }) => isOutOfMemory).length > 1;
  if (condition === 'killed' && (restartsForLimit || isRepeated))
    sheet.add(
      'retries',
      text(point(area.x + 130, area.y + 22), restartsForLimit ? TEXT.resized : TEXT.retries, {
        width: 316,
        lines: 2,
        align: 'start',
        colour: BAD,
      }),
    );
  else if (!sheet.isNarrow && condition === 'within')
    sheet.add(
      `docker/${resource}`,
      text(point(area.x + 130, area.y + 22), TEXT.likeDocker(isCpu ? '--cpus' : '--memory'), {
        width: 316,
        align: 'start',
        colour: SOFT,
      }),
    );
  addOutcome(sheet, charted, condition, rect(area.x, bottom(area) - sheet.by(112, 64), area.width, sheet.by(112, 60)));
  if (limit > 0) addKnob(sheet, charted, dragged, most, (amount) => point(right(plot) + 2, yOf(amount)), condition);
}

interface Label {
  readonly name: string;
  readonly colour: string;
  readonly y: number;
  readonly words: string;
}

/** The values of this moment stand where the chart ends, each at its level or as near to it as the others allow. */
function addLabels(sheet: Sheet, resource: string, plot: Rect, labels: readonly (Label | false)[]): void {
  const all = labels.filter((one) => one !== false).sort((one, other) => one.y - other.y);
  let free = plot.y + 10;
  for (const [i, { name, colour, y, words }] of all.entries()) {
    const level = Math.min(Math.max(y, free), bottom(plot) - 8 - (all.length - 1 - i) * LABEL_PITCH);
    free = level + LABEL_PITCH;
    const style = { width: PRESENT - 26, size: BODY, colour, align: 'start', isBold: true } as const;
    sheet.add(`label/${resource}/${name}`, text(point(right(plot) + 28, level), words, style));
  }
}

/** The top of the chart. It is a round amount, so that it seldom changes. */
function ceilingOf({ resource }: Charted, least: number): number {
  const unit = resource === 'cpu' ? 1000 / 64 : 2 ** 24;
  const power = unit * 2 ** Math.max(0, Math.ceil(Math.log2(least / unit)));
  return power * 0.75 >= least ? power * 0.75 : power;
}

function addOutcome(
  sheet: Sheet,
  { resource, pod, container, steps }: Charted,
  condition: Condition,
  area: Rect,
): void {
  const size = sheet.by(68, 50);
  const at = sheet.by(point(area.x + 310, area.y + 38), point(area.x + 30, area.y + 30));
  addPod(sheet, pod, at, size, { id: `pod/${resource}`, hasOwnRestartMark: true });
  if (condition === 'unknown') return;
  const restarts = pod.status?.containerStatuses?.find(({ name }) => name === container.name)?.restartCount ?? 0;
  const [meaning, term, colour] = {
    stopped: [steps.at(-1)?.isOutOfMemory ? TEXT.outcome.stoppedForMemory : TEXT.outcome.stopped, '', SOFT],
    killed: [TEXT.outcome.killed, TEXT.term.killed, BAD],
    restarted: [TEXT.outcome.restarted, TEXT.term.restarted(restarts), BAD],
    full: [TEXT.outcome.full, '', WARN],
    throttled: [
      TEXT.outcome.throttled(Math.round((100 * (steps.at(-1)?.cpuMillis ?? 0)) / (steps.at(-1)?.wantedMillis || 1))),
      TEXT.term.throttled,
      WARN,
    ],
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
    text(shifted(at, 42), name.length > 7 ? 'Pod' : `Pod ${name}`, {
      width: 96,
      lines: 2,
      colour: SOFT,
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
      side: 'left',
      width: 206,
    });
}

/** In place, so that the same container goes on with another limit. */
function resize({ resource, pod, container }: Charted, limit: number, withRequest: boolean): Act {
  const value = { [resource]: quantityFor(resource, limit) };
  const containers = [{ name: container.name, resources: { limits: value, ...(withRequest && { requests: value }) } }];
  const { name, namespace } = pod.metadata;
  const change = JSON.stringify({ spec: { containers } });
  return typed(sh`kubectl patch pod ${name ?? ''} ${namespaceFlagOf(namespace)} --subresource resize -p ${change}`);
}
