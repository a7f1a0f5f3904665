import type { NodeShare, PodFacts } from '../../../words/beat-facts.ts';
import { clipped } from '../../../words/en/beats-of-pods.ts';
import { by, upper } from '../../../words/en/numbers.ts';
import type { BeatText, Words } from '../../../words/language.ts';
import { instead, itsPods, resourceName, Some, some } from './common.ts';
import { a, agree, aKind, listed, number, several } from './grammar.ts';

export const POD_BEATS: Words<PodFacts, BeatText> = {
  'pods-made': ({ maker, pods, had, placed }) => ({
    title: `${Some(pods)} en papel`,
    lead:
      had > 0
        ? `Un controlador cuenta y crea ${all(pods)} que ${agree(pods, 'falta')}.`
        : `El controlador de ${maker} lee el deseo y crea ${some(pods)}.`,
    rest:
      placed > 0
        ? `${upper(number(placed))} ya ${agree(placed, 'tiene')} lugar.`
        : `Por ahora solo ${agree(pods, 'existe')} en papel.`,
  }),
  'pods-placed': ({ pods, nodes }) => ({
    title: `Un lugar para ${each(pods)}`,
    lead: `El scheduler da un lugar ${a(each(pods))}:`,
    rest: `${placesOf(nodes, pods)}.`,
  }),
  'pods-unplaced': ({ pods, short }) => ({
    title: 'No hay lugar',
    lead: `El scheduler no encuentra lugar para ${several(pods, 'el pod', 'pods')}:`,
    rest: `ningún nodo ${short === undefined ? 'sirve' : `tiene suficiente ${resourceName(short)} libre`}. Así que ${agree(pods, 'espera')}.`,
  }),
  'images-fetched': ({ nodes, images, why }) => {
    const what = images.length === 1 ? images[0] : 'las imágenes';
    if (why === 'again')
      return { title: 'Otro intento', lead: `${kubeletOn(nodes)} intenta de nuevo`, rest: `descargar ${what}.` };
    return {
      title: 'Se descarga la imagen',
      lead: why === 'new' ? `${kubeletOn(nodes)} ve un pod nuevo` : 'Hace falta otra imagen:',
      rest: `${why === 'new' ? 'y' : 'el kubelet'} manda descargar ${what}.`,
    };
  },
  'containers-started': ({ pods, nodes, isAddressed, wasFetched }) => {
    const start = by(pods, 'arranca el contenedor', 'arrancan los contenedores');
    if (!isAddressed && !wasFetched)
      return {
        title: upper(start),
        lead: `${by(nodes.length, 'El', 'Cada')} kubelet pide a containerd iniciar ${pods > nodes.length ? 'los contenedores' : 'el contenedor'},`,
        rest: 'ahora que tiene la imagen.',
      };
    return {
      title: upper(start),
      lead: `${kubeletOn(nodes)} ve un pod nuevo.`,
      rest: `${wasFetched ? 'Se descarga la imagen' : `${upper(each(pods))} recibe una dirección`} y ${start}.`,
    };
  },
  'pods-ready': ({ pods, app, ready, wanted, updated, services }) => {
    const rest =
      services.length === 0
        ? ''
        : `${by(services.length, 'El Service', 'Los Services')} ${listed(services)} ya ${agree(services.length, 'incluye')} ${by(pods, 'su dirección', 'sus direcciones')}.`;
    if (updated !== undefined)
      return {
        title: upper(several(updated, 'un pod nuevo listo', 'pods nuevos listos')),
        lead:
          updated === wanted && updated > pods
            ? `${upper(all(updated))} de la nueva versión están listos.`
            : `${Some(pods)}${updated > pods ? ' más' : ''} de la nueva versión ${areReady(pods)}.`,
        rest,
      };
    const isWhole = wanted !== undefined && ready >= wanted;
    const title =
      isWhole && ready > 1 ? `Los ${number(ready)} están listos` : upper(several(ready, 'un pod listo', 'pods listos'));
    if (pods >= ready && (wanted === undefined || isWhole))
      return {
        title,
        lead: `${by(pods, 'El kubelet informa', 'Los kubelets informan')}: ${all(pods)} ${areReady(pods)}.`,
        rest,
      };
    return {
      title,
      lead: `${Some(pods)} más ${areReady(pods)}: ${app} ya tiene ${isWhole ? 'los ' : ''}${number(ready)}${isWhole || wanted === undefined ? '' : ` de ${number(wanted)}`}.`,
      rest,
    };
  },
  'rules-written': ({ isEverywhere, service, ip, ready }) => ({
    title: ready === 0 ? `Sin acceso a ${service}` : 'La dirección funciona',
    lead: `En ${isEverywhere ? 'cada nodo' : 'los nodos'}, kube-proxy convierte la lista en reglas:`,
    rest: `quien llama a ${ip ?? service} ${ready === 0 ? 'es rechazado' : `llega a ${by(ready, 'ese pod', `uno de los ${number(ready)}`)}`}.`,
  }),

  'pods-leaving': ({ pods, app, left, oldSet: isOld, isGone, services }) => ({
    title: `${agree(pods, 'Termina')} ${some(pods)}`,
    lead: `${agree(pods, 'Termina')} ${some(pods)}${isOld ? by(pods, ' viejo', ' viejos') : ''} de ${app}${left === 0 ? '' : `; ${agree(left, 'queda')} ${number(left)}`}.`,
    rest:
      services.length > 0
        ? `${unlisted(pods)} mientras ${by(pods, 'su contenedor se detiene', 'sus contenedores se detienen')}.`
        : isGone
          ? by(pods, 'Su contenedor se detuvo.', 'Sus contenedores se detuvieron.')
          : '',
  }),
  'pods-unready': ({ pods, node, services }) => ({
    title: `${Some(pods)} no ${areReady(pods)}`,
    lead: `${upper(node === undefined ? some(pods) : itsPods(pods))} ya no ${by(pods, 'cuenta como listo', 'cuentan como listos')}.`,
    rest: services.length === 0 ? '' : `${unlisted(pods)}, y las reglas de los nodos se ajustan.`,
  }),
  'pods-given-up': ({ pods, node, made }) => ({
    title: upper(several(pods, 'un pod perdido', 'pods perdidos')),
    lead: `${node ?? 'El nodo'} no ha vuelto: ${itsPods(pods)} ${by(pods, 'se da por perdido', 'se dan por perdidos')}.`,
    rest: made === 0 ? '' : `Un controlador crea ${several(made, 'uno nuevo', 'nuevos')}.`,
  }),
  'pods-gone': ({ pods }) => ({
    title: by(pods, 'El pod viejo se fue', 'Los pods viejos se fueron'),
    lead: `${upper(all(pods))} ${by(pods, 'viejo ya no existe', 'viejos ya no existen')}:`,
    rest: 'el kubelet confirmó que no queda nada.',
  }),
  'pods-done': ({ pods, hasFailed, reason }) => ({
    title: hasFailed ? 'Falló un pod' : 'Trabajo hecho',
    lead: `${Some(pods)} ${agree(pods, 'ha')} ${hasFailed ? `fallado${reason ? ` (${reason})` : ''}` : 'hecho el trabajo'}.`,
    rest: 'Nadie reinicia los contenedores.',
  }),

  'image-missing': ({ image, pods }) => ({
    title: 'Falta la imagen',
    lead: `La imagen ${image} no se puede descargar.`,
    rest: `${upper(several(pods, 'el pod espera', 'pods esperan'))}, y el kubelet volverá a intentarlo.`,
  }),
  'probe-failed': ({ app, probe }) => ({
    title: `Falla la sonda de ${probe}`,
    lead: `El kubelet pregunta a ${app} cómo está`,
    rest: `y no recibe buena respuesta: falla la sonda de ${probe}.`,
  }),
  'container-crashed': ({ app, exitCode, why, isRestarted }) => ({
    title: 'Termina un contenedor',
    lead:
      why === 'probe'
        ? `El kubelet preguntó en vano y termina el contenedor de ${app}.`
        : `Un contenedor de ${app} ${why === 'memory' ? 'usa demasiada memoria y muere' : `termina con código ${exitCode}`}.`,
    rest: isRestarted ? `${why === 'probe' ? 'Arranca otro' : 'El kubelet lo reinicia'} en el mismo pod.` : '',
  }),
  'containers-restarted': ({ pods }) => ({
    title: 'Los contenedores se reinician',
    lead: `${upper(all(pods))} ${agree(pods, 'sigue')} ahí:`,
    rest: 'el kubelet reinicia los contenedores.',
  }),
  'starts-delayed': ({ app, reason }) =>
    reason === 'CrashLoopBackOff'
      ? {
          title: 'Esperas cada vez mayores',
          lead: `El contenedor de ${app} no deja de caerse.`,
          rest: `El kubelet espera más antes de cada arranque (${reason}).`,
        }
      : { title: 'El contenedor no arranca', lead: `El contenedor de ${app} no puede arrancar:`, rest: `${reason}.` },
  'rollout-stuck': ({ app, ready, wanted }) => ({
    title: `${app} se atasca`,
    lead: `El Deployment de ${app} dice que lleva demasiado sin avanzar.`,
    rest: wanted === undefined ? '' : `Pods listos: ${number(ready)} de ${number(wanted)}.`,
  }),
  refused: ({ kind, quota, why }) =>
    quota === undefined
      ? { title: 'Rechazado', lead: `El API server rechaza ${aKind(kind)}:`, rest: clipped(why) }
      : {
          title: 'Cuota agotada',
          lead: `El API server no acepta más ${kind.toLowerCase()}s:`,
          rest: `la cuota ${quota} no lo permite.`,
        },

  'rules-renewed': ({ nodes }) => ({
    title: 'Reglas reescritas',
    lead: `kube-proxy acaba de arrancar en ${listed(nodes)}`,
    rest: 'y reescribe todas sus reglas.',
  }),
  'set-made': ({ app, copies }) => ({
    title: 'Un ReplicaSet',
    lead: `El controlador de Deployments crea un ReplicaSet para esta versión de ${app}:`,
    rest: copies === 0 ? 'al principio, sin pods.' : `debe tener ${some(copies)}.`,
  }),
  'set-scaled': ({ app, before, now }) => ({
    title: upper(instead(now, before)),
    lead: `El controlador de Deployments da otro número a un ReplicaSet de ${app}:`,
    rest: `${instead(now, before)}.`,
  }),
  'copies-counted': ({ app, available, wanted }) => ({
    title: `${upper(number(available))} de ${number(wanted)}`,
    lead: `El controlador de Deployments cuenta los pods de ${app}:`,
    rest: `${several(available, 'uno disponible', 'disponibles')} de ${number(wanted)}.`,
  }),
  'addresses-given': ({ addresses }) => ({
    title: `Una dirección para ${each(addresses.length)}`,
    lead: `La red de pods da una dirección ${a(each(addresses.length))}:`,
    rest: `${listed(addresses)}.`,
  }),
  'endpoints-listed': ({ services, ready }) => ({
    title: `${ready === 0 ? 'Nadie' : upper(number(ready))} en la lista`,
    lead: `El controlador de EndpointSlices anota quién está detrás de ${listed(services)}:`,
    rest: ready === 0 ? 'nadie que esté listo.' : `${some(ready)}.`,
  }),

  again: ({ pods, isReplacing }) =>
    pods > 0
      ? {
          title: 'Uno tras otro',
          lead: by(pods, 'Lo mismo con el último:', `Lo mismo con los otros ${number(pods)}, uno tras otro:`),
          rest: isReplacing ? 'por cada pod nuevo termina uno viejo.' : 'el pod se crea, se asigna y arranca.',
        }
      : { title: 'Y así sigue', lead: 'Y así sigue:', rest: 'un arranque, una caída y una espera cada vez mayor.' },
  'only-retries': () => ({
    title: 'No habrá nada nuevo',
    lead: 'Desde aquí no pasa nada nuevo:',
    rest: 'lo que falló se reintenta, cada vez menos.',
  }),
};

const all = (pods: number): string => by(pods, 'el pod', `los ${some(pods)}`);
const each = (pods: number): string => by(pods, 'el pod', 'cada pod');
const areReady = (pods: number): string => by(pods, 'está listo', 'están listos');
const unlisted = (pods: number): string => `${by(pods, 'Su dirección sale', 'Sus direcciones salen')} de la lista`;
const kubeletOn = (nodes: readonly string[]): string =>
  by(nodes.length, `El kubelet de ${nodes[0]}`, `En ${number(nodes.length)} nodos, el kubelet`);

function placesOf(nodes: readonly NodeShare[], pods: number): string {
  const [first] = nodes;
  if (first === undefined) return '';
  if (nodes.length === 1) return by(pods, first.node, `todos en ${first.node}`);
  const spread = `en ${number(nodes.length)} nodos`;
  if (nodes.every((share) => share.pods === first.pods)) return `${number(first.pods)} por nodo, ${spread}`;
  return nodes.length > 3 ? spread : listed(nodes.map((share) => `${number(share.pods)} en ${share.node}`));
}
