import type { ReactNode } from 'react';
import type { Finding } from '../../../../model/protocol/diagnosis.ts';
import { sentencesOf } from '../../../../scene/health/at-rest.ts';
import { paragraphOf } from '../../../../words/writing.ts';
import AtRest from '../../../features/health/AtRest.tsx';
import { useProspect } from '../../../session/diagnosis/use-prospect.ts';
import { type AtRestProps, Named } from '../../../stage/Diagram.tsx';
import styles from './Verdict.module.css';

export { RepairOfSaid } from '../../../features/selection/RepairButton.tsx';

/** How the cluster is now. Of a finding the bar says what fits, because "What is wrong" has the rest. */
export default function Verdict(props: AtRestProps): ReactNode {
  const { verdict } = props;
  return verdict.voice === 'finding' ? <ShortFinding finding={verdict.finding} /> : <AtRest {...props} />;
}

function ShortFinding({ finding }: { readonly finding: Finding }): ReactNode {
  const sentences = sentencesOf(finding, useProspect(finding).outlook);
  const [headline = '', ...others] = sentences;
  return (
    <p className={styles.finding} title={paragraphOf(sentences)}>
      <span className={styles.headline}>
        <Named text={headline} />{' '}
      </span>
      <span className={styles.rest}>
        {others.map((text, i) => (
          <span key={text} data-optional={i}>
            <Named text={text} />{' '}
          </span>
        ))}
      </span>
    </p>
  );
}
