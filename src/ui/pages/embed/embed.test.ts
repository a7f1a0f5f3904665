import { describe, expect, it } from 'vitest';
import { refusalOf } from './frame/page-line.ts';
import { embedOptions, linkOf } from './options.ts';
import { SCENARIO_NAMES } from './scenario-names.ts';

describe('the address of an embed', () => {
  it('is read', () => {
    const search = '?v=1&scenario=node-death&seed=7&theme=dark&autoplay=1&speed=2&caption=0&view=apps';
    expect(embedOptions(search)).toEqual({
      scenario: 'node-death',
      seed: 7,
      view: 'apps',
      level: 'gist',
      lang: 'en',
      theme: 'dark',
      autoplay: true,
      speed: 2,
      caption: false,
      problems: [],
    });
  });

  it('need not say anything, and follows the page it is in', () => {
    expect(embedOptions('')).toMatchObject({ scenario: 'deploy', theme: 'system', autoplay: false, problems: [] });
    expect(embedOptions('?theme=auto')).toMatchObject({ theme: 'system', problems: [] });
  });

  it('says what of it is not understood, and uses the rest', () => {
    const search = '?scenario=nope&seed=-1&theme=pink&speed=&colour=red&__proto__=1&seed=3';
    const options = embedOptions(search);
    expect(options.problems).toEqual([
      `“scenario=nope” is not used: scenario has to be one of ${SCENARIO_NAMES.join(', ')}. Instead it is deploy.`,
      '“seed=-1” is not used: seed has to be a whole number from 0 to 4294967295. Instead it is 3.',
      '“theme=pink” is not used: theme has to be light, dark or auto. Instead it is auto.',
      '“speed” is not used: speed has to be story, or a number from 0.001 to 1000. Instead it is story.',
      '“colour=red” is not a known option. The options are v, scenario, lesson, yaml, run, from, to, picture, seed, version, view, layers, level, lang, theme, autoplay, speed, caption, accent, background, allow.',
      '“__proto__=1” is not a known option. The options are v, scenario, lesson, yaml, run, from, to, picture, seed, version, view, layers, level, lang, theme, autoplay, speed, caption, accent, background, allow.',
    ]);
    expect(options).toMatchObject({ scenario: 'deploy', seed: 3, theme: 'system', speed: 'story' });
  });
});

it.each([
  ['?scenario=scale&seed=7', '#top', './index.html?lesson=scale&seed=7'],
  ['?lang=de', '#lesson=AbC_d&from=2', './index.html?lang=de#lesson=AbC_d'],
  ['', '#run=AbC', './index.html?#run=AbC'],
  ['?lesson=https://example.org/A.yaml', '', './index.html?lesson=https%3A%2F%2Fexample.org%2FA.yaml'],
])('%s%s leads to the same story in the whole page', (search, hash, link) => {
  const options = embedOptions(search, hash);
  expect([linkOf(options), options.problems]).toEqual([link, []]);
});

describe('a command', () => {
  const DOCS = 'https://docs.example';

  it('acts only from the origin that the author has allowed', () => {
    const act = { orrery: 1, command: 'act', act: 'kubectl get pods' };
    expect(refusalOf(act, DOCS, DOCS)).toBeUndefined();
    expect(refusalOf(act, DOCS, undefined)).toContain(`allow=${DOCS}`);
    expect(refusalOf(act, 'https://other.example', DOCS)).toContain('refused');
    expect(embedOptions('allow=null').allow).toBeUndefined();
  });

  it.each([
    [{ orrery: 2, command: 'play' }, 'version 1'],
    [{ orrery: 1, command: 'fly' }, 'no command “fly”'],
    [{ orrery: 1, command: 'seek' }, 'needs “to”'],
    [{ orrery: 1, command: 'theme', theme: 'dark', background: 'url(x)' }, 'hex digits'],
  ])('%j is refused with the reason', (command, reason) => {
    expect(refusalOf(command, DOCS, DOCS)).toContain(reason);
  });
});
