import { expect, it } from 'vitest';
import { chart, commandsOf, deployment, imported, object, planOf } from './test-repositories.ts';

const SECRET = object('v1', 'Secret', 'login', 'stringData: {password: x}');
const reading = (name: string, key: string): string =>
  `env: [{name: A, valueFrom: {secretKeyRef: {name: ${name}, key: ${key}}}}]`;

it('a missing key is added unless that is declined', () => {
  const files = { 'app.yaml': [SECRET, deployment('web', reading('login', 'token'))].join('---\n') };
  const plan = planOf(files);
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
