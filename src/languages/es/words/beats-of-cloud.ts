import type { CloudBeatFacts } from '../../../words/cloud-facts.ts';
import { by } from '../../../words/en/numbers.ts';
import type { BeatText, Words } from '../../../words/language.ts';
import { whichNodes } from './common.ts';
import { agree } from './grammar.ts';

const they = (nodes: readonly string[], verb: string): string => `${whichNodes(nodes)} ${agree(nodes.length, verb)}`;

function firstChecks(healthy: number, unhealthy: number): string {
  if (unhealthy > 0)
    return `Reciben su tráfico los nodos que pasan el chequeo de salud: ${healthy} de ${healthy + unhealthy}.`;
  return healthy > 1
    ? `Los ${healthy} workers pasan el chequeo de salud y reciben su tráfico.`
    : 'Todo worker que pasa el chequeo de salud recibe su tráfico.';
}

export const CLOUD_BEATS: Words<CloudBeatFacts, BeatText> = {
  'address-wanted': ({ service, hasCloud }) => ({
    title: 'Pides una dirección pública',
    lead: `Pides una dirección pública para ${service}.`,
    rest: hasCloud
      ? 'Kubernetes no tiene ninguna: está “pending”.'
      : 'Este clúster no tiene una nube detrás: se queda “pending”.',
  }),
  'balancer-ordered': ({ service, isChange }) =>
    isChange
      ? {
          title: 'Se pide un cambio',
          lead: `El cloud controller manda actualizar el balanceador de ${service}.`,
          rest: '',
        }
      : {
          title: 'Se pide un balanceador',
          lead: 'El cloud controller pide un balanceador de carga.',
          rest: `Un finalizer impide que ${service} se vaya sin él.`,
        },
  'balancer-built': ({ address }) => ({
    title: 'La nube cumple',
    lead: 'La nube tiene listo el balanceador.',
    rest: `Su dirección es ${address}.`,
  }),
  'address-published': ({ address, healthy, unhealthy }) => ({
    title: 'El Service ya tiene dirección',
    lead: `El Service ya muestra ${address}.`,
    rest: firstChecks(healthy, unhealthy),
  }),
  'backends-checked': ({ passing, failing }) =>
    failing.length > 0
      ? {
          title: 'Chequeo fallido',
          lead: `${they(failing, 'no pasa')} el chequeo de salud del balanceador.`,
          rest: 'Por ahí no entran conexiones nuevas.',
        }
      : {
          title: 'Chequeo superado',
          lead: `${they(passing, 'pasa')} el chequeo de salud del balanceador.`,
          rest: 'Ya entran conexiones por ahí.',
        },
  'balancer-updated': ({ service }) => ({
    title: 'Nueva lista de nodos',
    lead: `El balanceador de ${service} recibe una nueva lista de nodos.`,
    rest: '',
  }),
  'balancer-cancelled': ({ service }) => ({
    title: 'Se cancela el balanceador',
    lead: 'El cloud controller cancela el balanceador.',
    rest: `Hasta que termine, ${service} conserva su finalizer.`,
  }),
  'balancer-deleted': ({ service, isGone }) => ({
    title: 'Se devuelve la dirección',
    lead: 'La nube lo eliminó y recuperó su dirección.',
    rest: `Se quita el finalizer${isGone ? ` y ${service} desaparece` : ''}.`,
  }),
  'cloud-says-no': ({ action, error }) => ({
    title: 'La nube dice que no',
    lead: `La nube se niega: ${error.slice(error.indexOf(' ') + 1)}.`,
    rest: `El controlador volverá a pedirlo${action === 'EnsureLoadBalancer' ? ', cada vez menos' : ''}.`,
  }),
  'machines-gone': ({ nodes }) => ({
    title: 'Se elimina el Node',
    lead: `La nube no tiene máquina para ${whichNodes(nodes)}.`,
    rest: `Nadie espera cinco minutos: el cloud controller elimina ${by(nodes.length, 'el Node', 'los Nodes')}.`,
  }),
  'pods-collected': ({ node }) => ({
    title: 'Se retiran sus pods',
    lead: `El Node ${node} ya no existe.`,
    rest: 'El recolector de pods retira los que tenía asignados.',
  }),
  'machines-off': ({ nodes }) => ({
    title: 'Solo está apagada',
    lead: `La nube dice que ${whichNodes(nodes)} solo ${by(nodes.length, 'está apagado', 'están apagados')}.`,
    rest: `${by(nodes.length, 'El Node se queda', 'Los Nodes se quedan')}, con el taint “shutdown”.`,
  }),
  'nodes-uninitialized': ({ nodes }) => ({
    title: 'Llega un nodo con taint',
    lead: `${they(nodes, 'se une')} con el taint “uninitialized”.`,
    rest: 'No llegan pods hasta que pase el cloud controller.',
  }),
  'nodes-initialized': ({ nodes }) => ({
    title: 'La nube conoce la máquina',
    lead: `El cloud controller pregunta por ${whichNodes(nodes)}.`,
    rest: 'Anota zona, tipo y direcciones, y quita el taint.',
  }),
  'routes-missing': ({ nodes }) => ({
    title: 'Falta una ruta',
    lead: `Ninguna ruta lleva a los pods de ${whichNodes(nodes)}.`,
    rest: '“NetworkUnavailable” aleja a los pods nuevos.',
  }),
  'routes-made': ({ nodes }) => ({
    title: 'Se crea una ruta',
    lead: `La nube ya tiene ruta a los pods de ${whichNodes(nodes)}.`,
    rest: 'Los pods de otros nodos llegan a ellos.',
  }),
};
