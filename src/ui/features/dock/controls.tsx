/** The buttons in a pane's header that arrange the dock. */
import type { ReactNode } from 'react';
import { Button } from '../../kit/Button.tsx';
import { Icon, type IconName } from '../../kit/icons.tsx';
import { MenuButton, type MenuItem } from '../../kit/Menu.tsx';
import { useSession } from '../../session/context.ts';
import { arrange, showTool } from '../../session/dock.ts';
import { type Place, type Tool, withEditorBeside, withPanes, withSplit } from '../../session/dock-state.ts';
import { preferences } from '../../session/preferences.ts';
import { useView } from '../../session/selectors.ts';
import { keepKeyboardAtDock } from './choose.ts';
import styles from './Dock.module.css';
import { useToolNames } from './ToolTabs.tsx';
import { TEXT } from './text.ts';
import { ICONS, useToolLabels } from './tools.ts';

interface ControlProps {
  readonly icon: IconName;
  readonly label: string;
  run(): void;
}

export function Control({ icon, label, run }: ControlProps): ReactNode {
  const onClick = (): void => {
    run();
    keepKeyboardAtDock();
  };
  return <Button look="plain" className={styles.control} icon={icon} label={label} onClick={onClick} />;
}

/** Lists the tools that have no pane. */
function useOtherTools(run: (tool: Tool) => void): () => MenuItem[] {
  const panes = useView(({ dock }) => dock.panes);
  const labels = useToolLabels();
  const others = useToolNames().filter((tool) => !panes.includes(tool));
  const choose = (tool: Tool): void => {
    run(tool);
    keepKeyboardAtDock();
  };
  return () => others.map((id) => ({ id, label: labels[id], icon: ICONS[id], run: () => choose(id) }));
}

export function SplitButton(): ReactNode {
  const session = useSession();
  const items = useOtherTools((tool) => arrange(session, (dock) => withSplit(dock, tool)));
  if (items().length === 0) return null;
  return (
    <MenuButton label={TEXT.split} className={styles.control} align="end" up items={items}>
      <Icon name="split" />
    </MenuButton>
  );
}

/** A pane among several names its tool, and offers the others in its place. The editor's files are its name. */
export function PaneName({ tool }: { readonly tool: Tool }): ReactNode {
  const session = useSession();
  const label = useToolLabels()[tool];
  const items = useOtherTools((other) =>
    arrange(session, (dock) => withPanes(dock, dock.panes.with(dock.panes.indexOf(tool), other), other)),
  );
  return (
    <MenuButton label={TEXT.replace(label)} className={styles.name} up items={items}>
      <Icon name={ICONS[tool]} />
      {tool !== 'editor' && <span>{label}</span>}
      <Icon name="chevronDown" size={12} />
    </MenuButton>
  );
}

export function MaximiseButton({ place }: { readonly place: Place }): ReactNode {
  const session = useSession();
  const isMaximised = useView(({ dock }) => dock.maximised === place);
  return (
    <Control
      icon={isMaximised ? 'restore' : 'maximise'}
      label={isMaximised ? TEXT.restore : TEXT.maximise}
      run={() => arrange(session, (dock) => ({ ...dock, maximised: isMaximised ? undefined : place }))}
    />
  );
}

/** Moves the editor of free play, which opens there from then on. */
export function MoveEditorButton({ to }: { readonly to: Place }): ReactNode {
  const session = useSession();
  const isLed = useView(({ dock }) => dock.isLed);
  if (isLed) return null;
  const move = (): void => {
    preferences.setState({ editorPlace: to });
    session.view.setState({ toWrite: true });
    arrange(session, (dock) => {
      if (to === 'side') return withEditorBeside(dock, false);
      return dock.isOpen ? withSplit(dock, 'editor') : withPanes(dock, ['editor'], 'editor');
    });
    showTool(session, 'editor');
  };
  return <Control icon={to === 'side' ? 'toSide' : 'toBottom'} label={TEXT.moveEditor[to]} run={move} />;
}
