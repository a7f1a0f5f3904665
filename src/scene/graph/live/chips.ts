/** The small blocks that can be selected or pressed. */

import { splitKey } from '../../../model/objects/keys.ts';
import { BAD, BAD_SURFACE, BRAND, INK, SOFT, WARN } from '../../kit/colours.ts';
import { type ButtonOptions, button, CARD } from '../../kit/drawing/boxes.ts';
import type { IconName } from '../../kit/drawing/icons.ts';
import { icon } from '../../kit/drawing/row.ts';
import { rect } from '../../kit/geometry.ts';
import type { Action, Box, Paint } from '../../kit/scene.ts';
import { secretsIn } from '../../kit/staging.ts';
import { TEXT } from '../../kit/text.ts';
import {
  type Behaviour,
  type Block,
  beside,
  boxed,
  boxesOf,
  line,
  NOTE,
  note,
  painted,
  sentence,
  stack,
  strong,
} from '../drawing/blocks.ts';
import type { Part } from '../reading/parts.ts';
import type { AppsContext } from './context.ts';
import type { Chip } from './notes.ts';
import type { Problem } from './problems.ts';

export const spokenName = (key: string): string => {
  const { kind, namespace, name } = splitKey(key);
  return TEXT.named(kind, name, namespace || 'default');
};

/** The card of a pod without a workload, and one that many workloads share, must not be taken for the object itself. */
export function cardIdOf({ id, type, merged }: Part): string {
  if (merged && type === 'workload') return `twins/${merged[0]}`;
  return id.startsWith('Pod/') ? `card/${id}` : id;
}

/** `says` follows the object's name when it is spoken. */
export function objectBehaviour(
  { roles, selected }: AppsContext,
  key: string,
  says: readonly (string | false | undefined)[],
): Behaviour {
  const label = [spokenName(key), ...says].filter(Boolean).join(', ');
  return {
    id: key,
    label,
    tooltip: label,
    selects: { type: 'object', key },
    isActive: roles.concerns(key) || selected === key,
  };
}

export const FAILING: Paint = { fill: BAD_SURFACE, stroke: BAD, strokeWidth: 1.5 };

/** Red for what is wrong, and a strong outline for what the current step is about. */
export const emphasisOf = ({ roles }: AppsContext, key: string, isBad = false): Paint =>
  isBad ? FAILING : roles.concerns(key) ? { stroke: BRAND, strokeWidth: 2 } : {};

export function chipBlock(
  context: AppsContext,
  { key, title, says, isMissing, isBad }: Chip,
  width: number,
  user?: string,
): Block {
  const { kind, name } = splitKey(key);
  const hasName = title === undefined && !says.startsWith(name);
  const head = [note(title ?? (kind === 'PersistentVolumeClaim' ? 'PVC' : kind)), hasName && strong(name)];
  const status = note(says, isBad ? BAD : hasName ? SOFT : INK);
  const whole = line(head, [status]);
  const lines = whole.width <= width - 12 ? [whole] : [line(head), line([status])];
  const paint = { ...CARD, ...emphasisOf(context, key, isBad), isDashed: isMissing };
  const aliases = user === undefined ? [] : [`uses/${user}`];
  const block = boxed({ ...objectBehaviour(context, key, [says]), aliases }, painted(paint, 7, stack(lines, 6, 2)));
  return { ...stack([block], 0, 2), width: Math.min(width, block.width) };
}

export function problemBlock(context: AppsContext, { key, says, isCertain }: Problem, width: number): Block | false {
  if (secretsIn(context.focus).causes) return false;
  const colour = isCertain ? BAD : WARN;
  const behaviour = { ...objectBehaviour(context, key, []), id: `problem/${key}`, label: says, tooltip: says };
  return boxed(
    behaviour,
    stack([beside([line([icon('warning', colour)]), sentence(says, width - 22, colour)], 6)], 0, 2),
  );
}

/** A small button that folds or unfolds something. */
export function toggle(name: string, value: string, sign: IconName, label: string): Block {
  const behaviour: Behaviour = {
    id: `choose/${name}`,
    layer: 'control',
    label,
    tooltip: label,
    action: { do: 'choose', name, value },
  };
  // It reaches into the margin, which makes it large enough to hit.
  return {
    width: 18,
    height: 22,
    draw: ({ x, y }) => boxesOf(behaviour, stack([line([icon(sign)])], 4, 2), rect(x, y - 1, 24, 24)),
  };
}

export function buttonBlock(
  id: string,
  caption: string,
  action: Action,
  options: ButtonOptions & Pick<Box, 'tooltip'> = {},
): Block {
  return {
    width: strong(caption).width + (options.icon ? 42 : 20),
    height: 30,
    draw: (area) => [{ ...button(id, area, caption, action, { size: NOTE, ...options }), tooltip: options.tooltip }],
  };
}
