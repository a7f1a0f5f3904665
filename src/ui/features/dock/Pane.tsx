import { type ReactNode, use, useRef, useState } from 'react';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { MayTakeFocus, useMayTakeFocus } from '../../kit/late-focus.ts';
import { HeaderSlot } from '../../kit/ToolHeader.tsx';
import type { Tool } from '../../session/dock-state.ts';
import styles from './Dock.module.css';
import { TEXT } from './text.ts';
import { DockOptionsContext, ToolsContext, useToolLabels } from './tools.ts';

interface PaneProps {
  readonly tool: Tool;
  /** At the start of the header: the tabs, or the tool's name. */
  readonly start?: ReactNode;
  /** At its end: the buttons that arrange the dock. */
  readonly end: ReactNode;
  /** Whether the header has room for the tool's own controls. */
  readonly hasSlot: boolean;
  /** With tabs, the id of the tool's panel. */
  readonly panelId?: string;
  /** It is the only pane, so it also holds the tools that stay mounted. */
  readonly isOnly?: boolean;
}

/** A header, and a tool below it. */
export function Pane({ tool, panelId, isOnly, ...header }: PaneProps): ReactNode {
  const label = useToolLabels()[tool];
  return (
    <section className={styles.region} aria-label={label} data-tool={tool}>
      <PaneFrame {...header}>
        {isOnly ? <ToolBodies tool={tool} panelId={panelId} /> : <ToolBody tool={tool} panelId={panelId} />}
      </PaneFrame>
    </section>
  );
}

interface PaneFrameProps extends Pick<PaneProps, 'start' | 'end' | 'hasSlot'> {
  readonly children: ReactNode;
}

/** The same for a page that decides by itself what is shown below the header. */
export function PaneFrame({ start, end, hasSlot, children }: PaneFrameProps): ReactNode {
  const [slot, setSlot] = useState<HTMLElement | null>(null);
  return (
    <div className={styles.pane}>
      <div className={styles.header}>
        {start}
        <div ref={setSlot} className={styles.slot} />
        <div className={styles.controls}>{end}</div>
      </div>
      <HeaderSlot value={hasSlot ? slot : undefined}>{children}</HeaderSlot>
    </div>
  );
}

/** The tool that is shown, if any, in front of those that stay mounted. */
export function ToolBodies({ tool, panelId }: Partial<Pick<PaneProps, 'tool' | 'panelId'>>): ReactNode {
  const { mounted = [] } = use(DockOptionsContext);
  const others = tool === undefined || mounted.includes(tool) ? [] : [tool];
  return [...mounted, ...others].map((one) => (
    <ToolBody key={mounted.includes(one) ? one : 'other'} tool={one} panelId={panelId} isHidden={one !== tool} />
  ));
}

interface ToolBodyProps extends Pick<PaneProps, 'tool' | 'panelId'> {
  readonly isHidden?: boolean;
}

export function ToolBody({ tool, panelId, isHidden }: ToolBodyProps): ReactNode {
  const Shown = use(ToolsContext)[tool];
  const label = useToolLabels()[tool];
  const slot = use(HeaderSlot);
  const element = useRef<HTMLDivElement>(null);
  const mayTakeFocus = useMayTakeFocus(element, tool);
  const asPanel = panelId !== undefined && !isHidden && { id: panelId, role: 'tabpanel', 'aria-label': label };
  const isTerminal = tool === 'terminal';
  return (
    <div
      ref={element}
      className={styles.body}
      data-dark={isTerminal || undefined}
      data-hidden={isHidden || undefined}
      {...asPanel}
    >
      <Boundary key={tool} fallback={<p className={styles.loading}>{TEXT.loading}</p>}>
        <HeaderSlot value={isHidden ? slot && null : slot}>
          <MayTakeFocus value={mayTakeFocus}>{Shown && <Shown />}</MayTakeFocus>
        </HeaderSlot>
      </Boundary>
    </div>
  );
}
