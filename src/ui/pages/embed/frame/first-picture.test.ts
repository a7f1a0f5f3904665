import { expect, it } from 'vitest';
import { readPicture } from '../picture.ts';
import { firstShowIn, workersIn } from './first-picture.ts';

it('whatever a link says becomes a picture', () => {
  expect(readPicture({ title: 1, lead: 'Hello', nodes: [null], parts: 'all' })).toEqual({
    title: '',
    lead: 'Hello',
    rest: '',
    parts: [],
    nodes: [{ name: '', isOff: false, pods: [] }],
  });
});

it.each([
  ['stops:\n  - { name: a, show: [workers, Service/default/web] }', ['workers', 'Service/default/web']],
  ['stops:\n  - name: a\n    show:\n      - workers\n      - kube-proxy\n  - name: b', ['workers', 'kube-proxy']],
  ['{"stops":[{"name":"a","show":["etcd"]}]}', ['etcd']],
  ['stops:\n  - { name: a, show: [all] }', undefined],
  ['stops:\n  - name: a\n    say: The logs show: nothing', undefined],
])('the still picture takes its parts from %j', (text, parts) => {
  expect(firstShowIn(text)).toEqual(parts);
});

it.each([
  ['lesson: 2\ntopic: cluster\nstops:\n  - { name: a, show: [workers] }', 3],
  ["cluster: { nodeResources: { cpu: '4' }, workers: 2 }\nstops: []", 2],
  ['cluster:\r\n  seed: 1\r\n  workers: 1\r\nstops:\r\n  - until: { are: ready }', 1],
  ['{"lesson":1,"cluster":{"workers":5}}', 5],
  ['cluster: { profile: ha }', undefined],
])('the still picture takes its workers from %j', (text, workers) => {
  expect(workersIn(text)).toBe(workers);
});
