/** A selector finds pods by their labels. */
import type { Pod } from '../../../../model/api/generated/types.ts';
import { matches } from '../../../../model/api/selectors.ts';
import { podState } from '../../../../model/pods/pod-status.ts';
import { fewOf } from '../../../kit/sheet/pods.ts';
import type { Picture, Sheet } from '../../../kit/sheet/sheet.ts';
import { ownObjects } from '../../../kit/sheet/subjects.ts';
import { EXAMPLES } from './examples.ts';
import { addPods, podsToShow } from './pods.ts';
import { isOrphan, selectionOf, selectorsOf } from './selection.ts';
import { addSign } from './sign.ts';
import { TEXT } from './text.ts';
import { addUnselected } from './unselected.ts';

export const picture: Picture = { draw, speed: 1, examples: EXAMPLES };

function draw(sheet: Sheet): void {
  const isUnselected = sheet.subject === undefined && selectorsOf(sheet).length === 0;
  const pods = isUnselected ? ownObjects<Pod>(sheet, 'Pod') : [];
  if (pods.length > 0) addUnselected(sheet, pods);
  else drawSelection(sheet);
}

function drawSelection(sheet: Sheet): void {
  const selection = selectionOf(sheet);
  if (selection === undefined) return;
  const { object, requirements, matching, others } = selection;
  const shown = podsToShow(sheet, selection);
  const asked = fewOf(requirements, sheet.by(3, 2), (one) =>
    shown.others.some((pod) => !matches([one], pod.metadata.labels)),
  );
  addSign(sheet, selection, asked);
  addPods(sheet, selection, shown, asked);
  const isUnready = object.kind === 'Service' && matching.some((pod) => podState(pod).look !== 'running');
  sheet.say(
    TEXT.lead(object.kind, object.metadata.name, matching.length, matching.length + others.length),
    others.some(isOrphan)
      ? TEXT.restOrphan
      : isUnready
        ? TEXT.restUnready
        : object.kind === 'Deployment'
          ? TEXT.restDeployment
          : TEXT.rest,
  );
}
