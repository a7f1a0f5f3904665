import { componentName } from '../../../scene/kit/components.ts';
import { TEXT as CLOUD_TEXT } from '../../kit/cloud-text.ts';
import { useCloud } from '../../session/cloud.ts';
import { CloudOffer } from '../cloud/CloudOffer.tsx';
import { DESCRIPTIONS } from '../components/component-text.ts';
import { Head, Lead, Section } from '../panel/parts.tsx';
import { TEXT } from '../panel/text.ts';
import { ABSENT_PARTS } from './absent.ts';
import styles from './panels.module.css';

/** A part that this cluster does not have: what it would do, and why it is not there. */
export function AbsentPanel({ component }: { readonly component: string }) {
  const absent = ABSENT_PARTS[component];
  const hasCloud = useCloud() !== undefined;
  const about = DESCRIPTIONS[component];
  return (
    <>
      <Head kicker={TEXT.absent} title={componentName(component)}>
        {about !== undefined && (
          <Lead>
            {about.does} {about.doesNot}
          </Lead>
        )}
      </Head>
      {absent !== undefined && (
        <>
          <Section title={TEXT.whyNotHere}>
            <p className={styles.text}>{hasCloud ? CLOUD_TEXT.notInstalled : absent.why}</p>
            <CloudOffer />
          </Section>
          <Section title={TEXT.wouldDo}>
            <ul className={styles.points}>
              {absent.would.map((text) => (
                <li key={text}>{text}</li>
              ))}
            </ul>
          </Section>
        </>
      )}
    </>
  );
}
