import type { WishFacts } from '../../../words/beat-facts.ts';
import { by, upper } from '../../../words/en/numbers.ts';
import type { BeatText, Words } from '../../../words/language.ts';
import { DEEDS, instead, some, WISH_KEPT } from './common.ts';
import { aKind, listed, number, several, theObject } from './grammar.ts';

const kept = (lead: string, wishes = 1): BeatText => ({
  title: by(wishes, WISH_KEPT, 'Los deseos se guardan'),
  lead,
  rest: `El API server revisa ${by(wishes, 'el', 'cada')} deseo y etcd lo guarda.`,
});

export const WISH_BEATS: Words<WishFacts, BeatText> = {
  'copies-wanted': ({ app, copies }) => kept(`Pides ${several(copies, 'una copia')} de ${app}.`),
  'apps-wanted': ({ apps, copies }) => kept(`Pides ${several(apps, 'una app')}, ${some(copies)} en total.`, apps),
  'pods-wanted': ({ pods, isGated }) => ({
    ...kept(`Pides ${several(pods.length, `un pod: ${pods[0]}`, 'pods')}.`),
    ...(isGated && { rest: 'Su scheduling gate está cerrado: hasta que se abra, nadie busca lugar.' }),
  }),
  'everywhere-wanted': ({ app }) => kept(`Pides una copia de ${app} en cada nodo.`),
  'copies-changed': ({ app, before, now }) => ({
    title: upper(instead(now, before)),
    lead: `Quieres ${several(now, 'una copia')} de ${app}, no ${by(before, 'una', number(before))}.`,
    rest: 'Por ahora solo cambia el número en etcd.',
  }),
  'version-changed': ({ app, image }) => ({
    title: 'Pides otra versión',
    lead: `Quieres que ${app} ejecute ${image}.`,
    rest: 'Por ahora solo cambia el deseo: los pods son los de antes.',
  }),
  'services-wanted': ({ services, ip, ready }) =>
    services.length > 1
      ? {
          title: `${upper(number(services.length))} Services`,
          lead: `Pides ${number(services.length)} Services:`,
          rest: 'cada uno es un nombre para los pods que tenga detrás.',
        }
      : {
          title: ip === undefined ? 'Un nombre' : 'Una dirección',
          lead:
            ip === undefined
              ? `${services[0]} es ahora un nombre para varios pods.`
              : `El Service ${services[0]} recibe una dirección para todos sus pods: ${ip}.`,
          rest: ready === 0 ? 'Aún no hay nadie detrás.' : `Detrás hay ${some(ready)}.`,
        },
  'objects-kept': ({ verb, kinds, names }) => {
    const lead = `${upper(DEEDS[verb])}s ${by(names.length, theObject(kinds[0], names[0]), listed(kinds.map(aKind)))}.`;
    return verb === 'delete'
      ? { title: 'Eliminado', lead, rest: 'Después se limpia lo que dependía de ello.' }
      : kept(lead, names.length);
  },
  'pods-deleted': ({ pods, app, owner, isEviction }) => ({
    title: by(pods, 'Un pod debe irse', 'Unos pods deben irse'),
    lead: `${isEviction ? 'Desalojas' : 'Eliminas'} ${owner === 'Pod' ? several(pods, `el pod ${app}`, 'pods') : `${some(pods)} de ${app}`}.`,
    rest:
      owner === 'Node'
        ? 'Es solo el reflejo de un pod estático: los contenedores siguen.'
        : `${by(pods, 'Su kubelet detiene', 'Sus kubelets detienen')} los contenedores.`,
  }),
  'node-closed': ({ node, pods }) => ({
    title: `${node} no acepta pods`,
    lead: `Acordonas ${node}: no entran pods nuevos.`,
    rest: pods === 0 ? '' : by(pods, 'El que ya está se queda.', `Los ${number(pods)} que ya están se quedan.`),
  }),
  'node-opened': ({ node }) => ({
    title: `${node} ya acepta pods`,
    lead: `Reabres ${node}:`,
    rest: 'el scheduler puede volver a elegirlo.',
  }),
  'nothing-changed': () => ({ title: 'Nada cambia', lead: 'Nada cambia:', rest: 'todo está ya como lo pides.' }),
};
