import type { NodeProps } from '@xyflow/react';
import { memo } from 'react';
import type { Node } from '../../../model/api/generated/types.ts';
import { isSystemPodKey } from '../../../model/pod-names.ts';
import { useMachine, useObject, usePodsOnNode } from '../../session/selectors.ts';
import { useDrawn } from '../context.ts';
import type { FlowNode } from '../graph.ts';
import { Part } from '../Part.tsx';
import { TEXT } from '../text.ts';
import card from './card.module.css';
import styles from './Machine.module.css';
import { stateOf } from './Machine.tsx';

/** Lower tiles have no room for a figure. */
const WITH_COUNT = 16;

/** More nodes than have room for cards: a tile for each, with the number of its pods. */
export const FleetNode = memo(function FleetNode(_: NodeProps<FlowNode>) {
  const { fleet, tiles = [] } = useDrawn().layout;
  return tiles.map(({ id, rect: { x, y, width, height } }) => (
    <div key={id} className={styles.tilePlace} style={{ left: x - fleet!.x, top: y - fleet!.y, width, height }}>
      <Tile name={id.slice('node/'.length)} hasCount={height >= WITH_COUNT} />
    </div>
  ));
});

function Tile({ name, hasCount }: { readonly name: string; readonly hasCount: boolean }) {
  const machine = useMachine(name);
  const node = useObject<Node>(`Node//${name}`);
  const pods = usePodsOnNode(name).filter((key) => !isSystemPodKey(key)).length;
  if (machine === undefined) return null;
  const { word, look } = stateOf(node, machine);
  const label = `${TEXT.node} ${name}, ${word}, ${TEXT.pods(pods)}`;
  return (
    <Part id={`node/${name}`} label={label} title={label} className={`${card.card} ${look === 'bad' ? card.down : ''}`}>
      {hasCount && pods > 0 && pods}
    </Part>
  );
}
