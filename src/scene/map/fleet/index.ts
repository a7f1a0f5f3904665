/** The Fleet view is the map with all of its nodes folded by zone, each as a tile. */

import { isSystemKey } from '../../../model/objects/keys.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { Evictions } from '../../kit/evictions.ts';
import type { Focus } from '../../kit/focus.ts';
import type { View } from '../../kit/scene.ts';
import { SMALL } from '../../kit/sheet/type.ts';
import { contentsOf, type Wanted } from '../contents/index.ts';
import { sceneOfContents, sheetFor, wantedAt } from '../index.ts';
import { typeSizesFor } from '../scale.ts';
import { zonesIn } from '../tiles/census.ts';
import { lensNode } from './lens.ts';
import { situationOf } from './situation.ts';
import { StandIns } from './stand-ins.ts';
import { appAlone } from './style.ts';
import { FleetTiling, LEAST_ZONE } from './tiling.ts';

/** So many zones fit into any room. With more, the map may be wider than its room. */
const FEW_ZONES = 3;
/** The width of the control plane and the margins. */
const BESIDE_ZONES = 640;

export const fleetView: View = (state, focus, given) => {
  const type = typeSizesFor(focus, given);
  const nodes = state.machineNames().filter((name) => state.machine(name)?.role === 'worker');
  const count = new Set(nodes.map((name) => state.machine(name)?.zone)).size;
  const least = count > FEW_ZONES ? ((BESIDE_ZONES + count * LEAST_ZONE) * type.least) / SMALL : 0;
  const room = { ...given, width: Math.max(given.width, Math.ceil(least)) };
  const sheet = sheetFor(state, focus, room, type);

  const showsSystem = showsSystemIn(focus);
  const zones = zonesIn(sheet, showsSystem);
  const evictions = new Evictions(state);
  const lens = lensNode(sheet, zones[0]?.nodes[0]?.name);
  const app = appAlone(sheet, showsSystem);
  const standIns = new StandIns(sheet, zones, evictions, lens);
  const wanted = { ...wantedOfFleet(state, focus), nodes, podsOf: standIns.podsOf.bind(standIns) };
  const contents = standIns.applyTo(contentsOf(sheet, wanted));
  const tiling = new FleetTiling(sheet, { zones, evictions, lens, app, showsSystem });

  const scene = sceneOfContents(sheet, { ...contents, tiling }, room, type);
  return { ...scene, situation: situationOf(zones, evictions, app) };
};

/** The tiles need the room that the shop, and each node's rules unless they are asked for, would take. */
function wantedOfFleet(state: ClusterState, focus: Focus): Wanted {
  const wanted = wantedAt('fleet', state, focus);
  const parts = new Set(wanted.parts);
  parts.delete('street');
  if (!parts.has('rules')) for (const part of ['rule-dots', 'kube-proxy'] as const) parts.delete(part);
  return { ...wanted, parts };
}

/** Whether the system's own pods are in the tiles. */
function showsSystemIn({ choices = {}, selection }: Focus): boolean {
  const isSelected = selection?.type === 'object' && isSystemKey(selection.key);
  return isSelected || choices.system === 'shown' || choices['band//0'] === 'open';
}
