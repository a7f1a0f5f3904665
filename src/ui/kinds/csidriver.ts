import type { KindPage } from './kind.ts';

export const csiDriver: KindPage = {
  about:
    'Says how Kubernetes should treat the volumes of one storage driver, such as whether they must be attached first.',
};
