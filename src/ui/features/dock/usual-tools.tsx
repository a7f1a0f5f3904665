import { lazy, type ReactNode, Suspense } from 'react';
import { useStore } from 'zustand';
import { preferences } from '../../session/preferences.ts';
import { useMirror, useView } from '../../session/selectors.ts';
import type { Tools } from './tools.ts';

const CoachedTerminal = lazy(async () => ({
  default: (await import('../terminal/CoachedTerminal.tsx')).CoachedTerminal,
}));
const NextCommand = lazy(() => import('../own-project/NextCommand.tsx'));

/** A terminal that the page has opened by itself leaves the keyboard alone, and loads only once the cluster runs. */
function Terminal(): ReactNode {
  const isRunning = useMirror('place', (mirror) => mirror.run > 0);
  const isAsked = useView(({ dock }) => dock.isArranged);
  const takesFocus = useView(({ dock }) => dock.takesKeyboard && dock.latest === 'terminal');
  const hasProject = useStore(preferences, ({ ownProject }) => ownProject !== '');
  const footer = <Suspense>{hasProject && <NextCommand />}</Suspense>;
  return (isRunning || isAsked) && <CoachedTerminal takesFocus={takesFocus} footer={footer} />;
}

/** All but the editor, which differs from page to page. */
export const USUAL_TOOLS: Tools = {
  terminal: Terminal,
  browser: lazy(async () => ({ default: (await import('../browser/Browser.tsx')).Browser })),
  steps: lazy(() => import('../steps/Steps.tsx')),
  events: lazy(async () => ({ default: (await import('../events/Events.tsx')).Events })),
  rules: lazy(() => import('../rules/Rules.tsx')),
};
