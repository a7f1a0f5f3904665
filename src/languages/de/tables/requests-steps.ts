import type { Tables } from '../../tables.ts';
import { duration } from '../words/grammar.ts';
import { failureText, KEPT, lookUpText, placeText, triesText } from '../words/requests.ts';

export const TABLES: Tables = {
  'requests/steps': {
    sent: ({ place, came }, { host, path, lookUp }) => [
      'Sie wird gesendet',
      came === undefined ? 'Nutzer wollen eine Anfrage senden.' : `${placeText(place)} sendet eine Anfrage.`,
      lookUp
        ? lookUpText(host, lookUp.server)
        : came === undefined
          ? ''
          : `Sie fragt ${host} an Port ${came.port} nach ${path}.`,
    ],
    balanced: ({ machine, place, came, goes }) => {
      if (machine === place) return ['Sie erreicht die Cloud', 'Sie erreicht die Cloud.', ''];
      return came?.destination === goes?.destination
        ? [
            'Der Load Balancer wählt',
            `Der Load Balancer der Cloud wählt ${machine}.`,
            'Er kennt gesunde Nodes, keine Pods, und lässt die Adressen unverändert.',
          ]
        : [
            'Die Cloud reicht sie weiter',
            `Die Cloud reicht sie an ${machine} weiter.`,
            'Aus der öffentlichen Adresse der Maschine wird ihre private.',
          ];
    },
    enters: ({ place }, { isKept }) => [
      `Sie erreicht ${place}`,
      `Sie erreicht ${place}.`,
      isKept ? KEPT : 'Diese Maschine entscheidet, wie es weitergeht. Die Control Plane wird nicht gefragt.',
    ],
    destination: () => ['Ein neues Ziel', 'Hier bekommt die Anfrage ein neues Ziel.', ''],
    sender: () => [
      'Ein neuer Absender',
      'Sie bekommt einen neuen Absender, damit die Antwort hierher zurückkommt.',
      '',
    ],
    crosses: ({ place, came }) => [
      `Weiter zu ${place}`,
      `Sie geht weiter zu ${place}.`,
      `Die Route zu ${came?.destination} führt dorthin.`,
    ],
    relayed: ({ place }) => [
      'Ein Proxy übernimmt',
      'Ein Proxy nimmt sie an und fragt selbst einen Pod.',
      `${placeText(place)} öffnet eine eigene Verbindung.`,
    ],
    served: ({ came }, { status }) => [
      'Der Pod antwortet',
      `Der Pod antwortet${status === undefined ? '' : ` mit Status ${status}`}.`,
      `Für den Pod kommt die Anfrage von ${came?.source}.`,
    ],
    back: (_, { sentAt, endsAt = sentAt, status }) => [
      'Die Antwort geht zurück',
      'Die Antwort nimmt denselben Weg zurück.',
      `Connection Tracking stellt jede geänderte Adresse wieder her. ${status === undefined ? 'Die Antwort' : `Status ${status}`} kommt nach ${duration(endsAt - sentAt)} an.`,
    ],
    fails: (_, { failure, end, tries }) => [
      end === 'refused' ? 'Sie wird abgelehnt' : 'Keine Antwort',
      failure === undefined ? '' : failureText(failure),
      tries > 1 ? triesText(tries) : '',
    ],
  },
};
