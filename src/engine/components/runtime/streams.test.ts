import { expect, it } from 'vitest';
import { typist } from '../../testing/typist.ts';

const { cluster, run } = typist();

it.each([
  ['a', 'busybox', 1000, 'sh', '/ $ '],
  ['b', 'nginx', 101, 'bash', 'nginx@b:/$ '],
  ['c', 'nginx', 1234, 'bash', 'I have no name!@c:/$ '],
  ['d', 'nginx', 0, 'bash', 'root@d:/# '],
])('the prompt in pod %s, with %s as user %d', (name, image, runAsUser, shell, prompt) => {
  const overrides = JSON.stringify({ spec: { securityContext: { runAsUser } } });
  run(`kubectl run ${name} --image=${image} --overrides='${overrides}' -i -t --attach=false --command -- ${shell}`);
  run(`kubectl wait pod ${name} --for=condition=Ready`);
  for (const line of [`kubectl exec -it ${name} -- ${shell}`, `kubectl attach -it ${name}`]) {
    run(line);
    cluster.advance(1000);
    expect(cluster.terminal('1').text.split('\n').at(-1)).toBe(prompt);
    run('exit');
  }
});
