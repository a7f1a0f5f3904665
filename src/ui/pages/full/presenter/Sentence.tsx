import type { ReactNode } from 'react';
import type { Said } from '../../../../scene/health/what-is-said.ts';
import { BRAND } from '../../../../scene/kit/colours.ts';
import { componentName } from '../../../../scene/kit/components.ts';
import { spaceAfter } from '../../../../words/writing.ts';
import { inTurns, Prose, withWholeNames } from '../../../kit/Prose.tsx';
import { Named } from '../../../stage/Diagram.tsx';
import styles from './stop.module.css';

interface SentenceProps {
  readonly lead?: string;
  readonly rest?: string;
  /** What the picture does not show yet. An awaited lead is faint, and an awaited rest only keeps its room. */
  readonly awaited?: 'all' | 'rest';
  /** The keys of the objects whose names get their app's hue. Without them, all apps' names do. */
  readonly objects?: readonly string[];
}

/** A sentence on the wall repeats the colours that its apps and components have in the picture. */
export function Sentence({ lead, rest, awaited, objects }: SentenceProps): ReactNode {
  const named = (words: string): ReactNode => <Named text={words} objects={objects} plain={coloured} />;
  return (
    <>
      <span className={awaited === 'all' ? styles.awaited : undefined}>
        {lead && <Prose text={lead} plain={named} />}
      </span>
      {spaceAfter(lead ?? '')}
      {rest && (
        <span className={styles.rest} style={awaited ? { visibility: 'hidden' } : undefined}>
          {named(rest)}
        </span>
      )}
    </>
  );
}

export type SaidOfStep = Extract<Said, { readonly beat: unknown }>;

/** A step changes the picture at the end of its motion. What the presenter has done is true at once. */
export function awaitedOf({ voice, beat, isUnderWay }: SaidOfStep): SentenceProps['awaited'] {
  if (voice !== 'coming' && !isUnderWay) return undefined;
  return beat.actor === 'user' ? 'rest' : 'all';
}

const COLOURED =
  'cloud-controller-manager controller-manager apiserver etcd scheduler kubelet containerd kube-proxy'.split(' ');

/** The name of a component is blue, as the component is in the picture while it acts. */
function coloured(words: string): ReactNode {
  const names = COLOURED.map((component) => componentName(component));
  const pieces = words.split(new RegExp(`(?<!-)((?:${names.join('|')})s?)`, 'i'));
  return inTurns(pieces, (name) => <span style={{ color: BRAND, whiteSpace: 'nowrap' }}>{name}</span>, withWholeNames);
}
