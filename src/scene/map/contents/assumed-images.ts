/** A mistyped image runs in free play, because Orrery assumes that any image exists. The map says so, quietly. */

import type { Pod } from '../../../model/api/generated/types.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { viewOf } from '../../../model/views/components.ts';
import { SOFT } from '../../kit/colours.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { includes } from '../../kit/staging.ts';
import { TEXT } from '../text.ts';
import type { Note } from './notes.ts';
import type { Row } from './rows.ts';

/** More rows with unknown images are somebody's real app, and no typo. */
const MOST_ROWS = 2;
const MOST_PODS_EXAMINED = 10;

export function assumedImageNotesOf({ state, focus }: Sheet, rows: readonly Row[]): Map<Row, Note> {
  const marked = new Map<Row, Note>();
  for (const row of includes(focus, 'smallPrint') ? rows : []) {
    if (row.isSystem || row.type === 'band') continue;
    if (row.pods.slice(-MOST_PODS_EXAMINED).some((pod) => hasAssumedImage(state, pod)))
      marked.set(row, { words: TEXT.row.assumedImage, short: TEXT.row.assumedImageShort, colour: SOFT });
    if (marked.size > MOST_ROWS) return new Map();
  }
  return marked;
}

/** Whoever has described an image knows that it is not a real one. */
function hasAssumedImage(state: ClusterState, { metadata, spec, status }: Pod): boolean {
  const assumed = viewOf(state.component(`containerd@${spec?.nodeName}`), 'containerd')?.assumedImages;
  return (status?.containerStatuses ?? []).some(
    ({ name, image }) => assumed?.includes(image) && metadata.annotations?.[`image.orrery/${name}`] === undefined,
  );
}
