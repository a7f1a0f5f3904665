/** A mistyped image runs in free play, because Orrery assumes that any image exists. The map says so, quietly. */

import type { Pod } from '../../../model/api/generated/types.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { viewOf } from '../../../model/views/components.ts';
import { SOFT } from '../../kit/colours.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { includes } from '../../kit/staging.ts';
import { TEXT } from '../text.ts';
import type { Contents } from './index.ts';
import type { Note } from './notes.ts';
import type { Row } from './rows.ts';

/** A real app has unknown images in most rows, so there the note is always short. */
const MOST_ROWS_IN_FULL = 2;
const MOST_PODS_EXAMINED = 10;

export function assumedImageNotesOf({ state, focus }: Sheet, rows: readonly Row[]): Map<Row, Note> {
  const marked = (includes(focus, 'smallPrint') ? rows : []).filter(
    ({ isSystem, type, pods }) =>
      !isSystem && type !== 'band' && pods.slice(-MOST_PODS_EXAMINED).some((pod) => hasAssumedImage(state, pod)),
  );
  const short = TEXT.row.assumedImageShort;
  const words = marked.length > MOST_ROWS_IN_FULL ? short : TEXT.row.assumedImage;
  return new Map(marked.map((row) => [row, { words, short, colour: SOFT }]));
}

/** Of more rows than this, the API server says it once. */
const MOST_MARKED = 2;

export function assumedImagesIn({ rows }: Contents): Note | undefined {
  const { length } = rows.filter(({ aside }) => aside);
  if (length <= MOST_MARKED) return undefined;
  return { words: TEXT.row.assumedImages(length), short: TEXT.row.assumedImagesShort(length), colour: SOFT };
}

/** Whoever has described an image knows that it is not a real one. */
function hasAssumedImage(state: ClusterState, { metadata, spec, status }: Pod): boolean {
  const assumed = viewOf(state.component(`containerd@${spec?.nodeName}`), 'containerd')?.assumedImages;
  return (status?.containerStatuses ?? []).some(
    ({ name, image }) => assumed?.includes(image) && metadata.annotations?.[`image.orrery/${name}`] === undefined,
  );
}
