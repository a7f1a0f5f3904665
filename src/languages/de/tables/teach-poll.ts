import type { Tables } from '../../tables.ts';
import { by } from '../words/grammar.ts';

export const TABLES: Tables = {
  'teach/poll': {
    question: 'Frage',
    right: 'Richtige Antwort',
    yours: 'Deine Antwort',
    hands: 'Hände hoch! Klick für jede Hand einmal auf die Antwort. „Weiter“ zeigt, was passiert.',
    answered: (n, of) =>
      `${n} von ${Math.max(n, of)} ${by(n, 'hat', 'haben')} geantwortet. „Weiter“ zeigt, was passiert.`,
    choose: 'Was meinst du? Niemand sieht, wer was wählt.',
    chosen: 'Du kannst dich umentscheiden, bis es weitergeht.',
    share: (n, all) => `${Math.round((100 * n) / all)} % (${n})`,
  },
};
