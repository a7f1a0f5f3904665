import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../kit/Button.tsx';
import { useSession } from '../../session/context.ts';
import type { FileTab } from '../../session/drafts.ts';
import { runInTerminal } from './run.ts';
import styles from './Terminal.module.css';
import { terminalsStore } from './terminals.ts';
import { TEXT } from './text.ts';

const BUILD = /\b(docker( buildx| image)?|minikube image) +build\b/;

/** A manifest is no part of an image. */
const isUnsaved = ({ text, base, isUntouched }: FileTab): boolean =>
  !isUntouched && text !== base && !/^kind:/m.test(text);

/** Says that the latest command has built an image without the changes that the editor had at that time. */
export function UnsavedBar(): ReactNode {
  const session = useSession();
  const { line = '', tabs = [] } = useStore(terminalsStore(session), ({ typedAt }) => typedAt) ?? {};
  const paths = tabs.filter(isUnsaved).map(({ path }) => path);
  if (!BUILD.test(line) || paths.length === 0) return null;
  const saveAndBuild = async (): Promise<void> => {
    const { saveTab } = await import('../editor/laptop-files.ts');
    for (const path of paths) await saveTab(session, path);
    await runInTerminal(session, line.trim());
  };
  return (
    <p role="alert" className={`${styles.toolbar} ${styles.unsaved}`}>
      <span>{TEXT.builtWithout(paths.join(', '))}</span>
      <Button small onClick={() => void saveAndBuild()}>
        {TEXT.saveAndBuild}
      </Button>
    </p>
  );
}
