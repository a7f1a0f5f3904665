import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useSession } from '../../session/context.ts';
import { preferences } from '../../session/preferences.ts';
import styles from './Guide.module.css';
import { Head } from './Step.tsx';
import { Told } from './Told.tsx';
import { TEXT } from './text.ts';

/** Beside a run that came from a link or a file: its steps, and nothing to do. */
export function RunGuide(): ReactNode {
  const { story, view } = useSession();
  const list = useStore(story, (state) => state.list);
  const close = (): void => {
    preferences.setState({ leftOpen: false });
    view.setState({ sheet: null });
  };
  return (
    <>
      <Head title={TEXT.told} closeLabel={TEXT.close} onClose={close} />
      <div className={styles.steps}>
        <Told beats={list} />
      </div>
    </>
  );
}
