// @module-tag slow

import MarkdownIt from 'markdown-it';
import { expect, it } from 'vitest';
import { type DrillArguments, run } from '../../server/commands/drill.ts';
import { folderWith, type Printed, printedBy } from '../../server/commands/test-command.ts';
import { app, GRACEFUL, redis } from './test-apps.ts';

function checked(text: string, flags: Partial<DrillArguments>, other = ''): Promise<Printed> {
  const files = [folderWith({ 'k8s/app.yaml': text, 'k8s/other.yaml': other })('k8s')];
  return printedBy(() => run({ files, only: 'rollout', workers: 1, 'no-remedies': true, ...flags }));
}

const service = { type: 'NodePort' };
const SAFE = app('web', { replicas: 2, container: GRACEFUL, service });
const RECREATED = { spec: { strategy: { type: 'Recreate' } } };

it.each<[string, string, Partial<DrillArguments>, Partial<DrillArguments>]>([
  ['Which Service do users call?', app('web', { container: GRACEFUL }), { 'max-lost': 0 }, { entrance: ['web'] }],
  [
    'reach cart?',
    SAFE + app('cart', RECREATED) + app('bot', { calls: 'cart', service: { clusterIP: 'None', ports: [] } }),
    { 'max-lost': 0 },
    { role: ['bot=worker'] },
  ],
  ['Does web keep data?', SAFE, { 'fail-if-data-lost': true }, { role: ['*=stateless'] }],
  ['How long does cart take to start?', app('cart', RECREATED), { 'max-down': 30 }, { 'start-seconds': 5 }],
  [
    'the missing Service cart?',
    app('web', { container: GRACEFUL, service, calls: 'cart' }),
    { 'max-outage': 0 },
    { 'hide-call': ['web=cart'] },
  ],
])('passes only once this is answered: %s', async (question, text, threshold, answer) => {
  expect(await checked(text, threshold)).toMatchObject({ code: 2, err: expect.stringContaining(question) });
  expect(await checked(text, { ...threshold, ...answer })).toMatchObject({ code: 0 });
});

it('sends requests to every published Service', async () => {
  const text = SAFE + app('tour-operator', { ...RECREATED, service }) + redis('db', { ...RECREATED, service });
  const { code, err } = await checked(text, {
    'max-lost': 0,
    'max-down': 0,
    'fail-if-data-lost': true,
    role: ['*=stateless'],
  });
  expect(err).toMatch(/db is rolled out: data is lost.*db is down for/s);
  expect(code).toBe(1);
  for (const name of ['tour-operator', 'db']) expect(err).toContain(`${name} is rolled out: lost requests`);
});

it.each([
  ['other.yaml', 'apiVersion: apps/v1\nkind: Deployment\nmetadata:\n\tname: cart\n'],
  ['cart has 0 of 1 pod ready', app('cart', { container: { resources: { requests: { cpu: '64' } } } })],
  ['other.yaml:1: Deployment cart asks for more than 10,000 pods', app('cart', { replicas: 100_000 })],
])('does not pass without the whole app: %s', async (reason, other) => {
  expect(await checked(SAFE, { 'fail-if-stuck': true }, other)).toMatchObject({
    code: 2,
    err: expect.stringContaining(reason),
  });
});

it('gives 2 for an unread file even if the rest exceeds the threshold', async () => {
  const { code, err } = await checked(
    app('web', { ...RECREATED, service }),
    { 'max-lost': 0 },
    'apiVersion: v1\nkind: Pod\nspec:\n\ta: b\n',
  );
  expect(code).toBe(2);
  expect(err).toMatch(/lost requests.*other\.yaml/s);
});

it('lets no backtick in a manifest switch off the escaping of Markdown', async () => {
  const refused = JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: '``<h1>`x' } });
  const { out } = await checked(SAFE, { format: 'markdown', details: true }, refused);
  expect(out).toContain("''\\<h1\\>'x");
  expect(new MarkdownIt({ html: true }).render(out)).not.toContain('<h1');
  expect(out).not.toMatch(/[^\\]<h1/);
});
