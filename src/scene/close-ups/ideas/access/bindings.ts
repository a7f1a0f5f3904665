/** The roles that somebody has or could be given, each on the chain that a binding is. */

import type { Role, RoleBinding } from '../../../../model/api/generated/types.ts';
import { keyIn, splitKey } from '../../../../model/objects/keys.ts';
import type { BoundRole, Identity, Permit } from '../../../../model/pictures/access.ts';
import { objectsOf } from '../../../../model/state/cluster-state.ts';
import { BAD, CANVAS, GOOD, INK, OUTLINE, SOFT, SURFACE } from '../../../kit/colours.ts';
import { bottom, centre, type Point, point, type Rect, rect } from '../../../kit/geometry.ts';
import { attemptOf, remove } from '../../../kit/sheet/acts.ts';
import { GOOD_SURFACE } from '../../../kit/sheet/colours.ts';
import { note, toggle } from '../../../kit/sheet/controls.ts';
import { apply } from '../../../kit/sheet/examples.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { around, box, type Drawing, faded, glyph, line, shifted } from '../../../kit/sheet/marks.ts';
import { cross, tick } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { ownObjects } from '../../../kit/sheet/subjects.ts';
import { named, text } from '../../../kit/sheet/type.ts';
import { isScripted } from '../../../kit/staging.ts';
import { binding as bindingOf } from './attempt.ts';
import { TEXT } from './text.ts';

/** Without a binding, the role is only on offer. */
export interface Link {
  readonly role: string;
  readonly binding?: string;
}

export const holdsIn = ({ binding }: Link, namespace: string): boolean =>
  binding !== undefined && ['', namespace].includes(splitKey(binding).namespace);

/** By name, so that a role keeps its place when it is bound. */
export function linksOf(sheet: Sheet, bound: readonly BoundRole[], home: string): Link[] {
  const used = objectsOf<RoleBinding>(sheet.state, sheet.state.keysOfKind('ClusterRoleBinding'));
  // The roles that came with the cluster are not on offer.
  const isSpare = ({ metadata: { name, labels } }: Role): boolean =>
    labels?.['kubernetes.io/bootstrapping'] === undefined && !used.some(({ roleRef }) => roleRef.name === name);
  const offered = [
    ...ownObjects<Role>(sheet, 'Role').filter(({ metadata }) => metadata.namespace === home),
    ...ownObjects<Role>(sheet, 'ClusterRole').filter(isSpare),
  ]
    .map((one) => ({ role: keyIn(one) }))
    .filter(({ role }) => !bound.some((one) => one.role === role));
  return [...bound, ...offered].sort((one, other) => splitKey(one.role).name.localeCompare(splitKey(other.role).name));
}

export interface Check {
  readonly who: Identity;
  /** Where a new binding is made, and where the request goes. */
  readonly home: string;
  readonly namespace: string;
  readonly permit: Permit | undefined;
  /** A request has reached the API server. */
  readonly isChecked: boolean;
  /** Where the chains hang from. */
  readonly anchor: Point;
}

export const cardOf = (sheet: Sheet, i: number): Rect =>
  sheet.by(rect(358, 278 + i * 128, 336, 112), rect(56, 420 + i * 144, 404, 92));

export function addLink(sheet: Sheet, check: Check, link: Link, i: number, hasNote: boolean): void {
  const { who, home, anchor } = check;
  const card = cardOf(sheet, i);
  const at = sheet.by(point(190, centre(card).y - 4), point(104, card.y - 27));
  const bound = link.binding === undefined ? undefined : splitKey(link.binding);
  const end = sheet.by([point(card.x, at.y)], [point(180, at.y), point(180, card.y)]);
  const holds = !check.isChecked || holdsIn(link, check.namespace);
  const paint = bound ? { stroke: INK, strokeWidth: 4 } : { stroke: OUTLINE, isDashed: true };
  sheet.add(`line/${i}`, faded(line([anchor, point(anchor.x, at.y), ...end], paint), bound !== undefined && !holds), {
    layer: bound ? 'card' : 'frame',
  });
  const kind = bound?.kind ?? 'RoleBinding';
  const where = bound === undefined ? TEXT.unbound : bound.namespace ? TEXT.onlyIn(bound.namespace) : TEXT.everywhere;
  const style = { width: 280, colour: SOFT };
  sheet.add(
    `chain/${i}`,
    [
      faded(chain(at, sheet.by(46, 32), bound !== undefined), bound !== undefined && !holds),
      !sheet.isNarrow && bound && text(shifted(at, 0, -31), kind, style),
    ],
    {
      label: `${kind}, ${where}`,
      selects: link.binding === undefined ? undefined : { type: 'object', key: link.binding },
    },
  );
  const role = splitKey(link.role);
  const act = link.binding === undefined ? apply(bindingOf(role.kind, role.name, who, home)) : remove(link.binding);
  const place = sheet.by(shifted(at, -90, 38), shifted(at, 104));
  const caption = sheet.by(where, kind);
  // Deleting a binding that names others too would take their rights away.
  const isShared = (sheet.state.object<RoleBinding>(link.binding ?? '')?.subjects?.length ?? 0) > 1;
  // The last request was answered under the old bindings, so it is cleared away.
  const action = {
    do: 'acts',
    ...attemptOf(act),
    choices: { 'tried/bind': 'yes', ...(!isScripted(sheet.focus) && { cell: '' }) },
  } as const;
  if (sheet.canAct && !isShared && caption.length < 20)
    toggle(sheet, `bind/${role.name}/${i}`, place, bound !== undefined, caption, action, sheet.by(244, 268));
  else sheet.add(`where/${i}`, text(place, caption, { width: 244, align: 'start', colour: SOFT, isName: true }));
  if (hasNote)
    note(sheet, 'bind', place, TEXT.tryBind, {
      side: 'left',
      width: sheet.by(92, 170),
      lines: sheet.by(2, 1),
    });
  addRole(sheet, check, link, card, i);
}

