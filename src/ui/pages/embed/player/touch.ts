/** Carries out what the reader presses in an embed's picture. It is loaded with the first press. */
import type { Action, Attempt } from '../../../../scene/kit/scene.ts';
import { perform } from '../../../features/diagram/perform.ts';
import { scaleBy } from '../../../features/pictures/scale.ts';
import { lessonStore } from '../../../lessons/player/store.ts';
import { attempt } from '../../../session/cluster.ts';
import type { Session } from '../../../session/session.ts';
import type { Director } from './director.ts';

const ACTING: readonly Action['do'][] = ['power', 'heal', 'cut-zone', 'scale', 'acts'];

export async function touch(session: Session, director: Director, action: Action): Promise<void> {
  if (!ACTING.includes(action.do)) return perform(session, action);
  await director.act('reader', () => {
    // In an exercise the command appears in the terminal. Elsewhere an embed has none.
    const isExercise = lessonStore(session).getState().lesson !== undefined;
    if (isExercise || (action.do !== 'scale' && action.do !== 'acts')) return perform(session, action);
    const send = ({ acts }: Attempt): Promise<unknown> => Promise.all(acts.map((act) => attempt(session, act)));
    void (action.do === 'scale' ? scaleBy(session, action, send) : send(action));
  });
}
