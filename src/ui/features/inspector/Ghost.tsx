import { componentName } from '../../kit/hues.ts';
import { CloudOffer } from '../cloud/CloudOffer.tsx';
import { TEXT as CLOUD_TEXT } from '../cloud/text.ts';
import { useCloud } from '../cloud/use-cloud.ts';
import { DESCRIPTIONS } from './component-text.ts';
import styles from './panels.module.css';
import { Head, Lead, Section } from './parts.tsx';
import { TEXT } from './text.ts';
import { GHOSTS } from './what-is.ts';

/** A part that this cluster does not have: what it would do, and why it is not there. */
export function Ghost({ component }: { readonly component: string }) {
  const ghost = GHOSTS[component];
  const hasCloud = useCloud() !== undefined;
  const about = DESCRIPTIONS[component];
  return (
    <>
      <Head kicker={TEXT.ghost} title={componentName(component)} component={component}>
        {about !== undefined && (
          <Lead>
            {about.does} {about.doesNot}
          </Lead>
        )}
      </Head>
      {ghost !== undefined && (
        <>
          <Section title={TEXT.whyNotHere}>
            <p className={styles.text}>{hasCloud ? CLOUD_TEXT.notInstalled : ghost.why}</p>
            <CloudOffer />
          </Section>
          <Section title={TEXT.wouldDo}>
            <ul className={styles.points}>
              {ghost.would.map((text) => (
                <li key={text}>{text}</li>
              ))}
            </ul>
          </Section>
        </>
      )}
    </>
  );
}
