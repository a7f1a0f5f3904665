/** Remembers how much of its sheet the picture of an idea has needed since it was opened. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import type { Crop } from '../../../../scene/kit/focus.ts';
import type { Scene } from '../../../../scene/kit/scene.ts';
import { createImmerStore } from '../../../kit/immer-store.ts';
import { stopOf } from '../../../lessons/player/store.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { useSession } from '../../../session/context.ts';
import { perSession } from '../../../session/per-session.ts';
import { useView } from '../../../session/selectors.ts';

interface Known {
  readonly address?: string;
  readonly controls?: string;
  readonly crop?: Crop;
}

const cropStore = perSession(() => createImmerStore<Known>({}));

/** Beside an editor, a picture may have another arrangement. */
const useSheet = (): string => `${useView(({ address }) => address)} ${useLesson(stopOf)?.edit !== undefined}`;

const useControls = (): string => useLesson((state) => `${stopOf(state)?.touch}`);

/** A phone has no room to keep for the controls of an earlier stop. */
export function useCrop(): Crop | undefined {
  const address = useSheet();
  const controls = useControls();
  return useStore(cropStore(useSession()), (known) =>
    known.address === address && (known.controls === controls || !known.crop?.isNarrow) ? known.crop : undefined,
  );
}

export function KeepCrop({ scene }: { readonly scene: Scene }): null {
  const session = useSession();
  const known = useCrop();
  const address = useSheet();
  const controls = useControls();
  const crop = scene.live?.crop;
  useEffect(() => {
    // A picture that has just been opened is first drawn with the crop of the one before it.
    const isOwn = session.view.getState().memory?.crop === known;
    if (crop && isOwn && JSON.stringify(crop) !== JSON.stringify(known))
      cropStore(session).setState({ address, controls, crop });
  }, [session, address, controls, crop, known]);
  return null;
}
