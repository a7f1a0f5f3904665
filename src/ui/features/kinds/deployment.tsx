import type { Deployment } from '../../../model/api/generated/types.ts';
import { Conditions } from '../panel/Conditions.tsx';
import { TEXT } from '../panel/text.ts';
import type { KindPage, SectionProps } from './kind.ts';
import { ABOUT } from './text.ts';
import { Owned, Selector, Wanted } from './workload.tsx';

export const deployment: KindPage = {
  about: ABOUT.deployment,
  Body,
};

const REVISION = 'deployment.kubernetes.io/revision';

function Body({ object: deployment }: SectionProps<Deployment>) {
  const { spec, status, metadata } = deployment;
  const rolling = spec?.strategy?.rollingUpdate;
  return (
    <>
      <Wanted
        object={deployment}
        wanted={spec?.replicas ?? 1}
        actual={status?.replicas ?? 0}
        ready={status?.readyReplicas ?? 0}
        more={[
          [TEXT.upToDate, status?.updatedReplicas ?? 0],
          [TEXT.available, status?.availableReplicas ?? 0],
          [
            TEXT.strategy,
            rolling
              ? `${spec?.strategy?.type}: +${rolling.maxSurge ?? '25%'} / −${rolling.maxUnavailable ?? '25%'}`
              : (spec?.strategy?.type ?? '–'),
          ],
          [TEXT.revision, metadata.annotations?.[REVISION] ?? '–'],
        ]}
      />
      <Conditions of={status?.conditions} />
      <Selector of={spec?.selector?.matchLabels} />
      <Owned of={deployment} />
    </>
  );
}
