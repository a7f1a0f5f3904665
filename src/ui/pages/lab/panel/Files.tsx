import type { EditorView } from '@codemirror/view';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { FileTabs } from '../../../features/editor/FileTabs.tsx';
import { openPath } from '../../../features/editor/laptop-files.ts';
import { markLines } from '../../../features/editor/marked-lines.ts';
import { FileProblem, SaveBar, ShownFile } from '../../../features/editor/OpenFiles.tsx';
import { Button } from '../../../kit/Button.tsx';
import { useSession } from '../../../session/context.ts';
import { useFindingLines } from '../../../session/diagnosis/finding-lines.ts';
import { draftsStore } from '../../../session/drafts.ts';
import { keysIn } from './needed-files.ts';
import styles from './Panel.module.css';
import { labStore } from './store.ts';
import { TEXT } from './text.ts';
import { useLaptop } from './use-laptop.ts';

/** The lab's editor. It has no examples and no Apply, because the workshop says what to write and what to run. */
export default function Files(): ReactNode {
  const session = useSession();
  const excerpt = useStore(labStore(session), (state) => state.excerpt);
  const path = useStore(draftsStore(session), (state) => state.active);
  useFindingLines();
  const list = (): void => draftsStore(session).setState({ active: undefined });
  return (
    <div className={styles.editor}>
      <FileTabs onOpen={list} />
      <FileProblem />
      {excerpt && (
        <figure className={styles.excerpt}>
          <figcaption>{path === undefined ? TEXT.files.chooseSource : TEXT.files.makeChange}</figcaption>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a long excerpt scrolls, also by keyboard. */}
          <pre tabIndex={0}>{excerpt.text}</pre>
        </figure>
      )}
      {path === undefined ? (
        <FileList />
      ) : (
        <>
          <ShownFile key={excerpt?.id} path={path} onOpen={(view) => markExcerpt(view, excerpt?.text ?? '')} />
          <SaveBar path={path} />
        </>
      )}
    </div>
  );
}

/** Highlights the last key of the excerpt that the file has too. */
function markExcerpt(view: EditorView, excerpt: string): undefined {
  const text = view.state.doc.toString();
  const key = keysIn(excerpt).findLast((one) => keysIn(text).includes(one));
  markLines(view, key && text.split('\n').find((line) => new RegExp(`^[\\s-]*${key} *[:=]`).test(line)));
}

function FileList(): ReactNode {
  const session = useSession();
  const laptop = useLaptop();
  const open = async (path: string): Promise<void> => {
    await openPath(session, path);
    session.view.setState({ toWrite: true });
  };
  if (laptop?.files.length === 0) return <p className={styles.choices}>{TEXT.files.empty}</p>;
  return (
    <ul className={styles.files}>
      {laptop?.files.map((path) => (
        <li key={path}>
          <Button look="plain" onClick={() => void open(path)}>
            <span>
              <span className={styles.folder}>{path.replace(/[^/]*$/, '')}</span>
              {path.replace(/.*\//, '')}
            </span>
          </Button>
        </li>
      ))}
    </ul>
  );
}
