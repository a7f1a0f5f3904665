import type { Repair } from '../../../model/protocol/diagnosis.ts';
import { attemptAll } from '../../session/cluster.ts';
import { askForLines } from '../../session/diagnosis/finding-lines.ts';
import { showTool } from '../../session/dock.ts';
import type { Session } from '../../session/session.ts';
import { applyText } from './editor-store.ts';
import { changeTabs, lookAtFiles, openPath } from './laptop-files.ts';
import { typedInto, withChanged } from './tabs.ts';

/** Makes a finding's repair in its file, and applies the file. If the file has changed meanwhile, it repairs only the cluster. */
export async function correctLine(session: Session, finding: string, repair: Repair): Promise<void> {
  await lookAtFiles(session);
  const { path, correction } = (await askForLines(session)).find((line) => line.finding === finding) ?? {};
  if (path === undefined || correction === undefined) return void attemptAll(session, repair.acts);
  const { text, namespace } = correction;
  await openPath(session, path);
  changeTabs(session, (drafts) => withChanged(drafts, path, (tab) => typedInto(tab, text)));
  showTool(session, 'editor', false);
  await applyText(session, { text, path, namespace });
}
