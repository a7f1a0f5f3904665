/** How far a rollout has come, and what its versions are called. */
import type { Deployment } from '../../../../model/api/generated/types.ts';
import type { Rollout, RolloutStep } from '../../../../model/pictures/workloads.ts';
import type { App } from '../../../kit/apps.ts';
import { APP_COLOURS, mix } from '../../../kit/colours.ts';
import { appTile, type Tile, tagOf } from '../../../kit/sheet/pods.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { roomAround } from '../../../kit/staging.ts';

/** `idle`: there has been no recent rollout. `overdue`: its progress deadline has passed. */
export type Phase = 'idle' | 'rolling' | 'stuck' | 'overdue' | 'paused' | 'done';

export const total = ({ pods }: RolloutStep): number =>
  pods.reduce((sum, { ready, starting, failing }) => sum + ready + starting + failing, 0);

export function phaseOf({ spec, status }: Deployment, { steps, wanted }: Rollout): Phase {
  const now = steps.at(-1) as RolloutStep;
  const { ready = 0, starting = 0, failing = 0 } = now.pods[wanted] ?? {};
  const hasOld = total(now) > ready + starting + failing;
  if (!hasOld && (steps.length === 1 || ready >= now.replicas)) return steps.length === 1 ? 'idle' : 'done';
  if (spec.paused) return 'paused';
  if (status?.conditions?.some(({ reason }) => reason === 'ProgressDeadlineExceeded')) return 'overdue';
  return failing > 0 ? 'stuck' : 'rolling';
}

/** A tile for each version, with its tag if that tells it from the others. In a compact picture, each has a colour of its own. */
export function tilesOf({ focus }: Sheet, app: App, { versions, steps, wanted }: Rollout): Tile[] {
  const { isCompact } = roomAround(focus);
  const tags = versions.map(({ image }) => tagOf(image));
  const shown = tags.filter(
    (_, i) => i === wanted || steps.some(({ pods }) => Object.values(pods[i] ?? {}).some(Boolean)),
  );
  const areDistinct = !shown.includes(undefined) && new Set(shown).size === shown.length;
  const colours = [...new Set([app.colour, ...APP_COLOURS])];
  return versions.map((_, i) => ({
    ...appTile(app),
    colour: isCompact
      ? (colours[i % colours.length] ?? app.colour)
      : i === wanted
        ? app.colour
        : mix(app.colour, 45, '#ffffff'),
    word: areDistinct ? tags[i] : undefined,
    keepsGlyph: !isCompact,
  }));
}

/** The revision that the wanted version has, or will get. With Recreate, it gets it only when the old pods are gone. */
export function wantedRevision({ versions, wanted }: Rollout): number {
  const newest = Math.max(...versions.map(({ revision }) => revision));
  return versions[wanted]?.revision === newest ? newest : newest + 1;
}
