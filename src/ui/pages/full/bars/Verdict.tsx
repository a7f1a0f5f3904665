import { type ReactNode, useLayoutEffect, useRef } from 'react';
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
  const element = useRef<HTMLSpanElement>(null);
  const sentences = sentencesOf(finding, useProspect(finding).outlook);
  const [headline = '', ...others] = sentences;
  const whole = paragraphOf(sentences);
  // biome-ignore lint/correctness/useExhaustiveDependencies: other words have to be fitted again.
  useLayoutEffect(() => {
    const line = element.current;
    const room = line?.closest('[data-sentence]');
    if (!line || !room) return;
    const sizes = new ResizeObserver(() => hideWhatOverflows(line));
    sizes.observe(room);
    return () => sizes.disconnect();
  }, [whole]);
  return (
    <p className={styles.finding} title={whole}>
      <span className={styles.headline}>
        <Named text={headline} />{' '}
      </span>
      <span ref={element} className={styles.rest}>
        {others.map((text) => (
          <span key={text}>
            <Named text={text} />{' '}
          </span>
        ))}
      </span>
    </p>
  );
}

/** Each sentence stays only if it fits whole. */
function hideWhatOverflows(line: HTMLElement): void {
  const sentences = line.querySelectorAll<HTMLElement>(':scope > span');
  for (const sentence of sentences) sentence.hidden = true;
  for (const sentence of sentences) {
    sentence.hidden = false;
    sentence.hidden = line.scrollHeight > line.clientHeight + ROUNDING_PX;
  }
}

const ROUNDING_PX = 4;
