/** How the map and the dock share the lab's panel. */
import { type ReactNode, useId } from 'react';
import { perform } from '../../../features/diagram/perform.ts';
import { renderFollowed } from '../../../features/diagram/render-followed.tsx';
import { chooseTool } from '../../../features/dock/choose.ts';
import { OpenDock } from '../../../features/dock/OpenDock.tsx';
import { PaneFrame, ToolBody } from '../../../features/dock/Pane.tsx';
import { TabRow } from '../../../features/dock/TabRow.tsx';
import { MAIN_TOOLS, ToolsContext, tabOf } from '../../../features/dock/tools.ts';
import { Workbench } from '../../../features/dock/Workbench.tsx';
import { Boundary } from '../../../kit/failures/Boundary.tsx';
import { useMedia } from '../../../kit/use-media.ts';
import { useSession } from '../../../session/context.ts';
import { closeDock } from '../../../session/dock.ts';
import { soleTool, type Tool } from '../../../session/dock-state.ts';
import { useView } from '../../../session/selectors.ts';
import { useMaximised } from '../../../session/use-maximised.ts';
import { Diagram } from '../../../stage/Diagram.tsx';
import styles from './Panel.module.css';
import { Sentence } from './Sentence.tsx';
import { TEXT } from './text.ts';
import { LAB_TOOLS } from './tools.tsx';

/** Below this height the tools and the map take turns. */
const IS_LOW = '(max-height: 599px)';

interface BenchProps {
  /** The lab's own buttons. */
  readonly actions: ReactNode;
}

export function Bench({ actions }: BenchProps): ReactNode {
  const Layout = useMedia(IS_LOW) ? InTurns : Together;
  return (
    <ToolsContext value={LAB_TOOLS}>
      <div className={styles.bench}>
        <Layout actions={actions} />
      </div>
    </ToolsContext>
  );
}

function Together({ actions }: BenchProps): ReactNode {
  // The panel has no room for an editor at the side.
  useMaximised(useView(({ dock }) => soleTool(dock) === 'editor' && dock.panes.length === 1));
  return (
    <PaneFrame start={<OpenDock />} end={actions} hasSlot={false}>
      <Workbench height="38vh" bar={<Sentence />}>
        <LabMap />
      </Workbench>
    </PaneFrame>
  );
}

/** The map stays at work behind a tool, because its sentence follows what is done there. */
function InTurns({ actions }: BenchProps): ReactNode {
  const session = useSession();
  const panelId = useId();
  const tool = useView(({ dock }) => soleTool(dock));
  const tools = [...new Set([...MAIN_TOOLS, tool ?? 'terminal'])];
  const tabs = (
    <TabRow<Tool | 'map'>
      tabs={[{ id: 'map', label: TEXT.map }, ...tools.map(tabOf)]}
      selected={tool ?? 'map'}
      panelId={panelId}
      onSelect={(id) => (id === 'map' ? closeDock(session) : chooseTool(session, id))}
    />
  );
  return (
    <PaneFrame start={tabs} end={actions} hasSlot={false}>
      <div id={panelId} role="tabpanel" aria-label={tool ? tabOf(tool).label : TEXT.map} className={styles.turns}>
        <div inert={tool !== undefined}>
          <LabMap />
          <Sentence />
        </div>
        {tool && <ToolBody tool={tool} />}
      </div>
    </PaneFrame>
  );
}

function LabMap(): ReactNode {
  const session = useSession();
  const hasBreadcrumb = useView(({ address }) => address !== 'map');
  return (
    <div className={styles.picture}>
      <Boundary>
        <Diagram
          isEmbedded
          hasWords={false}
          hasBreadcrumb={hasBreadcrumb}
          perform={(action) => perform(session, action)}
          renderFollowed={renderFollowed}
        />
      </Boundary>
    </div>
  );
}
