import type { ReactNode } from 'react';
import { IN_CLOUD } from '../../../model/drill/protocol.ts';
import { SMALL_NODES, type Survey } from '../../../model/drill/survey.ts';
import type { NodeSize } from '../../../model/machines/node-sizes.ts';
import type { ClusterOptions } from '../../../model/state/options.ts';
import { isOnSmallNodes, largerSize, sizeOf } from '../../../own-app/report/capacity.ts';
import { hasLocalVolumes } from '../../../own-app/report/storage.ts';
import { Button } from '../../kit/Button.tsx';
import styles from './Drill.module.css';
import { reveal, SETTINGS_ID } from './reveal.ts';
import type { Order } from './store.ts';
import { PAGE } from './text.ts';

interface NodesProps {
  readonly survey: Survey;
  readonly order: Order;
  /** Of the cluster that was drilled. */
  readonly options: ClusterOptions;

  onRun(order: Order): void;
}

/** Says on which nodes the drill runs, and offers others. */
export function Nodes({ survey, order, options, onRun }: NodesProps): ReactNode {
  const { nodes, nodeSize } = survey.fit;
  if (nodeSize === undefined) return null;
  const larger = largerSize(survey);
  const isInCloud = options.profile === IN_CLOUD.profile && !survey.isCopy;
  const runOn = (others: Order['nodes']): void => onRun({ ...order, nodes: { ...order.nodes, ...others } });
  const sized = ({ cpus, gibs }: NodeSize): Order['nodes'] => ({
    nodeResources: { ...options.nodeResources, cpu: `${cpus}`, memory: `${gibs}Gi` },
  });
  return (
    <div className={styles.nodes}>
      <p>
        {PAGE.nodes({ nodes, size: sizeOf(nodeSize), isInCloud })} {order.nodes && PAGE.unchanged}
      </p>
      {options.machines === undefined && (
        <>
          {larger && (
            <Button look="primary" onClick={() => runOn(sized(larger))}>
              {PAGE.resize({ nodes, size: sizeOf(larger) })}
            </Button>
          )}
          {!larger && !isOnSmallNodes(survey) && (
            <Button look="outlined" onClick={() => runOn({ workers: SMALL_NODES.nodes, ...sized(SMALL_NODES) })}>
              {PAGE.resize({ nodes: SMALL_NODES.nodes, size: sizeOf(SMALL_NODES) })}
            </Button>
          )}
          {hasLocalVolumes(survey) && !survey.hasOtherClasses && (options.profile ?? 'kind') === 'kind' && (
            <Button look="outlined" onClick={() => runOn(IN_CLOUD)}>
              {PAGE.cloud}
            </Button>
          )}
          <button type="button" className={styles.link} onClick={() => reveal(SETTINGS_ID)}>
            {PAGE.chooseNodes}
          </button>
        </>
      )}
      {order.nodes && (
        <button type="button" className={styles.link} onClick={() => onRun({ ...order, nodes: undefined })}>
          {PAGE.ownNodes}
        </button>
      )}
    </div>
  );
}
