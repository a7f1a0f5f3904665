import { expect, it } from 'vitest';
import { actorName, objectName, piecesOf } from './names.ts';

const marked = (text: string, component: string): string[] =>
  piecesOf(text, [actorName(component)]).flatMap((piece) => (piece.colour ? piece.text : []));

it.each([
  ['The scheduler picks a node, and the scheduler waits.', 'scheduler', ['scheduler']],
  ['The kubelets start the pods.', 'kubelet', ['kubelets']],
  ['kube-scheduler-x restarts.', 'scheduler', []],
  ['The node controller marks it NotReady.', 'controller-manager', ['node controller']],
  ['The controller manager starts.', 'controller-manager', ['controller manager']],
  ['Der ReplicaSet-Controller erstellt Pods.', 'controller-manager', ['ReplicaSet-Controller']],
  ['El controlador de nodos lo marca.', 'controller-manager', ['controlador de nodos']],
])('marks who acts in "%s"', (text, component, expected) => {
  expect(marked(text, component)).toEqual(expected);
  const pieces = piecesOf(text, [actorName(component)]);
  expect(pieces.map((piece) => piece.text).join('')).toBe(text);
});

it('marks a name that is also an ordinary word where it follows its kind', () => {
  const pieces = piecesOf('The readiness probe of Pod probe fails.', [objectName('Pod', 'probe', '#abcdef')]);
  expect(pieces.map(({ text }) => text)).toEqual(['The readiness probe of Pod ', 'probe', ' fails.']);
});
