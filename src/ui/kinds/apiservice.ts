import type { KindPage } from './kind.ts';

export const apiService: KindPage = {
  about:
    'Hands one API group to a server that runs in the cluster: the API server passes its requests on to a Service.',
};
