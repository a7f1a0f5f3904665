import { expect, it } from 'vitest';
import { Reader } from '../../../../testing/pictures/reader.ts';
import { scale } from '../../../kit/sheet/acts.ts';
import { picture } from './picture.ts';

it('tells nothing of what the controller did before a lesson’s stop began', () => {
  const reader = new Reader(picture).example();
  const [key = ''] = reader.watched.state.keysOfKind('Deployment').filter((one) => one.includes('/default/'));
  reader.act(scale(key, 9)).wait(20_000).act(scale(key, 3)).wait(1_000);
  expect(reader.words).toContain('deleted 6');
  reader.focus = { ...reader.focus, staging: { secrets: { before: reader.cluster.now } } };
  expect(reader.words).not.toContain('deleted');
});

it('counts the replacements of pods that were deleted one after the other', () => {
  const reader = new Reader(picture).example().wait(30_000);
  const pods = reader.watched.state.keysOfKind('Pod').filter((one) => one.includes('/default/'));
  for (const key of pods.slice(0, 2))
    reader.act({ act: 'type', terminal: key, text: `kubectl delete pod ${key.split('/').at(-1)}\n` }).wait(800);
  expect(reader.wait(1_000).words.replaceAll('\u00a0', ' ')).toContain('created 2');
});
