import type { ReplicaSet, ReplicationController } from '../../../model/api/generated/types.ts';
import { Conditions } from '../panel/Conditions.tsx';
import { TEXT } from '../panel/text.ts';
import type { KindPage, SectionProps } from './kind.ts';
import { ABOUT } from './text.ts';
import { Owned, Selector, Wanted } from './workload.tsx';
import { WORDS } from './workloads/text.ts';

export const replicaSet: KindPage = {
  about: ABOUT.replicaSet,
  Body,
};

export const replicationController: KindPage = { about: WORDS.aboutReplicationController, Body };

function Body({ object: set }: SectionProps<ReplicaSet | ReplicationController>) {
  const { spec, status } = set;
  return (
    <>
      <Wanted
        object={set}
        wanted={spec?.replicas ?? 1}
        actual={status?.replicas ?? 0}
        ready={status?.readyReplicas ?? 0}
        more={[[TEXT.available, status?.availableReplicas ?? 0]]}
      />
      <Conditions of={status?.conditions} />
      <Selector of={set.kind === 'ReplicaSet' ? set.spec.selector.matchLabels : set.spec.selector} />
      <Owned of={set} />
    </>
  );
}
