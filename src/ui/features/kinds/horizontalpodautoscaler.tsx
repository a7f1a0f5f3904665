import type { Proposal, Scaling } from '../../../model/api/autoscalers.ts';
import type { HorizontalPodAutoscaler } from '../../../model/api/generated/types.ts';
import { usesOf } from '../../../model/api/workload-status.ts';
import { blindnessOf } from '../../../words/blindness.ts';
import { say } from '../../../words/index.ts';
import { Conditions } from '../panel/Conditions.tsx';
import { type Fact, Facts, Note, ObjectLink, Section, Warn } from '../panel/parts.tsx';
import type { KindPage, SectionProps } from './kind.ts';
import styles from './workloads/autoscaler.module.css';
import { WORDS } from './workloads/text.ts';
import { useWorkedOut } from './workloads/use-worked-out.ts';

export const horizontalPodAutoscaler: KindPage = { about: WORDS.aboutAutoscaler, Body };

function Body({ of, object: scaler }: SectionProps<HorizontalPodAutoscaler>) {
  const scaling = useWorkedOut('scalings', of);
  const { metadata, spec, status } = scaler;
  const { kind, name } = spec.scaleTargetRef;
  const because = blindnessOf(scaler.status?.conditions);
  const metrics = usesOf(scaler).map((use): Fact => [use.name, WORDS.against(use.current, use.target)]);
  return (
    <>
      <Section title={WORDS.target}>
        <Facts
          rows={[
            [
              WORDS.scales,
              <ObjectLink key="target" of={`${kind}/${metadata.namespace}/${name}`}>{`${kind} ${name}`}</ObjectLink>,
            ],
            [
              WORDS.replicas,
              WORDS.between(
                status?.desiredReplicas || status?.currentReplicas,
                spec.minReplicas ?? 1,
                spec.maxReplicas,
              ),
            ],
            ...metrics,
          ]}
        />
      </Section>
      <Section title={WORDS.calculation}>
        {because ? (
          <Warn>{say({ say: 'autoscaler-cannot', because })}</Warn>
        ) : scaling ? (
          <Calculation of={scaling} />
        ) : (
          <Note>{WORDS.uncalculated}</Note>
        )}
      </Section>
      <Conditions of={status?.conditions} />
    </>
  );
}

function Calculation({ of }: { readonly of: Scaling }) {
  return (
    <div className={styles.steps}>
      {of.proposals.map((one) => (
        <Formula key={JSON.stringify(one)} of={one} />
      ))}
      {of.proposals.length > 1 && <p>{WORDS.largest(of)}</p>}
      {of.stabilized !== of.recommended && <p>{WORDS.stabilized(of)}</p>}
      {of.limit !== 'DesiredWithinRange' && <p>{WORDS.limits[of.limit](of.desired)}</p>}
      <p>
        <b>{WORDS.result(of)}</b>
      </p>
    </div>
  );
}

const rounded = (value: number): number => Number(value.toFixed(2));

function Formula({ of }: { readonly of: Proposal }) {
  const { pods, average, target, resource, isPercent } = of;
  const figure = (value: number): string =>
    isPercent ? `${value}%` : resource === 'cpu' ? `${value}m` : `${rounded(value / 2 ** 20)}Mi`;
  const term = (value: string | number, name: string) => (
    <span>
      <b>{value}</b> <small>{name}</small>
    </span>
  );
  return (
    <>
      <p className={styles.formula}>
        {term(pods, WORDS.terms.pods)} × {term(figure(average), resource)} ÷ {term(figure(target), WORDS.terms.target)}{' '}
        = {term(rounded((pods * average) / target), WORDS.terms.result)}
      </p>
      {of.assumed > 0 && <p>{WORDS.assumed(of)}</p>}
      <p>{WORDS.proposed(of)}</p>
    </>
  );
}
