import type { Tables } from '../../tables.ts';

export const TABLES: Tables = {
  'teach/student': {
    title: 'Klasse',
    states: {
      calling: 'Tritt der Klasse bei…',
      waiting: 'Deine Lehrkraft ist nicht verbunden. Diese Seite folgt ihr, sobald sie da ist.',
      behind: 'Holt auf…',
      live: 'Du folgst der Lehrkraft',
      offline: 'Die Verbindung ist weg. Du holst auf, wenn sie zurück ist.',
      over: 'Die Stunde ist vorbei. Der Cluster gehört jetzt dir.',
    },
    badLink: 'Dieser Link zur Klasse ist unvollständig. Öffne den Link deiner Lehrkraft erneut oder scann ihren Code.',
    unreadable: (why) => `Die Bühne deiner Lehrkraft lässt sich nicht zeigen: ${why}.`,
    otherVersion:
      'Deine Lehrkraft nutzt eine andere Version von Orrery, Details können abweichen. Ladet beide die Seite neu.',
    explore: 'Erkunden',
    alone: 'Deine eigene Kopie: Die Klasse sieht sie nicht.',
    asked: 'Deine Lehrkraft stellt eine Frage.',
    back: 'Zurück zur Klasse',
    blank: 'Deine Lehrkraft hat das Bild ausgeblendet.',
    terminal: 'Terminal der Lehrkraft',
    details: 'Details',
    close: 'Schließen',
  },
};
