import { createElement, Fragment, type ReactNode } from 'react';
import { BRAND } from '../../../../scene/kit/colours.ts';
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

/** The name of a component is blue, as the component is in the picture while it acts. */
export function coloured(words: string): ReactNode {
  const names = COLOURED.map((component) => componentName(component));
  const style = { color: BRAND, whiteSpace: 'nowrap' };
  const pieces = words
    .split(new RegExp(`(?<!-)((?:${names.join('|')})s?)`, 'i'))
    .map((piece, i) => (i % 2 === 1 ? createElement('span', { style }, piece) : unbroken(piece)));
  return createElement(Fragment, null, ...pieces);
}
