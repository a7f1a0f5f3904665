import type { ReactNode } from 'react';
import { TEXT } from '../../../scene/health/text.ts';
import type { TopBarStatus } from '../../../scene/health/top-bar.ts';
import { Icon, type IconName } from '../../kit/icons.tsx';
import { useSession } from '../../session/context.ts';
import { useView } from '../../session/selectors.ts';
import styles from './HealthButton.module.css';

/** How it is: said by icon and words, colour only repeats it. */
type Tone = TopBarStatus['tone'];

const ICONS: Readonly<Record<Tone, IconName>> = {
  good: 'well',
  plain: 'clock',
  warn: 'warning',
  bad: 'warning',
};

interface HealthButtonProps {
  readonly tone: Tone;
  readonly text: string;
}

/** A few words in the top bar. They open all that there is to say, in the place of the details. */
export function HealthButton({ tone, text }: HealthButtonProps): ReactNode {
  const { view } = useSession();
  const isOpen = useView(({ sheet }) => sheet === 'health');
  return (
    <button
      type="button"
      className={`${styles.button} ${styles[tone]}`}
      aria-expanded={isOpen}
      title={`${TEXT.title}: ${text}`}
      onClick={() => view.setState({ sheet: isOpen ? null : 'health', selection: null })}
    >
      <Icon name={ICONS[tone]} />
      <span className={styles.text}>{text}</span>
    </button>
  );
}
