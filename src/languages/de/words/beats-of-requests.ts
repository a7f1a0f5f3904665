import type { RequestFacts } from '../../../words/beat-facts.ts';
import type { BeatText, Words } from '../../../words/language.ts';
import { beat, by, number, several, upper } from './grammar.ts';

export const REQUEST_BEATS: Words<RequestFacts, BeatText> = {
  'requests-answered': ({ pods }) =>
    beat(
      'Anfragen werden beantwortet',
      pods === 0 ? 'Eine Anfrage kommt an und wird beantwortet.' : 'Eine Anfrage kommt an, und ein Pod antwortet.',
      pods > 1 ? `${upper(number(pods))} Pods teilen sich die Arbeit.` : '',
    ),
  'requests-fail': (fact) => beat('Anfragen scheitern', `${howMany(fact)}:`, `${whyOf(fact)}.`),
  'requests-healed': ({ unanswered }) =>
    beat(
      'Wieder alle beantwortet',
      'Jede Anfrage wird wieder beantwortet.',
      unanswered === 0 ? '' : `${upper(several(unanswered, 'eine ist', 'sind'))} inzwischen gescheitert.`,
    ),
  'requests-counted': ({ requests, unanswered }) =>
    unanswered === 0
      ? beat(
          'Keine Anfrage gescheitert',
          'Die Nutzer haben nichts gemerkt:',
          `Alle ${requests} Anfragen wurden beantwortet.`,
        )
      : beat(
          `${upper(several(unanswered, 'eine Anfrage', 'Anfragen'))} gescheitert`,
          'Die Nutzer haben es gemerkt:',
          `${unanswered} von ${requests} Anfragen ${by(unanswered, 'ist', 'sind')} gescheitert.`,
        ),
};

function howMany({ requests, unanswered, oneIn }: RequestFacts['requests-fail']): string {
  if (unanswered >= requests * 0.9) return by(requests, 'Die Anfrage scheitert', 'Anfragen scheitern');
  return oneIn === undefined
    ? `${unanswered} der letzten ${requests} Anfragen ${by(unanswered, 'ist', 'sind')} gescheitert`
    : `Eine von ${number(oneIn)} Anfragen bleibt ohne Antwort`;
}

const REASONS: Readonly<Record<string, string>> = {
  'no-power': 'Die Maschine, bei der sie ankommen, hat keinen Strom',
  'wire-cut': 'Das Netz auf ihrem Weg ist getrennt',
  rejected: 'Hinter dem Service ist kein Pod bereit',
  dropped: 'Eine Regel des Nodes verwirft sie',
  policy: 'Eine NetworkPolicy lässt sie nicht durch',
  'no-route': 'Der Node kennt keine Route zu der Adresse',
  'nobody-there': 'Kein Pod hat ihre Zieladresse',
  'nobody-listens': 'Auf ihrem Zielport lauscht niemand',
  balancer: 'Der Load Balancer reicht sie nicht weiter',
  reset: 'Der Server endet, während er sie bearbeitet',
  'no-address': 'Der Service hat keine Adresse, die diese Nutzer erreichen',
  'too-late': 'Das Netz ist zu langsam für ihre Geduld',
  'no-backend': 'Der Ingress-Controller kennt keinen bereiten Pod',
  'no-name': 'Der Name ist unbekannt',
  'no-sender': 'Der Pod, der sie senden sollte, ist weg',
};

function whyOf({ because = '', node, status }: RequestFacts['requests-fail']): string {
  if (because === 'no-power' && node !== undefined) return `Die Regeln führen noch zu ${node}`;
  return REASONS[because] ?? (status === undefined ? 'Es kommt keine Antwort' : `Die Antwort ist Fehler ${status}`);
}
