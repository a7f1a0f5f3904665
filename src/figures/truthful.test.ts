/** A figure speaks only of what its cluster has, and tells its author how to get what is missing. */
import { expect, it } from 'vitest';
import type { Figure } from '../model/figures/figure.ts';
import type { Scene } from '../scene/kit/scene.ts';
import { textOf } from '../testing/scenes/flaws.ts';
import { checkFigure, loadFigures, readFigure, record } from './index.ts';

await loadFigures();

const workload = (kind: string, spec = '', container = '', pod = ''): string => `apiVersion: apps/v1
kind: ${kind}
metadata: { name: web, namespace: training }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  ${spec}
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: nginx, image: "nginx:1.27", ${container} }], ${pod} }
`;
const CLAIMS =
  'volumeClaimTemplates: [{ metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }]';
const MOUNT = 'volumeMounts: [{ name: data, mountPath: /data }]';
const FILES = {
  './web.yaml': workload('Deployment'),
  './scratch.yaml': workload('Deployment', '', MOUNT, 'volumes: [{ name: data, emptyDir: {} }]'),
  './set.yaml': workload('StatefulSet', CLAIMS, MOUNT),
  './ns.yaml': 'apiVersion: v1\nkind: Namespace\nmetadata: { name: training }',
};
const UPDATE = 'manifest: ./web.yaml\nrun: kubectl set image deploy/web nginx=nginx:1.28 -n training';
const DELETE = 'kubectl delete pod web-0 -n training';

function figureOf(text: string): Figure {
  const read = readFigure(text, FILES);
  if ('mistakes' in read) throw new Error(JSON.stringify(read.mistakes));
  return read.figure;
}

const scenesOf = (text: string): Scene[] => record(figureOf(text)).film.frames.map(({ scene }) => scene);
const said = (text: string): string =>
  record(figureOf(text))
    .film.frames.map(({ caption }) => caption)
    .join('\n');
const idsIn = (scenes: readonly Scene[], pattern: RegExp): string[] => [
  ...new Set(scenes.flatMap(({ boxes }) => boxes.map(({ id }) => id)).filter((id) => pattern.test(id))),
];

function findingsOf(text: string): string {
  const { mistakes, remarks } = checkFigure(figureOf(text));
  return [...mistakes, ...remarks].map(({ what }) => what).join('\n');
}

it.each([
  ['manifest: ./web.yaml', ['training']],
  ['run: kubectl apply -f ./web.yaml', ['training']],
  ['manifest: [./ns.yaml, ./web.yaml]', []],
  ['run: [kubectl create ns training, kubectl apply -f ./web.yaml]', []],
  ['run: kubectl apply -f ./web.yaml || true', []],
])('%j gets the namespaces %j, and runs', (text, names) => {
  expect(figureOf(text).contents.missingNamespaces).toEqual(names);
  expect(checkFigure(figureOf(text)).mistakes).toEqual([]);
});

it('says what to do about a namespace that is created too late', () => {
  expect(findingsOf('manifest: [./web.yaml, ./ns.yaml]')).toMatch(/not found.*Put the Namespace training first/);
});

it('the picture of storage speaks of an emptyDir only if the pod has one', () => {
  const words = said(`view: idea/storage\nmanifest: ./set.yaml\nrun: ${DELETE}`);
  expect(words).toContain('A new pod begins');
  expect(words).not.toMatch(/emptyDir|three/);
  expect(said('view: idea/storage\nmanifest: ./web.yaml')).not.toContain('emptyDir');
  expect(said('view: idea/storage\nmanifest: ./scratch.yaml')).toContain('emptyDir');
});

it('the picture of a rollout has users only if there is a Service', () => {
  const text = `view: idea/rollout\n${UPDATE}`;
  expect(idsIn(scenesOf(text), /^(users|pipe|branch)/)).toEqual([]);
  const served = scenesOf(`${text}\nprepare: kubectl expose deploy web --port=80 -n training`);
  expect(idsIn(served, /^users/)).toEqual(['users']);
});

it('the picture of owners tells of its own kind, and does not take a pod that is scaled away for a lost one', () => {
  const run = `[${DELETE}, sleep 10, kubectl scale sts web --replicas=1 -n training]`;
  const text = `view: idea/owners\nmanifest: ./set.yaml\nrun: ${run}`;
  const [scenes, words] = [scenesOf(text), said(text)];
  expect(words).toContain('A StatefulSet keeps');
  expect(words).not.toContain('DaemonSet');
  const { boxes } = scenes.at(-1) as Scene;
  expect(textOf(boxes)).toContain('the disk stays');
  expect(textOf(boxes.filter(({ id }) => id === 'outcome'))).toMatch(/^web-0 web-0 The same name/);
  // The lines to the disks would cross them.
  expect(idsIn(scenes, /^name\//)).toEqual([]);
});

it('the check names the line that draws a ReplicaSet, and with it the old and the new one are highlighted', {
  tags: 'long',
}, () => {
  const text = `${UPDATE}\ncaptions: { new pod created: A **new ReplicaSet** grows., end: The **old ReplicaSet** stays. }`;
  const line = 'show: [deployment, replicaset, pods]';
  expect(findingsOf(`view: idea/rollout\n${text}`)).toContain(`write "${line}" instead of "view".`);
  expect(findingsOf(`${line}\n${text}`)).toBe('');
  const { film, cluster } = record(figureOf(`${line}\n${text}`));
  const outlined = (word: string): string[] =>
    idsIn(
      film.frames.flatMap(({ caption, scene }) => (caption.includes(word) ? scene : [])),
      /^outline\//,
    );
  const ofRevision = (revision: string): string[] =>
    cluster
      .list('ReplicaSet', 'training')
      .filter(({ metadata }) => metadata.annotations?.['deployment.kubernetes.io/revision'] === revision)
      .map(({ metadata }) => `outline/ReplicaSet/training/${metadata.name}`);
  expect([outlined('**old'), outlined('**new')]).toEqual([ofRevision('1'), ofRevision('2')]);
});
