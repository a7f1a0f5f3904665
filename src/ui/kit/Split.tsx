import { type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { Group, Panel, Separator, usePanelRef } from 'react-resizable-panels';
import styles from './Split.module.css';

/** In pixels, or with a unit, such as `20rem`. */
type Length = number | string;

interface SplitProps {
  /** The edge at which the pane stands. */
  readonly edge: 'left' | 'right' | 'bottom';
  /** Without one, the children have all the room. They stay mounted when it comes and goes. */
  readonly pane: ReactNode;
  /** The name of the line that resizes the pane. */
  readonly label: string;
  /** The size with which the pane opens. */
  readonly size: Length;
  /** The pane also takes each later size. */
  readonly followsSize?: boolean;
  readonly least: Length;
  /** What the children keep at the least. */
  readonly leastLeft: Length;
  /** The reader has resized the pane, to so many pixels. */
  onResize?(size: number): void;
  readonly children: ReactNode;
}

/** A menu may open out of its pane. What scrolls does so by itself. */
export const UNCLIPPED = { overflow: 'visible' } as const;

/** Fills its parent with the children and a pane beside them, which the reader can resize by pointer or keys. */
export function Split(props: SplitProps): ReactNode {
  const { edge, pane, label, size, followsSize, least, leastLeft, onResize, children } = props;
  const id = useId();
  const handle = usePanelRef();
  const line = pane && <Line key="line" label={label} />;
  const sized = pane && (
    <Sized key="pane" id={`${id}-pane`} handle={handle} size={size} followsSize={followsSize} least={least}>
      {pane}
    </Sized>
  );
  const rest = (
    <Panel key="rest" id={`${id}-rest`} minSize={leastLeft} className={styles.panel} style={UNCLIPPED}>
      {children}
    </Panel>
  );
  // What a key has changed can be measured only with the next frame.
  const report = (): void => (handle.current ? onResize?.(Math.round(handle.current.getSize().inPixels)) : undefined);
  return (
    <Group
      className={styles.group}
      style={UNCLIPPED}
      orientation={edge === 'bottom' ? 'vertical' : 'horizontal'}
      onLayoutChanged={(_, { isUserInteraction }) => isUserInteraction && requestAnimationFrame(report)}
    >
      {edge === 'left' ? [sized, line, rest] : [rest, line, sized]}
    </Group>
  );
}

interface SizedProps extends Pick<SplitProps, 'size' | 'followsSize' | 'least' | 'children'> {
  readonly id: string;
  readonly handle: ReturnType<typeof usePanelRef>;
}

function Sized({ id, handle, size, followsSize, least, children }: SizedProps): ReactNode {
  const [first] = useState(size);
  const latest = useRef(size);
  useEffect(() => {
    if (followsSize && size !== latest.current) handle.current?.resize(size);
    latest.current = size;
  }, [handle, size, followsSize]);
  return (
    <Panel
      id={id}
      panelRef={handle}
      defaultSize={first}
      minSize={least}
      groupResizeBehavior={String(size).endsWith('%') ? 'preserve-relative-size' : 'preserve-pixel-size'}
      className={styles.panel}
      style={UNCLIPPED}
    >
      {children}
    </Panel>
  );
}

/** The hairline between two panes. */
export function Line({ label }: { readonly label: string }): ReactNode {
  return <Separator className={styles.line} aria-label={label} />;
}
