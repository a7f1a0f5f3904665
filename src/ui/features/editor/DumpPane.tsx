import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { cleanDump } from '../../../model/dump/clean.ts';
import { isDumped } from '../../../model/dump/dumped.ts';
import { useSession } from '../../session/context.ts';
import { DumpOffer, DumpReport } from '../dump/Dump.tsx';
import { editorStore } from './editor-store.ts';
import { outlineStore } from './outline.ts';

interface DumpPaneProps {
  /** Replaces the editor's text, unless it has changed since it was read. */
  replace(read: string, cleaned: string): boolean;
}

/** For a text that was read from a cluster: first the offer to clean it, then what that did. */
export function DumpPane({ replace }: DumpPaneProps): ReactNode {
  const session = useSession();
  const outline = useStore(outlineStore(session), (state) => state.outline);
  const dump = useStore(editorStore(session), (state) => state.dump);
  if (outline === undefined || !outline.isWhole || !outline.objects.some(isDumped))
    return dump && <DumpReport dump={dump} />;
  const clean = (): void => {
    const cleaned = cleanDump(outline.objects, (key) => session.mirror.object(key) !== undefined);
    if (!replace(outline.text, cleaned.text)) return;
    outlineStore(session).setState({ outline: undefined });
    editorStore(session).setState({ dump: cleaned, pane: 'result', outcome: undefined, remarks: [] });
  };
  return <DumpOffer clean={clean} />;
}
