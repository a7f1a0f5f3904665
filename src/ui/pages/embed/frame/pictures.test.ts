import { expect, it } from 'vitest';
import { translationOf } from '../../../../../scripts/catalogues.ts';
import { lessonAt } from '../../../../../scripts/lesson-files.ts';
import { createCluster, Lookahead } from '../../../../engine/cluster.ts';
import { filled } from '../../../../model/lessons/lesson.ts';
import { NO_TRANSLATION, type Translation } from '../../../../words/catalogue.ts';
import { languageOf } from '../../../../words/language.ts';
import { LANGUAGES } from '../../../../words/languages.ts';
import { lessonHostOf, Performer } from '../../../../worker/lessons/performer.ts';
import { enter } from '../../../../worker/lessons/stops.ts';
import { Mirror } from '../../../session/mirror.ts';
import { readPicture } from '../picture.ts';
import { pictureOf } from '../player/picture-of.ts';
import { SCENARIO_NAMES } from '../scenario-names.ts';
import { firstShowIn } from './first-picture.ts';

const fresh = createCluster({ seed: 1 });

function firstBeatOf(name: string) {
  const { title, stops, files = {} } = lessonAt(`src/lessons/scenarios/${name}.yaml`);
  const stop = stops[0]!;
  const ground = lessonHostOf(fresh.fork());
  const { names } = enter(ground, { stop, files, names: {} });
  new Performer(ground, files).together(filled(stop.do ?? [], names), 'do');
  const look = new Lookahead(ground.cluster.fork(), 'gist', ground.cluster.now + 10_000);
  while (!look.goOn(() => false));
  const beat = stop.do && look.beats[0];
  if (beat) ground.advanceTo(beat.to);
  const mirror = new Mirror();
  ground.cluster.observe((frame) => mirror.apply(frame, 1));
  ground.cluster.publish();
  return (translation: Translation) => {
    const { phrases } = translation;
    const said = (english = '') => phrases[english] ?? english;
    const words = beat ? languageOf(translation).step(beat.fact) : { lead: said(stop.say), rest: '' };
    return pictureOf(mirror, { ...words, title: said(title) }, beat?.parts ?? []);
  };
}

it('before Play a scenario shows the first beat that the engine tells', async () => {
  const scenarios = SCENARIO_NAMES.map((name) => [name, firstBeatOf(name)] as const);
  const pictures: Record<string, unknown> = {};
  for (const code of Object.keys(LANGUAGES)) {
    const language = code === 'en' ? NO_TRANSLATION : translationOf(code);
    pictures[code] = Object.fromEntries(scenarios.map(([name, pictureIn]) => [name, pictureIn(language)]));
  }
  await expect(`${JSON.stringify(pictures)}\n`).toMatchFileSnapshot('./generated/pictures.json');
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

it.each([
  ['stops:\n  - { name: a, show: [workers, Service/default/web] }', ['workers', 'Service/default/web']],
  ['stops:\n  - name: a\n    show:\n      - workers\n      - kube-proxy\n  - name: b', ['workers', 'kube-proxy']],
  ['{"stops":[{"name":"a","show":["etcd"]}]}', ['etcd']],
  ['stops:\n  - { name: a, show: [all] }', undefined],
  ['stops:\n  - name: a\n    say: The logs show: nothing', undefined],
])('the still picture takes its parts from %j', (text, parts) => {
  expect(firstShowIn(text)).toEqual(parts);
});
