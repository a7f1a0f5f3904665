// @module-tag slow

/** The run, the stored lab, the snapshot and the program of 2b3f78eb. The README beside them says what must hold. */
import { readFileSync } from 'node:fs';
import { expect, it, vi } from 'vitest';
import type { SimulatedCluster } from '../../engine/cluster.ts';
import * as library from '../../engine/index.ts';
import { readSavedLab } from '../../labs/saved-lab.ts';
import { isReady } from '../../model/api/conditions.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import type { Run } from '../../model/runs/run.ts';
import { SAMPLES, sample } from '../../server/test-released.ts';
import { readRun, runFromPayload } from '../file/run-file.ts';
import { open } from '../saving/test-runs.ts';

const readyIn = (cluster: SimulatedCluster, app: string): number =>
  (cluster.list('Pod', 'default') as Pod[]).filter((pod) => pod.metadata.labels?.app === app && isReady(pod)).length;

function openWhole(run: Run): SimulatedCluster {
  const { player, report } = open(run);
  const { differsAt: _, ...said } = report;
  expect(said).toEqual({});
  return player.cluster;
}

function printedBy(cluster: SimulatedCluster, line: string): string {
  cluster.submitTyped('9', `${line}\n`);
  cluster.advance(2_000);
  return cluster.terminal('9').text;
}

it('the run of free play is the same in its file and its link, and ends as it did', async () => {
  const run = readRun(sample('2b3f78eb/free-play.json'));
  const linked = await runFromPayload(/#run=([\w-]+)/.exec(sample('2b3f78eb/free-play.link.txt'))?.[1] ?? '');
  expect(linked).toMatchObject({ options: run.options, inputs: run.inputs });
  expect(run.options).toMatchObject({ seed: 7, version: '1.36', workers: 2 });

  const cluster = openWhole(run);
  expect(Math.floor(cluster.now / 1_000)).toBe(83);
  expect([readyIn(cluster, 'app'), readyIn(cluster, 'app-db')]).toEqual([4, 1]);
  expect(cluster.get('CronJob', 'default', 'cleanup')).toMatchObject({ spec: { schedule: '* * * * *' } });
  const pin = Buffer.from('made-up-Zoë-4711').toString('base64');
  expect(cluster.get('Secret', 'default', 'till')).toMatchObject({ data: { PIN: pin } });
  expect(JSON.stringify(cluster.get('ConfigMap', 'default', 'menu'))).toContain('Crème brûlée');
  expect(cluster.get('ConfigMap', 'default', 'undone')).toBeUndefined();
  expect(cluster.users()).toMatchObject([{ service: 'Service/default/app', spec: { followsCalls: true } }]);
  expect(cluster.terminal('1').text).toMatch(/done6.*done7/s);
  expect(printedBy(cluster, 'cat notes.txt')).toContain('Zoë was here');
});

it('the copy of a lab has its placeholder, its cluster, its files and its forwarded port', () => {
  const read = readSavedLab(sample('2b3f78eb/lab.copy.json'));
  if (!('lab' in read)) throw new Error(`The lab is ${read.problem}.`);
  expect(JSON.stringify(read.lab.placeholders)).toContain('Zoë');

  const cluster = openWhole(read.lab.run);
  expect(readyIn(cluster, 'web')).toBe(3);
  expect(cluster.get('Pod', 'default', 'next')).toMatchObject({ status: { phase: 'Pending' } });
  expect(cluster.get('Deployment', 'kube-system', 'metrics-server')).toBeDefined();
  expect(JSON.stringify(cluster.get('ConfigMap', 'default', 'guest'))).toContain('Zoë');
  expect(JSON.stringify(cluster.get('ConfigMap', 'default', 'menu'))).toContain('Crème brûlée');
  expect(printedBy(cluster, 'cat ~/menu.yaml ~/notes.txt; curl -s localhost:8080')).toMatch(
    /kind: ConfigMap.*Zoë was here.*Welcome to nginx!/s,
  );
});

it('the snapshot has its objects, its files, its users and its options', () => {
  const cluster = library.restore(JSON.parse(sample('2b3f78eb/snapshot.json.gz')));
  cluster.advance(90_000);
  expect(cluster.request({ method: 'GET', path: '/version' }).body).toMatchObject({ major: '1', minor: '36' });
  const pods = (cluster.list('Pod', 'default') as Pod[]).filter(isReady).map(({ metadata }) => metadata.name);
  expect(pods.map((name) => name.split('-')[0]).sort()).toEqual(['shop', 'shop', 'stock', 'till']);
  expect(cluster.get('Secret', 'default', 'till')).toMatchObject({ data: { pin: btoa('made-up-4711') } });
  expect(JSON.stringify(cluster.get('ConfigMap', 'default', 'menu'))).toContain('Crème brûlée');
  expect(cluster.run('cat notes.txt').text).toContain('Zoë was here');
  expect(cluster.users()).toMatchObject([{ name: 'guests', isAsking: true }]);

  cluster.run('kubectl run typo --image=cafe/tlil:1.0; kubectl scale deployment stock --replicas=0');
  cluster.advance(20_000);
  cluster.ask({ name: 'new', to: 'Service/default/shop' });
  cluster.advance(5_000);
  expect(cluster.get('Pod', 'default', 'typo')).toMatchObject({ status: { phase: 'Pending' } });
  expect(cluster.users().find(({ name }) => name === 'new')?.served?.percent).toBe(0);
});

it('the program prints the same lines, apart from two corrected results, and is told of its removed option', () => {
  const body = sample('2b3f78eb/program.mjs')
    .replace(/^import (\{.*\}) from 'kube-orrery';/m, 'const $1 = library;')
    .replace(/^import .* from 'node:fs';/m, '')
    .replace("new URL('cafe.yaml', import.meta.url)", 'path');
  const printed: string[] = [];
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  const given = {
    library,
    readFileSync,
    path: `${SAMPLES}2b3f78eb/cafe.yaml`,
    console: { log: (line: string) => printed.push(line) },
  };
  new Function(...Object.keys(given), body)(...Object.values(given));
  const corrected = sample('2b3f78eb/program.txt')
    .replace('= lenient=true Running', '= lenient=true Pending')
    .replace('= without followsCalls: answered=true failed=false', '= without followsCalls: answered=true failed=true');
  const withoutWording = (line: string): string => line.replace(/^ {2}\S.*/, '  a sentence');
  expect(printed.map(withoutWording)).toEqual(corrected.trimEnd().split('\n').map(withoutWording));
  expect(warn.mock.calls).toEqual([[expect.stringContaining('lenient has been removed')]]);
  warn.mockRestore();
});
