import type { Tables } from '../../tables.ts';
import { count, listed } from '../words/grammar.ts';

export const TABLES: Tables = {
  bridge: {
    title: 'Eigenes kubectl nutzen',
    close: 'Schließen',
    intro:
      'kubectl, curl und andere Kubernetes-Clients auf diesem Rechner können mit diesem Cluster sprechen. Ihre Anfragen fliegen über das Diagramm.',
    absent:
      'Dafür muss Orrery auf deinem Rechner laufen. Führ das in einer Kopie des Repositorys aus und öffne die angezeigte Adresse:',
    allow: 'Programme auf diesem Rechner dürfen den Cluster nutzen',
    states: {
      ours: 'Füg das in deine Shell ein und probier kubectl get nodes.',
      taken:
        'Ein anderer Tab ist ihr Cluster. Dieser übernimmt, wenn du den anderen schließt oder es dort abschaltest.',
      off: 'Ihre Anfragen werden abgelehnt.',
      lost: 'Der Server dieser Seite antwortet nicht. Der Cluster läuft ohne ihn weiter.',
      calling: 'Verbindet…',
    },
    again: 'Neu verbinden',
    copy: 'Befehl kopieren',
    who: 'Wer sich verbunden hat',
    nobody: 'Noch niemand.',
    unnamed: 'ein Programm',
    requests: (n, open) => `${count(n, 'Anfrage', 'Anfragen')}${open > 0 ? `, ${open} offen` : ''}`,
    time: 'Die Zeit läuft, solange ein Programm verbunden ist, und zwei Minuten danach, wenn du nicht pausierst. Schreiben wird Teil des Laufs; Lesen ändert nichts.',
    connected: (names) => `${names.length > 2 ? `${names.length} Programme` : listed(names)} verbunden`,
    elsewhere: 'kubectl: anderer Tab',
  },
};
