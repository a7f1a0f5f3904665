import type { KindPage } from './kind.ts';

export const volumeAttachment: KindPage = {
  about:
    'A request to plug a disk into a node, and whether that has happened. The kubelet mounts the disk only afterwards.',
};
