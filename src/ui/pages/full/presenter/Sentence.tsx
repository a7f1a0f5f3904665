import { createElement, Fragment, type ReactNode } from 'react';
import { BRAND } from '../../../../scene/kit/colours.ts';
import { componentName } from '../../../../scene/kit/components.ts';
import { Prose } from '../../../kit/Prose.tsx';
import { Named } from '../../../stage/Diagram.tsx';
import styles from './slide.module.css';

interface SentenceProps {
  readonly lead?: string;
  readonly rest?: string;
  /** The keys of the objects whose names get their app's hue. Without them, all apps' names do. */
  readonly objects?: readonly string[];
}

/** A sentence on the wall repeats the colours that its apps and components have in the picture. */
export function Sentence({ lead, rest, objects }: SentenceProps): ReactNode {
  const named = (words: string): ReactNode => <Named text={words} objects={objects} plain={coloured} />;
  return (
    <>
      {lead && <Prose text={lead} plain={named} />} {rest && <span className={styles.rest}>{named(rest)}</span>}
    </>
  );
}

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
function coloured(words: string): ReactNode {
  const names = COLOURED.map((component) => componentName(component));
  const style = { color: BRAND, whiteSpace: 'nowrap' };
  const pieces = words
    .split(new RegExp(`(?<!-)((?:${names.join('|')})s?)`, 'i'))
    .map((piece, i) => (i % 2 === 1 ? createElement('span', { style }, piece) : unbroken(piece)));
  return createElement(Fragment, null, ...pieces);
}
