import { type ReactNode, use, useRef, useState } from 'react';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { MayTakeFocus, useMayTakeFocus } from '../../kit/late-focus.ts';
import { HeaderSlot } from '../../kit/ToolHeader.tsx';
import type { Tool } from '../../session/dock-state.ts';
import styles from './Dock.module.css';
import { TEXT } from './text.ts';
import { ToolsContext } from './tools.ts';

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
}

/** A header, and a tool below it. */
export function Pane({ tool, panelId, ...header }: PaneProps): ReactNode {
  return (
    <section className={styles.region} aria-label={TEXT.tools[tool]} data-tool={tool}>
      <PaneFrame {...header}>
        <ToolBody tool={tool} panelId={panelId} />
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

export function ToolBody({ tool, panelId }: Pick<PaneProps, 'tool' | 'panelId'>): ReactNode {
  const Shown = use(ToolsContext)[tool];
  const element = useRef<HTMLDivElement>(null);
  const mayTakeFocus = useMayTakeFocus(element, tool);
  const asPanel = panelId !== undefined && { id: panelId, role: 'tabpanel', 'aria-label': TEXT.tools[tool] };
  const isTerminal = tool === 'terminal';
  return (
    <div ref={element} className={styles.body} data-dark={isTerminal || undefined} {...asPanel}>
      <Boundary key={tool} fallback={<p className={styles.loading}>{TEXT.loading}</p>}>
        <MayTakeFocus value={mayTakeFocus}>{Shown && <Shown />}</MayTakeFocus>
      </Boundary>
    </div>
  );
}
