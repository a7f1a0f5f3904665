import { lazy } from 'react';
import { Boundary } from '../../../kit/failures/Boundary.tsx';
import { Handle } from '../../../kit/Handle.tsx';
import { useSession } from '../../../session/context.ts';
import { preferences } from '../../../session/preferences.ts';
import { usePreferences, useView } from '../../../session/selectors.ts';
import type { DockTab } from '../../../session/view.ts';
import { showTab } from '../../../session/view.ts';
import styles from './Dock.module.css';
import { TEXT } from './text.ts';

const PANELS = {
  terminal: lazy(() =>
    import('../../../features/terminal/CoachedTerminal.tsx').then(({ CoachedTerminal }) => ({
      default: CoachedTerminal,
    })),
  ),
  yaml: lazy(() => import('./YamlPanel.tsx').then(({ YamlPanel }) => ({ default: YamlPanel }))),
  events: lazy(() => import('../../../features/events/Events.tsx').then(({ Events }) => ({ default: Events }))),
  messages: lazy(() =>
    import('../../../features/messages/Messages.tsx').then(({ Messages }) => ({ default: Messages })),
  ),
  rules: lazy(() => import('../../../features/rules/Rules.tsx').then(({ Rules }) => ({ default: Rules }))),
  trace: lazy(() => import('../../../features/trace/Trace.tsx').then(({ Trace }) => ({ default: Trace }))),
} satisfies Record<DockTab, unknown>;

const TABS = Object.keys(PANELS) as readonly DockTab[];
const PANEL_ID = 'dock-panel';

/** The panel that was asked for, below the diagram or beside it; nothing as long as none was. */
export function Dock({ isBeside = false }: { readonly isBeside?: boolean }) {
  const isOpen = usePreferences((state) => state.dockOpen);
  const height = usePreferences((state) => state.dockHeight);
  const tab = useView((state) => state.dockTab);
  if (!isOpen) return null;
  return (
    <section
      className={isBeside ? styles.beside : styles.dock}
      aria-label={TEXT.tabs[tab]}
      style={isBeside ? undefined : { height: `min(${height / 16}rem, 45vh)` }}
    >
      {!isBeside && (
        <Handle
          edge="top"
          label={TEXT.resizeDock}
          size={height}
          least={120}
          most={640}
          onResize={(dockHeight) => preferences.setState({ dockHeight })}
        />
      )}
      <Panel tab={tab} />
    </section>
  );
}

/** The same as all of a sheet. */
export function DockOnPhone() {
  const tab = useView((state) => state.dockTab);
  return (
    <div className={styles.phone}>
      <PanelButtons isOpen />
      <Panel tab={tab} />
    </div>
  );
}

function Panel({ tab }: { readonly tab: DockTab }) {
  const Shown = PANELS[tab];
  return (
    <div id={PANEL_ID} className={styles.scrolls} data-dark={tab === 'terminal' || undefined}>
      <Boundary resetKey={tab} fallback={<p className={styles.loading}>{TEXT.loading}</p>}>
        <Shown />
      </Boundary>
    </div>
  );
}

/** A word for each panel: opens it, and closes it again. */
export function PanelButtons({ isOpen }: { readonly isOpen: boolean }) {
  const session = useSession();
  const shown = useView((state) => state.dockTab);
  return (
    <nav className={styles.buttons} aria-label={TEXT.panels}>
      {TABS.map((tab) => {
        const isShown = isOpen && tab === shown;
        return (
          <button
            key={tab}
            type="button"
            className={styles.button}
            aria-expanded={isShown}
            aria-controls={isShown ? PANEL_ID : undefined}
            onClick={() => (isShown ? preferences.setState({ dockOpen: false }) : showTab(session, tab))}
          >
            {TEXT.tabs[tab]}
          </button>
        );
      })}
    </nav>
  );
}
