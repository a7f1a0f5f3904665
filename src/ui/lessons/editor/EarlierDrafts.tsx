import { DraftsMenu } from '../../kit/DraftsMenu.tsx';
import { lessonDrafts, MOST_DRAFTS, reopenDraft } from '../player/draft.ts';
import { TEXT } from './text.ts';

/** A draft need not be valid YAML. */
const titleOf = (draft: string): string | undefined => /^title: *(["']?)(.+)\1$/m.exec(draft)?.[2];

export function EarlierDrafts({ onOpen }: { onOpen(draft: string): void }) {
  return (
    <DraftsMenu
      drafts={lessonDrafts}
      label={TEXT.earlier}
      heading={TEXT.keptDrafts(MOST_DRAFTS)}
      titleOf={titleOf}
      onOpen={(draft) => {
        reopenDraft(draft);
        onOpen(draft);
      }}
    />
  );
}
