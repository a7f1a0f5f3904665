import type { ReactNode } from 'react';
import type { Stop } from '../../../lessons/format/lesson.ts';
import { editedIn } from '../../../lessons/format/stop-files.ts';
import { listed } from '../../../words/lists.ts';
import { runInTerminal } from '../../features/terminal/run.ts';
import { Button } from '../../kit/Button.tsx';
import { PHONE, useMedia } from '../../kit/use-media.ts';
import { useSession } from '../../session/context.ts';
import { showTool } from '../../session/dock.ts';
import { restartStop } from '../player/runner.ts';
import { stopOf } from '../player/store.ts';
import { useLesson } from '../player/use-lesson.ts';
import { Example } from './Example.tsx';
import styles from './TaskList.module.css';
import { TaskList } from './TaskList.tsx';
import { TEXT } from './text.ts';
import { useMarking } from './use-marking.ts';

/** The tasks of the present stop in the full page's guide. Its files are edited in the panel below the diagram. */
export default function TasksInGuide(): ReactNode {
  const session = useSession();
  const stop = useLesson(stopOf);
  // On a phone the guide is closed while the reader works, so `TaskOnPhone` marks the tasks.
  useMarking(useMedia(PHONE));
  if (stop?.tasks === undefined) return null;
  return (
    <>
      <Example text={stop.example} />
      <TaskList tasks={stop.tasks} showsFeedback />
      <TaskTools stop={stop}>
        <Button small look="plain" onClick={() => void restartStop(session)}>
          {TEXT.again}
        </Button>
      </TaskTools>
    </>
  );
}

/** The buttons that open what a stop's tasks are done with. */
export function TaskTools({ stop, children }: { readonly stop: Stop; readonly children?: ReactNode }): ReactNode {
  const session = useSession();
  const { request } = stop;
  const files = listed(editedIn(stop));
  const edit = (): void => {
    session.view.setState({ editorText: null });
    showTool(session, 'editor');
  };
  return (
    <div className={styles.tools}>
      {files !== '' && (
        <Button small onClick={edit}>
          {TEXT.file.edit(files)}
        </Button>
      )}
      <Button small onClick={() => showTool(session, 'terminal')}>
        {TEXT.terminal}
      </Button>
      {request !== undefined && (
        <Button small onClick={() => void runInTerminal(session, request)}>
          {TEXT.sendRequest}
        </Button>
      )}
      {children}
    </div>
  );
}
