import type { Tables } from '../../tables.ts';
import { count } from '../words/grammar.ts';

export const TABLES: Tables = {
  'teach/room': {
    title: 'Eine Klasse unterrichten',
    close: 'Schließen',
    intro:
      'Lernende öffnen einen Link, sehen deine Bühne auf ihrem Bildschirm und beantworten die Fragen deiner Lektion. Sie brauchen kein Konto.',
    broker: 'MQTT-Broker',
    ownBroker: 'Leer lassen, um den Broker dieses Servers zu nutzen.',
    noBroker:
      'Gib die WebSocket-Adresse des Mosquitto oder NATS deiner Schule ein. Für einen einzelnen Raum geht es ohne: Führ das in einer Kopie des Orrery-Repositorys aus.',
    notAnAddress: 'Die Adresse eines Brokers beginnt mit wss:// oder ws://, etwa wss://mqtt.example.org:8081.',
    notSecure: 'Eine https-Seite erreicht nur Broker, deren Adresse mit wss:// beginnt.',
    notLoaded: 'Das Klassenzimmer wurde nicht geladen. Prüf die Verbindung und versuch es erneut.',
    shared: 'Wer den Link hat oder den Broker betreibt, kann alles lesen, was du anwendest und tippst.',
    start: 'Stunde beginnen',
    end: 'Stunde beenden',
    takeBack: 'In diesem Tab unterrichten',
    code: 'QR-Code des Links für Lernende',
    scan: 'Scann den Code oder öffne den Link.',
    network: 'Adresse dieses Rechners',
    onlyHere:
      'Dieser Link funktioniert nur auf diesem Rechner. Nimm npm run classroom oder ein Orrery, das deine Klasse erreicht.',
    copyLink: 'Link kopieren',
    copyCommand: 'Befehl kopieren',
    forgery: 'Jemand anderes hat an die Klasse geschrieben. Deine Signatur fehlte, also sah es niemand.',
    states: {
      calling: 'Verbindet mit dem Broker…',
      offline: 'Der Broker antwortet nicht. Mach weiter: Die Klasse holt auf, wenn er zurück ist.',
      unheard:
        'Der Broker reicht deine Bühne nicht weiter. Vielleicht braucht er Benutzername und Passwort in der Adresse.',
      replaced: 'Ein anderer Tab unterrichtet jetzt diese Klasse. Deine Bühne hier ist unverändert.',
      'too-large': 'Dieser Lauf ist zu groß zum Senden. Starte einen neuen Cluster, um mit der Klasse weiterzumachen.',
    },
    following: (n) => `${count(n, 'Person', 'Personen')} in der Klasse`,
    students: (n) => count(n, 'Person', 'Personen'),
    trouble: 'Klasse nicht verbunden',
  },
};
