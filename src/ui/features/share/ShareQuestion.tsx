import { lazy, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { useSession } from '../../session/context.ts';
import { shareQuestion } from '../../session/sharing.ts';

const SecretsDialog = lazy(() => import('./SecretsDialog.tsx'));

/** It stands above the dialog that wants to share the run, if there is one. */
export function ShareQuestion(): ReactNode {
  const question = useStore(shareQuestion(useSession()), (state) => state.question);
  if (question === undefined) return null;
  return (
    <Boundary isFloating onClose={() => question.answer(undefined)}>
      <SecretsDialog {...question} />
    </Boundary>
  );
}
