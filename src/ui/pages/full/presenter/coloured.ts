import { createElement, Fragment, type ReactNode } from 'react';
import { hueOf } from '../../../../scene/kit/colours.ts';
import { componentName } from '../../../../scene/kit/components.ts';

const COLOURED =
  'cloud-controller-manager controller-manager apiserver etcd scheduler kubelet containerd kube-proxy'.split(' ');

/** A name such as `kind-worker` stays on one line. */
const unbroken = (words: string): ReactNode =>
  createElement(
    Fragment,
    null,
    ...words
      .split(/(\w+-\w+)/)
      .map((piece, i) => (i % 2 === 1 ? createElement('span', { style: { whiteSpace: 'nowrap' } }, piece) : piece)),
  );

/** A component's name has the colour that it has in the picture. */
export function coloured(words: string): ReactNode {
  const names = COLOURED.map((component) => componentName(component).toLowerCase());
  const pieces = words.split(new RegExp(`(?<!-)((?:${names.join('|')})s?)`, 'i')).map((piece, i) => {
    const component = i % 2 === 1 && COLOURED[names.findIndex((name) => piece.toLowerCase().startsWith(name))];
    return component
      ? createElement('span', { style: { color: hueOf(component), whiteSpace: 'nowrap' } }, piece)
      : unbroken(piece);
  });
  return createElement(Fragment, null, ...pieces);
}
