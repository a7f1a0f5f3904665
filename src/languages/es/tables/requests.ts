import type { Failure } from '../../../model/cluster.ts';
import { by } from '../../../words/en/numbers.ts';
import { span } from '../../../words/span.ts';
import type { Tables } from '../../tables.ts';
import { capital, counted, listed } from '../words/grammar.ts';

const KEPT = 'Usa la conexión de una petición anterior: las reglas se consultaron entonces.';
const BALANCER = {
  stopped: 'está detenido',
  port: 'no tiene ese puerto',
  source: 'no deja entrar a esta dirección',
  'no-node': 'no conoce ningún nodo sano',
} as const;

const nameOf = (service = ''): string => service.replace(/^(Service\/)?([^/]*\/)?/, '');
const placeOf = (place: string): string =>
  place === 'outside' ? 'el equipo del usuario' : place.replace(/^Pod\/[^/]+\//, 'el pod ');
const Place = (place: string): string => capital(placeOf(place));
const triesText = (tries: number): string => `Se envió ${tries} veces: no volvió nada.`;
const lookUpText = (name: string, server: string): string =>
  `Antes preguntó por ${name} al servidor de nombres ${server}.`;

/** A step whose title is its sentence too. */
const plain = (title: string, note = ''): readonly [string, string, string] => [title, `${title}.`, note];

export const TABLES: Tables = {
  requests: {
    title: 'Usuarios',
    kicker: 'Personas y programas',
    lead: 'Envían peticiones a tus Services. Cada una sigue las reglas de los nodos por los que pasa, y se cuenta aquí.',
    noService: 'Aún no tienes ningún Service: no hay a quién llamar.',
    ask: 'Peticiones',
    to: 'Service',
    anAddress: 'una dirección…',
    address: 'Dirección',
    host: 'Host, para un Ingress',
    byNode: 'En qué nodo',
    slowest: 'La más lenta',
    toldStatus: (status) => `Recibe el código ${status}`,
    perSecond: 'Por segundo',
    begin: 'Que entren',
    end: 'Que se vayan',
    total: 'Desde que llegaron',
    answered: (answered, sent) => `${answered} de ${sent} con respuesta`,
    others: (lost, refused, failed) =>
      [lost && counted(lost, 'perdida'), refused && counted(refused, 'rechazada'), failed && counted(failed, 'fallida')]
        .filter(Boolean)
        .join(', '),
    latency: 'Espera',
    latencyText: (p50, p99) => `la mitad, hasta ${span(p50)}; el 99 %, hasta ${span(p99)}`,
    byPod: 'Quién debía responder',
    pod: 'Pod',
    share: 'Respondidas',
    gone: 'ya no está',
    one: 'Una petición',
    followGood: 'Seguir una',
    followBad: 'Seguir una fallida',
    longGone: 'No hay una petición así entre las últimas mil, las únicas que se guardan.',
    leave: 'Volver al clúster',
    cameIn: 'al entrar',
    goesOn: 'al salir',
    packet: 'el paquete',
    decide: 'Deciden estas reglas, una tras otra',
    fewRules: 'Solo las que deciden',
    whichPod: '¿Qué pod?',
    candidates: (ready) => `Quien envía no lo sabe. Pods listos según el Service: ${listed(ready) || 'ninguno'}.`,
    notNoticed:
      'Su pod aún cuenta como listo: el controlador de nodos espera un latido 50 segundos antes de decir lo contrario.',
    rulesLag: 'El Service ya no da esa dirección por lista, pero las reglas de esta máquina aún la tenían.',
    sameNode: 'En la misma máquina',
    noPower: 'Sin luz',
    serviceIs: 'sin proceso: solo una lista de pods y reglas en cada nodo',
    asksFor: (path) => `piden ${path}`,
    sender: 'Desde',
    outside: 'fuera',
    oneOnly: 'solo una',
    keepAlive: 'Mantener la conexión',
    why: '¿Por qué falló esta petición?',
    place: Place,
    from: 'de',
    toward: 'a',
    kept: KEPT,
    tries: triesText,
    drawn: (drawn, below) => `Salió ${drawn.toFixed(2)}, menos de ${below.toFixed(2)}.`,
    missed: (endpoint, drawn, below) => `${endpoint} no: salió ${drawn.toFixed(2)}, más de ${below.toFixed(2)}.`,
    allRules: (count) => `${by(count, 'La regla', `Las ${count} reglas`)} que encontró, con su texto`,
    lookUp: lookUpText,
    failure: failureText,
  },
  'requests/steps': {
    sent: ({ place, came }, { host, path, lookUp }) => [
      'Se envía',
      came ? `${Place(place)} envía una petición.` : 'Los usuarios quieren enviar una petición.',
      lookUp ? lookUpText(host, lookUp.server) : came ? `Pide ${path} a ${host}, en el puerto ${came.port}.` : '',
    ],
    balanced: ({ machine, place, came, goes }) => {
      if (machine === place) return plain('Llega a la nube');
      return came?.destination === goes?.destination
        ? [
            'El balanceador elige un nodo',
            `El balanceador de la nube elige ${machine}.`,
            'Conoce nodos sanos, no pods, y no cambia las direcciones.',
          ]
        : [
            'La nube la entrega',
            `La nube la entrega a ${machine}.`,
            'La dirección pública de la máquina se cambia por la privada.',
          ];
    },
    enters: ({ place }, { isKept }) =>
      plain(`Llega a ${place}`, isKept ? KEPT : 'Esta máquina decide adónde va. No se consulta al plano de control.'),
    destination: () => ['Cambia de destino', 'Aquí la petición recibe un nuevo destino.', ''],
    sender: () => ['Cambia de origen', 'Recibe un nuevo origen, para que la respuesta vuelva aquí.', ''],
    crosses: ({ place, came }) => plain(`Cruza a ${place}`, `La ruta a ${came?.destination} lleva allí.`),
    relayed: ({ place }) => [
      'Un proxy la reenvía',
      'Un proxy la recibe y llama él mismo a un pod.',
      `${Place(place)} abre su propia conexión.`,
    ],
    served: ({ came }, { status }) => [
      'El pod responde',
      `El pod responde${status === undefined ? '' : ` con el código ${status}`}.`,
      `Para el pod, la petición viene de ${came?.source}.`,
    ],
    back: (_, { sentAt, endsAt = sentAt, status }) => [
      'La respuesta vuelve',
      'La respuesta vuelve por el mismo camino.',
      `El seguimiento de conexiones restaura cada dirección cambiada. ${status === undefined ? 'La respuesta' : `El código ${status}`} llega tras ${span(endsAt - sentAt)}.`,
    ],
    fails: (_, { failure, end, tries }) => [
      end === 'refused' ? 'Se rechaza' : 'Sin respuesta',
      failure ? failureText(failure) : '',
      tries > 1 ? triesText(tries) : '',
    ],
  },
};

function failureText(failure: Failure): string {
  switch (failure.because) {
    case 'no-address':
      return `El Service ${nameOf(failure.name)} no tiene dirección al alcance de estos usuarios.`;
    case 'no-sender':
      return 'Quien debía enviarla ya no existe.';
    case 'no-name':
      return `Nadie conoce el nombre ${failure.name}.`;
    case 'too-late':
      return `La red es demasiado lenta: tras ${span(failure.patienceMs)} ya nadie espera la respuesta.`;
    case 'no-backend':
      return `El controlador de Ingress no conoce ningún pod listo del Service ${nameOf(failure.service)}.`;
    case 'reset':
      return `${failure.address} terminó mientras atendía la petición.`;
    case 'no-power':
      return `${failure.machine} está sin luz: nadie responde y nadie avisa.`;
    case 'wire-cut':
      return `La red entre ${placeOf(failure.from)} y ${placeOf(failure.to)} está cortada.`;
    case 'no-route':
      return `${failure.machine} no tiene ruta a ${failure.address}.`;
    case 'nobody-there':
      return `Nadie tiene la dirección ${failure.address}.`;
    case 'nobody-listens':
      return `En ${failure.address} nadie escucha en el puerto ${failure.port}.`;
    case 'rejected':
      return `Una regla de ${failure.machine} la rechaza${failure.service === undefined ? '' : `: no hay nadie detrás de ${nameOf(failure.service)}`}.`;
    case 'policy':
      return `No puede ${failure.direction === 'Ingress' ? 'entrar en este' : 'salir de su'} pod: ninguna NetworkPolicy (${failure.policies.join(', ')}) lo permite. Se descarta sin aviso.`;
    case 'balancer':
      return `El balanceador de ${nameOf(failure.service)} ${BALANCER[failure.why]}.`;
    case 'dropped':
      return `Una regla de ${failure.machine} la descarta sin aviso.`;
  }
}
