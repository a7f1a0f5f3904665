import { useCallback, useEffect, useState } from 'react';
import { type Listed, listClusters } from '../runs/clusters.ts';

/** The stored clusters, once they have been read, and a function that reads them again. Other tabs may change them. */
export function useClusters(): [clusters: readonly Listed[] | undefined, refresh: () => void] {
  const [clusters, setClusters] = useState<readonly Listed[]>();
  const refresh = useCallback(() => void listClusters().then(setClusters), []);
  useEffect(() => {
    refresh();
    addEventListener('focus', refresh);
    return () => removeEventListener('focus', refresh);
  }, [refresh]);
  return [clusters, refresh];
}
