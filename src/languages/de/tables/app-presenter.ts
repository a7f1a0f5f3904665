import type { Tables } from '../../tables.ts';

export const TABLES: Tables = {
  'app/presenter': {
    title: 'Orrery, Präsentation',
    tools: 'Präsentation',
    blank: 'Der Bildschirm ist leer, die Zeit steht. Weiter mit beliebiger Taste.',
    paused: 'Pause',
    over: 'Das war die letzte Station der Lektion.',
    aim: 'Klick auf einen Teil, um ihn hervorzuheben.',
    drawing: 'Deine Zeichnung',
    withKey: (label, key) => `${label} (${key})`,
    lessons: {
      title: 'Eine Lektion in neuem Cluster zeigen',
      close: 'Schließen',
      shelves: { chapters: 'Kapitel', paths: 'Pfade', challenges: 'Reparieren' },
      none: 'Keine Lektion',
      file: 'Datei öffnen…',
    },
    labels: {
      previous: 'Zurück',
      next: 'Weiter',
      spotlight: 'Spot',
      pen: 'Stift',
      terminal: 'Terminal',
      break: 'Stören',
      blank: 'Leer',
      lessons: 'Lektion',
      notes: 'Notizen',
      class: 'Klasse',
      link: 'Link',
      fullScreen: 'Vollbild',
      leave: 'Ende',
    },
  },
};
