import { expect, it } from 'vitest';
import { createCluster } from '../../../engine/cluster.ts';
import { loadAllParts } from '../../../engine/parts.ts';
import { Performer, stepHostOf } from '../../../runs/steps/performer.ts';
import { manifestOf } from './manifest-of.ts';

loadAllParts();
const host = stepHostOf(createCluster({ workers: 0 }));

it.each([
  ['deployment', 'kubectl create deployment web --image=nginx --port=80'],
  ['service', 'kubectl create service nodeport web --tcp=80'],
  ['pod', 'kubectl run web --image=nginx'],
  ['job', 'kubectl create job web --image=busybox -- sleep 100'],
])('replacing a %s with its short manifest changes nothing', (kind, create) => {
  const performer = new Performer(host, {});
  const read = () => {
    performer.inTurn([`kubectl get ${kind} web -o json > live.json`], 'test', true);
    return JSON.parse(host.cluster.laptopFile('live.json') ?? '');
  };
  performer.inTurn([create, 'sleep 5'], 'test', true);
  const before = read();
  const text = manifestOf(before);
  expect(text).not.toMatch(/status:|resourceVersion|terminationMessage/);
  performer.inTurn([{ write: { 'web.yaml': text } }, 'kubectl replace -f web.yaml'], 'test', true);
  expect(read().spec).toEqual(before.spec);
});
