import type { KindPage } from './kind.ts';

export const replicationController: KindPage = {
  about:
    'Keeps a number of pods alive: the forerunner of the ReplicaSet. A changed template reaches only the pods that it makes afterwards.',
};
