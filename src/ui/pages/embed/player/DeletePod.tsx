import { bottom, centre, clamp } from '../../../../scene/kit/geometry.ts';
import type { Action, Scene } from '../../../../scene/kit/scene.ts';
import { doing, remove } from '../../../../scene/kit/sheet/acts.ts';
import { useSession } from '../../../session/context.ts';
import { select } from '../../../session/view.ts';
import { TEXT } from '../text.ts';
import styles from './Embed.module.css';

const SIZE = { width: 124, height: 40 };
const GAP = 6;

interface DeletePodProps {
  readonly pod: string;
  readonly scene: Scene;
  perform(action: Action): void;
}

/** A button below the selected pod, or above it at the foot of the picture. */
export default function DeletePod({ pod, scene, perform }: DeletePodProps) {
  const session = useSession();
  const box = scene.boxes.find(({ id }) => id === pod);
  const object = session.mirror.object(pod);
  if (box === undefined || object === undefined || object.metadata.deletionTimestamp) return null;
  const left = clamp(centre(box).x - SIZE.width / 2, GAP, scene.width - SIZE.width - GAP);
  const below = bottom(box) + GAP;
  const top = below + SIZE.height <= scene.height ? below : box.y - GAP - SIZE.height;
  const press = (): void => {
    select(session, null);
    perform(doing(remove(pod)));
  };
  return (
    <button type="button" className={`nopan ${styles.deletePod}`} style={{ ...SIZE, left, top }} onClick={press}>
      {TEXT.deletePod}
    </button>
  );
}
