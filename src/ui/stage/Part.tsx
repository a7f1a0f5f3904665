import type { CSSProperties, ReactNode } from 'react';
import { useView } from '../session/selectors.ts';
import { useIsTabStop } from './focus.ts';
import styles from './Part.module.css';
import { isShownBy } from './parts.ts';
import { useRole } from './telling.ts';

/** What the glossary calls a part, by the first word of its id. */
const TERMS: Readonly<Record<string, string>> = {
  etcd: 'etcd',
  scheduler: 'scheduler',
  'controller-manager': 'controller manager',
  controller: 'controller',
  cloud: 'cloud controller manager',
  apiserver: 'API server',
  kubectl: 'kubectl',
  kubelet: 'kubelet',
  containerd: 'containerd',
  cni: 'CNI',
  'kube-proxy': 'kube-proxy',
  'load-balancer': 'load balancer',
  Service: 'Service',
};

interface PartProps {
  readonly id: string;
  /** Its spoken name: what it is and how it is. */
  readonly label: string;
  /** Shown when the pointer rests on it. */
  readonly title?: string;
  readonly className?: string;
  readonly style?: CSSProperties;
  readonly children?: ReactNode;
}

/** A thing on the diagram that can be focused and selected; the diagram itself listens to clicks and keys. */
export function Part({ id, label, title, className, style, children }: PartProps) {
  const isTabStop = useIsTabStop(id);
  const isSelected = useView(({ selection }) => isShownBy(id, selection));
  const role = useRole(id);
  return (
    <button
      type="button"
      data-part={id}
      data-role={role}
      data-term={title === undefined && !isSelected ? TERMS[id.split(/[@/]/)[0] ?? ''] : undefined}
      title={title}
      aria-pressed={isSelected}
      tabIndex={isTabStop ? 0 : -1}
      className={`${styles.part} ${className ?? ''}`}
      style={style}
    >
      {/* All of it in one sentence, in an order that can be listened to. */}
      <span className="visually-hidden">{label}</span>
      <span className={styles.seen} aria-hidden="true">
        {children}
      </span>
    </button>
  );
}
