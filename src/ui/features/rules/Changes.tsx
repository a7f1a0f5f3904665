import type { ReactNode } from 'react';
import type { NodeRules } from '../../../model/cluster.ts';
import { viewOf } from '../../../model/views/components.ts';
import panel from '../../kit/Panel.module.css';
import { useSecond, useSlowComponent } from '../../session/use-slow.ts';
import { found, Lines } from './Lines.tsx';
import styles from './Rules.module.css';
import { TEXT } from './text.ts';
import { useRules } from './use-rules.ts';

/** What kube-proxy has written and taken out the last time. */
export function LastSync({ node, find }: { readonly node: string; readonly find: string }): ReactNode {
  const proxy = useSlowComponent(`kube-proxy@${node}`);
  const now = useSecond();
  const lastSync = viewOf(proxy, 'kube-proxy')?.lastSync;
  if (!lastSync) return <p className={panel.none}>{TEXT.noSync}</p>;
  const { at, services, added, removed, isCut } = lastSync;
  return (
    <>
      <p className={panel.none}>
        {TEXT.synced(Math.max(0, Math.round((now - at) / 1000)), services)}{' '}
        {isCut ? TEXT.firstOnly : added.length + removed.length === 0 && TEXT.unchanged}
      </p>
      <Side title={TEXT.added} lines={found(added, find)} />
      <Side title={TEXT.removed} lines={found(removed, find)} />
    </>
  );
}

interface DifferenceProps {
  readonly node: string;
  readonly rules: NodeRules;
  readonly other: string;
  readonly find: string;
}

/** The rules of Services that only one of two nodes has. */
export function Difference({ node, rules, other, find }: DifferenceProps): ReactNode {
  const others = useRules(other);
  if (others === undefined) return null;
  const here = onlyIn(rules, others);
  const there = onlyIn(others, rules);
  return (
    <>
      <p className={panel.none}>{here.length + there.length === 0 ? TEXT.same(node, other) : TEXT.differ}</p>
      <Side title={TEXT.onlyOn(node)} lines={found(here, find)} />
      <Side title={TEXT.onlyOn(other)} lines={found(there, find)} />
    </>
  );
}

function onlyIn(rules: NodeRules | null, others: NodeRules | null): string[] {
  const known = new Set(others?.ports.flatMap(({ lines }) => lines));
  return rules?.ports.flatMap(({ lines }) => lines.filter((line) => !known.has(line))) ?? [];
}

function Side({ title, lines }: { readonly title: string; readonly lines: readonly string[] }): ReactNode {
  if (lines.length === 0) return null;
  return (
    <>
      <h3 className={styles.side}>
        {title} ({lines.length})
      </h3>
      <Lines lines={lines} />
    </>
  );
}
