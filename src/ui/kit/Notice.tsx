import type { ReactNode } from 'react';
import { Button } from './Button.tsx';
import { Icon, type IconName } from './icons.tsx';
import styles from './Notice.module.css';
import { TEXT } from './notice-text.ts';

/** Where there is room for only one notice, the first of these kinds is shown. A command stands after `state`. */
export type NoticeKind = 'problem' | 'state' | 'remark' | 'offer';

interface NoticeProps {
  readonly icon: IconName;
  readonly kind?: NoticeKind;
  /** With a name, it is a region that can be found again, and is not read out whenever its words change. */
  readonly label?: string;
  readonly title?: string;
  readonly children: ReactNode;
  /** Buttons beside it. */
  readonly acts?: ReactNode;
  onClose?(): void;
}

/** Something that the page has to say about itself. */
export function Notice({ icon, kind = 'state', label, title, children, acts, onClose }: NoticeProps): ReactNode {
  const role = kind === 'problem' ? 'alert' : 'status';
  return (
    <section
      role={label ? undefined : role}
      aria-label={label}
      title={title}
      className={styles.notice}
      data-notice={kind}
    >
      <Icon name={icon} />
      <div className={styles.text} data-notice-text="">
        {children}
      </div>
      {acts}
      {onClose !== undefined && <Button small look="plain" icon="close" label={TEXT.close} onClick={onClose} />}
    </section>
  );
}
