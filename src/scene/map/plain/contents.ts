import type { Pod } from '../../../model/api/generated/types.ts';
import { isSystemKey, keyIn } from '../../../model/objects/keys.ts';
import { mainUsers } from '../../../model/traffic/requests.ts';
import { Roles } from '../../kit/focus.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { nodesOf } from '../contents/columns.ts';
import { barsOf, type Contents, FEW_PODS, importantNodes, MOST_NAMED, type ShownRow } from '../contents/index.ts';
import { inOrder } from '../contents/order.ts';
import { hasService, type Row, rowsOf } from '../contents/rows.ts';
import { hasPods } from '../layout.ts';
import type { Cast } from './cast.ts';
import { hostsOf } from './message.ts';
import { ownRows, withObjects } from './objects.ts';
import { plainPods } from './pods.ts';
import { controlPlaneNode } from './static-pods.ts';

/** The kubelet stands last, where the wire from the API server arrives. */
const AGENTS = ['kube-proxy', 'containerd', 'kubelet'];
const MOST_BARS = 3;

const isStaying = ({ metadata }: Pod): boolean => metadata.deletionTimestamp === undefined;

export function plainContentsOf(sheet: Sheet, cast: Cast): Contents {
  const { state, focus } = sheet;
  const hasPlane = cast.has('apiserver');
  const hasObjects = !hasPlane && cast.isAskedFor('objects');
  const users = mainUsers(state.users);
  const hasUsers = cast.has('users') && users?.isAsking === true;
  const own = controlPlaneNode(sheet, cast);
  const all = inOrder(own ? [] : rowsOf(sheet).filter(({ object }) => !isSystemKey(keyIn(object))), []);
  const rows = hasObjects ? ownRows(all) : all;
  // In free play, several apps can only be told apart by their names.
  const namesAll = hasObjects || (focus.hasControls === true && !focus.guided && rows.length > 1);
  const hasHeading = !hasPlane && (namesAll || cast.isAskedFor('workloads'));
  const hasBar = (key: string): boolean =>
    !hasPlane && (namesAll || (cast.isAskedFor('services') && (!hasUsers || key === users?.service)));
  // Above another app, a Service that selects nothing would seem to belong to it.
  const isCalled = (row: Row): boolean => hasService(row, users?.service ?? '') && (hasPods(row) || !hasObjects);
  const shownRows = [...rows.filter(isCalled), ...rows.filter((row) => !isCalled(row))].map((row): ShownRow => {
    const services = row.services.filter((service) => hasBar(keyIn(service))).slice(-MOST_BARS);
    return withPods(
      sheet,
      cast,
      { ...row, services },
      rows,
      hasHeading && (row.type === 'owner' || row.pods.some(isStaying)) && rows.some(({ type }) => type === 'owner'),
    );
  });
  const nodes = own ? [own] : nodesOf(sheet, rows, undefined);
  const ofStep = [
    ...hostsOf(sheet).map((host) => `Node//${host}`),
    ...(focus.step?.objects.slice(0, MOST_NAMED) ?? []),
  ];
  const firstPods = rows.flatMap(({ pods }) => pods.slice(0, FEW_PODS).map(keyIn));
  const contents: Contents = {
    isPlain: true,
    hasPlugs: !cast.isGrowing,
    layers: new Set(),
    roles: new Roles(focus),
    rows: shownRows.filter((row) => row.hasHeading || row.pods.length + row.bars.length > 0),
    order: [],
    nodes,
    important: importantNodes(state, nodes, [sheet.subject ?? ''], [...ofStep, ...firstPods]),
    agents: AGENTS.filter((agent) => cast.has(agent)),
    hasUsers,
    calls: [],
    shelf: [],
    service: undefined,
    users,
    requests: [],
    failures: new Map(),
  };
  return hasObjects ? withObjects(sheet, contents) : contents;
}

function withPods(sheet: Sheet, cast: Cast, row: Row, rows: readonly Row[], hasHeading: boolean): ShownRow {
  const called = row.services.filter((service) => keyIn(service) === mainUsers(sheet.state.users)?.service);
  const bars = barsOf(row, rows, [...called, ...row.services.toReversed()], []);
  const shown = plainPods(sheet, cast, row, bars.find(({ isOpen }) => isOpen)?.key);
  return { ...row, hasHeading, bars, shown, notes: [], chips: [], isSelected: false, isNamed: false };
}

/** Where the rows do not fit, the workloads share one, below the newest Services. */
export function inOneRow(sheet: Sheet, cast: Cast, rows: readonly Row[]): ShownRow[] {
  if (rows[0] === undefined) return [];
  const row: Row = {
    ...rows[0],
    id: 'pods',
    type: 'bare-pods',
    pods: rows.flatMap(({ pods }) => pods),
    services: [...new Set(rows.flatMap(({ services }) => services))].slice(-MOST_BARS),
  };
  return [withPods(sheet, cast, row, [row], false)];
}
