/** The sentences about the copy of a real cluster, for the dialog and for the commands. */
import english from '../../languages/en/dump.json';
import type { CopyDifference, CopyNote, CopyPlan } from '../../model/dump/copy.ts';
import { catalogue } from '../../words/catalogue.ts';
import { allOf } from '../../words/lists.ts';
import { someOf } from './text.ts';

export const COPY_TEXT = catalogue('dump', english);

export const summaryOf = ({ nodes, zones, pods }: CopyPlan): string =>
  COPY_TEXT.summary({ nodes, zones, pods: pods.length });

export const noteOf = ({ about, names }: CopyNote): string =>
  COPY_TEXT.notes[about](about === 'kinds' ? allOf(names) : someOf(names));

export function differenceOf({ name, inDump, inCopy }: CopyDifference): string {
  if (inDump === undefined) return COPY_TEXT.added(name, inCopy ?? '');
  return inCopy === undefined ? COPY_TEXT.gone(name) : COPY_TEXT.changed({ name, inDump, inCopy });
}
