import { type ReactNode, useEffect, useRef } from 'react';
import { TEXT } from '../../../scene/health/text.ts';
import { useGivesFocusBack } from '../../kit/use-gives-focus-back.ts';
import { useSession } from '../../session/context.ts';
import { useDiagnosis } from '../../session/diagnosis/use-diagnosis.ts';
import { useHealth } from '../../session/selectors.ts';
import AppLines from './AppLines.tsx';
import styles from './Health.module.css';
import { HealthLines } from './HealthLines.tsx';

/** All that there is to say about the health of the apps and of Kubernetes. */
export function HealthPanel(): ReactNode {
  const { view } = useSession();
  const { apps, findings } = useDiagnosis();
  const lines = useHealth();
  const element = useRef<HTMLElement>(null);
  useGivesFocusBack(element);
  // For the keyboard it is far from its button.
  useEffect(() => element.current?.focus({ preventScroll: true }), []);
  const close = (): void => view.setState({ sheet: null });
  return (
    <section ref={element} tabIndex={-1} className={styles.panel} aria-label={TEXT.title}>
      {findings.length > 0 && <h2>{TEXT.problems}</h2>}
      {findings.length > 0 && <AppLines findings={findings} close={close} />}
      {findings.length === 0 && apps > 0 && <h2>{TEXT.apps}</h2>}
      {findings.length === 0 && apps > 0 && <p>{TEXT.allApps}</p>}
      <h2>Kubernetes</h2>
      <HealthLines lines={lines} close={close} />
    </section>
  );
}
