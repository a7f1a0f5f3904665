import type { ReactNode } from 'react';
import { AddressNotice } from '../../kit/AddressNotice.tsx';
import { TEXT } from '../../kit/notice-text.ts';
import { differencesIn, removalsIn } from '../../session/old-runs.ts';
import { usePast } from '../../session/selectors.ts';
import { useLesson } from './use-lesson.ts';

export default function RemovedOptionsNotice(): ReactNode {
  const notes = useLesson((state) => state.notes) ?? [];
  const report = usePast(({ loaded }) => loaded) ?? {};
  const sentences = new Set([...notes, ...removalsIn(report), ...differencesIn(report)]);
  return <AddressNotice problems={[...sentences]} close={TEXT.close} />;
}
