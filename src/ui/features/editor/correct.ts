import type { Repair } from '../../../model/protocol/diagnosis.ts';
import { linesWith } from '../../session/diagnosis/finding-lines.ts';
import { showTool } from '../../session/dock.ts';
import type { Session } from '../../session/session.ts';
import { applyText } from './editor-store.ts';
import { changeTabs, lookAtFiles, openPath } from './laptop-files.ts';
import { typedInto, withChanged } from './tabs.ts';

/** Makes a finding's repair in its file, and applies the file. False if no file can be corrected. */
export async function correctLine(session: Session, finding: string, repair: Repair): Promise<boolean> {
  await lookAtFiles(session);
  const lines = await linesWith(session, { [finding]: repair });
  const { path, correction } = lines.find((line) => line.finding === finding) ?? {};
  if (path === undefined || correction === undefined) return false;
  const { text, namespace } = correction;
  await openPath(session, path);
  changeTabs(session, (drafts) => withChanged(drafts, path, (tab) => typedInto(tab, text)));
  showTool(session, 'editor', false);
  await applyText(session, { text, path, namespace });
  return true;
}
