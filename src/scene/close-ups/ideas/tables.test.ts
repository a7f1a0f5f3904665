/** The tables about a whole namespace, with as many workloads as a real app has. */
import { describe, expect, it } from 'vitest';
import { pictureFlaws } from '../../../testing/pictures/flaws.ts';
import { Reader } from '../../../testing/pictures/reader.ts';
import { manifestsOf } from '../../../testing/scenes/clusters.ts';
import type { Scene } from '../../kit/scene.ts';
import { apply } from '../../kit/sheet/examples.ts';
import { binding, role } from './access/attempt.ts';

const NAMES = Array.from({ length: 20 }, (_, i) => `storefront-membership-${i}`);
const STAGE = { width: 1336, height: 830 };
const STILL = { hasControls: false, isLive: false };

const textsOf = ({ boxes }: Scene): string =>
  boxes.flatMap(({ marks }) => marks.flatMap((mark) => (mark.type === 'text' ? mark.text : []))).join('\n');

async function readerOf(idea: 'reach' | 'access', objects: readonly object[]): Promise<Reader> {
  const reader = (await Reader.of(idea)).start({ workers: 1 });
  reader.subject = 'Namespace/default';
  return reader.act(apply(...objects)).wait(10_000);
}

describe('a table of twenty', () => {
  it('shows all pairs at once, on a desktop and when it is exported', async () => {
    const reader = await readerOf(
      'reach',
      NAMES.flatMap((name) => manifestsOf({ name, replicas: 1 })),
    );
    const live = reader.scene(STAGE);
    const still = reader.scene({ width: 1200, height: 675 }, STILL);
    for (const scene of [live, still]) {
      expect(scene.boxes.filter(({ id }) => id.startsWith('cell/'))).toHaveLength(20 * 21 + 2 * 20);
      expect(pictureFlaws(scene)).toEqual([]);
      expect(textsOf(scene)).not.toMatch(/…|Page/);
      expect(scene.situation?.lead).toContain('everything may talk to everything');
    }
    expect([live.width, live.height]).toEqual([STAGE.width, STAGE.height]);
    expect(still.boxes.filter(({ layer }) => layer === 'control')).toEqual([]);
  });

  it('shows the dangerous permissions of each account, and exports every row without buttons', async () => {
    const accounts = NAMES.map((name) => ({ kind: 'ServiceAccount', name, namespace: 'default' }) as const);
    const reader = await readerOf('access', [
      ...manifestsOf({ name: 'web', replicas: 0 }),
      role('exec', [{ apiGroups: [''], resources: ['pods', 'pods/exec'], verbs: ['create'] }], 'default'),
      ...accounts.map(({ kind, name }) => ({ apiVersion: 'v1', kind, metadata: { name } })),
      binding('Role', 'exec', { kind: 'ServiceAccount', name: 'admin', namespace: 'kube-system' }, 'default'),
      ...accounts.slice(3).map((who) => binding('Role', 'exec', who, 'default')),
    ]);
    expect(reader.words).toContain('18 of 19 ServiceAccounts have dangerous permissions');
    expect(textsOf(reader.scene(STAGE, STILL))).toMatch(
      /kube-system\/admin\nused by no workload\nin default\nCreate pods · Exec into pods.*default\nused by web/s,
    );
    for (const mode of ['powers', 'all']) {
      const still = reader.scene({ width: 1200, height: 675 }, { ...STILL, choices: { mode } });
      expect(pictureFlaws(still)).toEqual([]);
      expect(textsOf(still).split('\n')).toEqual(expect.arrayContaining(NAMES.slice(3)));
      expect(still.boxes.filter(({ layer }) => layer === 'control')).toEqual([]);
    }
    expect(reader.press('row/ServiceAccount/default/storefront-membership-10').words).toContain(
      'ServiceAccount storefront-membership-10 may do what is ticked',
    );
  });
});

it('the grants of an account come before the rows of locks, where they need several pages', async () => {
  const reader = await readerOf('access', [
    role('many', [{ apiGroups: ['example.com'], resources: NAMES, verbs: ['get'] }], 'default'),
    binding('Role', 'many', { kind: 'ServiceAccount', name: 'default', namespace: 'default' }, 'default'),
  ]);
  const { boxes } = reader.press('row/ServiceAccount/default/default').scene(STAGE);
  expect(boxes.find(({ id }) => id.startsWith('row/'))?.id).toContain(NAMES[0]);
});

it('has rows for a CronJob and for callers from outside the app, and names the only port that leads to the internet', async () => {
  const spec = {
    podSelector: {},
    ingress: [{ from: [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'edge' } } }] }],
    egress: [{ to: [{ namespaceSelector: {} }] }, { ports: [{ port: 587 }] }],
  };
  const policy = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'all' }, spec };
  const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'main', image: 'busybox' }] } };
  const backup = {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name: 'backup' },
    spec: { schedule: '@yearly', jobTemplate: { spec: { template } } },
  };
  const scene = (await readerOf('reach', [...manifestsOf({ name: 'web', replicas: 1 }), policy, backup])).scene(STAGE);
  expect(pictureFlaws(scene)).toEqual([]);
  expect(scene.boxes.map(({ label }) => label)).toEqual(
    expect.arrayContaining([
      'web reaches Internet only on port 587, by rule 2 of all.',
      'Blocked: no rule lets backup into web (checked: all).',
      'namespace edge reaches web by rule 1 of all.',
      'Blocked: no rule lets other namespace into web (checked: all).',
      'Blocked: no rule lets Internet into web (checked: all).',
    ]),
  );
});

it('gives one row to the Jobs that no policy tells apart', async () => {
  const spec = { podSelector: { matchLabels: { app: NAMES[5] } }, policyTypes: ['Egress'] };
  const policy = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'one' }, spec };
  const pod = { restartPolicy: 'Never', containers: [{ name: 'main', image: 'busybox' }] };
  const jobs = NAMES.slice(0, 6).map((name) => ({
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name },
    spec: { suspend: true, template: { metadata: { labels: { app: name } }, spec: pod } },
  }));
  const reader = await readerOf('reach', [...manifestsOf({ name: 'web', replicas: 1 }), policy, ...jobs]);
  const rows = reader.scene(STAGE).boxes.filter(({ id }) => id.startsWith('from/Job'));
  expect(rows.map(({ label }) => label)).toEqual([`5 Jobs like ${NAMES[0]}`, NAMES[5]]);
});

it('names only the roles that grant a permission, also in other namespaces', async () => {
  const who = { kind: 'ServiceAccount', name: 'default', namespace: 'billing' } as const;
  const reader = await readerOf('access', [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'billing' } },
    ...Object.entries({ configmaps: 'get', secrets: 'get', pods: 'create' }).flatMap(([name, verb]) => [
      role(name, [{ apiGroups: [''], resources: [name], verbs: [verb] }], 'billing'),
      binding('Role', name, who, 'billing'),
    ]),
  ]);
  const scene = reader.scene(STAGE, STILL);
  expect(pictureFlaws(scene)).toEqual([]);
  expect(textsOf(scene)).toContain('Read Secrets\nthrough Role secrets\nin billing\nCreate pods\nthrough Role pods\n');
  expect(reader.press('row/ServiceAccount/billing/default').words).toContain('In the namespace billing');
});
