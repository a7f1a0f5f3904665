import { useStore } from '@xyflow/react';
import { type ReactNode, useEffect, useState } from 'react';
import { isViewAddress } from '../../model/view-addresses.ts';
import { TEXT } from '../../scene/kit/diagram-text.ts';
import type { Box, Scene } from '../../scene/kit/scene.ts';
import { Icon } from '../kit/icons.tsx';
import { useSession } from '../session/context.ts';
import { enterView } from '../session/inside.ts';
import { useView } from '../session/selectors.ts';
import { freeCorner } from './free-corner.ts';
import styles from './inside.module.css';
import { isShownBy } from './keyboard.ts';

/** On a narrower box the button has no words, which would cover its neighbours. */
const WITH_WORDS = 160;

/** A button on the box under the pointer, or else on the selected one, that opens it. */
export function LookInside({ scene }: { readonly scene: Scene }): ReactNode {
  const session = useSession();
  const address = useView((state) => state.address);
  const selection = useView((state) => state.selection);
  const hovered = useHoveredId();
  const canOpen = ({ opens }: Box): boolean => opens !== undefined && opens !== address && isViewAddress(opens);
  const box =
    scene.boxes.find((one) => one.id === hovered && canOpen(one)) ??
    scene.boxes.find((one) => isShownBy(one, selection) && canOpen(one));
  if (box?.opens === undefined) return null;
  const { opens, width, layer } = box;
  const wantsWords = width >= WITH_WORDS && (layer !== 'item' || isShownBy(box, selection));
  const { x, y, hasWords } = freeCorner(box, scene, wantsWords);
  return (
    <button
      type="button"
      data-look-inside=""
      className={`nopan ${styles.lookInside}`}
      style={{ left: x, top: y }}
      aria-label={TEXT.lookInside}
      title={TEXT.lookInside}
      // The keyboard goes in with Enter.
      tabIndex={-1}
      onClick={() => enterView(session, opens)}
    >
      <Icon name="search" size={14} />
      {hasWords && TEXT.lookInside}
    </button>
  );
}

function useHoveredId(): string | undefined {
  const stage = useStore(({ domNode }) => domNode);
  const [id, setId] = useState(() => stage?.querySelector<HTMLElement>('.react-flow__node:hover')?.dataset.id);
  useEffect(() => {
    const listening = new AbortController();
    const enter = ({ target }: PointerEvent): void => {
      if (target instanceof Element && target.closest('[data-look-inside]') === null)
        setId(target.closest<HTMLElement>('.react-flow__node')?.dataset.id);
    };
    stage?.addEventListener('pointerover', enter, listening);
    stage?.addEventListener('mouseleave', () => setId(undefined), listening);
    return () => listening.abort();
  }, [stage]);
  return id;
}
