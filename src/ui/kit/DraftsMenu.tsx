import { type ReactNode, useSyncExternalStore } from 'react';
import type { Drafts } from './drafts.ts';
import { MenuButton, type MenuItem } from './Menu.tsx';

interface DraftsMenuProps {
  readonly drafts: Drafts;
  readonly label: string;
  readonly heading: string;
  /** A draft that another control offers already. */
  readonly except?: string;
  titleOf(draft: string): string | undefined;
  onOpen(draft: string): void;
}

/** Offers an editor's other drafts, if there are any. */
export function DraftsMenu({ drafts, label, heading, except, titleOf, onOpen }: DraftsMenuProps): ReactNode {
  const offered = (): string[] => drafts.others().filter((draft) => draft !== except);
  const hasAny = useSyncExternalStore(drafts.subscribe, () => offered().length > 0);
  const items = (): MenuItem[] =>
    offered().map((draft, i) => ({
      id: `${i}`,
      label: titleOf(draft) ?? draft.slice(0, 40),
      group: heading,
      run: () => onOpen(draft),
    }));
  return (
    hasAny && (
      <MenuButton label={label} items={items}>
        {label}
      </MenuButton>
    )
  );
}
