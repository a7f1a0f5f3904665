/**
 * Does the work now, and again after each pause, until the returned function is called or the work throws. A pause
 * begins when the work has ended, so it never runs twice at once.
 */
export function repeat(work: () => Promise<unknown>, pauseMs: number | ((tookMs: number) => number)): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isOver = false;
  const again = async (): Promise<void> => {
    const began = performance.now();
    await work();
    if (!isOver) timer = setTimeout(again, typeof pauseMs === 'number' ? pauseMs : pauseMs(performance.now() - began));
  };
  void again();
  return () => {
    isOver = true;
    clearTimeout(timer);
  };
}
