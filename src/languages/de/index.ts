/** German. Translated by a language model; nobody who speaks it has read it yet. */
import { install } from '../install.ts';

install(
  import.meta.glob('./tables/*.ts', { eager: true, import: 'TABLES' }),
  import.meta.glob('./phrases/*.json', { eager: true, import: 'default' }),
);
