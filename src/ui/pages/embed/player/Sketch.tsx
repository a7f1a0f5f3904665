import { useEffect, useRef } from 'react';
import { lessonStore } from '../../../lessons/player/store.ts';
import { useSession } from '../../../session/context.ts';
import type { EmbedOptions } from '../options.ts';
import { sketchOf } from '../poster/poster.ts';
import { frameWords } from '../poster/words.ts';
import styles from './Embed.module.css';
import { pictureNow } from './events.ts';

/** In a frame too low for the diagram the story is told on the picture that stood there before Play. */
export default function Sketch({ title, options }: { readonly title: string; readonly options: EmbedOptions }) {
  const session = useSession();
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => {
    let drawn = '';
    const draw = (): void => {
      const picture = pictureNow(session, title);
      if (JSON.stringify(picture) === drawn) return;
      drawn = JSON.stringify(picture);
      element.current?.replaceChildren(sketchOf(picture, frameWords(), options.caption).stage);
    };
    const stops = [session.playback, session.story, lessonStore(session)].map((store) => store.subscribe(draw));
    draw();
    return () => {
      for (const stop of stops) stop();
    };
  }, [session, title, options]);
  return <div ref={element} className={styles.sketch} />;
}
