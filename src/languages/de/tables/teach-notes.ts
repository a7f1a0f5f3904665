import type { Tables } from '../../tables.ts';

export const TABLES: Tables = {
  'teach/notes': {
    title: 'Vortragsnotizen',
    seen: 'Was die Klasse sieht',
    notes: 'Notizen',
    none: 'Diese Station hat keine Notizen.',
    noLesson:
      'Keine Lektion ist offen, also geht „Weiter“ von Szene zu Szene. Die Stationen einer Lektion bringen ihre Notizen mit.',
    coming: 'Als Nächstes',
    end: 'Ende.',
    stop: 'Zu einer Station',
    moves: { previous: 'Zurück', next: 'Weiter', blank: 'Leer' },
    restart: (elapsed) => `${elapsed} seit dem Start. Klick zum Zurücksetzen.`,
    gone: 'Die Bühne präsentiert nicht. Drück in ihrem Fenster P.',
    blocked: 'Der Browser hat das Notizfenster blockiert. Erlaube Pop-ups für diese Seite und drück noch einmal N.',
  },
};
