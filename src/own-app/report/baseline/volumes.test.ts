import { expect, it } from 'vitest';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { dataPlaceOf, mountedVolumesOf } from '../../../model/apps/workload-data.ts';
import type { Survey } from '../../../model/drill/survey.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { Namer } from '../names.ts';
import type { SavedReport } from './saved-report.ts';
import { volumesLeftSince } from './volumes.ts';

const STORE = { get: () => undefined, list: () => [] };

/** Each volume is its source, and the fields of its mount. */
function workloadOf(name: string, ...all: (readonly [source: object, mount?: object])[]): KubernetesObject {
  const volumes = all.map(([source], i) => ({ name: `v${i}`, ...source }));
  const volumeMounts = all.map(([, mount], i) => ({ name: `v${i}`, mountPath: `/v${i}`, ...mount }));
  const spec = { template: { spec: { containers: [{ name, image: 'acme/db', volumeMounts }], volumes } } };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, namespace: 'default' },
    spec,
  } as KubernetesObject;
}

function saidAbout(old: KubernetesObject, now: KubernetesObject, saved: Partial<SavedReport> = {}): string {
  const roles = [{ workload: keyIn(old), role: 'unknown' }];
  const before = { roles, volumes: mountedVolumesOf(STORE, old), ...saved } as SavedReport;
  const storage = [{ workload: keyIn(now), ...dataPlaceOf(STORE, now) }];
  const survey = { workloads: [keyIn(now)], volumes: mountedVolumesOf(STORE, now), storage } as unknown as Survey;
  return volumesLeftSince(before, survey, new Namer({ workloads: [...new Set([old, now].map(keyIn))] })).join(' ');
}

const claim = (claimName: string): object => ({ persistentVolumeClaim: { claimName } });
const onNode = (path: string): object => ({ hostPath: { path } });
const DB = workloadOf('db', [claim('a')]);

it.each([
  ['`db` now mounts the claim `b` at `/v0`, where it had the claim `a`', DB, workloadOf('db', [claim('b')])],
  ['the subPath `x` of the claim `a`', DB, workloadOf('db', [claim('a'), { subPath: 'x' }])],
  ['where `db` had the claim `a`', DB, workloadOf('store', [claim('b')])],
  ['had the hostPath volume `/srv/a`', workloadOf('db', [onNode('/srv/a')]), workloadOf('db', [onNode('/srv/b')])],
  ['`db` no longer mounts the claim `b`', workloadOf('db', [claim('a')], [claim('b')]), DB],
])('says %s', (sentence, old, now) => expect(saidAbout(old, now)).toContain(sentence));

it('accepts a renamed workload with its claim, and a further volume', () => {
  expect(saidAbout(DB, workloadOf('store', [claim('a')]))).toBe('');
  expect(saidAbout(DB, workloadOf('db', [claim('a')], [claim('b')]))).toBe('');
});

it('accepts another claim if the data does not matter, or if the baseline names no volumes', () => {
  const now = workloadOf('db', [claim('b')]);
  expect(saidAbout(DB, now, { roles: [{ workload: keyIn(DB), role: 'stateless' }] })).toBe('');
  expect(saidAbout(DB, now, { volumes: undefined })).toBe('');
});
