import { useStore } from 'zustand';
import { drawsMap } from '../../../../model/view-addresses.ts';
import { Button } from '../../../kit/Button.tsx';
import { isExercise } from '../../../lessons/guide/in-frame.ts';
import { stopOf } from '../../../lessons/player/store.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { useDrawnView } from '../../../session/selectors.ts';
import type { EmbedOptions } from '../options.ts';
import { frameWords } from '../poster/words.ts';
import { TEXT } from '../text.ts';
import type { Director } from './director.ts';
import styles from './Embed.module.css';
import { OpenLink } from './OpenLink.tsx';

/** Invites the reader to touch the map, and afterwards leads back to the story. */
export function Header({ director, options }: { readonly director: Director; readonly options: EmbedOptions }) {
  const { teller, show } = useStore(director.store);
  const stop = useLesson(stopOf);
  const invites = drawsMap(useDrawnView()) && !isExercise(stop) && stop?.control === undefined;
  return (
    <div className={styles.header}>
      {teller === 'reader' ? (
        <Button icon="history" onClick={() => void director.restart()}>
          {TEXT.restart}
        </Button>
      ) : (
        <p>{invites ? frameWords().touch : show.title}</p>
      )}
      <OpenLink options={options} />
    </div>
  );
}
