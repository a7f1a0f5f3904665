// @module-tag slow

/** Every command answers a bad file with one line, which has the file, the place and the cause. */
import { execFileSync, spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { run as check } from './check.ts';
import { run as drill } from './drill.ts';
import { bytesAt } from './files.ts';
import { run as grade } from './grade.ts';
import { run as render } from './render.ts';
import { folderWith, type Printed, printedBy } from './test-command.ts';

const jsonOf = (value: object): string => JSON.stringify(value, null, 1);

const POD = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'a' },
  spec: { containers: [{ name: 'a', image: 'nginx' }] },
};
const NODE = { apiVersion: 'v1', kind: 'Node', metadata: { name: 'a', uid: '1' }, status: { capacity: { cpu: '2' } } };
const WEB = readFileSync('src/figures/gallery/web.yaml', 'utf8');

const COMMANDS = {
  render: (path: string) => render({ files: [path], out: `${path}.svg` }),
  drill: (path: string) => drill({ files: [path] }),
  check: (path: string) => check({ files: [path] }),
  grade: (path: string) => grade({ files: [path, path] }),
};

type Command = keyof typeof COMMANDS;

async function expectRefusal(command: Command, path: string, place: string, cause: string): Promise<void> {
  const { code, out, err }: Printed = await printedBy(() => COMMANDS[command](path));
  expect([command, code, out]).toEqual([command, command === 'drill' ? 2 : 1, '']);
  expect(err.trimEnd().split('\n'), command).toEqual([expect.stringContaining(cause)]);
  expect(err.slice(0, path.length + place.length + 2), command).toBe(`${path}${place}: `);
}

describe.each<[string, string, Command[]]>([
  ['manifest.yaml', WEB, ['render', 'drill']],
  ['manifest.json', jsonOf(POD), ['render', 'drill']],
  ['dump.json', jsonOf({ apiVersion: 'v1', items: [NODE], kind: 'List' }), ['render', 'drill']],
  ['run.json', jsonOf({ format: 'orrery-run', version: 2, options: {}, inputs: [] }), ['render']],
  ['lesson.yaml', 'lesson: 1\ntitle: A\nstops:\n  - name: A\n', ['render', 'check', 'grade']],
  ['figure.yaml', 'prepare: kubectl run a --image=nginx\nshow: [pods]\n', ['render', 'check']],
])('%s', (name, whole, commands) => {
  const text = whole.trimEnd();
  const end = text.split('\n').length;
  const deep = '['.repeat(20_000) + ']'.repeat(20_000);
  const ofJson: [string, string, number][] = [
    ['a comment', text.replace('\n', '\n // a note\n'), 2],
    ['a comment', `/* a note */\n${text}`, 1],
    ['levels deep', `${text.slice(0, -1)}, "a": ${deep}}`, end],
  ];
  const ofYaml: [string, string, number][] = [
    ['shell prompt', `$ cat ${name}\n---\n${text}`, 1],
    ['here-document', `${text}\nEOF\n`, end + 1],
    ['levels deep', `${text}\na: ${deep}`, end + 1],
  ];

  it.each<[string, string | Buffer, number]>([
    ['shell prompt', `$ cat ${name}\n${text}`, 1],
    ['shell prompt', `${text}\nzoe@laptop:~$ \n`, end + 1],
    ['Windows-1252', Buffer.from(`\n# Grüße\n${text}`, 'latin1'), 2],
    ...(name.endsWith('.json') ? ofJson : ofYaml),
  ])('is refused for %s (%#)', async (cause, content, line) => {
    const path = folderWith({ [name]: content })(name);
    for (const command of commands) await expectRefusal(command, path, `:${line}`, cause);
  });
});

it.each([
  ['This file is empty.', ' \n'],
  ['This file is not a text file.', gzipSync(WEB)],
  ['There is no such file.', undefined],
])('all commands say alike: %s', async (cause, content) => {
  const path = folderWith(content === undefined ? {} : { 'a.yaml': content })('a.yaml');
  for (const command of Object.keys(COMMANDS)) await expectRefusal(command as Command, path, '', cause);
});

const MANY = 2_000_000_000;
const JOB = {
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: { name: 'a' },
  spec: { parallelism: MANY, template: POD },
};
const LARGE = WEB.replace(/replicas: \d+/, `replicas: ${MANY}`);

it.each([
  ['a Deployment', LARGE, LARGE.split('\n').findIndex((line) => line.includes('replicas:')) + 1],
  ['a Job', JSON.stringify(JOB), 1],
])('%s with two billion pods is refused before anything is deployed', async (_, text, line) => {
  const path = folderWith({ 'a.yaml': text })('a.yaml');
  for (const command of ['render', 'drill'] as const)
    await expectRefusal(command, path, `:${line}`, 'asks for more than 10,000 pods');
});

it('a JSON manifest with a prompt or a comment is not passed over in a folder', async () => {
  const at = folderWith({ 'a.json': `$ cat a.json\n${jsonOf(POD)}`, 'b.json': `// a note\n${jsonOf(POD)}` });
  const { err } = await printedBy(() => COMMANDS.render(at()));
  expect(err).toMatch(/a\.json:1: .*shell prompt.*\n.*b\.json:1: .*a comment/);
});

it.skipIf(process.platform === 'win32')('a pipe is read once, and one without end only up to the limit', async () => {
  const at = folderWith({ 'web.yaml': WEB });
  execFileSync('mkfifo', [at('pipe'), at('endless')]);
  spawn('cp', [at('web.yaml'), at('pipe')]);
  expect(await printedBy(() => COMMANDS.render(at('pipe')))).toMatchObject({ code: 0 });
  spawn('sh', ['-c', 'yes > "$0"', at('endless')]);
  expect(bytesAt(at('endless'), 2 ** 20)).toEqual({ what: 'This file is larger than 1 MiB.' });
});
