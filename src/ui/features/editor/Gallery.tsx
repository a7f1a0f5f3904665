import type { ReactNode } from 'react';
import { Button } from '../../kit/Button.tsx';
import { Icon } from '../../kit/icons.tsx';
import type { FileTab } from '../../session/drafts.ts';
import { EXAMPLES } from '../examples/index.ts';
import styles from './OpenDialog.module.css';
import { TEXT } from './text.ts';

const DOCUMENTATION = 'https://kubernetes.io/docs/';

interface GalleryProps {
  /** Whether one of the texts has what is searched for. */
  matches(...texts: readonly string[]): boolean;
  onOpen(example: FileTab): void;
}

/** Manifests to try. */
export function Gallery({ matches, onOpen }: GalleryProps): ReactNode {
  const shown = EXAMPLES.filter(({ id, title, description }) => matches(id, title, description));
  if (shown.length === 0) return null;
  return (
    <section aria-label={TEXT.examples}>
      <h3>{TEXT.examples}</h3>
      <ul className={styles.gallery}>
        {shown.map(({ id, title, description, steps, page }) => (
          <li key={id} className={styles.example}>
            <b>{title}</b>
            <p>{description}</p>
            <div className={styles.steps}>
              {steps.map(({ label, text }, i) => (
                <Button
                  key={label}
                  small
                  aria-label={`${title}: ${label || TEXT.openExample}`}
                  onClick={() => onOpen({ path: `${id}${label && `-${i + 1}`}.yaml`, text, isUntouched: true })}
                >
                  {label || TEXT.openExample}
                </Button>
              ))}
            </div>
            <a
              href={`${DOCUMENTATION}${page}`}
              target="_blank"
              rel="noopener noreferrer"
              title={TEXT.documentation}
              aria-label={`${TEXT.documentation}: ${title}`}
            >
              <Icon name="book" />
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}
