import { expect, it } from 'vitest';
import { createCluster } from '../../../engine/index.ts';
import { perform } from '../../../engine/inputs/acts/acts.ts';
import type { Pod, Service } from '../../../model/api/generated/types.ts';
import { commandLineOf } from '../../../model/protocol/command-line.ts';
import { Mirror } from '../../../replay/mirror/mirror.ts';
import { editOf, labelsIn, parseLabel } from './label-edits.ts';
import { type Match, podsFor, selectorsFor } from './label-matches.ts';

const SERVICE = 'Service/default/front';

function running() {
  const cluster = createCluster({ seed: 1 });
  const mirror = new Mirror();
  cluster.observe((frame) => mirror.apply(frame));
  const pass = (): void => {
    cluster.advance(10_000);
    cluster.publish();
  };
  cluster.run('kubectl create deployment web --image=nginx:1.27 --replicas=3');
  cluster.run('kubectl create deployment cache --image=redis');
  cluster.run('kubectl expose deployment web --port=80 --name=front');
  pass();
  const pod = mirror.keysOfKind('Pod').find((key) => key.startsWith('Pod/default/web')) ?? '';
  const get = (key: string) => mirror.object(key) as Pod | Service;
  const actFor = (key: string, old: string | undefined, text: string) => editOf(get(key), old, parseLabel(text));
  const edit = (key: string, old: string | undefined, text: string): void => {
    perform(cluster, actFor(key, old, text)!);
    pass();
  };
  const lines = (all: Match[]): string[] =>
    all.map(({ kind, name, isMatch, terms }) =>
      [isMatch ? '✓' : '✗', kind, name, ...terms.map(({ words, isMet }) => (isMet ? words : `!${words}`))]
        .join(' ')
        .replace(/(web|cache)-[\w-]+/, '$1-…')
        .replace(/hash=\w+/, 'hash'),
    );
  const ofPod = () => lines(selectorsFor(mirror, get(pod) as Pod));
  const ofService = () => lines(podsFor(mirror, get(SERVICE) as Service));
  return { cluster, pass, pod, get, actFor, edit, ofPod, ofService };
}

it('a relabelled pod misses the Service and the ReplicaSet that it had, and can return to them', () => {
  const { pod, edit, ofPod, ofService } = running();
  const before = ['✓ Service front app=web', '✓ ReplicaSet web-… app=web pod-template-hash'];
  expect(ofPod()).toEqual(before);
  expect(ofService()).toEqual(['✓ 3 pods of web app=web']);
  edit(pod, 'app', 'app=debug');
  expect(ofPod()).toEqual(['✗ Service front !app=web', '✗ ReplicaSet web-… !app=web pod-template-hash']);
  expect(ofService()).toEqual(['✓ 3 pods of web app=web', '✗ Pod web-… !app=debug']);
  edit(pod, 'app', '');
  expect(ofService()[1]).toBe('✗ Pod web-… !no app label');
  edit(pod, 'pod-template-hash', 'app=web');
  expect(ofPod()).toEqual([before[0], '✗ ReplicaSet web-… app=web !pod-template-hash']);
});

it('a selector that matches nothing stands beside the pods that it nearly matches, or else beside all', () => {
  const { edit, ofPod, ofService } = running();
  edit(SERVICE, 'app', 'app=wbe');
  expect(ofService()).toEqual(['✗ 3 pods of web !app=web']);
  expect(ofPod()[0]).toBe('✗ Service front !app=wbe');
  edit(SERVICE, 'app', 'name=web');
  expect(ofService()).toEqual(['✗ 3 pods of web !app=web']);
  edit(SERVICE, 'name', 'app=other');
  expect(ofService().sort()).toEqual(['✗ 3 pods of web !app=web', '✗ Pod cache-… !app=cache']);
});

it('each edit does what its command does', () => {
  const [clicked, typed] = [running(), running()];
  const edits = [
    [undefined, 'tier = front'],
    ['tier', 'tier='],
    ['tier', 'example.com/role=a'],
    ['example.com/role', ''],
    ['app', ''],
    [undefined, 'app=web'],
  ] as const;
  for (const key of [SERVICE, clicked.pod])
    for (const [old, text] of edits) {
      const line = commandLineOf(clicked.actFor(key, old, text)!) ?? '';
      const before = labelsIn(clicked.get(key));
      clicked.edit(key, old, text);
      typed.cluster.run(line);
      typed.pass();
      expect(labelsIn(clicked.get(key)), line).not.toEqual(before);
      expect(labelsIn(clicked.get(key)), line).toEqual(labelsIn(typed.get(key)));
    }
  expect(clicked.actFor(SERVICE, 'app', 'app=web')).toBeUndefined();
});
