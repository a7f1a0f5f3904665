import { memo } from 'react';
import type { Pod as PodObject } from '../../../model/api/generated/types.ts';
import { shortPodName, tagOf } from '../../../model/pod-names.ts';
import type { PodLook } from '../../../model/pod-status.ts';
import { podState } from '../../../model/pod-status.ts';
import { PodGlyph } from '../../kit/PodGlyph.tsx';
import { podColour } from '../../kit/pod-colours.ts';
import { useSession } from '../../session/context.ts';
import { useMirror, useObject } from '../../session/selectors.ts';
import { isNotHeardOf } from '../node-status.ts';
import { Part } from '../Part.tsx';
import { podLabel } from '../pod-status.ts';
import { pullOf } from '../pulls.ts';
import { useIsRelated } from '../related.ts';
import type { PodMode } from '../slots.ts';
import { TEXT } from '../text.ts';
import card from './card.module.css';
import { fitting } from './fitting.ts';
import styles from './Pods.module.css';

interface PodProps {
  readonly podKey: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  /** `glyph`: its state alone; the name stands beside it in other type. */
  readonly mode: Exclude<PodMode, 'dots' | 'density'> | 'glyph';
}

const GLYPHS = { glyph: 40, named: 40, short: 26, tag: 8 } as const;
/** How wide a letter is at 14, 13 and 12 px. */
const LETTERS = { glyph: 1, named: 8.2, short: 7.6, tag: 6.8 } as const;

/** One pod on its node's card: its state as a shape, its name, and its state in words where there is room. */
export const Pod = memo(function Pod({ podKey, x, y, width, height, mode }: PodProps) {
  const { mirror } = useSession();
  const pod = useObject<PodObject>(podKey);
  const node = pod?.spec?.nodeName ?? '';
  const pull = useMirror(`component:containerd@${node}`, () =>
    pod === undefined ? undefined : pullOf(mirror.component(`containerd@${node}`), pod),
  );
  const isRelated = useIsRelated(podKey);
  const isLost = useMirror(`object:Node//${node}`, () => isNotHeardOf(mirror, node));
  const isOff = useMirror(`machine:${node}`, () => mirror.machine(node)?.powered === false);
  if (pod === undefined) return null;
  const { look, text } = podState(pod);
  const shown =
    isLost && look !== 'terminating' ? 'unknown' : pull !== undefined && look === 'starting' ? 'pulling' : look;
  const glyph = Math.min(GLYPHS[mode], height - 4);
  const letters = Math.floor((width - glyph - 20) / LETTERS[mode]);
  return (
    <Part
      id={podKey}
      label={podLabel(pod, isLost)}
      title={podLabel(pod, isLost)}
      className={`${styles.pod} ${styles[mode]} ${isRelated ? styles.related : ''}`}
      style={{
        left: x,
        top: y,
        height,
        maxWidth: mode === 'tag' ? width : width - 4,
        '--pod': isOff ? 'var(--line-control)' : podColour(pod),
      }}
    >
      <PodGlyph look={shown} size={glyph} fraction={pull === undefined || pull < 0 ? undefined : pull} />
      {mode !== 'glyph' && (
        <span className={styles.words}>
          <span className={styles.name}>
            {mode === 'tag' || letters < 8
              ? tagOf(pod, mode === 'tag' ? letters : letters + 1)
              : nameIn(pod, letters, mode)}
          </span>
          {mode === 'named' && <Note room={width - glyph - 16} look={shown} text={text} address={pod.status?.podIP} />}
        </span>
      )}
    </Part>
  );
});

/** All of its name if it fits, as kubectl prints it; else without the part that its sisters share. */
function nameIn(pod: PodObject, letters: number, mode: PodProps['mode']): string {
  const { name = '' } = pod.metadata;
  if (pod.metadata.labels?.['k8s-app'] === 'kube-dns' && name.length > letters) return 'CoreDNS';
  return mode === 'named' && name.length <= letters ? name : shortPodName(pod, Math.max(9, letters));
}

const FAILING: ReadonlySet<PodLook> = new Set(['crash-loop', 'failed']);

function Note({
  look,
  text,
  address,
  room,
}: {
  readonly room: number;
  readonly look: PodLook;
  readonly text: string;
  readonly address?: string;
}) {
  if (look === 'running' && address !== undefined)
    return <span className={`${styles.note} ${styles.address}`}>{address}</span>;
  const isBad = FAILING.has(look);
  return (
    <span className={isBad ? `${styles.note} ${card.bad}` : styles.note}>
      {isBad ? text : (fitting([TEXT.podIs[look]], room) ?? (look === 'unknown' ? '' : text))}
    </span>
  );
}
