import { lazy, useEffect, useState } from 'react';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { useSession } from '../../session/context.ts';
import type { Session } from '../../session/session.ts';

const DropHint = lazy(() => import('./DropHint.tsx'));

/** Says, while files are held over the page, that it takes them. They are opened once `prepare` is done. */
export function DropZone({ prepare }: { prepare?(): Promise<void> }) {
  const session = useSession();
  const [isOver, setOver] = useState(false);
  useEffect(() => listenToDrops(session, setOver, prepare), [session, prepare]);
  return <Boundary isFloating>{isOver && <DropHint />}</Boundary>;
}

/** Lets files and folders be dropped anywhere on the page. `show` says whether some are held over it. */
function listenToDrops(session: Session, show: (isOver: boolean) => void, prepare?: () => Promise<void>): () => void {
  const hasFiles = (event: DragEvent): boolean => event.dataTransfer?.types.includes('Files') === true;
  const onDragOver = (event: DragEvent): void => {
    if (!hasFiles(event)) return;
    event.preventDefault();
    show(true);
  };
  const onDragLeave = (event: DragEvent): void => {
    // Leaving for another element of the page is not leaving.
    if (event.relatedTarget === null) show(false);
  };
  const onDrop = (event: DragEvent): void => {
    if (!hasFiles(event)) return;
    event.preventDefault();
    show(false);
    // The items can be read only during the event.
    const dropped = [...(event.dataTransfer?.items ?? [])].flatMap((item): (File | FileSystemEntry)[] => {
      const entry = item.webkitGetAsEntry();
      const found = entry?.isDirectory ? entry : item.getAsFile();
      return found === null ? [] : [found];
    });
    void Promise.all([import('./files.ts'), prepare?.()]).then(([{ openDropped }]) => openDropped(session, dropped));
  };
  document.addEventListener('dragover', onDragOver);
  document.addEventListener('dragleave', onDragLeave);
  document.addEventListener('drop', onDrop, { capture: true });
  return () => {
    document.removeEventListener('dragover', onDragOver);
    document.removeEventListener('dragleave', onDragLeave);
    document.removeEventListener('drop', onDrop, { capture: true });
  };
}
