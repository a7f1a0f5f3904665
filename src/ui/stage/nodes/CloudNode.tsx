import { lazy, type ReactNode } from 'react';
import { Boundary } from '../../kit/failures/Boundary.tsx';

const Band = lazy(async () => ({ default: (await import('./CloudBand.tsx')).CloudBand }));

/** The cloud on the stage; its code comes only to clusters that have one. */
export const CloudNode = (): ReactNode => (
  <Boundary>
    <Band />
  </Boundary>
);
