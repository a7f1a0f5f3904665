import type { ReactNode } from 'react';
import { Icon } from '../../kit/icons.tsx';
import { TEXT } from './text.ts';

export function Done(): ReactNode {
  return (
    <span className="done" role="img" aria-label={TEXT.done}>
      <Icon name="check" />
    </span>
  );
}
