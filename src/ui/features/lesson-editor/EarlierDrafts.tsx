import { MenuButton, type MenuItem } from '../../kit/Menu.tsx';
import { earlierDrafts, MOST_DRAFTS, reopenDraft } from '../lesson/draft.ts';
import { TEXT } from './text.ts';

/** A draft need not be valid YAML. */
const titleOf = (draft: string): string => /^title: *(["']?)(.+)\1$/m.exec(draft)?.[2] ?? draft.slice(0, 40);

export function EarlierDrafts({ onOpen }: { onOpen(draft: string): void }) {
  const items = (): MenuItem[] =>
    earlierDrafts().map((draft, i) => ({
      id: `${i}`,
      label: titleOf(draft),
      group: TEXT.keptDrafts(MOST_DRAFTS),
      run: (): void => {
        reopenDraft(draft);
        onOpen(draft);
      },
    }));
  return (
    earlierDrafts().length > 0 && (
      <MenuButton label={TEXT.earlier} items={items}>
        {TEXT.earlier}
      </MenuButton>
    )
  );
}
