/** A shell reads the commands that the page shows as they are meant, whatever the names in them. */
import { execFileSync } from 'node:child_process';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { createCluster } from '../../../engine/index.ts';
import { deleting, patching } from '../../../engine/observe/diagnosis/repairs.ts';
import { output } from '../../../engine/os/shell/test-box.ts';
import type { Container, Pod } from '../../../model/api/generated/types.ts';
import { commandOf as commandOfChange } from '../../../model/drill/changes.ts';
import { annotateCommand } from '../../../model/protocol/annotating.ts';
import { commandLineOf, commandLineOfAll } from '../../../model/protocol/command-line.ts';
import { sh, withInput } from '../../../model/text/shell-word.ts';
import { Mirror } from '../../../replay/mirror/mirror.ts';
import { commandOf } from '../../../scene/kit/sheet/acts.ts';
import { exec } from '../../../scene/kit/sheet/opened-pod.ts';
import { offersFor } from './offers.ts';

const SIGNS = [...' \t\n\r\x03\'"\\`$!#&|;<>(){}[]*?~=-,:aü', '$(echo run)', '$HOME', '{a,b}', 'EOF'];
const odd = fc.array(fc.constantFrom(...SIGNS), { minLength: 1, maxLength: 6 }).map((signs) => signs.join(''));

/** This kubectl only prints its words. */
const scriptOf = (lines: readonly string[]): string =>
  `kubectl() { printf '%s␟' "$@"; printf '␞'; }\n${lines.join('\n')}`;

const wordsIn = (printed: string): string[][] =>
  printed
    .split('␞')
    .slice(0, -1)
    .map((line) => line.split('␟').slice(0, -1));

const SHELLS = {
  'the model’s shell': (script: string): string => output(script).join('\n'),
  ...(process.platform !== 'win32' && {
    sh: (script: string): string => execFileSync('sh', ['-c', script], { encoding: 'utf8' }),
  }),
};

/** Each command with the words that it is meant to have. */
function commandsWith(name: string): (readonly [line: string | undefined, words: string[]])[] {
  const container = { name: 'web' } as Container;
  const pod = {
    kind: 'Pod',
    metadata: { name, namespace: 'default' },
    spec: { containers: [container] },
  } as unknown as Pod;
  const patch = { spec: { note: name } };
  const ref = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web', namespace: 'shop' };
  const json = JSON.stringify(patch);
  return [
    [sh`kubectl ${name} --as=${name} ${[]} ${[name, '']}`, [name, `--as=${name}`, name, '']],
    [commandLineOf({ act: 'delete', ref: { kind: 'Role', name } }), ['delete', `role/${name}`]],
    [commandLineOf({ act: 'apply', text: '', title: name }), ['apply', '-f', name]],
    [deleting(pod).command, ['delete', `pod/${name}`]],
    [patching(pod, 'merge', patch).command, ['patch', `pod/${name}`, '--type=merge', '-p', json]],
    [
      commandOfChange({ kind: 'replicas', workload: 'web', ref, spec: patch.spec }),
      ['patch', 'deployment/web', '-n', 'shop', '-p', json],
    ],
    [annotateCommand('Pod/shop/web', { a: name }), ['annotate', 'pod/web', '-n', 'shop', '--overwrite', `a=${name}`]],
    [commandOf(exec(pod, container, ['touch', name])), ['exec', name, '--', 'touch', name]],
  ];
}

it.each(Object.entries(SHELLS))('%s splits a shown command into the words that are meant', (_, run) => {
  const property = fc.property(odd, (name) => {
    const commands = commandsWith(name);
    const printed = run(scriptOf(commands.map(([line = '']) => line)));
    expect(wordsIn(printed)).toEqual(commands.map(([, words]) => words));
  });
  fc.assert(property, { numRuns: 60 });
});

it.each(Object.entries(SHELLS))('in %s, no text ends its here-document early', (_, run) => {
  const text = 'a: |\nEOF\nEOF_\n$(echo run)';
  expect(run(withInput('cat', text)).trimEnd()).toBe(text);
});

it('the command beside Delete removes a Role with an odd name, and no other', () => {
  const cluster = createCluster({ seed: 1, workers: 1 });
  const names = ['x $(id); y', "it's", '*', '--all', 'x'];
  const roles = names.map((name) => ({ apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'Role', metadata: { name } }));
  cluster.apply(roles);
  const mirror = new Mirror();
  cluster.observe((frame) => mirror.apply(frame, 1));
  cluster.publish();
  for (const [i, name] of names.entries()) {
    const { acts = [] } = offersFor(`Role/default/${name}`, mirror).find(({ id }) => id === 'delete') ?? {};
    cluster.run(commandLineOfAll(acts));
    const left = cluster.list('Role', 'default').map(({ metadata }) => metadata.name);
    expect(left.sort()).toEqual(names.slice(i + 1).sort());
  }
});
