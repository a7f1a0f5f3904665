import type { UnreadyPod, WriteFacts } from '../../../words/facts.ts';
import type { Words } from '../../../words/language.ts';
import { agree, closed, counted, theObject } from './grammar.ts';
import { del, El, el } from './speakers.ts';

export const WRITES: Words<WriteFacts> = {
  'object-created': ({ who, kind, name }) => `${El(who)} crea ${theObject(kind, name)}.`,
  'object-changed': ({ who, kind, name }) => `${El(who)} cambia ${theObject(kind, name)}.`,
  'object-ending': ({ who, kind, name }) =>
    `${El(who)} marca ${theObject(kind, name)} para eliminar; se queda hasta que acaben sus finalizers.`,
  'object-removed': ({ who, kind, name }) => `Se borra ${theObject(kind, name)}, a petición ${del(who)}.`,

  'pod-created': ({ who, pod, isPlaced }) =>
    `${El(who)} crea el pod ${pod}.${isPlaced ? '' : ' Aún no tiene nodo: es solo una ficha.'}`,
  'static-pod-shown': ({ who, pod }) =>
    `${El(who)} muestra en la API su pod estático ${pod}. Corre desde un archivo del nodo, no desde aquí.`,
  'pod-placed': ({ pod, node }) =>
    `El scheduler asigna ${pod} a ${node}. Solo escribe el nombre; el kubelet de allí arranca los contenedores.`,
  'pod-unplaceable': ({ pod, message }) => `El scheduler no encuentra nodo para ${pod}: ${closed(message)}`,
  'pod-address': ({ who, pod, address }) => `${El(who)} comunica la dirección del pod ${pod}: ${address}.`,
  'pod-phase': ({ who, pod, phase }) => `${El(who)} declara ${phase} el pod ${pod}.`,
  'pod-ready': ({ who, pod }) => `${El(who)} declara Ready el pod ${pod}: ya puede recibir tráfico.`,
  'pod-unready': ({ who, pod, why }) =>
    `${El(who)} declara que el pod ${pod} no está Ready (${cause(why)}): no debe recibir conexiones nuevas.`,
  'pod-ending': ({ who, pod, node, graceSeconds }) =>
    `${El(who)} marca el pod ${pod} para eliminar. Sus contenedores tienen ${graceSeconds} s para detenerse; se encarga el kubelet de ${node}.`,
  'pod-given-up': ({ who, pod, node }) =>
    `${El(who)} marca el pod ${pod} para eliminar, porque su nodo no responde. La ficha queda hasta que el kubelet de ${node} confirme o el nodo desaparezca.`,
  'pod-gone': ({ who, pod }) => `El pod ${pod} ya no existe: ${el(who)} confirmó que no queda nada.`,

  'container-backs-off': ({ container, pod, wait = 'back-off' }) =>
    `El contenedor ${container} de ${pod} no deja de caerse, y el kubelet espera antes de reiniciarlo (${wait}). El pod sigue en su nodo.`,
  'container-restarted': ({ container, pod, restarts, exitCode, reason }) =>
    `El contenedor ${container} de ${pod} terminó${exitCode === undefined ? '' : ` (código ${exitCode}, ${reason})`} y el kubelet lo arrancó en el mismo pod: reinicio ${restarts}.`,
  'container-misconfigured': ({ container, pod, message }) =>
    `El contenedor ${container} de ${pod} no puede arrancar: ${message}.`,
  'image-unpullable': ({ container, pod, image }) =>
    `El contenedor ${container} de ${pod} no arranca: su imagen ${image} no se puede descargar.`,
  'image-pull-backs-off': ({ container, pod, image }) =>
    `El contenedor ${container} de ${pod} espera otro intento de descargar ${image}; el kubelet prueba cada vez menos.`,

  'node-registered': ({ who }) => `${El(who)} registra su nodo en el API server.`,
  'node-ready': ({ who, node }) => `${El(who)} declara Ready a ${node}.`,
  'node-unready': ({ who, node, message }) => `${El(who)} declara NotReady a ${node}: ${message}.`,
  'node-silent': ({ who, node }) =>
    `${El(who)} no vio latidos de ${node} en el periodo de gracia y lo marca NotReady (Unknown). En el nodo no se toca nada.`,
  'node-tainted': ({ who, node, taint, evicts }) =>
    `${El(who)} pone a ${node} el taint ${taint}. ${evicts ? 'Los pods se van cuando vence su toleration, por defecto a los 300 s.' : 'No recibe pods nuevos.'}`,
  'node-untainted': ({ who, node, taint }) => `${El(who)} quita el taint ${taint} de ${node}.`,
  'node-cordoned': ({ who, node }) => `${El(who)} acordona ${node}: lo que corre allí se queda, y no llega nada nuevo.`,
  'node-uncordoned': ({ who, node }) => `${El(who)} reabre ${node}.`,

  'deployment-created': ({ who, deployment, pods }) =>
    `${El(who)} crea el Deployment ${deployment}, que pide ${counted(pods, 'pod')}. Es un deseo guardado; aún no corre nada.`,
  'deployment-scaled': ({ who, deployment, pods, before }) =>
    `${El(who)} quiere ${counted(pods, 'pod')} del Deployment ${deployment} en vez de ${before}.`,
  'deployment-image': ({ who, deployment, images, before }) =>
    `${El(who)} cambia la imagen del Deployment ${deployment} de ${before} a ${images}: empieza un rollout.`,
  'deployment-changed': ({ who, deployment }) => `${El(who)} cambia lo que pide el Deployment ${deployment}.`,
  'deployment-counted': ({ who, deployment, available, wanted, isDone }) =>
    `${El(who)} cuenta los pods disponibles de ${deployment}: ${available}${available > wanted ? `; al final ${agree(wanted, 'quedará')} solo ${wanted}.` : ` de ${wanted}.${isDone ? ' El estado real es el deseado.' : ''}`}`,
  'replicaset-created': ({ who, replicaSet, pods }) =>
    `${El(who)} crea el ReplicaSet ${replicaSet} para esta versión, ${pods === 0 ? 'al principio sin pods' : `con ${counted(pods, 'pod')}`}.`,
  'replicaset-scaled': ({ who, replicaSet, pods, before }) =>
    `${El(who)} escala el ReplicaSet ${replicaSet} de ${before} a ${pods}.`,
  'daemonset-created': ({ who, daemonSet }) => `${El(who)} crea el DaemonSet ${daemonSet}: un pod en cada nodo apto.`,

  'service-created': ({ who, service, address }) =>
    `${El(who)} crea el Service ${service}${address === undefined ? '' : `, con la dirección virtual ${address}. Ahí no escucha ningún proceso: serán reglas en cada nodo`}.`,
  'endpoints-written': ({ who, service, ready, before }) =>
    `${El(who)} escribe el EndpointSlice del Service ${service}: ${counted(ready, 'listo')}${before === undefined ? '' : `, antes ${before}`}.`,
  'namespace-ending': ({ namespace }) =>
    `El namespace ${namespace} está terminando: no admite nada nuevo y su contenido se elimina.`,
  'lease-taken': ({ who, host, lease, from }) =>
    `${El(who)} en ${host} toma el Lease ${lease}${from === undefined ? '' : `, que ${from} lleva 15 s sin renovar`}. Desde ahora lidera, y los demás quedan en reserva.`,
  'lease-returned': ({ who, lease }) =>
    `${El(who)} devuelve el Lease ${lease}: quien esté en reserva puede liderar ya.`,
};

function cause(why: UnreadyPod): string {
  switch (why.because) {
    case 'node-silent':
      return 'su nodo no responde';
    case 'ended':
      return `su contenedor ${why.container} terminó con código ${why.exitCode}`;
    case 'not-running':
      return `su contenedor ${why.container} no corre`;
    case 'probe':
      return `su contenedor ${why.container} no pasa la sonda de readiness`;
    case 'condition':
      return why.message ?? 'un contenedor no está listo';
  }
}
