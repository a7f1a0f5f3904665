import { type ComponentProps, lazy, type ReactNode, useEffect } from 'react';
import { focusPrompt } from '../../../kit/prompt.ts';
import { useView } from '../../../session/selectors.ts';

const Terminal = lazy(async () => ({ default: (await import('../../../features/terminal/Terminal.tsx')).Terminal }));

/** It takes the keyboard when the reader asks for it. While `vi` is open it leaves the task in sight. */
export function StopTerminal(props: ComponentProps<typeof Terminal>): ReactNode {
  const isAsked = useView(({ dock }) => dock.isOpen && dock.takesKeyboard && dock.latest === 'terminal');
  // It may have been mounted behind another tool.
  useEffect(() => (isAsked ? focusPrompt() : undefined), [isAsked]);
  return <Terminal {...props} takesFocus={isAsked} />;
}
