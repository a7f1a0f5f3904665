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
