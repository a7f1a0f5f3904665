import { expect, it } from 'vitest';
import { looksLike } from './lookalikes.ts';
import { chart, commandsOf, deployment, imported, object, planOf } from './test-repositories.ts';

it.each([
  ['db-secret', 'db-secrets', true],
  ['app-cnofig', 'app-config', true],
  ['DB_PASS', 'db-password', true],
  ['apiKey', 'api_key', true],
  ['db-secret', 'mq-secret', false],
  ['db-ro', 'db-rw', false],
  ['shard1', 'shard2', false],
  ['shop', 'shop-tls', false],
])('%s looks like %s: %s', (one, other, is) => expect(looksLike(one, other)).toBe(is));

const SECRET = object('v1', 'Secret', 'login', 'stringData: {password: x}');
const reading = (name: string, key: string): string =>
  `env: [{name: A, valueFrom: {secretKeyRef: {name: ${name}, key: ${key}}}}]`;

it('a placeholder does not hide a typo', () => {
  const files = {
    'app.yaml': [
      SECRET,
      deployment('a', reading('logins', 'password')),
      deployment('b', reading('login', 'pasword')),
    ].join('---\n'),
  };
  const plan = planOf(files);
  expect(plan.lookalikes).toEqual([
    { kind: 'Secret', missing: 'logins', defined: 'login' },
    { kind: 'Secret', holder: 'login', missing: 'pasword', defined: 'password' },
  ]);
  expect(commandsOf(plan).at(-1)).toContain('kubectl patch secret login');
  expect(commandsOf(planOf(files, { declined: ['keys'] })).join()).not.toContain('patch');
});

it('a missing key is added, also for a hook that Helm waits for', () => {
  const env = reading('login', 'token');
  const pod = `{restartPolicy: Never, containers: [{name: a, image: acme/seed, ${env}}]}`;
  const hook = object(
    'batch/v1',
    'Job',
    'seed',
    `  annotations: {helm.sh/hook: post-install}\nspec: {template: {spec: ${pod}}}`,
  );
  const result = imported(chart('shop', [SECRET, deployment('web', env), hook].join('---\n')));
  expect(result).toMatchObject({ ready: 1, refused: [], needs: [{ kind: 'keys', names: ['token (login)'] }] });
});
