/** The pod that is looking for room, as long as its request, with the controls that change it. */

import type { PriorityClass } from '../../../../model/api/generated/types.ts';
import type { Act } from '../../../../model/protocol/act.ts';
import { targetOf } from '../../../../model/protocol/command-line.ts';
import { sh } from '../../../../model/text/shell-word.ts';
import { templateOf } from '../../../kit/apps.ts';
import { BAD, GOOD, INK, ON_APP, SOFT } from '../../../kit/colours.ts';
import { bottom, centre, point, rect, right } from '../../../kit/geometry.ts';
import { doing, patch, refOf } from '../../../kit/sheet/acts.ts';
import { amountText, parseAmount, quantityFor, roundAmounts } from '../../../kit/sheet/amounts.ts';
import { faded } from '../../../kit/sheet/colours.ts';
import { button, choosing, knob, note, segments } from '../../../kit/sheet/controls.ts';
import { box, glyph, marksOf, ornament, shifted } from '../../../kit/sheet/marks.ts';
import { reworded } from '../../../kit/sheet/own-words.ts';
import { appTile } from '../../../kit/sheet/pods.ts';
import { isAdjustable, isWaiting } from '../../../kit/sheet/scheduling.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { ownObjects } from '../../../kit/sheet/subjects.ts';
import { BODY, text } from '../../../kit/sheet/type.ts';
import type { Room } from './room.ts';
import { fitting, LEFT, lengthIn } from './rows.ts';
import { TEXT } from './text.ts';

export function addNewPod(sheet: Sheet, room: Room): void {
  const { app, pod, resource, asked, decision } = room;
  const length = lengthIn(sheet, room);
  const area = rect(LEFT, sheet.by(52, 88), Math.min(sheet.width - 44, Math.max(8, length(asked))), 58);
  const isPlaced = Boolean(pod?.spec.nodeName) && !room.isDragged;
  const isStuck = !room.isDragged && !isPlaced && decision?.message !== undefined;
  const { name } = app.object.metadata;
  const amount = amountText(resource, asked);
  const style = { width: sheet.by(730, 456), size: sheet.by(28, BODY + 2), isBold: true, align: 'start' } as const;
  const named = TEXT.has(name, amount);
  const isNamed = isPlaced && text(point(0, 0), named, style).every(({ whole }) => whole === undefined);
  const request = asked === 0 ? TEXT.asksNothing : isNamed ? named : TEXT.asks(amount);
  sheet.add('request-text', text(point(LEFT, sheet.by(26, 66)), request, style));
  const status = isPlaced
    ? [[TEXT.itsRequest], TEXT.itsRequest.split(' ')]
    : [
        ...(isStuck ? [[`${name}: Pending`], [name, 'Pending'], [TEXT.pending], ['Pending']] : []),
        [TEXT.newPodOf(name)],
        [TEXT.newPod, name],
        [TEXT.newPod],
        TEXT.newPod.split(' '),
      ];
  const words = fitting({ ...area, width: area.width - 20 }, ON_APP, ...status);
  const hasHandle = sheet.offers('request');
  const beside = { width: sheet.by(730, 470) - right(area) - 12, align: 'start', isBold: true, isName: true } as const;
  const isNameless =
    !isPlaced && sheet.focus.hasControls === false && words.every((one) => !one.text.includes(reworded(name)));
  const waiting = isStuck ? app.pods.filter(isWaiting).length : 0;
  const aside = [isNameless && name, waiting > 1 && `× ${waiting}`].filter(Boolean).join(' ');
  if (aside !== '' && !hasHandle && beside.width > 100)
    sheet.add('new-pod-name', text(point(right(area) + 12, centre(area).y), aside, beside));
  // Without words or a handle, the outline of a pod that has its node would say nothing.
  if (!isPlaced || hasHandle || marksOf(words).length > 0)
    sheet.add(
      'new-pod',
      [
        box(area, {
          radius: 12,
          fill: faded(app.colour),
          stroke: isStuck ? BAD : isPlaced ? GOOD : INK,
          isDashed: true,
        }),
        words,
        words.length === 0 &&
          area.width > 56 &&
          ornament(glyph(shifted(centre(area), -10), appTile(app).glyph, 28, ON_APP)),
      ],
      { label: request, selects: { type: 'object', key: app.key } },
    );
  if (room.hasOther)
    segments(
      sheet,
      'resource',
      rect(sheet.by(750, 276), 2, 200, 44),
      (['cpu', 'memory'] as const).map((id) => ({
        id,
        caption: TEXT.resource(id),
        isChosen: id === resource,
        action: choosing('resource', id),
      })),
    );
  if (room.allNodes > room.nodes.length) {
    const words = TEXT.shown(room.nodes.length, room.allNodes);
    sheet.add('more', text(sheet.by(point(850, 120), point(130, 24)), words, { width: 210, colour: SOFT }));
  }
  if (!isAdjustable(app)) return;
  const end = point(right(area), centre(area).y);
  const most = Math.max(...room.nodes.map(({ size }) => size));
  const amounts = roundAmounts(resource, most, 16).filter((one) => one > othersOf(room));
  const stops = [...new Set([...amounts, room.requested])]
    .sort((one, other) => one - other)
    .map((one) => ({
      ...point(LEFT + Math.min(sheet.width - 44, length(one)), end.y),
      value: String(one),
      label: amountText(resource, one),
    }));
  const acts = asked === room.requested ? [] : resize(room);
  knob(sheet, 'request', { ...end, x: Math.max(24, end.x) }, 'across', {
    label: TEXT.knob,
    value: String(asked),
    stops,
    acts,
    // A smaller request must not hand the picture to the other resource.
    choices: { resource },
  });
  if (addPriority(sheet, room, bottom(area))) return;
  const width = Math.min(250, sheet.width - end.x - 40);
  if (width >= 150)
    note(sheet, 'request', point(end.x + 24, end.y), isStuck ? TEXT.tryLess : TEXT.tryMore, {
      side: 'right',
      width,
      lines: 2,
    });
}

