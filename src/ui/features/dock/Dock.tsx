/** The panes of the dock: those below the map, the editor beside it, and the single one of a phone. */
import { Fragment, type ReactNode, useId, useState } from 'react';
import { Group, type Layout, Panel } from 'react-resizable-panels';
import { Line, UNCLIPPED } from '../../kit/Split.tsx';
import { MEDIUM, useMedia, WIDE } from '../../kit/use-media.ts';
import { useSession } from '../../session/context.ts';
import { closeDock, closeTool } from '../../session/dock.ts';
import { MOST_PANES, type Tool } from '../../session/dock-state.ts';
import { preferences } from '../../session/preferences.ts';
import { useView } from '../../session/selectors.ts';
import { Control, MaximiseButton, MoveEditorButton, PaneName, SplitButton } from './controls.tsx';
import styles from './Dock.module.css';
import { Pane } from './Pane.tsx';
import { ToolTabs } from './ToolTabs.tsx';
import { TEXT } from './text.ts';

/** The panes below the map. One has the tabs of all tools, and several have their names. */
export function Panes(): ReactNode {
  const panes = useView(({ dock }) => dock.panes);
  const isMaximised = useView(({ dock }) => dock.maximised === 'below');
  const [first = 'terminal'] = panes;
  return (
    <div className={styles.dock} data-dock="below" data-maximised={isMaximised || undefined}>
      {panes.length === 1 ? (
        <TabbedPane tool={first} end={<Controls tool={first} />} />
      ) : (
        <SplitPanes key={panes.length} panes={panes} />
      )}
    </div>
  );
}

function TabbedPane({ tool, end }: { readonly tool: Tool; readonly end: ReactNode }): ReactNode {
  const panelId = useId();
  // Beside six tabs there is room for a few buttons, but not for the editor's files.
  const hasSlot = useMedia(WIDE) && tool !== 'editor';
  const tabs = <ToolTabs selected={tool} panelId={panelId} />;
  return <Pane tool={tool} start={tabs} end={end} hasSlot={hasSlot} panelId={panelId} />;
}

/** The shares that the reader last gave to so many panes. */
function keptShares(ids: readonly string[]): Layout | undefined {
  const shares = preferences.getState().paneShares.split(' ').map(Number);
  if (shares.length !== ids.length || !shares.every((share) => share > 0)) return undefined;
  return Object.fromEntries(ids.map((id, place) => [id, shares[place] ?? 0]));
}

function SplitPanes({ panes }: { readonly panes: readonly Tool[] }): ReactNode {
  const id = useId();
  const ids = panes.map((_, place) => `${id}-${place}`);
  const [shares] = useState(() => keptShares(ids));
  const keep = (layout: Layout): void =>
    preferences.setState({ paneShares: ids.map((one) => layout[one]?.toFixed(1)).join(' ') });
  return (
    <Group
      style={UNCLIPPED}
      defaultLayout={shares}
      onLayoutChanged={(layout, { isUserInteraction }) => isUserInteraction && keep(layout)}
    >
      {panes.map((tool, place) => (
        <Fragment key={ids[place]}>
          {place > 0 && <Line label={TEXT.widthOf(TEXT.tools[panes[place - 1] ?? tool])} />}
          <Panel id={ids[place]} minSize="18%" style={UNCLIPPED}>
            <Pane key={tool} tool={tool} start={<PaneName tool={tool} />} end={<Controls tool={tool} />} hasSlot />
          </Panel>
        </Fragment>
      ))}
    </Group>
  );
}

/** The last pane has the buttons of the whole dock. */
function Controls({ tool }: { readonly tool: Tool }): ReactNode {
  const session = useSession();
  const panes = useView(({ dock }) => dock.panes);
  const isMedium = useMedia(MEDIUM);
  const hasSide = useView(({ isFreePlay }) => isFreePlay === true) && isMedium;
  return (
    <>
      {tool === 'editor' && hasSide && <MoveEditorButton to="side" />}
      {panes.length > 1 && (
        <Control icon="close" label={TEXT.closeTool(TEXT.tools[tool])} run={() => closeTool(session, tool)} />
      )}
      {tool === panes.at(-1) && (
        <>
          {panes.length < MOST_PANES && <SplitButton />}
          <MaximiseButton place="below" />
          <Control icon="chevronDown" label={TEXT.close} run={() => closeDock(session)} />
        </>
      )}
    </>
  );
}

/** The editor beside the map. Its files are its tabs. */
export function SidePane(): ReactNode {
  const session = useSession();
  const isMaximised = useView(({ dock }) => dock.maximised === 'side');
  const controls = (
    <>
      <MoveEditorButton to="below" />
      <MaximiseButton place="side" />
      <Control icon="close" label={TEXT.closeTool(TEXT.tools.editor)} run={() => closeTool(session, 'editor')} />
    </>
  );
  return (
    <div className={styles.dock} data-dock="side" data-maximised={isMaximised || undefined}>
      <Pane tool="editor" end={controls} hasSlot />
    </div>
  );
}

/** Where there is room for one tool only, as on a phone and on the wall. */
export function SolePane(): ReactNode {
  const session = useSession();
  const tool = useView(({ dock }) => dock.latest);
  const panelId = useId();
  const close = <Control icon="close" label={TEXT.close} run={() => closeDock(session)} />;
  const tabs = <ToolTabs selected={tool} panelId={panelId} />;
  return (
    <div className={styles.dock} data-dock="sole">
      <Pane tool={tool} start={tabs} end={close} hasSlot={false} panelId={panelId} />
    </div>
  );
}
