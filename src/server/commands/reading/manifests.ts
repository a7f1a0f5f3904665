/** The picture of a new cluster into which manifests, a kustomization or a chart were imported. */

import { drawn } from '../../../headless/framing.ts';
import { PictureError } from '../../../headless/picture-error.ts';
import { goToStep, inReplay, type Rendering, type Wanted, withoutNote } from '../../../headless/pictures.ts';
import { type ImportPlan, isUnbuilt } from '../../../model/import/protocol.ts';
import type { ClusterOptions } from '../../../model/state/options.ts';
import { FIRST_VIEW } from '../../../model/view-addresses.ts';
import type { Replay } from '../../../replay/replay.ts';
import { captionOfScene } from '../../../scene/kit/caption.ts';
import { importInto, lineOf, type WantedImport } from './import.ts';

export interface Applying {
  readonly cluster: ClusterOptions;
  /** Draws the rest, when a file that was named has a mistake or the cluster refuses one of its objects. */
  readonly ignoresErrors?: boolean;
}

export const pictureOfManifests = (given: WantedImport, applying: Applying, wanted: Wanted): Promise<Rendering> =>
  inReplay(async (replay) => {
    const wantedImport = { ...given, ignoresErrors: applying.ignoresErrors };
    const { plan, result, notes } = await importInto(replay, wantedImport, {
      cluster: applying.cluster,
      isBrief: wanted.step !== undefined,
      mayEnlarge: given.choice.declined !== 'all' && applying.cluster.nodeResources === undefined,
    });
    const errors = [...plan.omissions, ...result.refused].filter(
      (one) =>
        isUnbuilt(one) || (/^(invalid|template|refused)$/.test(one.why) && given.repository.named?.includes(one.path)),
    );
    if (errors.length > 0 && !applying.ignoresErrors) {
      const remedy = plan.needs.some(({ kind, isAssumed }) => !isAssumed && kind !== 'scripts')
        ? 'To assume what is missing, add --assume all. '
        : '';
      const lines = errors.map((one) => lineOf(one, given.shown));
      throw new PictureError([...lines, `${remedy}To draw the other objects, add --ignore-errors.`].join('\n'));
    }
    if (!applying.ignoresErrors && wanted.step === undefined && isEmpty(replay, plan))
      throw new PictureError([...notes, 'No workload was deployed, so there is nothing to draw.'].join('\n'));
    const step = await goToStep(replay, [...result.beginnings], wanted);
    const scene = await drawn(replay, wanted, wanted.step === undefined ? 'apps' : FIRST_VIEW, step?.focus);
    return { scene, caption: withoutNote(step?.caption) ?? captionOfScene(scene), notes };
  });

/** Files that were named one by one may well have only a Service or a ConfigMap. */
function isEmpty({ state }: Replay, { copy, chosen, workloads, operated, hookJobs }: ImportPlan): boolean {
  if (copy || chosen.sources.includes('-')) return false;
  if (workloads.length === 0) return operated.length + hookJobs === 0;
  // A Job may have been deleted after it has run.
  return workloads.every((key) => !key.startsWith('Job/') && state.object(key) === undefined);
}
