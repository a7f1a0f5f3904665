import { basename } from 'node:path';
import { describe, expect, it } from 'vitest';
import { COMMANDS, SERVERS } from '../bin/commands.mjs';
import { lessonAt, lessonPaths } from '../scripts/texts/lesson-files.ts';
import { createCluster, restore } from './engine/index.ts';
import { readFigure } from './figures/read.ts';
import { readLesson } from './lessons/read/read.ts';
import { CURRENT_VERSION, VERSIONS } from './model/versions/releases.ts';

it.each([
  [{}, 'v1.35.6'],
  [{ version: '1.36' }, 'v1.36.3'],
  [{ version: '1.37', controlPlanes: 0, addons: false }, 'v1.37.0'],
] as const)('a cluster with the options %o runs %s, also after a snapshot', (options, release) => {
  const cluster = restore(JSON.parse(JSON.stringify(createCluster({ ...options, workers: 1 }).snapshot())));
  const { text } = cluster.run('kubectl version; kubectl get node kind-worker');
  expect(text.match(/v1\.\d+\.\d+/g)).toEqual([release, release, release]);
});

it('a program that names an unknown version is told the valid ones', () => {
  expect(() => createCluster({ version: '1.34' as never })).toThrow('one of "1.35", "1.36", "1.37", not "1.34"');
});

it('the commands offer every version', () => {
  for (const command of [COMMANDS.render, COMMANDS.drill, SERVERS.get('serve')])
    expect(command?.flags).toMatchObject({ 'kubernetes-version': { choices: VERSIONS } });
});

describe.each([
  [
    'lesson',
    (cluster: string) => readLesson(`cluster: ${cluster}\nlesson: 1\ntitle: A\nstops: [{ name: B, say: C. }]`),
  ],
  ['figure', (cluster: string) => readFigure(`cluster: ${cluster}\nrun: kubectl run web --image=nginx`)],
])('a %s', (kind, read) => {
  it.each(['1.37', "'1.37'"])('takes the version %s', (version) => {
    expect(read(`{ version: ${version} }`)).toMatchObject({ [kind]: { cluster: { version: '1.37' } } });
  });

  it('gets no version that it has not named', () => {
    expect(read('{ workers: 1 }')).toHaveProperty([kind, 'cluster', 'workers']);
    expect(read('{ workers: 1 }')).not.toHaveProperty([kind, 'cluster', 'version']);
  });

  it.each(['1.34', 'latest'])('is told the valid versions in place of %s', (version) => {
    const what = expect.stringMatching(/1\.35.*1\.36.*1\.37/);
    expect(read(`{ version: ${version} }`)).toMatchObject({ mistakes: [{ line: 1, what }] });
  });
});

it('the built-in lessons record the current version, except the one that upgrades to it', () => {
  const others = lessonPaths().filter((path) => lessonAt(path).cluster?.version !== CURRENT_VERSION);
  expect(others.map((path) => [basename(path), lessonAt(path).cluster?.version])).toEqual([['upgrade.yaml', '1.35']]);
});
