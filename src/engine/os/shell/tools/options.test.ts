import { expect, test } from 'vitest';
import { createCluster } from '../../../index.ts';
import { typeLine } from '../../../testing/typist.ts';
import { builtins } from '../builtins.ts';

/** The real ones also take any word as text, or disregard their arguments. */
const TAKES_ANY_WORD = /^(\W.*|true|false|break|continue|echo|printf|test|expr|let)$/;
const OF_IMAGES = 'df dmesg free mount netstat nproc sysctl pg_isready mysqladmin mongosh psql'.split(' ');

test('no tool in a container drops an option without a word', () => {
  const cluster = createCluster({ workers: 1, controlPlanes: 0 });
  cluster.run('kubectl run box --image=nicolaka/netshoot -- sleep 9999');
  cluster.run('kubectl run db --image=postgres:17 --env=POSTGRES_PASSWORD=a --port=5432 --expose');
  cluster.advance(30_000);
  const run = (command: string): string => typeLine(cluster, `kubectl exec box -- timeout 1 ${command}`).output;
  const names = Object.keys(builtins).filter((name) => name !== 'kubectl' && !TAKES_ANY_WORD.test(name));
  const silent = [...names, ...OF_IMAGES].flatMap((name) => {
    const said = run(`${name} --bogus ${name === 'psql' ? '-h db' : '1'}`);
    return /[ '"`]-*bogus|this model has only|the command \w+ is not modelled|time: not found/.test(said)
      ? []
      : `${name}: ${said.slice(0, 80)}`;
  });
  expect(silent).toEqual([]);
  expect(run('pg_isready -q -t 1 -U me -h db').trim()).toBe('');
});