const firstOf = ({ app }: Room) => templateOf(app.object)?.spec.containers[0];

/** What the pod requests beside its first container, which is the one that the knob changes. */
const othersOf = (room: Room): number =>
  (templateOf(room.app.object)?.spec.containers.slice(1) ?? []).reduce(
    (sum, { resources }) => sum + parseAmount(room.resource, resources?.requests?.[room.resource]),
    0,
  );

/** A limit may not be below the request, so it rises with it. */
function resize(room: Room): Act {
  const { app, resource, asked } = room;
  const { name, resources } = firstOf(room) ?? {};
  const own = asked - othersOf(room);
  const limit = parseAmount(resource, resources?.limits?.[resource]);
  const value = { [resource]: quantityFor(resource, own) };
  const sorts = limit > 0 && limit < own ? ['requests', 'limits'] : ['requests'];
  const containers = [{ name, resources: Object.fromEntries(sorts.map((sort) => [sort, value])) }];
  const flags = sorts.map((sort) => `--${sort}=${resource}=${value[resource]}`);
  const line = sh`kubectl set resources ${targetOf(refOf(app.key))} -c ${name ?? ''} ${flags}`;
  return patch(app.key, { spec: { template: { spec: { containers } } } }, 'strategic', line);
}

/** Offers a PriorityClass to a pod that waits, and says whether it did. */
function addPriority(sheet: Sheet, { app, pod, isDragged }: Room, low: number): boolean {
  const higher = ownObjects<PriorityClass>(sheet, 'PriorityClass')
    .sort((one, other) => other.value - one.value)
    .find(({ value, metadata }) => !metadata.name.startsWith('system-') && value > (pod?.spec.priority ?? 0));
  if (higher === undefined || pod === undefined || pod.spec.nodeName || isDragged) return false;
  const act = patch(app.key, { spec: { template: { spec: { priorityClassName: higher.metadata.name } } } });
  const at = sheet.by(point(950, low - 32), point(LEFT, 24));
  const options = { isPrimary: true, align: sheet.by('end', 'start'), width: 262 } as const;
  const area = button(sheet, 'priority', at, TEXT.priority, doing(act, 'priority'), options);
  if (!sheet.isNarrow) note(sheet, 'priority', point(area.x - 4, at.y), TEXT.tryPriority, { side: 'left', width: 170 });
  return true;
}
