import type { KindPage } from './kind.ts';

export const persistentVolume: KindPage = {
  about:
    'A piece of storage: a folder on a node, a share or a disk. It serves one claim at a time and keeps its data when pods go.',
};
