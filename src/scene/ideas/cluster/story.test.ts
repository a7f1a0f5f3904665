import { expect, it } from 'vitest';
import type { Act } from '../../../model/act.ts';
import { mainMessages } from '../../../model/main-messages.ts';
import { apply, workload } from '../kit/examples.ts';
import { Reader } from '../testing/reader.ts';
import { picture } from './picture.ts';

/** What is said and drawn at the moment when each message of a story leaves. */
function moments(act: Act, workers: number) {
  const reader = new Reader(picture).start({ workers }).story(act);
  return reader.beats.flatMap((step) =>
    mainMessages(step).map(({ sentAt }) => {
      const { boxes } = reader.goTo(step, sentAt).scene();
      const pods = boxes.filter(({ id }) => id.startsWith('Pod/')).map(({ marks }) => marks);
      return {
        words: boxes.find(({ id }) => /^message\/\d/.test(id))?.label ?? '',
        dashed: pods.filter((marks) => marks.some((mark) => 'isDashed' in mark && mark.isDashed)).length,
        // A ready pod has only its own icon, and no badge.
        ready: pods.filter((marks) => marks.length === 4 && !marks.some((mark) => 'isDashed' in mark && mark.isDashed))
          .length,
      };
    }),
  );
}

it('keeps a pod dashed until its kubelet has acted, and draws it ready when the kubelet says so', () => {
  const all = moments(apply(workload('shop')), 2);
  expect(all.find(({ words }) => words === 'This pod is yours')).toMatchObject({ dashed: 1, ready: 0 });
  expect(all.find(({ words }) => words === 'The pod is ready')).toMatchObject({ dashed: 0, ready: 1 });
  expect(all.at(-1)).toMatchObject({ words: 'Remember this', ready: 1 });
});
