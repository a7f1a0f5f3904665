/** Which pods fill the tiles of a fleet, and at what scale. */

import type { Deployment } from '../../../model/api/generated/types.ts';
import { entryOf } from '../../../model/traffic/requests.ts';
import type { App } from '../../kit/apps.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import type { MapDrawing } from '../drawing/shared.ts';
import { totalOf, type Zone } from '../tiles/census.ts';
import { podsAcross, scaleFrom, scaleOf, type TileStyle } from '../tiles/tile.ts';

export interface FleetStyle extends TileStyle {
  /** The app whose pods alone fill the tiles. */
  readonly alone: App | undefined;
}

export function styleOf(
  { sheet, layout, contents: { users } }: MapDrawing,
  zones: readonly Zone[],
  app: App | undefined,
  showsSystem: boolean,
): FleetStyle {
  const ofAll = scaleOf(zones);
  const across = podsAcross(zones, layout.tiles.pitch, ofAll);
  const alone = across === 0 ? app : undefined;
  return {
    apps: alone ? [alone] : sheet.apps.all.filter(({ isSystem }) => showsSystem || !isSystem),
    scale: alone ? scaleAlone(zones, alone) : ofAll,
    across,
    alone,
    hasCauses: true,
    entry: users?.isAsking ? entryOf(sheet.state, users) : undefined,
  };
}

/**
 * The app whose pods alone fill the tiles: the selected one, or else one that is being rolled out. Among the pods of
 * all apps, a change to one of them is too thin to be seen.
 */
export function appAlone({ apps, focus: { selection } }: Sheet, showsSystem: boolean): App | undefined {
  const selected = selection?.type === 'object' ? apps.of(selection.key) : undefined;
  const isRolling = ({ isSystem, revisions }: App): boolean =>
    (showsSystem || !isSystem) && revisions.some(({ isOld, pods, leaving }) => isOld && pods.length > leaving);
  return selected?.pods.length ? selected : apps.all.find(isRolling);
}

/** The number of an app's pods that fills a tile. It has room for the surge of a rollout. */
function scaleAlone(zones: readonly Zone[], { key, object }: App): number {
  const nodes = zones.flatMap((zone) => zone.nodes);
  const { replicas = 0 } = (object as Deployment).spec ?? {};
  let most = Math.ceil((1.25 * replicas) / nodes.length);
  for (const { shares } of nodes)
    most = Math.max(
      most,
      shares.reduce((sum, { app, counts }) => (app === key ? sum + totalOf(counts) : sum), 0),
    );
  return scaleFrom(most);
}
