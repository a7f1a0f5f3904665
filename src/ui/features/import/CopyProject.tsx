import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { MOST_FILE_BYTES } from '../../../own-app/shared/repository-files.ts';
import { TEXT } from '../../../own-app/wording/text.ts';
import { Button } from '../../kit/Button.tsx';
import parts from '../../kit/Form.module.css';
import { useSession } from '../../session/context.ts';
import styles from './Import.module.css';
import { closeImport, importStore } from './open.ts';
import { copyWhole, MOST_PROJECT_FILES } from './project-files.ts';

const OF_IMAGE = /(^|\/)((Docker|Container)file[^/]*|index\.html)$/;

/** An import reads only manifests. Whoever wants to build their own image needs all the files. */
export function CopyProject(): ReactNode {
  const session = useSession();
  const found = useStore(importStore(session), (state) => state.found);
  const [problem, setProblem] = useState<string>();
  if (!found?.some(({ path }) => OF_IMAGE.test(path))) return null;
  const tooLarge = TEXT.project.tooLarge(MOST_PROJECT_FILES, MOST_FILE_BYTES / 2 ** 20);
  const copy = (): Promise<void> =>
    copyWhole(session, found).then(
      (isCopied) => (isCopied ? closeImport(session) : setProblem(tooLarge)),
      ({ message }: Error) => setProblem(TEXT.failed(message)),
    );
  return (
    <div className={styles.project}>
      <p>{TEXT.project.why}</p>
      <Button onClick={copy}>{TEXT.project.copy}</Button>
      {problem && (
        <p role="alert" className={parts.error}>
          {problem}
        </p>
      )}
    </div>
  );
}
