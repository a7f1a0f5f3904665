import { useStore } from 'zustand';
import { Editor } from '../../../features/editor/Editor.tsx';
import { filesStore } from '../../../lessons/tasks/files.ts';
import { StepFiles } from '../../../lessons/tasks/StepFiles.tsx';
import { useSession } from '../../../session/context.ts';
import { useView } from '../../../session/selectors.ts';

/** The files of a lesson's step while it has any, unless the editor was given another text since; otherwise the editor. */
export default function YamlPanel() {
  const hasFiles = useStore(filesStore(useSession()), ({ files }) => files.length > 0);
  const isGiven = useView(({ editorText }) => editorText !== null);
  return hasFiles && !isGiven ? <StepFiles /> : <Editor />;
}
