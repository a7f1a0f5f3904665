import { editedIn } from '../../../lessons/format/stop-files.ts';
import { listed } from '../../../words/lists.ts';
import { runInTerminal } from '../../features/terminal/run.ts';
import { Button } from '../../kit/Button.tsx';
import { useSession } from '../../session/context.ts';
import { showTab } from '../../session/view.ts';
import { restartStop } from '../player/runner.ts';
import { stopOf } from '../player/store.ts';
import { useLesson } from '../player/use-lesson.ts';
import { Example } from './Example.tsx';
import styles from './TaskList.module.css';
import { TaskList } from './TaskList.tsx';
import { TEXT } from './text.ts';
import { useMarking } from './use-marking.ts';

/** The tasks of the present stop in the full page's guide. Its files are edited in the panel below the diagram. */
export default function TasksInGuide() {
  const session = useSession();
  const stop = useLesson(stopOf);
  useMarking();
  if (stop?.tasks === undefined) return null;
  const { request } = stop;
  const files = listed(editedIn(stop));
  const edit = (): void => {
    session.view.setState({ editorText: null });
    showTab(session, 'yaml');
  };
  return (
    <>
      <Example text={stop.example} />
      <TaskList tasks={stop.tasks} showsFeedback />
      <div className={styles.tools}>
        {files !== '' && (
          <Button small onClick={edit}>
            {TEXT.file.edit(files)}
          </Button>
        )}
        <Button small onClick={() => showTab(session, 'terminal')}>
          {TEXT.terminal}
        </Button>
        {request !== undefined && (
          <Button small onClick={() => void runInTerminal(session, request)}>
            {TEXT.sendRequest}
          </Button>
        )}
        <Button small look="plain" onClick={() => void restartStop(session)}>
          {TEXT.again}
        </Button>
      </div>
    </>
  );
}
