import { hasCondition } from '../../../model/api/conditions.ts';
import type { Pod, StatefulSet } from '../../../model/api/generated/types.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { storeOf } from '../../../model/objects/object-store.ts';
import { nodeHolding } from '../../../model/pods/why-pod-waits.ts';
import { say } from '../../../words/index.ts';
import { useSession } from '../../session/context.ts';
import { Note, ObjectList, Section, Warn } from '../panel/parts.tsx';
import { TEXT } from '../panel/text.ts';
import type { KindPage, SectionProps } from './kind.ts';
import { Selector, Wanted } from './workload.tsx';
import { isOld, Made, MOST_ROWS } from './workloads/Made.tsx';
import { WORDS } from './workloads/text.ts';

export const statefulSet: KindPage = { about: WORDS.aboutStatefulSet, Body };

function Body({ object: set }: SectionProps<StatefulSet>) {
  const { mirror } = useSession();
  const {
    metadata: { name, namespace },
    spec,
    status,
  } = set;
  const { replicas = 1, ordinals: { start = 0 } = {}, volumeClaimTemplates: templates, updateStrategy } = spec;
  const keys = Array.from({ length: Math.min(replicas, MOST_ROWS) }, (_, i) => `Pod/${namespace}/${name}-${start + i}`);
  const claimsOf = (key: string) => (
    <ObjectList
      keys={
        templates?.map(({ metadata }) => `PersistentVolumeClaim/${namespace}/${metadata.name}-${splitKey(key).name}`) ??
        []
      }
    />
  );
  const partition = updateStrategy?.rollingUpdate?.partition ?? 0;
  return (
    <>
      <Waiting set={set} keys={keys} />
      <Wanted
        object={set}
        wanted={replicas}
        actual={status?.replicas ?? 0}
        ready={status?.readyReplicas ?? 0}
        more={[
          [TEXT.upToDate, status?.updatedReplicas ?? 0],
          [WORDS.order, WORDS.orders[spec.podManagementPolicy ?? 'OrderedReady']],
          [TEXT.strategy, updateStrategy?.type],
          partition > 0 && [WORDS.partition, partition],
          mirror.object(`Service/${namespace}/${spec.serviceName}`) && [
            WORDS.dnsName,
            <code key="name">{`${name}-${start}.${spec.serviceName}`}</code>,
          ],
        ]}
      />
      <Made
        kind="pod"
        keys={keys}
        total={replicas}
        revision={status?.updateRevision}
        more={templates && [{ id: 'claims', label: WORDS.claims, cell: claimsOf }]}
      />
      <Selector of={spec.selector.matchLabels} />
    </>
  );
}

/** The pod that holds everything up, and why. */
function Waiting({ set, keys }: { readonly set: StatefulSet; readonly keys: readonly string[] }) {
  const { mirror } = useSession();
  const pod = keys.map((key) => mirror.object<Pod>(key)).find((one) => one && !hasCondition(one, 'Ready'));
  const held = pod && nodeHolding(pod, storeOf(mirror));
  if (pod === undefined || (!held && set.spec.podManagementPolicy === 'Parallel')) return null;
  const { name, deletionTimestamp } = pod.metadata;
  return (
    <Section title={TEXT.status}>
      {held ? (
        <Warn>{say({ say: 'member-held', pod: name, node: held })}</Warn>
      ) : (
        <Note icon="info">{WORDS.waitsFor(name)}</Note>
      )}
      {!deletionTimestamp && isOld(pod, set.status?.updateRevision) && <Warn>{WORDS.stuckOnOld(name)}</Warn>}
    </Section>
  );
}
