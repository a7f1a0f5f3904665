import type { Tables } from '../../tables.ts';

export const TABLES: Tables = {
  caption: {
    caption: 'Was eben passiert ist',
    skipped: (text) => `${text} übersprungen`,
  },
};
