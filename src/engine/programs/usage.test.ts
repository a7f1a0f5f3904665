import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { wordsOf } from '../os/shell/tools/io.ts';
import { MANY, type Usage } from '../os/shell/tools/usage.ts';
import { programs } from '../parts/terminal.ts';
import { typist } from '../testing/typist.ts';
import { DOCKER } from './docker/commands.ts';
import { DOCKER_IMAGES } from './docker/images/command.ts';
import { OWN_COMMANDS } from './docker/run/index.ts';
import { COMMANDS } from './helm/commands/table.ts';
import { GLOBAL_FLAGS, IGNORED_FLAGS, ownFlags } from './helm/flags.ts';
import { GIT } from './laptop/programs/git.ts';
import { KIND } from './local-clusters/kind.ts';
import { MINIKUBE } from './local-clusters/minikube.ts';
import { CRICTL } from './node-tools/crictl.ts';
import { ETCDCTL } from './node-tools/etcdctl.ts';
import { ETCDUTL } from './node-tools/etcdutl.ts';
import { JOURNALCTL } from './node-tools/journalctl.ts';
import { APT } from './node-tools/packages.ts';
import { SYSTEMCTL } from './node-tools/systemd.ts';

/** Each tool's usage, and the folder of its code. */
const TOOLS: readonly (readonly [name: string, usage: Usage, folder: string])[] = [
  ['docker', DOCKER, 'docker'],
  ['docker', OWN_COMMANDS, 'docker/run'],
  ['docker', DOCKER_IMAGES, 'docker/images'],
  ['git', GIT, 'laptop/programs'],
  ['kind', KIND, 'local-clusters'],
  ['minikube', MINIKUBE, 'local-clusters'],
  ['apt', APT, 'node-tools'],
  ['crictl', CRICTL, 'node-tools'],
  ['etcdctl', ETCDCTL, 'node-tools'],
  ['etcdutl', ETCDUTL, 'node-tools'],
  ['journalctl', JOURNALCTL, 'node-tools'],
  ['systemctl', SYSTEMCTL, 'node-tools'],
];

const commandsOf = (line: string, usage: Usage): [line: string, usage: Usage][] => [
  [line, usage],
  ...Object.entries(usage.commands ?? {}).flatMap(([names, below]) =>
    commandsOf(`${line} ${names.split('|')[0]}`, below),
  ),
];

/** The code in a folder and below it, without its tests. */
function sourceIn(folder: string): string {
  const directory = new URL(`${folder}/`, import.meta.url);
  return readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((file) => /(?<!\.test)\.ts$/.test(file))
    .map((file) => readFileSync(new URL(file, directory), 'utf8'))
    .join('');
}

const { run } = typist();

describe.each(TOOLS)('%s', (name, usage, folder) => {
  const all = commandsOf(name, usage);

  it('reads each option that it claims to follow', () => {
    const read =
      sourceIn(folder)
        .match(/(?<=\b(has|values?)\()[^)]*/g)
        ?.join() ?? '';
    const options = all.flatMap(([, { options = '' }]) => wordsOf(options.replaceAll('=', '')));
    expect(options.filter((option) => !option.split('|').some((one) => read.includes(`'${one}'`)))).toEqual([]);
  });

  it('refuses an unknown option and a surplus operand of each command', () => {
    const lines = all.flatMap(([line, { commands, endsAtOperand, operands = endsAtOperand ? MANY : 0 }]) =>
      commands ? [] : [`${line} --surplus`, ...(operands < MANY ? [`${line} ${'a '.repeat(operands)}surplus`] : [])],
    );
    const script = lines
      .map((line) => `${line} 2>&1 | grep -q 'surplus.* is not modelled$' || echo ${line}`)
      .join('; ');
    expect(run(folder === 'node-tools' ? `ssh kind-worker "${script}"` : script)).toBe('');
  });
});

/** These say that they are not there, fail for want of a server or an operand, or are not programs of their own. */
const WITHOUT_OPTIONS = /^(%connect|complete|psql|pg_isready|mysql|mysqladmin|redis-cli|faketime)$/;

it.each([
  ['laptop', Object.keys(programs.laptop).filter((name) => !/^(dig|host|nslookup|kubeadm)$/.test(name))],
  ['node', Object.keys(programs.node).filter((name) => !/^(kind|minikube|docker)$/.test(name))],
])('no program of the %s passes over an unknown option', (place, names) => {
  const script = names
    .filter((name) => !WITHOUT_OPTIONS.test(name))
    .map((name) => `${name} --no-such < /dev/null 2>&1 | grep -qE 'no-such|has only' || echo ${name}`)
    .join('; ');
  expect(run(place === 'node' ? `ssh kind-worker "${script}"` : script)).toBe('');
});

it.each(['laptop', 'node'] as const)('no program of the %s succeeds without a word on surplus operands', (place) => {
  const script = Object.keys(programs[place])
    .filter((name) => name !== 'complete' && name !== '%connect')
    .map(
      (name) =>
        `timeout 1 ${name} a b c surplus < /dev/null > /tmp/said 2>&1 && ! grep -qE 'surplus|no effect' /tmp/said && echo ${name}`,
    )
    .concat('echo done')
    .join('; ');
  expect(run(place === 'node' ? `ssh kind-worker "${script}"` : script)).toBe('done');
});

it('Helm reads, refuses or announces each of its flags', () => {
  const source = sourceIn('helm');
  const flags = [...GLOBAL_FLAGS, ...Object.values(COMMANDS).flatMap(([, , table = '']) => ownFlags(table))];
  const unread = flags.filter(({ name }) => !IGNORED_FLAGS.includes(name) && !source.includes(`'${name}'`));
  // `set` is read by an unquoted key, and the model refuses no repository as deprecated.
  expect([...new Set(unread.map(({ name }) => name))]).toEqual(['set', 'allow-deprecated-repos']);
});

it('an option without an effect is announced, and the command runs', () => {
  expect(run('ssh kind-worker crictl --debug pods -q --name kube-proxy')).toMatch(
    /^[\da-f]{64}\norrery: the option --debug of crictl pods is not modelled; it has no effect$/,
  );
});
