import { upper } from '../../../words/en/numbers.ts';
import type { BeatText, Words } from '../../../words/language.ts';
import type { MilestoneFacts } from '../../../words/milestone-facts.ts';
import { reworded } from '../../../words/say.ts';
import { number, theObject } from './grammar.ts';

const LACKS = {
  volume: 'Ningún volumen libre tiene su tamaño, clase y modo de acceso.',
  class: 'Ningún volumen libre sirve, y su StorageClass no existe.',
  provisioner: 'Espera a un provisioner que no corre en este clúster.',
  provision: 'El provisioner no puede crear su volumen; los eventos del claim dicen por qué.',
} as const;

const BECAUSE = {
  missing: 'Uno de sus claims falta o se está eliminando.',
  unbound: 'Su claim aún no tiene volumen.',
  elsewhere: 'Ningún nodo apto llega a su volumen.',
  taken: 'Su claim es ReadWriteOncePod, y lo tiene otro pod.',
} as const;

const ONE: Words<MilestoneFacts, BeatText> = {
  'claim-wanted': ({ claim, size }) => ({
    title: 'Pides almacenamiento',
    lead: `Pides ${size} de almacenamiento: el claim ${claim}.`,
    rest: 'Aún no tiene volumen.',
  }),
  'claim-waits': ({ claim }) => ({
    title: 'El claim espera un pod',
    lead: `El claim ${claim} espera a su primer pod.`,
    rest: 'Su volumen debe estar donde corra ese pod.',
  }),
  'claim-stuck': ({ claim, lacks }) => ({
    title: 'Sin volumen',
    lead: `El claim ${claim} sigue Pending.`,
    rest: LACKS[lacks],
  }),
  'claim-node-chosen': ({ claim, node }) => ({
    title: 'Un nodo para el volumen',
    lead: `El scheduler elige ${node} y lo anota en el claim ${claim}.`,
    rest: 'El pod espera su volumen.',
  }),
  'volume-made': ({ place, isDisk }) => ({
    title: 'Se crea un volumen',
    lead: `${isDisk ? 'La nube creó un disco' : 'El pod auxiliar del provisioner creó una carpeta'} en ${place}.`,
    rest: `Un PersistentVolume ${isDisk ? 'lo' : 'la'} representa.`,
  }),
  'claim-bound': ({ claim }) => ({
    title: 'Claim vinculado',
    lead: `El claim ${claim} y su volumen quedan vinculados.`,
    rest: 'Lo que se escriba allí sobrevive a los pods.',
  }),
  'claim-grown': ({ claim, size }) => ({
    title: 'El volumen crece',
    lead: `El volumen de ${claim} creció a ${size}.`,
    rest: 'Conserva sus datos.',
  }),
  'claim-lost': ({ claim }) => ({
    title: 'Claim perdido',
    lead: `El claim ${claim} perdió su volumen.`,
    rest: 'Ningún pod nuevo puede usarlo.',
  }),
  'claim-ending': ({ claim }) => ({
    title: 'El claim debe irse',
    lead: `El claim ${claim} está marcado para eliminar.`,
    rest: 'Se queda mientras un pod lo use.',
  }),
  'volume-retained': ({ volume }) => ({
    title: 'Volumen liberado',
    lead: `El volumen ${volume} queda Released y conserva sus datos.`,
    rest: 'Ningún claim lo recibe hasta que alguien borre su claimRef.',
  }),
  'volume-deleted': ({ claim }) => ({
    title: 'Datos eliminados',
    lead: `El volumen de ${claim} se elimina con todos sus datos.`,
    rest: 'Su reclaim policy era Delete.',
  }),
  'disk-attached': ({ node }) => ({
    title: 'Disco conectado',
    lead: `La nube conectó un disco a ${node}.`,
    rest: 'El kubelet ya puede montarlo.',
  }),
  'disk-detached': ({ node }) => ({
    title: 'Disco libre',
    lead: `La nube desconectó un disco de ${node}.`,
    rest: 'Puede usarlo otro nodo de su zona.',
  }),
  'disk-held': ({ pod }) => ({
    title: 'El disco está ocupado',
    lead: `${pod} espera: otro nodo tiene su disco.`,
    rest: 'Un nodo que calla lo retiene seis minutos tras irse su pod.',
  }),
  'pod-lacks-storage': ({ pod, because }) => ({
    title: 'Sin volumen no hay nodo',
    lead: `El scheduler no puede asignar ${pod}.`,
    rest: BECAUSE[because],
  }),

  'pod-nominated': ({ pod, node }) => ({
    title: 'Hay que hacer espacio',
    lead: `${pod} no cabe, pero tiene más prioridad que pods de ${node}.`,
    rest: 'El scheduler le reserva ese nodo.',
  }),
  'pod-preempted': ({ pod, node, priority }) => ({
    title: 'Un pod debe irse',
    lead: `El scheduler elimina ${pod}, de prioridad ${priority}, para hacer espacio en ${node}.`,
    rest: 'Eso es preemption.',
  }),
  'room-taken': ({ pod, node }) => ({
    title: 'Ya hay espacio',
    lead: `Ya hay espacio en ${node}.`,
    rest: `El scheduler se lo da a ${pod}.`,
  }),
  'pod-displaced': ({ pod }) => ({
    title: 'El kubelet hace espacio',
    lead: `El kubelet detiene ${pod}.`,
    rest: 'Un pod crítico necesita su espacio.',
  }),

  'kind-added': ({ kind }) => ({
    title: 'Un tipo nuevo',
    lead: `El API server ya sirve el tipo ${kind}.`,
    rest: 'Valida cada objeto con su esquema.',
  }),
  'kind-removed': ({ kind }) => ({
    title: 'Un tipo menos',
    lead: `El tipo ${kind} desaparece, con todos sus objetos.`,
    rest: '',
  }),
  'custom-stored': ({ kind, name }) => ({
    title: 'Guardado, nada más',
    lead: `${upper(theObject(kind, name))} cumple su esquema y se guarda.`,
    rest: 'Para que pase algo haría falta un operador.',
  }),
  'api-availability': ({ group, isAvailable }) => {
    const not = isAvailable ? '' : 'no ';
    return {
      title: `API ${not}disponible`,
      lead: `La API ${group} ${not}está disponible.`,
      rest: `Su Service ${not}tiene un pod listo.`,
    };
  },
};

export const MILESTONE_BEATS = reworded(ONE, (text, more) =>
  more ? { ...text, rest: `${text.rest} Lo mismo con ${number(more)} más.` } : text,
);
export const MILESTONES = reworded(ONE, ({ lead, rest }) => `${lead} ${rest}`.trim());
