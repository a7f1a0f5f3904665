import type { Tables } from '../../tables.ts';

export const TABLES: Tables = {
  caption: {
    message: (label) => `Nachricht: ${label}`,
    caption: 'Was eben passiert ist',
    skipped: (text) => `${text} übersprungen`,
  },
};
