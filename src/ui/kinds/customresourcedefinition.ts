import type { KindPage } from './kind.ts';

export const customResourceDefinition: KindPage = {
  about:
    'Adds a kind to the API. Its objects are checked against a schema and stored, but nothing acts on them until an operator watches them.',
};
