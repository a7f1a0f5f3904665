import type { KubernetesObject } from '../../../model/api/object.ts';
import type { RunningComponent } from '../../../model/cluster.ts';
import type { KubeletPod } from '../../../model/views/kubelet.ts';
import { virtualTime } from '../../../scene/kit/api-time.ts';
import { durationText } from '../../../words/duration.ts';
import { bytesText } from '../../kit/quantity.ts';
import { Table } from '../../kit/Table.tsx';
import { useObject } from '../../session/selectors.ts';
import { useSecond } from '../../session/use-slow.ts';
import { cpuText } from '../panel/numbers.ts';
import { Facts, Note, ObjectLink, Section, Sure } from '../panel/parts.tsx';
import { TEXT } from '../panel/text.ts';
import styles from './component.module.css';

export function Kubelet({ process }: { readonly process: RunningComponent<'kubelet'> }) {
  const { registered, runtimeReady, networkReady, memoryPressure, diskPressure, requested, pods, podCount } =
    process.view;
  return (
    <>
      <Section title={TEXT.status}>
        <Facts
          rows={[
            [TEXT.registered, <Sure key="" is={registered} />],
            [TEXT.runtime, <Sure key="" is={runtimeReady} yes={TEXT.ready} no={TEXT.notReady} />],
            [TEXT.network, <Sure key="" is={networkReady} yes={TEXT.ready} no={TEXT.notReady} />],
            memoryPressure && [TEXT.memoryPressure, <Sure key="" is good={false} />],
            diskPressure === true && [TEXT.diskPressure, <Sure key="" is good={false} />],
            [TEXT.lease, <LeaseAge key="" host={process.host} />],
            [
              TEXT.requestedHere,
              `${cpuText(requested.cpuMillis)} CPU, ${bytesText(requested.memoryBytes)}, ${requested.pods} pods`,
            ],
          ]}
        />
      </Section>
      <Section title={`${TEXT.pods} (${podCount})`}>
        <Table
          label={TEXT.pods}
          rows={pods.slice(0, SHOWN)}
          rowKey={({ key }) => key}
          empty={TEXT.none}
          columns={[
            { id: 'pod', label: TEXT.pod, cell: ({ key }) => <ObjectLink of={`Pod/${key}`} /> },
            { id: 'state', label: TEXT.containers, cell: (pod) => <PodState pod={pod} /> },
          ]}
        />
        {pods.length > SHOWN && <Note>{TEXT.more(pods.length - SHOWN)}</Note>}
      </Section>
    </>
  );
}

const SHOWN = 40;

function PodState({ pod: { containers, waiting, doing, stage, isStatic } }: { readonly pod: KubeletPod }) {
  const reasons = waiting.filter(({ reason }) => reason !== '');
  return (
    <>
      {containers.map(({ name, state, attempt }) => (
        <span key={name} className={styles.run}>
          {name} <small>{state.toLowerCase()}</small>
          {attempt > 0 && <small> #{attempt}</small>}
        </span>
      ))}
      {containers.length === 0 && reasons.length === 0 && stage === 'sync' && <small>–</small>}
      {reasons.map(({ container, reason }) => (
        <span key={container} className={styles.run}>
          {container} <small className={styles.some}>{reason}</small>
        </span>
      ))}
      {doing !== '' && <small className={styles.run}>{doing}</small>}
      {stage !== 'sync' && <small className={styles.run}>{stage}</small>}
      {isStatic && <small className={styles.run}>{TEXT.staticPod}</small>}
    </>
  );
}

/** How old the node's heartbeat is: what the node lifecycle controller looks at. */
export function LeaseAge({ host }: { readonly host: string }) {
  const lease = useObject<KubernetesObject & { spec?: { renewTime?: string } }>(`Lease/kube-node-lease/${host}`);
  const now = useSecond();
  const renewed = virtualTime(lease?.spec?.renewTime);
  if (renewed === undefined) return <>{TEXT.leaseNever}</>;
  const seconds = Math.max(0, Math.floor((now - renewed) / 1000));
  return <>{TEXT.leaseAge(durationText(seconds * 1000).replace(/^0 ms$/, '0 s'))}</>;
}
