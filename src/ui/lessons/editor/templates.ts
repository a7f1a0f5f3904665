/** What "Add a stop" writes. Each plays as it is. */

import type { Lesson, Stop } from '../../../lessons/format/lesson.ts';
import type { Step } from '../../../model/steps/steps.ts';
import { CURRENT_VERSION } from '../../../model/versions/releases.ts';
import { compactYaml } from '../player/of-run.ts';
import { CLUSTER, HEALTHY } from './forms.ts';
import { TEXT } from './text.ts';

const { sample } = TEXT;
const SPOKEN = { minutes: 3, notes: sample.notes };

export const STOPS = {
  bullets: { name: sample.heading, bullets: [sample.first, sample.second], ...SPOKEN },
  command: {
    name: sample.command,
    ...CLUSTER,
    intro: sample.intro,
    do: ['kubectl get nodes'],
    mark: 'control-plane',
    say: sample.say,
    ...SPOKEN,
  },
  prediction: {
    name: sample.prediction,
    ...CLUSTER,
    prepare: ['kubectl run solo --image=nginx:1.27', { wait: { pods: 'solo', are: 'ready' } }],
    question: {
      ask: sample.predict,
      answers: [
        { text: sample.replaced, reply: sample.reply, happens: { pods: 'run=solo' } },
        { text: sample.gone, right: true, happens: { pods: 'run=solo', count: 0 } },
      ],
    },
    do: ['kubectl delete pod solo'],
    say: sample.say,
    ...SPOKEN,
  },
} satisfies Record<string, Stop>;

/** In a lesson whose stops all begin by resetting the cluster, a new one does so too. */
export function textOfStop({ name, prepare = [], ...rest }: Stop, lesson?: Lesson): string {
  const steps = [...(rest.view && lesson ? resetIn(lesson) : []), ...prepare];
  return compactYaml([{ name, prepare: steps.length > 0 ? steps : undefined, ...rest }]);
}

/** The steps with which every `prepare` of a lesson begins. The tasks of forms begin alike too, but each for itself. */
function resetIn({ stops }: Lesson): readonly Step[] {
  const isOfForm = (steps: readonly Step[]): boolean => steps.some((step) => step === HEALTHY.at(-1));
  const [first = [], ...others] = stops.flatMap(({ prepare }) => (prepare && !isOfForm(prepare) ? [prepare] : []));
  const end = first.findIndex((step, i) => others.some((other) => JSON.stringify(other[i]) !== JSON.stringify(step)));
  return others.length < 2 ? [] : first.slice(0, end < 0 ? undefined : end);
}

export const newLessonText = (): string =>
  `${compactYaml({ lesson: 2, title: sample.title, cluster: { version: CURRENT_VERSION, workers: 3 } })}stops:\n${textOfStop(STOPS.command).replace(/^(?=.)/gm, '  ')}`;

/** Whether a lesson has nothing but the sample stop that it began with, which students should not get. */
export const hasOnlySample = ({ stops }: Lesson): boolean => JSON.stringify(stops) === JSON.stringify([STOPS.command]);
