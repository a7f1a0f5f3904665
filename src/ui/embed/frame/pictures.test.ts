import { expect, it } from 'vitest';
import { lessonAt } from '../../../../scripts/lesson-files.ts';
import { createCluster, Look } from '../../../engine/cluster.ts';
import { filled } from '../../../lessons/lesson.ts';
import { beatText } from '../../../words/index.ts';
import { groundOf, Performer } from '../../../worker/lessons/performer.ts';
import { enter } from '../../../worker/lessons/stops.ts';
import { Mirror } from '../../store/mirror.ts';
import { pictureOf } from '../player/picture-of.ts';
import { SCENARIO_NAMES } from '../scenario-names.ts';
import { readPicture } from './picture.ts';

const fresh = createCluster({ seed: 1 });

function firstBeatOf(name: string) {
  const { title, stops, files = {} } = lessonAt(`src/lessons/scenarios/${name}.yaml`);
  const stop = stops[0]!;
  const ground = groundOf(fresh.fork());
  const { names } = enter(ground, { stop, files, names: {} });
  new Performer(ground, files).together(filled(stop.do ?? [], names), 'do');
  const look = new Look(ground.cluster.fork(), 'gist', ground.cluster.now + 10_000);
  while (!look.goOn(() => false));
  const beat = stop.do && look.beats[0];
  if (beat) ground.advanceTo(beat.to);
  const mirror = new Mirror();
  ground.cluster.observe((frame) => mirror.apply(frame, 1));
  ground.cluster.publish();
  const words = beat ? beatText(beat.fact) : { lead: stop.say ?? '', rest: '' };
  return pictureOf(mirror, { ...words, title }, beat?.parts ?? []);
}

it('before Play a scenario shows the first beat that the engine tells', async () => {
  const en = Object.fromEntries(SCENARIO_NAMES.map((name) => [name, firstBeatOf(name)]));
  await expect(`${JSON.stringify({ en })}\n`).toMatchFileSnapshot('./generated/pictures.json');
});

it('whatever a link says becomes a picture', () => {
  expect(readPicture({ title: 1, lead: 'Hello', nodes: [null], parts: 'all' })).toEqual({
    title: '',
    lead: 'Hello',
    rest: '',
    parts: [],
    nodes: [{ name: '', isOff: false, pods: [] }],
  });
});
