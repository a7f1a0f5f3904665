import {
  type LatestWork,
  latestWorkOf,
  readSavedLab,
  type SavedLab,
  withLatestWork,
} from '../../../../labs/saved-lab.ts';
import type { WorkFormat } from '../../../kit/storage/work-storage.ts';

export const LAB_FORMAT: WorkFormat<SavedLab> = {
  store: 'labs',
  part: 'lab',
  read(text) {
    const read = readSavedLab(text);
    return 'lab' in read ? read.lab : undefined;
  },
  latestOf: (lab, stored) => latestWorkOf(lab, Math.min(stored?.run.inputs.length ?? 0, lab.run.inputs.length)),
  withLatest(stored, latest: Partial<LatestWork>) {
    const { from = 0, lab } = latest;
    return Array.isArray(lab?.run?.inputs) && lab.run.until ? withLatestWork(stored, { from, lab }) : stored;
  },
};
