import { addressOf, type Context, machinesOf } from '../../../kit/cards/context.ts';
import { bottom, clamp, type Rect, rect, right, type Size } from '../../../kit/geometry.ts';
import { replicasOf } from '../../../kit/status.ts';

export interface Layout extends Size {
  /** The lists stand in a column at the left. Otherwise they are a strip at the top. */
  readonly hasSidebar: boolean;
  readonly you: Rect | undefined;
  readonly lists: Rect | undefined;
  readonly control: Rect;
  /** In front of several API servers. */
  readonly balancer: Rect | undefined;
  readonly workers: Rect | undefined;
  readonly cloud: Rect | undefined;
  readonly users: Rect | undefined;
  /** The middle of the free column left of the frames. */
  readonly gutterX: number;
}

const SIDEBAR_FROM = 860;
/** Below this width the parts of the control plane have room for little but their names. */
export const NARROW = 560;
const LEAST_WIDTH = 320;
/** Below everything there is room for React Flow's name. */
const FOOT = 15;
const PLANE_PARTS = ['etcd', 'scheduler', 'controller-manager', 'cloud'];

/** `tilesHeight` gives the least height of the nodes' frame at a width. */
export function layoutOf(context: Context, room: Size, tilesHeight: (width: number) => number): Layout {
  const { state, has, hasControls } = context;
  const width = Math.max(LEAST_WIDTH, room.width);
  const hasLeft = ['kubectl', 'workloads', 'services', 'users'].some(has);
  const hasSidebar = hasLeft && width >= SIDEBAR_FROM;
  const isLow = room.height < 640;
  const margin = width >= 1200 ? 24 : width >= NARROW ? 14 : 10;
  const [top, gap] = isLow || !hasSidebar ? [8, 10] : [16, 16];
  const sidebar = width >= 1300 ? 232 : width >= 1000 ? 208 : 190;
  const left = hasSidebar ? margin + sidebar + (width >= 1200 ? 32 : 20) : margin;
  const band = (y: number, height: number): Rect => rect(left, y, width - margin - left, height);

  const hasLists = has('workloads') || has('services');
  const isOneStrip = width >= NARROW && !hasControls;
  const youHeight = !hasSidebar && (has('kubectl') || (isOneStrip && hasLists)) ? 30 + gap : 0;
  const listsHeight = !hasSidebar && hasLists && !isOneStrip ? 26 + gap : 0;
  const nodes = has('workers') ? machinesOf(state, 'worker') : [];
  const balancerGap = addressOf(state, 'load-balancer') === undefined ? gap : 44;
  const hasCloud = addressOf(state, 'cloud') !== undefined && (has('cloud') || has('users'));
  const hasUsers = has('users');
  const laneHeight = hasCloud ? 22 : hasUsers ? 8 : 0;
  const cloudHeight = hasCloud ? 58 : 0;
  const usersHeight = hasUsers && !hasSidebar ? 44 + (hasCloud ? 14 : 0) : 0;
  const below = laneHeight + cloudHeight + usersHeight + FOOT;
  const controlTop = top + youHeight + listsHeight;
  // The sidebar needs room for a few lines between its buttons and the users.
  const given = Math.max(room.height, hasSidebar && hasUsers ? 372 : 0);
  const free = given - controlTop - balancerGap - below;

  const controlHeight = controlHeightOf(context, band(0, free), nodes.length > 0);
  const leastWorkers = nodes.length === 0 ? 0 : tilesHeight(band(0, 0).width);
  const workersHeight = nodes.length === 0 ? 0 : clamp(free - controlHeight, leastWorkers, Math.max(leastWorkers, 900));
  // What is left over stands above and below, so that a picture of few parts is in the middle.
  const spare = nodes.length === 0 ? Math.max(0, Math.floor((free - controlHeight) / 2.5)) : 0;
  const control = band(controlTop + (hasSidebar ? spare : 0), controlHeight);
  const workers = nodes.length === 0 ? undefined : band(bottom(control) + balancerGap, workersHeight);
  const end = workers === undefined ? bottom(control) + balancerGap : bottom(workers);
  const height = Math.max(given, end + below);
  const cloud = hasCloud ? band(end + laneHeight, cloudHeight) : undefined;
  const middle = Math.round(control.x + control.width / 2);

  const usersEnd = cloud ? bottom(cloud) : Math.min(height - 6, end + laneHeight - 6);
  const usersBox = hasSidebar ? rect(margin, usersEnd - 132, sidebar, 132) : band(end + below - FOOT - 44, 44);
  const you = hasSidebar ? rect(margin, control.y, sidebar, isLow ? 108 : 136) : band(top, 30);
  const listsTop = has('kubectl') ? bottom(you) + 4 : control.y;
  const listsEnd = hasUsers ? usersBox.y - 8 : Math.max(end, height - top);
  const beside = has('kubectl') ? 112 : 0;
  const strip = isOneStrip ? rect(left + beside, top + 2, right(you) - left - beside, 26) : band(top, 26);
  return {
    width,
    height,
    hasSidebar,
    control,
    workers,
    cloud,
    you: has('kubectl') ? (hasSidebar || isOneStrip ? you : { ...you, y: top + listsHeight }) : undefined,
    lists: !hasLists ? undefined : hasSidebar ? rect(margin, listsTop, sidebar, listsEnd - listsTop) : strip,
    balancer: balancerGap === gap ? undefined : rect(middle - 118, bottom(control) + 8, 236, 28),
    users: hasUsers ? usersBox : undefined,
    gutterX: hasSidebar ? Math.round((margin + sidebar + left) / 2) : Math.round(margin / 2),
  };
}

/** The control plane takes about a fifth of the height, unless it stands alone. */
function controlHeightOf({ state, has }: Context, { width, height }: Rect, hasNodes: boolean): number {
  const replicas = Math.max(replicasOf(state, 'etcd').length, replicasOf(state, 'apiserver').length);
  const hasParts = PLANE_PARTS.some(has);
  if (width < NARROW) return replicas > 1 ? 208 : hasParts ? 158 : 116;
  const least = replicas > 1 ? 214 : !hasParts ? 124 : hasNodes ? 160 : 150;
  const most = replicas > 1 ? 320 : hasParts || !hasNodes ? 276 : 220;
  const share = hasNodes ? 0.22 : 1;
  return Math.round(clamp(height * share + (replicas > 1 ? 20 : 0), least, most));
}
