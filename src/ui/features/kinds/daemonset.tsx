import type { DaemonSet } from '../../../model/api/generated/types.ts';
import { Conditions } from '../panel/Conditions.tsx';
import { TEXT } from '../panel/text.ts';
import type { KindPage, SectionProps } from './kind.ts';
import { ABOUT } from './text.ts';
import { Owned, Selector, Wanted } from './workload.tsx';

export const daemonSet: KindPage = {
  about: ABOUT.daemonSet,
  Body,
};

function Body({ object: set }: SectionProps<DaemonSet>) {
  const { spec, status } = set;
  return (
    <>
      <Wanted
        object={set}
        wanted={status?.desiredNumberScheduled ?? 0}
        actual={status?.currentNumberScheduled ?? 0}
        ready={status?.numberReady ?? 0}
        more={[
          [TEXT.upToDate, status?.updatedNumberScheduled ?? 0],
          [TEXT.available, status?.numberAvailable ?? 0],
          [TEXT.strategy, spec?.updateStrategy?.type ?? '–'],
        ]}
      />
      <Conditions of={status?.conditions} />
      <Selector of={spec?.selector?.matchLabels} />
      <Owned of={set} />
    </>
  );
}
