import { type ReactNode, useSyncExternalStore } from 'react';
import type { Drafts } from './drafts.ts';
import { MenuButton, type MenuItem } from './Menu.tsx';

interface DraftsMenuProps {
  readonly drafts: Drafts;
  readonly label: string;
  readonly heading: string;
  titleOf(draft: string): string | undefined;
  onOpen(draft: string): void;
}

/** Offers an editor's other drafts, if there are any. */
export function DraftsMenu({ drafts, label, heading, titleOf, onOpen }: DraftsMenuProps): ReactNode {
  const hasAny = useSyncExternalStore(drafts.subscribe, () => drafts.others().length > 0);
  const items = (): MenuItem[] =>
    drafts.others().map((draft, i) => ({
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
