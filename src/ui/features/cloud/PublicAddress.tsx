import type { ReactNode } from 'react';
import type { Service } from '../../../model/api/generated/types.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { says } from '../../../model/says.ts';
import { Button } from '../../kit/Button.tsx';
import { TEXT } from '../../kit/cloud-text.ts';
import { useCloud } from '../../session/cloud.ts';
import { useSession } from '../../session/context.ts';
import { useProcess } from '../../session/processes.ts';
import { useRevision } from '../../session/selectors.ts';
import { useAnswer } from '../../session/use-answer.ts';
import { Facts, Note, Section, Warn } from '../panel/parts.tsx';
import { Why } from '../panel/Why.tsx';
import { CloudOffer } from './CloudOffer.tsx';
import { Balancer } from './CloudPanel.tsx';
import { askForAddress } from './public-address.ts';

interface Props {
  readonly of: string;
  readonly service: Service;
}

/** A Service's load balancer, why it has none yet, or in a cloud the way to one. */
export function PublicAddress({ of, service }: Props): ReactNode {
  const session = useSession();
  const cloud = useCloud();
  const { spec, status } = service;
  const balancer = cloud?.balancers.find((one) => `Service/${one.service}` === of);
  const [ingress] = status?.loadBalancer?.ingress ?? [];
  if (spec?.type === 'LoadBalancer' && ingress === undefined) return <Pending of={of} service={service} />;
  const isPossible = cloud !== undefined && spec?.selector !== undefined && spec.clusterIP !== 'None';
  if (ingress === undefined && !isPossible) return null;
  return (
    <Section title={TEXT.sections.address}>
      {balancer !== undefined ? (
        <Balancer of={balancer} />
      ) : ingress !== undefined ? (
        <Facts rows={[[TEXT.address, <code key="address">{ingress.ip ?? ingress.hostname}</code>]]} />
      ) : (
        <Button small onClick={() => askForAddress(session, [of])}>
          {TEXT.askForAddress}
        </Button>
      )}
    </Section>
  );
}

function Pending({ of, service: { spec } }: Props): ReactNode {
  const hasCloud = useCloud() !== undefined;
  const manager = useProcess('cloud-controller-manager');
  const revision = useRevision();
  const [cause] = useAnswer(hasCloud ? { ask: 'why', target: splitKey(of) } : null, revision) ?? [];
  const { noCloud, ofClass, noController, asked } = TEXT.pending;
  const inCloud = manager?.running ? asked : noController;
  return (
    <>
      <Section title={TEXT.sections.address}>
        <Note>{spec?.loadBalancerClass ? ofClass(spec.loadBalancerClass) : hasCloud ? inCloud : noCloud}</Note>
        {cause?.fact.say === 'cloud-refused' && <Warn>{cause.fact.error}</Warn>}
        {manager === undefined && <CloudOffer />}
      </Section>
      {cause && says(cause.fact, 'cloud-asked', 'cloud-answered', 'cloud-refused') && (
        <Why target={cause.messageId} title={TEXT.whyPending} />
      )}
    </>
  );
}