/** Three links, of which the middle one is missing while nothing is bound. */
function chain(at: Point, pitch: number, isClosed: boolean): Drawing {
  const ring = { fill: CANVAS, stroke: isClosed ? INK : OUTLINE, strokeWidth: 6 };
  return [
    box(around(at, pitch * 2, 10), { radius: 0, fill: CANVAS }),
    [-1, 1].map((side) => box(around(shifted(at, side * pitch * 0.85), pitch * 1.3, 28), ring)),
    isClosed && box(around(at, pitch * 1.2, 11), { fill: INK, stroke: CANVAS }),
  ];
}

function addRole(sheet: Sheet, { permit, namespace, isChecked }: Check, link: Link, card: Rect, i: number): void {
  const { kind, name, namespace: home } = splitKey(link.role);
  const role = sheet.state.object<Role>(link.role);
  const grants = isChecked && link.binding !== undefined && permit?.binding === link.binding;
  const holds = holdsIn(link, namespace);
  const rules = (role?.rules ?? []).map(
    ({ verbs, resources, nonResourceURLs }) => `${verbs.join(', ')} ${(resources ?? nonResourceURLs ?? []).join(', ')}`,
  );
  const isAlmighty = role?.rules?.some(({ verbs, resources, apiGroups, resourceNames }) =>
    [verbs, resources, apiGroups].every((list) => list?.includes('*') && resourceNames === undefined),
  );
  const listed = isAlmighty ? TEXT.everything : `${rules[0] ?? ''}${rules.length > 1 ? ' …' : ''}`;
  const first = role === undefined ? TEXT.noSuchRole : listed;
  const y = centre(card).y - sheet.by(13, 11);
  const style = { width: card.width - 82, align: 'start', isName: true } as const;
  sheet.add(
    `role/${i}`,
    [
      box(card, { fill: grants ? GOOD_SURFACE : SURFACE, stroke: grants ? GOOD : holds ? INK : OUTLINE }),
      glyph(point(card.x + 32, y - 6), GLYPHS.keyRound, 36, grants ? GOOD : holds ? INK : SOFT),
      named(point(card.x + 62, y - sheet.by(22, 19)), kind, name, style),
      text(point(card.x + 62, y + 9), first, { ...style, size: 25, isBold: true, colour: role ? INK : BAD }),
    ],
    {
      label: `${kind} ${name}: ${rules.join('; ')}`,
      tooltip: rules.join('; '),
      selects: role && { type: 'object', key: link.role },
    },
  );
  const foot = point(card.x + 62, bottom(card) - sheet.by(22, 18));
  if (!isChecked && home) sheet.add(`home/${i}`, text(foot, TEXT.keptIn(home), { ...style, colour: SOFT }));
  // Once one role allows the request, the others do not matter.
  if (!isChecked || (permit !== undefined && !grants)) return;
  const finding = grants ? 'grants' : holds ? 'lacks' : link.binding === undefined ? 'unbound' : 'elsewhere';
  sheet.add(`finding/${i}`, [
    (grants ? tick : cross)(shifted(foot, -30), 13),
    text(foot, TEXT.findings[finding], {
      width: card.width - 68,
      align: 'start',
      isBold: true,
      colour: grants ? GOOD : BAD,
    }),
  ]);
}
