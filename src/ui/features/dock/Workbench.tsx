import { type ReactNode, useState } from 'react';
import { Split } from '../../kit/Split.tsx';
import { preferences } from '../../session/preferences.ts';
import { usePreferences, useView } from '../../session/selectors.ts';
import styles from './Dock.module.css';
import { Panes, SidePane } from './Dock.tsx';
import { TEXT } from './text.ts';

/** Until the reader drags them: room for eight lines of the terminal and 45 characters of the editor, or more in a large window. */
const usualHeight = (): string => (innerHeight > 860 ? '25vh' : '13.5rem');
const usualWidth = (): string => (innerWidth > 1440 ? '29vw' : '26rem');

interface WorkbenchProps {
  /** It stands between the picture and the panes below. */
  readonly bar: ReactNode;
  /** The height of the panes below until the reader drags them, if not the usual one. */
  readonly height?: string;
  /** A slide sets their height in pixels and keeps changing it, until the presenter drags them. That is not remembered. */
  readonly ledHeight?: { readonly wanted: number; readonly least: number };
  /** The picture. */
  readonly children: ReactNode;
}

/** Shares the room between a picture and the dock, so that neither covers the other. */
export function Workbench({ bar, height = usualHeight(), ledHeight, children }: WorkbenchProps): ReactNode {
  const isOpen = useView(({ dock }) => dock.isOpen);
  const isEditorBeside = useView(({ dock }) => dock.isEditorBeside);
  const maximised = useView(({ dock }) => dock.maximised);
  const kept = usePreferences(({ dockHeight }) => dockHeight);
  const [dragged, setDragged] = useState<number>();
  const width = usePreferences(({ editorWidth }) => editorWidth);
  // What a maximised pane hides keeps its size, and is as it was when the pane is restored.
  const part = (content: ReactNode, className: string | undefined): ReactNode => (
    <div className={className} inert={maximised !== undefined}>
      {content}
    </div>
  );
  return (
    <div className={styles.workbench} data-has-maximised={maximised}>
      <Split
        edge="bottom"
        pane={isOpen && <Panes />}
        label={TEXT.height}
        size={ledHeight ? (dragged ?? ledHeight.wanted) : kept || height}
        followsSize={ledHeight !== undefined && dragged === undefined}
        least={ledHeight?.least ?? '7.5rem'}
        leastLeft="13rem"
        onResize={ledHeight ? setDragged : (dockHeight) => preferences.setState({ dockHeight })}
      >
        <Split
          edge="left"
          pane={isEditorBeside && <SidePane />}
          label={TEXT.widthOf(TEXT.tools.editor)}
          size={width || usualWidth()}
          least="18rem"
          leastLeft="35%"
          onResize={(editorWidth) => preferences.setState({ editorWidth })}
        >
          {part(children, styles.picture)}
        </Split>
        {part(bar, styles.bar)}
      </Split>
    </div>
  );
}
