/** The panes of the dock: those below the map, the editor beside it, and the single one of a phone. */
import { Fragment, type ReactNode, use, useId, useState } from 'react';
import { Group, type Layout, Panel } from 'react-resizable-panels';
import { Line, UNCLIPPED } from '../../kit/Split.tsx';
import { MEDIUM, useMedia, WIDE } from '../../kit/use-media.ts';
import { useSession } from '../../session/context.ts';
import { closeDock, closeTool, showTool } from '../../session/dock.ts';
import { MOST_PANES, soleTool, type Tool } from '../../session/dock-state.ts';
import { preferences } from '../../session/preferences.ts';
import { useView } from '../../session/selectors.ts';
import { Control, MaximiseButton, MoveEditorButton, PaneName, SplitButton } from './controls.tsx';
import styles from './Dock.module.css';
import { Pane, PaneFrame, ToolBodies } from './Pane.tsx';
import { FileRowTabs, ToolTabs } from './ToolTabs.tsx';
import { TEXT } from './text.ts';
import { DockOptionsContext, useToolLabels } from './tools.ts';

interface PanesProps {
  /** They stand in a lesson's column, and so one above the other. */
  readonly isNarrow?: boolean;
}

/** The panes below the map. One has the tabs of all tools, and several have their names. */
export function Panes({ isNarrow = false }: PanesProps): ReactNode {
  const panes = useView(({ dock }) => dock.panes);
  const isMaximised = useView(({ dock }) => dock.maximised === 'below');
  const [first = 'terminal'] = panes;
  return (
    <div className={styles.dock} data-dock="below" data-maximised={isMaximised || undefined}>
      {panes.length === 1 ? (
        <TabbedPane tool={first} isNarrow={isNarrow} />
      ) : (
        <SplitPanes key={panes.length} panes={panes} isStacked={isNarrow && !isMaximised} />
      )}
    </div>
  );
}

function TabbedPane({ tool, isNarrow }: PanesProps & { readonly tool: Tool }): ReactNode {
  const panelId = useId();
  // Beside six tabs there is room for a few buttons, but not for the editor's files.
  const hasSlot = useMedia(WIDE) && !isNarrow && tool !== 'editor';
  const tabs = <ToolTabs selected={tool} panelId={panelId} />;
  return <Pane tool={tool} start={tabs} end={<Controls tool={tool} />} hasSlot={hasSlot} panelId={panelId} isOnly />;
}

/** The shares that the reader last gave to so many panes. */
function keptShares(ids: readonly string[]): Layout | undefined {
  const shares = preferences.getState().paneShares.split(' ').map(Number);
  if (shares.length !== ids.length || !shares.every((share) => share > 0)) return undefined;
  return Object.fromEntries(ids.map((id, place) => [id, shares[place] ?? 0]));
}

function SplitPanes({ panes, isStacked }: { readonly panes: readonly Tool[]; readonly isStacked: boolean }): ReactNode {
  const labels = useToolLabels();
  const id = useId();
  const ids = panes.map((_, place) => `${id}-${place}`);
  const [shares] = useState(() => keptShares(ids));
  const keep = (layout: Layout): void =>
    preferences.setState({ paneShares: ids.map((one) => layout[one]?.toFixed(1)).join(' ') });
  return (
    <Group
      style={UNCLIPPED}
      orientation={isStacked ? 'vertical' : 'horizontal'}
      defaultLayout={shares}
      onLayoutChanged={(layout, { isUserInteraction }) => isUserInteraction && keep(layout)}
    >
      {panes.map((tool, place) => (
        <Fragment key={ids[place]}>
          {place > 0 && <Line label={(isStacked ? TEXT.heightOf : TEXT.widthOf)(labels[panes[place - 1] ?? tool])} />}
          <Panel id={ids[place]} minSize="18%" className={styles.panel} style={UNCLIPPED}>
            <NamedPane key={tool} tool={tool} name={<PaneName tool={tool} />} end={<Controls tool={tool} />} />
          </Panel>
        </Fragment>
      ))}
    </Group>
  );
}

interface NamedPaneProps {
  readonly tool: Tool;
  readonly name?: ReactNode;
  readonly end: ReactNode;
}

/** A pane that has one tool. An editor's header has its files. */
function NamedPane({ tool, name, end }: NamedPaneProps): ReactNode {
  const panelId = useId();
  const hasFiles = use(DockOptionsContext).files !== undefined && tool === 'editor';
  const start = (
    <>
      {name}
      {hasFiles && <FileRowTabs panelId={panelId} />}
    </>
  );
  return <Pane tool={tool} start={start} end={end} hasSlot panelId={hasFiles ? panelId : undefined} />;
}

/** The last pane has the buttons of the whole dock. */
function Controls({ tool }: { readonly tool: Tool }): ReactNode {
  const session = useSession();
  const panes = useView(({ dock }) => dock.panes);
  const { actions } = use(DockOptionsContext);
  const label = useToolLabels()[tool];
  const isMedium = useMedia(MEDIUM);
  const hasSide = useView(({ isFreePlay }) => isFreePlay === true) && isMedium;
  return (
    <>
      {tool === panes.at(-1) && actions}
      {tool === 'editor' && hasSide && <MoveEditorButton to="side" />}
      {panes.length > 1 && <Control icon="close" label={TEXT.closeTool(label)} run={() => closeTool(session, tool)} />}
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
      <NamedPane tool="editor" end={controls} />
    </div>
  );
}

/** Where there is room for one tool only, as on a phone. */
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

interface PaneInTurnsProps {
  /** The name of what the tools take turns with. */
  readonly picture: string;
  /** Stands above the tabs while the picture has its turn. */
  readonly children?: ReactNode;
}

/** On a phone, a lesson's tools take turns with its picture. The tabs are at the foot, where a thumb reaches them. */
export function PaneInTurns({ picture, children }: PaneInTurnsProps): ReactNode {
  const session = useSession();
  const tool = useView(({ dock }) => soleTool(dock));
  const panelId = useId();
  const first = { label: picture, onSelect: () => closeDock(session) };
  // The keyboard would cover the task.
  const show = (chosen: Tool): void => showTool(session, chosen, false);
  const tabs = <ToolTabs selected={tool} panelId={panelId} first={first} onSelect={show} />;
  return (
    <div className={styles.dock} data-dock="turns" data-closed={tool === undefined || undefined}>
      <PaneFrame start={tabs} end={use(DockOptionsContext).actions} hasSlot={false}>
        <ToolBodies tool={tool} panelId={panelId} />
        {tool === undefined && (
          <div id={panelId} role="tabpanel" aria-label={picture}>
            {children}
          </div>
        )}
      </PaneFrame>
    </div>
  );
}
