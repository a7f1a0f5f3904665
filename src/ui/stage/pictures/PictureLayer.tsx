/** What the stage adds to the picture of an idea. It is loaded with the first such picture. */
import { type ReactNode, useEffect, useRef } from 'react';
import type { Action, Live, Scene } from '../../../scene/scene.ts';
import { useSituation } from '../band/use-situation.ts';
import { BeadLayer } from './BeadLayer.tsx';
import { DragHandle } from './DragHandle.tsx';
import { PictureBar } from './PictureBar.tsx';
import { TextField } from './TextField.tsx';

interface PictureLayerProps {
  readonly scene: Scene;
  readonly live: Live;
  perform(action: Action): void;
}

export default function PictureLayer({ scene, live, perform }: PictureLayerProps): ReactNode {
  useSituation(scene);
  const latest = useRef(perform);
  useEffect(() => {
    latest.current = perform;
  });
  useEffect(() => {
    latest.current({ do: 'pace', speed: live.speed });
    return () => latest.current({ do: 'pace' });
  }, [live.speed]);
  return (
    <>
      <p className="visually-hidden">{`${scene.situation?.lead ?? ''} ${scene.situation?.rest ?? ''}`}</p>
      <BeadLayer beads={live.beads} />
      {scene.boxes.map((box) => {
        const { action } = box;
        if (action?.do === 'drag') return <DragHandle key={box.id} box={box} action={action} perform={perform} />;
        return action?.do === 'type' && <TextField key={box.id} box={box} action={action} perform={perform} />;
      })}
      {live.examples.length > 0 && <PictureBar width={scene.width} examples={live.examples} perform={perform} />}
    </>
  );
}
