import type { KindPage } from './kind.ts';

export const persistentVolumeClaim: KindPage = {
  about:
    'A request for storage that outlives pods. It is bound to one PersistentVolume, and pods mount it by its name.',
};
