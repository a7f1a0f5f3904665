import { expect, it } from 'vitest';
import { partsOf } from '../../../model/answers/parts.ts';
import { answerWordsIn } from '../../../words/answers.ts';
import { NO_TRANSLATION } from '../../../words/catalogue.ts';
import { findingWordsIn } from '../../../words/findings.ts';
import { languageOf } from '../../../words/language.ts';
import { perform } from '../../inputs/acts/acts.ts';
import { giveImage, imageFrom } from '../../testing/built-images.ts';
import { typist } from '../../testing/typist.ts';

const { sentence } = findingWordsIn(NO_TRANSLATION, languageOf(NO_TRANSLATION).sentence);
const WORDS = answerWordsIn(NO_TRANSLATION, sentence);
const USERS = { to: 'Service/default/web', perSecond: 2 };

it('names what fails the requests, and neither an earlier build nor a lesser mistake before it', () => {
  const { cluster, run } = typist();
  const site = (text: string) => imageFrom('nginx:1.27', {}, { '/usr/share/nginx/html/index.html': { text } });
  giveImage(cluster, 'web:1', site('one'));
  run('kind load docker-image web:1; kubectl create deployment web --image web:1');
  run('kubectl create service nodeport web --tcp 80:81; kubectl create service clusterip spare --tcp 80; sleep 20');
  giveImage(cluster, 'web:1', site('two'));
  perform(cluster, { act: 'ask', users: USERS });
  run('sleep 20');
  expect(cluster.diagnosis().findings.map(({ fact }) => fact.say)).toContain('image-stale');

  const work = cluster.answerTo(['kubectl set env deployment/web COLOR=blue']);
  let step = work.next();
  while (!step.done) step = work.next();
  const { wrong } = partsOf(step.value?.clauses ?? [], WORDS.clause);
  expect([...wrong.values()].map(WORDS.clause).join(' ')).toMatch(/^Connections to web go to port 81/);
  expect(JSON.stringify(step.value?.clauses)).not.toContain('image-stale');
});

it('does not say that some requests have failed when all have', { timeout: 60_000 }, () => {
  const { cluster, run } = typist();
  const text = "require('http').createServer((req, res) => res.writeHead(502).end()).listen(80)";
  giveImage(cluster, 'web:1', imageFrom('node:22-alpine', {}, { '/server.js': { text } }));
  run('kind load docker-image web:1; kubectl create deployment web --image web:1 -- node /server.js');
  run('kubectl create service nodeport web --tcp 80; sleep 20');
  perform(cluster, { act: 'ask', users: USERS });
  run('sleep 15');
  expect(cluster.diagnosis().findings.map(({ fact }) => sentence(fact))).toEqual([
    'All of the latest requests to web have failed.',
  ]);
  expect(sentence({ say: 'requests-fail', service: 'web' })).toMatch(/^Some of/);
});
