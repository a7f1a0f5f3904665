import { useEffect, useState } from 'react';
import { markShapes } from '../../../../scene/kit/drawing/shapes.ts';
import { point } from '../../../../scene/kit/geometry.ts';
import { marksOf } from '../../../../scene/kit/sheet/marks.ts';
import { person } from '../../../../scene/kit/sheet/shapes.ts';
import { translatedOutput } from '../../../../words/output.ts';
import { code } from '../../../kit/Prose.tsx';
import { Shapes } from '../../../kit/Shapes.tsx';
import { stopDataNow } from '../../../lessons/player/store.ts';
import { TEXT } from '../../../lessons/player/text.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { call } from '../../../session/calls.ts';
import { useSession } from '../../../session/context.ts';
import { useNow } from '../../../session/selectors.ts';
import styles from './picture.module.css';

const TRY_EVERY_MS = 2_000;
const LINES_SHOWN = 3;

/** Where no customers show what is wrong, a colleague keeps trying a command, and is unhappy until the goal is met. */
export default function Symptom({ command }: { readonly command: string }) {
  const session = useSession();
  const isMet = useLesson(({ phase }) => phase === 'reached');
  const now = useNow(TRY_EVERY_MS);
  const [output, setOutput] = useState<string>();
  // biome-ignore lint/correctness/useExhaustiveDependencies: it is tried again as time passes.
  useEffect(() => {
    // The goal's own measuring reports a cluster that cannot be asked.
    call(session, 'lessons', 'symptom', stopDataNow(session)).then(setOutput, () => setOutput(undefined));
  }, [session, now, isMet]);
  return (
    <div className={styles.symptom} data-met={isMet} data-shop="">
      <svg viewBox="0 0 50 68" aria-hidden="true">
        <Shapes shapes={marksOf(person(point(25, 34), !isMet)).flatMap(markShapes)} />
      </svg>
      <p>
        <span>
          {TEXT.goal.tries} {code(command)}
        </span>
        <samp data-table={/^NAME {2}/m.test(output ?? '')}>
          {output === ''
            ? TEXT.goal.noOutput
            : translatedOutput((output ?? '').split('\n').slice(-LINES_SHOWN).join('\n'))}
        </samp>
      </p>
    </div>
  );
}
