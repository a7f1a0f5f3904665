/** Draws contents that have their places. */

import { addAgents } from './drawing/agents.ts';
import { addAlerts } from './drawing/alerts.ts';
import { addBars } from './drawing/bars.ts';
import { addBeads } from './drawing/beads.ts';
import { addCalls } from './drawing/calls.ts';
import { addCapacity } from './drawing/capacity.ts';
import { addShelf } from './drawing/chips.ts';
import { addConnectors } from './drawing/connectors.ts';
import { addControlPlane } from './drawing/control-plane.ts';
import { addEmptyRow, addHeading, addRowGround } from './drawing/headings.ts';
import { addHistory } from './drawing/history.ts';
import { addNodes } from './drawing/nodes.ts';
import { addPods, type PodPlace } from './drawing/pods.ts';
import { addRules } from './drawing/rules.ts';
import type { MapDrawing } from './drawing/shared.ts';
import { addStreet } from './drawing/street.ts';
import { addUsers } from './drawing/users.ts';
export function drawMap(map: MapDrawing): ReadonlyMap<string, PodPlace> {
  const { contents, layout } = map;
  const { layers } = contents;
  for (const row of layout.rows) addRowGround(map, row);
  addNodes(map);
  for (const row of layout.rows) addHeading(map, row);
  addEmptyRow(map);
  addAlerts(map);
  const pods = addPods(map);
  for (const row of layout.rows) addBars(map, row);
  if (layers.has('capacity')) addCapacity(map);
  const rules = layers.has('rules') && contents.service ? addRules(map, contents.service) : undefined;
  addAgents(map);
  if (layout.plane) addControlPlane(map, layout.plane);
  addHistory(map);
  addShelf(map);
  if (layout.street) addStreet(map, layout.street);
  if (layers.has('traffic')) {
    if (contents.hasUsers) addUsers(map);
    addCalls(map);
    addConnectors(map);
    addBeads(map, pods, rules);
  }
  return pods;
}
