/** What stands around the frames: the control plane, the users, the folded namespaces, the nodes and the legend. */
import { type Rect, rect, type Size } from '../../kit/geometry.ts';
import type { Box } from '../../kit/scene.ts';
import type { AppsContext } from './context.ts';
import { moved } from './figure.ts';
import { PHONE } from './fit.ts';
import type { Namespace } from './namespaces.ts';
import { CONTROL_COLUMN, controlColumn, controlStrip, foldedNamespaces, nodeStrip, STRIP } from './strips.ts';
import { LIST_ROOM } from './users.ts';

/** Where an app needs the room, all of these shrink into a column on its left, or into a row above it and one below. */
export type Arrangement = 'usual' | 'column' | 'rows';

export interface Margins {
  readonly margin: number;
  readonly top: number;
  readonly left: number;
  readonly below: number;
  /** The users' place above the frames. Otherwise they stand on the left. */
  readonly users?: Rect;
  /** How much of the left column is taken, from its lower end. */
  readonly stacked: number;
  /** `end` is where the frames end, and `drawn` has the keys of their workloads. */
  boxes(end: number, drawn: ReadonlySet<string>): Box[];
  legend(end: number): Rect;
}

export interface Contents {
  readonly folded: readonly Namespace[];
  readonly hasUsers: boolean;
  readonly hasLegend: boolean;
}

const GAP = 8;
/** The stage has its credit in the lower right corner. */
const [FOOT, CREDIT, LEGEND] = [14, 80, 22];
export const USERS: Size = { width: 164, height: 132 };
const [USERS_STRIP, BESIDE_USERS] = [44, 14];
/** In a narrower room the users stand above the frames. */
const LEAST_BESIDE = 1100;
/** Beside a lesson's tasks, a lower room has only the apps. */
const LEAST_WITH_NODES = 420;
const [LEAST_IN_ROWS, SHORT_CONTROLS] = [860, 400];

/** Undefined if the room does not allow that arrangement. The usual one is always possible. */
export const marginsOf = (
  context: AppsContext,
  contents: Contents,
  size: Size,
  how: Arrangement,
): Margins | undefined => ({ usual, column, rows })[how](context, contents, size);

function usual(context: AppsContext, { folded, hasUsers, hasLegend }: Contents, size: Size): Margins {
  const { focus, isLarge } = context;
  const margin = size.width < PHONE ? GAP : 16;
  const inner = size.width - 2 * margin;
  const isBare = focus.isNarrowed || focus.guided?.isPresented === true;
  const isBeside = hasUsers && size.width >= LEAST_BESIDE;
  const start = (isBare ? GAP : 2 * GAP + STRIP) + (focus.preview === undefined ? 0 : STRIP + GAP);
  const top = start + (hasUsers && !isBeside ? USERS_STRIP + GAP : 0);
  // A larger app needs the height, so the other namespaces stand below its users.
  const stack = isLarge && isBeside && foldedNamespaces(context, folded, USERS.width);
  const isStacked = stack && top + USERS.height + LIST_ROOM + stack.height + 2 * STRIP <= size.height;
  const others = isStacked ? stack : foldedNamespaces(context, isBare ? [] : folded, inner);
  const hasNodes = !isBare || size.height >= LEAST_WITH_NODES;
  const foot = hasLegend ? LEGEND : FOOT;
  const below = (others.height > 0 && !isStacked ? others.height + GAP : 0) + (hasNodes ? GAP + STRIP : 0) + foot;
  return {
    ...{ margin, top, below, stacked: isStacked ? others.height : 0 },
    left: margin + (isBeside ? USERS.width + BESIDE_USERS : 0),
    users: isBeside ? undefined : rect(margin, start, inner, USERS_STRIP),
    boxes: (end, drawn) => [
      ...(isBare ? [] : controlStrip(context, rect(margin, GAP, inner, STRIP))),
      ...moved(others, margin, isStacked ? end - others.height : end + GAP).boxes,
      ...(hasNodes ? nodeStrip(context, rect(margin, end + below - STRIP - foot, inner, STRIP), drawn) : []),
    ],
    legend: (end) => rect(margin, end + below - foot, inner - CREDIT, foot),
  };
}

const hasWorkloads = ({ apps }: Namespace): boolean => apps.length > 0;

function column(context: AppsContext, { folded, hasUsers }: Contents, size: Size): Margins | undefined {
  const others = foldedNamespaces(context, folded.filter(hasWorkloads), USERS.width);
  const stacked = others.height + CONTROL_COLUMN + STRIP + 2 * GAP;
  if ((hasUsers ? USERS.height + LIST_ROOM / 2 : 0) + GAP + stacked + LEGEND > size.height) return undefined;
  return {
    ...{ margin: GAP, top: GAP, left: GAP + USERS.width + BESIDE_USERS, below: LEGEND, stacked },
    boxes: (end, drawn) => [
      ...moved(others, GAP, end - stacked).boxes,
      ...controlColumn(context, rect(GAP, end - STRIP - GAP - CONTROL_COLUMN, USERS.width, CONTROL_COLUMN)),
      ...nodeStrip(context, rect(GAP, end - STRIP, USERS.width, STRIP), drawn),
    ],
    legend: (end) => rect(GAP, end, size.width - 2 * GAP - CREDIT, LEGEND),
  };
}

function rows(context: AppsContext, { folded, hasUsers }: Contents, size: Size): Margins | undefined {
  if (size.width < LEAST_IN_ROWS) return undefined;
  const inner = size.width - 2 * GAP;
  const others = foldedNamespaces(context, folded.filter(hasWorkloads), (inner - CREDIT) / 2, false);
  const nodes = rect(
    size.width - GAP - USERS.width,
    GAP + (hasUsers ? (USERS_STRIP - STRIP) / 2 : 0),
    USERS.width,
    STRIP,
  );
  const start = hasUsers ? nodes.x - GAP - SHORT_CONTROLS : GAP;
  const chips = size.width - GAP - CREDIT - others.width;
  return {
    ...{ margin: GAP, left: GAP, stacked: 0 },
    top: 2 * GAP + (hasUsers ? USERS_STRIP : STRIP),
    below: GAP + Math.max(LEGEND, others.height),
    users: rect(GAP, GAP, start - 2 * GAP, USERS_STRIP),
    boxes: (end, drawn) => [
      ...controlStrip(context, rect(start, nodes.y, nodes.x - GAP - start, STRIP)),
      ...nodeStrip(context, nodes, drawn),
      ...moved(others, chips, end + GAP / 2).boxes,
    ],
    legend: (end) => rect(GAP, end + GAP - 2, chips - 2 * GAP, LEGEND),
  };
}
