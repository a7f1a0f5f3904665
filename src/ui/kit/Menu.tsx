import {
  Fragment,
  type KeyboardEvent,
  type ReactNode,
  useEffect,
  useId,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import { moveAmongButtons } from './arrow-keys.ts';
import { Icon, type IconName } from './icons.tsx';
import styles from './Menu.module.css';
import { useGivesFocusBack } from './use-gives-focus-back.ts';
import { useOutside } from './use-outside.ts';

export interface MenuItem {
  readonly id: string;
  readonly label: string;
  /** Heading over this item and those after it that have the same. */
  readonly group?: string;
  /** Set: one of a group, of which one is chosen. */
  readonly checked?: boolean;
  /** It is checked and unchecked by itself. */
  readonly isToggle?: boolean;
  /** It stands for the page that is shown. */
  readonly isCurrent?: boolean;
  readonly icon?: IconName;
  readonly hint?: string;
  /** The key that does the same, as acts spell it. */
  readonly keyHint?: string;
  /** Short enough to stand beside its neighbours of the same group. */
  readonly isShort?: boolean;
  readonly danger?: boolean;
  readonly disabled?: boolean;
  /** It is often chosen several times in a row. */
  readonly staysOpen?: boolean;
  run(): void;
}

const MOST_IN_COLUMN = 14;

/** The list itself, where it is put; used by `MenuButton` and by context menus. */
export function MenuList({
  label,
  items,
  onDone,
}: {
  readonly label: string;
  readonly items: readonly MenuItem[];
  onDone(): void;
}) {
  const list = useRef<HTMLDivElement>(null);
  useGivesFocusBack(list);
  useLayoutEffect(() => {
    const menu = list.current;
    const usual = '[role="menuitem"]:enabled, [role="menuitemcheckbox"], [aria-checked="true"]';
    const chosen = menu?.querySelector<HTMLElement>(usual) ?? menu?.querySelector<HTMLElement>('button');
    chosen?.focus({ preventScroll: true });
  }, []);
  // The menu has to be inside the window first, or the page would scroll sideways.
  useEffect(() => {
    list.current?.querySelector('[aria-checked="true"]:focus')?.scrollIntoView({ block: 'nearest' });
  }, []);
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    if (moveAmongButtons(event) || (event.key !== 'Escape' && event.key !== 'Tab')) return;
    event.preventDefault();
    event.stopPropagation();
    onDone();
  };
  const rows = items.filter(({ isShort }) => !isShort).length;
  const item = (of: MenuItem): ReactNode => <Item key={of.id} item={of} onDone={onDone} />;
  return (
    <div
      role="menu"
      aria-label={label}
      className={styles.list}
      data-long={rows > MOST_IN_COLUMN}
      ref={list}
      onKeyDown={onKeyDown}
    >
      {grouped(items).map(([group, members]) =>
        group === undefined ? (
          <Fragment key={members[0]?.id}>{members.map(item)}</Fragment>
        ) : (
          // biome-ignore lint/a11y/useSemanticElements: a fieldset has no place in a menu.
          <div key={group} role="group" aria-label={group} className={styles.group}>
            <p className={styles.heading} aria-hidden="true">
              {group}
            </p>
            {members[0]?.isShort ? <div className={styles.row}>{members.map(item)}</div> : members.map(item)}
          </div>
        ),
      )}
    </div>
  );
}

function Item({ item, onDone }: { readonly item: MenuItem; onDone(): void }) {
  const { label, checked, isToggle, icon, hint, keyHint, isShort, danger, disabled, staysOpen, run } = item;
  const look = [styles.item, danger && styles.danger, isShort && styles.short].filter(Boolean).join(' ');
  return (
    <button
      type="button"
      {...(checked === undefined
        ? { role: 'menuitem' }
        : { role: isToggle ? 'menuitemcheckbox' : 'menuitemradio', 'aria-checked': checked })}
      aria-current={item.isCurrent ? 'page' : undefined}
      disabled={disabled}
      tabIndex={-1}
      className={look}
      onClick={() => {
        if (!staysOpen) onDone();
        run();
      }}
    >
      {checked !== undefined && !isShort && (
        <span className={styles.tick}>{checked && <Icon name="check" size={14} />}</span>
      )}
      {icon !== undefined && <Icon name={icon} size={14} />}
      <span className={styles.label}>{label}</span>
      {hint !== undefined && <span className={styles.hint}>{hint}</span>}
      {keyHint !== undefined && (
        <span className={styles.key} aria-hidden="true">
          {keyHint.toUpperCase()}
        </span>
      )}
    </button>
  );
}

/** Neighbours with the same heading together. */
function grouped(items: readonly MenuItem[]): readonly (readonly [string | undefined, readonly MenuItem[]])[] {
  const groups: [string | undefined, MenuItem[]][] = [];
  for (const item of items) {
    const last = groups.at(-1);
    if (last !== undefined && last[0] === item.group) last[1].push(item);
    else groups.push([item.group, [item]]);
  }
  return groups;
}

interface MenuButtonProps {
  /** What it is called; what is written on it has to be part of that, for those who say what they see. */
  readonly label: string;
  readonly items: () => readonly MenuItem[];
  readonly children: ReactNode;
  readonly className?: string;
  readonly align?: 'start' | 'end';
  /** Opens above the button, where there is no room below. */
  readonly up?: boolean;
}

/** A button that opens a menu below itself. */
export function MenuButton({ label, items, children, className, align = 'start', up }: MenuButtonProps) {
  const [isOpen, setOpen] = useState(false);
  const id = useId();
  const root = useRef<HTMLDivElement>(null);
  const popup = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (isOpen) keepInside(popup.current, up === true);
  }, [isOpen, up]);
  useOutside(root, isOpen, () => setOpen(false));
  return (
    <div className={styles.root} ref={root}>
      <button
        type="button"
        className={className ?? styles.button}
        aria-haspopup="menu"
        aria-expanded={isOpen}
        aria-controls={isOpen ? id : undefined}
        aria-label={label}
        title={label}
        onClick={() => setOpen(!isOpen)}
      >
        {children}
      </button>
      {isOpen && (
        <div
          id={id}
          ref={popup}
          className={[styles.popup, align === 'end' && styles.end, up && styles.up].filter(Boolean).join(' ')}
        >
          <MenuList
            label={label}
            items={items()}
            onDone={() => {
              setOpen(false);
              root.current?.querySelector('button')?.focus({ preventScroll: true });
            }}
          />
        </div>
      )}
    </div>
  );
}

const MARGIN_PX = 8;
/** With a margin. It lies over whatever reaches it. */
const TOP_BAR_PX = 68;

/** Moves what would stick out of the window to the side until it does not. */
function keepInside(popup: HTMLElement | null, isUp: boolean): void {
  if (popup === null) return;
  const { left, right, top, bottom } = popup.getBoundingClientRect();
  // Above the dock, a menu that opens upwards has less than the window's height.
  if (isUp && top < TOP_BAR_PX) popup.style.setProperty('--menu-room', `${bottom - TOP_BAR_PX}px`);
  const over = Math.max(0, right + MARGIN_PX - document.documentElement.clientWidth);
  const by = Math.max(MARGIN_PX - left, -over);
  if (by !== 0) popup.style.transform = `translateX(${by}px)`;
}
