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
  const element = useRef<HTMLParagraphElement>(null);
  const sentences = sentencesOf(finding, useProspect(finding).outlook);
  const whole = paragraphOf(sentences);
  // biome-ignore lint/correctness/useExhaustiveDependencies: other words have to be fitted again.
  useLayoutEffect(() => {
    const paragraph = element.current;
    if (!paragraph?.parentElement) return;
    const sizes = new ResizeObserver(() => hideWhatOverflows(paragraph));
    sizes.observe(paragraph.parentElement);
    return () => sizes.disconnect();
  }, [whole]);
  return (
    <p ref={element} className={styles.finding} title={whole}>
      {sentences.map((text) => (
        <span key={text}>
          <Named text={text} />{' '}
        </span>
      ))}
    </p>
  );
}

/** The first sentence stays, and each of the others only if it fits whole. */
function hideWhatOverflows(paragraph: HTMLElement): void {
  const [first, ...others] = paragraph.querySelectorAll<HTMLElement>(':scope > span');
  if (first) first.hidden = false;
  for (const sentence of others) sentence.hidden = true;
  for (const sentence of others) {
    sentence.hidden = false;
    sentence.hidden = paragraph.scrollHeight > paragraph.clientHeight + ROUNDING_PX;
  }
}

const ROUNDING_PX = 4;
