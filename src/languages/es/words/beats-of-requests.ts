import type { RequestFacts } from '../../../words/beat-facts.ts';
import { by, upper } from '../../../words/en/numbers.ts';
import type { BeatText, Words } from '../../../words/language.ts';
import { Some } from './common.ts';
import { number, several } from './grammar.ts';

const failed = (n: number): string => by(n, 'falló', 'fallaron');

export const REQUEST_BEATS: Words<RequestFacts, BeatText> = {
  'requests-answered': ({ pods }) => ({
    title: 'Peticiones respondidas',
    lead: `Llega una petición y ${pods === 0 ? 'se' : 'un pod'} responde.`,
    rest: pods > 1 ? `${Some(pods)} se reparten el trabajo.` : '',
  }),
  'requests-fail': (fact) => ({ title: 'Fallan peticiones', lead: `${howMany(fact)}:`, rest: `${whyOf(fact)}.` }),
  'requests-healed': ({ unanswered }) => ({
    title: 'Todo vuelve a responder',
    lead: 'Todas las peticiones vuelven a responderse.',
    rest: unanswered === 0 ? '' : `Mientras tanto ${failed(unanswered)} ${by(unanswered, 'una', number(unanswered))}.`,
  }),
  'requests-counted': ({ requests, unanswered }) =>
    unanswered === 0
      ? {
          title: 'Ninguna petición falló',
          lead: 'Los usuarios no notaron nada:',
          rest: `se respondieron las ${requests} peticiones.`,
        }
      : {
          title: `${upper(failed(unanswered))} ${several(unanswered, 'una petición', 'peticiones')}`,
          lead: 'Los usuarios lo notaron:',
          rest: `${failed(unanswered)} ${unanswered} de ${requests} peticiones.`,
        },
};

function howMany({ requests, unanswered, oneIn }: RequestFacts['requests-fail']): string {
  if (unanswered >= requests * 0.9) return by(requests, 'La petición falla', 'Las peticiones fallan');
  if (oneIn !== undefined) return `Una de cada ${number(oneIn)} peticiones queda sin respuesta`;
  return `${upper(failed(unanswered))} ${unanswered} de las últimas ${requests} peticiones`;
}

const REASONS: Readonly<Record<string, string>> = {
  'no-power': 'la máquina de entrada está sin luz',
  'wire-cut': 'la red está cortada en el camino',
  rejected: 'el Service no tiene pods listos',
  dropped: 'una regla del nodo descarta los paquetes',
  policy: 'una NetworkPolicy cierra el paso',
  'no-route': 'el nodo no tiene ruta a esa dirección',
  'nobody-there': 'ningún pod tiene esa dirección',
  'nobody-listens': 'nada escucha en el puerto de destino',
  balancer: 'el balanceador no reenvía el tráfico',
  reset: 'el servidor termina antes de responder',
  'no-address': 'el Service no tiene dirección al alcance de estos usuarios',
  'no-name': 'el nombre no se conoce',
  'too-late': 'la red es demasiado lenta',
  'no-backend': 'el controlador de Ingress no conoce pods listos',
  'no-sender': 'el pod de origen ya no existe',
};

function whyOf({ because = '', node, status }: RequestFacts['requests-fail']): string {
  if (because === 'no-power' && node !== undefined) return `las reglas aún llevan a ${node}`;
  return REASONS[because] ?? (status === undefined ? 'no vuelve nada' : `la respuesta es el error ${status}`);
}
