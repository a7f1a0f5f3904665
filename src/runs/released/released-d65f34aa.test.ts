// @module-tag slow

/** The link, the stored lab and the program of d65f34aa. The README beside them says what must hold. */
import { expect, it } from 'vitest';
import type { SimulatedCluster } from '../../engine/cluster.ts';
import * as library from '../../engine/index.ts';
import { readSavedLab } from '../../labs/saved-lab.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import type { Run } from '../../model/runs/run.ts';
import { explanationOf } from '../../scene/health/finding-text.ts';
import { sample } from '../../server/test-released.ts';
import { readRun, runFromPayload } from '../file/run-file.ts';
import { open } from '../saving/test-runs.ts';

const readyPodsOf = (cluster: SimulatedCluster, app: string): string[] =>
  (cluster.list('Pod', 'default') as Pod[])
    .filter(({ status }) => status?.conditions?.some((one) => one.type === 'Ready' && one.status === 'True'))
    .map(({ metadata }) => metadata.name)
    .filter((name) => name.startsWith(`${app}-`));

function openWhole(run: Run): SimulatedCluster {
  const { player, report } = open(run);
  expect([report.differences, report.missed, report.failing]).toEqual([undefined, undefined, undefined]);
  return player.cluster;
}

it('a link ends with the same pods and the same digest', async () => {
  const run = await runFromPayload(/#run=([\w-]+)/.exec(sample('d65f34aa/long-run.link.txt'))?.[1] ?? '');
  expect(run).toMatchObject({ options: { seed: 1, version: '1.36' }, digest: 'cef8cb147b610340' });
  const cluster = openWhole(run);
  expect(Math.round(cluster.now / 1_000)).toBe(216);
  expect(readyPodsOf(cluster, 'shop')).toHaveLength(3);
  expect(readyPodsOf(cluster, 'shop')).toContain('shop-6d4c666b96-hc68w');
  expect(readyPodsOf(cluster, 'till')).toHaveLength(2);
  expect(cluster.terminal('1').text).toMatch(/done5\s*\S*\s*$/);
  expect(cluster.digest()).toBe(run.digest);
});

// The page of d65f34aa saved it. Its quota ignored init containers, and its Redis took an address for a port.
it('a run that meets two corrected errors opens whole, and its notice names just the pods that fare differently', () => {
  const run = readRun(sample('d65f34aa-corrected-run.json'));
  const { player, report } = open(run);
  expect(report).toEqual({
    // The first input after Redis has exited.
    differsAt: 15_000,
    differences: [
      { of: 'Pod cache', was: '1 Running', is: '1 CrashLoopBackOff' },
      { of: 'Pod store', was: '1 Running', is: undefined },
    ],
  });
  const { cluster } = player;
  expect(cluster.now).toBe(run.until.at);
  expect(player.save().inputs.map(({ input }) => input)).toEqual(run.inputs.map(({ input }) => input));
  expect(readyPodsOf(cluster, 'web')).toEqual(['web-85dd6dd66b-h9qx6']);
  expect(cluster.get('ConfigMap', 'default', 'last')).toMatchObject({ data: { a: 'b' } });
  const reasons = cluster.diagnosis().findings.map(explanationOf);
  expect(reasons).toEqual(
    expect.arrayContaining([expect.stringContaining('REDIS_PORT'), expect.stringContaining('prepare')]),
  );
});

it('a stored lab has its progress, its cluster, its files and its terminals', () => {
  const text = sample('d65f34aa/saved-lab.json');
  const read = readSavedLab(text);
  if (!('lab' in read)) throw new Error(`The lab is ${read.problem}.`);
  const draft = { of: '/home/user/manifests/draft.txt\n', text: 'not saved yet: 😀' };
  expect(read.lab).toMatchObject({
    page: 'lab-menu',
    terminal: '2',
    done: JSON.parse(text).done,
    drafts: { 2: draft },
  });

  const cluster = openWhole(read.lab.run);
  expect(cluster.list('Node')).toHaveLength(3);
  expect(cluster.get('Namespace', '', 'shop')).toBeDefined();
  expect(readyPodsOf(cluster, 'web')).toHaveLength(3);
  expect(readyPodsOf(cluster, 'web')).toContain('web-55f6bd99f5-9bcqm');
  expect(cluster.get('ConfigMap', 'default', 'menu')).toMatchObject({ data: { today: 'Crème brûlée' } });
  expect(cluster.terminal('2').text).toContain('pod/web-55f6bd99f5-9bcqm');
  expect(cluster.terminal('2').editor).toMatchObject({ path: '/home/user/manifests/draft.txt' });
  cluster.submitTyped('3', 'cat ~/notes.txt ~/manifests/todo.txt; curl -s localhost:8080\n');
  cluster.advance(2_000);
  expect(cluster.terminal('3').text).toMatch(/Zoë was here\nbuy crème fraîche\n.*Welcome to nginx!/s);
});

it('a program that uses diagnose() prints the same lines, apart from their wording and the removed option lenient', () => {
  const body = sample('d65f34aa/diagnose.mjs').replace(/^import (\{.*\}) from 'kube-orrery';/m, 'const $1 = library;');
  const printed: string[] = [];
  new Function('library', 'console', body)(library, { log: (line: string) => printed.push(line) });
  const withoutWording = (line: string): string => line.replace(/^ {2}\S.*/, '  a sentence');
  const corrected = sample('d65f34aa/diagnose.txt').replace('= lenient=true Running', '= lenient=true Pending');
  expect(printed.map(withoutWording)).toEqual(corrected.trimEnd().split('\n').map(withoutWording));
});
