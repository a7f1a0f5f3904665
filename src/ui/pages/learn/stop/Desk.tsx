/** On a wide screen: the column and the picture side by side, and the dock below one of them or both. */
import { type ReactNode, type RefObject, useRef } from 'react';
import { useStore } from 'zustand';
import { Panes, SidePane } from '../../../features/dock/Dock.tsx';
import { OpenDock } from '../../../features/dock/OpenDock.tsx';
import { TEXT as DOCK } from '../../../features/dock/text.ts';
import { terminalsStore } from '../../../features/terminal/terminals.ts';
import { createImmerStore } from '../../../kit/immer-store.ts';
import { Split } from '../../../kit/Split.tsx';
import { useMedia } from '../../../kit/use-media.ts';
import { useSession } from '../../../session/context.ts';
import { isShown } from '../../../session/dock-state.ts';
import { perSession } from '../../../session/per-session.ts';
import { useView } from '../../../session/selectors.ts';
import { type Need, useHasLongOutput, useRoomLeft } from './dock-height.ts';
import type { Held } from './Frame.tsx';
import styles from './frame.module.css';
import { TEXT } from './text.ts';

interface Sizes {
  readonly picture?: string;
  readonly inColumn?: number;
  readonly belowPicture?: number;
}

/** What the reader has dragged stays so from stop to stop. */
const draggedStore = perSession(() => createImmerStore<Sizes>({}));

export interface Docking {
  /** The tools other than the editor stand below the picture. */
  readonly isSplit: boolean;
  /** The task is done, so its conclusion matters more than the tool. */
  readonly isMet: boolean;
}

interface DeskProps {
  readonly holds: Held;
  /** The column has a program's long lines. */
  readonly isWide: boolean;
  /** The dock begins afresh with each stop. */
  readonly index: number;
  /** Undefined while the reader has no tools. */
  readonly docking: Docking | undefined;
  readonly columnRef: RefObject<HTMLDivElement | null>;
  readonly column: ReactNode;
  readonly picture: ReactNode;
}

export function Desk({ holds, isWide, index, docking, columnRef, column, picture }: DeskProps): ReactNode {
  const session = useSession();
  const dock = useView((view) => view.dock);
  const store = draggedStore(session);
  const dragged = useStore(store);
  const left = useRef<HTMLDivElement>(null);
  const isInVi = useStore(terminalsStore(session), ({ shown }) => shown?.editor !== undefined);
  const isEcho = !useHasLongOutput(docking && index) && holds === 'tasks' && dock.latest === 'terminal';
  const isEditing = isInVi || isShown(dock, 'editor') || holds === 'exam';
  const need: Need = dock.panes.length > 1 ? 'panes' : isEditing ? 'editor' : isEcho ? 'echo' : 'terminal';
  const roomLeft = useRoomLeft(left, columnRef, docking?.isMet ? 'echo' : need, need === 'echo');
  const isLarge = useMedia('(min-width: 1300px)');
  const isSplit = docking?.isSplit === true;
  const isOpen = docking !== undefined && dock.isOpen;
  const isMaximised = docking !== undefined && dock.maximised !== undefined;
  const inColumn = isSplit
    ? dock.isEditorBeside && <SidePane key={index} />
    : isOpen && <Panes key={index} isNarrow={picture !== null} />;
  const wayBack = docking !== undefined && !isOpen && (
    <div className={styles.closed}>
      <OpenDock />
    </div>
  );
  // Without a given command, the reader searches in kubectl's wide tables.
  const usualWidth = holds === 'goal' ? (isLarge ? '43%' : '47%') : isWide || holds === 'exam' ? '52%' : '57.5%';
  const side = picture !== null && (
    <>
      <Split
        edge="bottom"
        pane={isSplit && isOpen && <Panes key={index} />}
        label={DOCK.height}
        size={isInVi ? '66%' : (dragged.belowPicture ?? (holds === 'homework' ? '43%' : '29%'))}
        followsSize
        least="7.5rem"
        leastLeft="8rem"
        onResize={(belowPicture) => store.setState({ belowPicture })}
      >
        <div className={styles.part} inert={isMaximised}>
          {picture}
        </div>
      </Split>
      {isSplit && wayBack}
    </>
  );
  return (
    <main className={styles.desk} data-has-maximised={isMaximised || undefined}>
      <Split
        edge="right"
        pane={side}
        label={TEXT.panels.pictureWidth}
        size={dragged.picture ?? usualWidth}
        followsSize
        least="12rem"
        leastLeft="24rem"
        onResize={(width) => store.setState({ picture: `${(100 * width) / innerWidth}%` })}
      >
        <div ref={left} className={styles.part}>
          <Split
            edge="bottom"
            pane={inColumn}
            label={isSplit ? DOCK.heightOf(DOCK.tools.editor) : DOCK.height}
            size={dragged.inColumn ?? roomLeft}
            followsSize
            least="7.5rem"
            leastLeft="5rem"
            onResize={(height) => store.setState({ inColumn: height })}
          >
            <div className={styles.part} inert={isMaximised}>
              {column}
            </div>
          </Split>
          {!isSplit && wayBack}
        </div>
      </Split>
    </main>
  );
}
