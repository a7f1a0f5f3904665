import { expect, it } from 'vitest';
import { glossary } from '../../../words/index.ts';
import { finderFor } from './find.ts';

const GLOSSARY = await glossary();
const { split, named } = finderFor(GLOSSARY);
const marked = (text: string): readonly string[] =>
  split(text).flatMap(({ text: piece, term }) => (term === undefined ? [] : [`${piece}: ${term}`]));

it('marks each term once, as it is written', () => {
  const text = 'Kubelets start pods. A kubelet asks containerd for the sandbox of each pod.';
  expect(marked(text)).toEqual(['Kubelets: kubelet', 'pods: pod', 'containerd: containerd', 'sandbox: sandbox']);
  expect(
    split(text)
      .map((piece) => piece.text)
      .join(''),
  ).toBe(text);
});

it('takes the longest term, and no part of a name', () => {
  expect(marked('The cloud controller manager is missing.')).toEqual([
    'cloud controller manager: cloud controller manager',
  ]);
  expect(marked('kubectl delete pod/web-pod-1 -n kube-proxy-test')).toEqual(['kubectl: kubectl']);
  expect(marked('etcd.example.com')).toEqual([]);
});

it('leaves everyday words alone in sentences, but knows them as headings', () => {
  expect(marked('A request waits for a leader; this node has an image, at your service.')).toEqual([]);
  expect(named('Conditions')).toBe('condition');
  expect(named('Quality of service')).toBe('quality of service');
  expect(named('Sandboxes')).toBeDefined();
  expect(named('Colours')).toBeUndefined();
});
