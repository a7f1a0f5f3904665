import type { ReactNode } from 'react';
import { ICONS, type IconName } from '../../../../scene/kit/drawing/icons.ts';
import styles from './Steps.module.css';

/** A component's icon on its dark tile, as on the map. */
export const ActorIcon = ({ name }: { readonly name: IconName }): ReactNode => (
  <svg className={styles.icon} viewBox="-6 -6 32 32" aria-hidden="true">
    <path d={ICONS[name]} />
  </svg>
);
