import type { KindPage } from './kind.ts';

export const statefulSet: KindPage = {
  about:
    'Pods with fixed names, each with its own storage. A pod is replaced only when the one with its name is gone for certain.',
};
