import type { Session } from './session.ts';

/** For a session in somebody's page. The returned function says whether its frame is shown; the clock runs only then. */
export function followSight({ source }: Session): (isShown: boolean) => void {
  let isFrameShown = true;
  const report = (isShown: boolean): void => {
    isFrameShown = isShown;
    source.visible(isShown && document.visibilityState === 'visible');
  };
  // After the session's own listener for hidden tabs, which knows less.
  document.addEventListener('visibilitychange', () => report(isFrameShown));
  return report;
}
