import { lazy, type ReactNode, Suspense } from 'react';

const Band = lazy(async () => ({ default: (await import('./CloudBand.tsx')).CloudBand }));

/** The cloud on the stage; its code comes only to clusters that have one. */
export const CloudNode = (): ReactNode => (
  <Suspense>
    <Band />
  </Suspense>
);
