import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { terminalsStore } from '../../../features/terminal/terminals.ts';
import { Button } from '../../../kit/Button.tsx';
import { code } from '../../../kit/Prose.tsx';
import { TEXT } from '../../../lessons/tasks/text.ts';
import { useSession } from '../../../session/context.ts';
import { describeCommand } from './commands.ts';
import styles from './tools.module.css';
import { fileOf, type ToolChoice } from './use-tools.ts';

interface DescribeProps {
  readonly tools: ToolChoice;
  readonly isChallenge: boolean;
}

/**
 * A click in the picture asks kubectl, which shows the command along with the details. On a phone the terminal would
 * replace the picture, so the command is only offered there, until the reader has done something else.
 */
export function Describe({ tools: { tab, isDocked, run }, isChallenge }: DescribeProps): ReactNode {
  const session = useSession();
  const terminals = terminalsStore(session);
  const typedAt = useStore(terminals, (state) => state.typedAt);
  const [offer, setOffer] = useState<{ readonly line?: string; readonly after?: object }>({});
  useEffect(() =>
    session.view.subscribe(({ selection }, before) => {
      if (selection === before.selection || fileOf(tab) !== undefined || tab === 'cause' || tab === 'yaml') return;
      if (terminals.getState().shown?.waitsFor === 'editor') return;
      const ofOthers = selection !== null && isChallenge ? 'kubectl get all' : undefined;
      const line = selection?.type === 'object' ? describeCommand(selection.key) : ofOthers;
      if (isDocked) setOffer({ line, after: typedAt });
      else if (line !== undefined) run(line);
    }),
  );
  const { line, after } = offer;
  if (line === undefined || after !== typedAt || tab !== 'picture') return null;
  return (
    <Button className={styles.describe} icon="play" aria-label={`${TEXT.run}: ${line}`} onClick={() => run(line)}>
      {code(line)}
    </Button>
  );
}
