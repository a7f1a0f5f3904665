import { useEffect, useState } from 'react';

/** Whether something has been on the screen for so long. When the count stops, it begins anew unless it was complete. */
export function useHasStood(what: string | undefined, realMs: number, isCounting = true): boolean {
  const [stood, setStood] = useState<string>();
  useEffect(() => {
    if (what === undefined || !isCounting) return setStood((before) => (before === what ? before : undefined));
    const timer = setTimeout(() => setStood(what), realMs);
    return () => clearTimeout(timer);
  }, [what, realMs, isCounting]);
  return what !== undefined && stood === what;
}
