import type { ClusterFacts } from '../../../words/beat-facts.ts';
import { clipped } from '../../../words/en/beats-of-pods.ts';
import { by, upper } from '../../../words/en/numbers.ts';
import type { Fact, FaultValues } from '../../../words/facts.ts';
import type { BeatText, Words } from '../../../words/language.ts';
import { wordsOf } from '../../../words/say.ts';
import { DEEDS, itsPods } from './common.ts';
import { FACTS } from './facts.ts';
import { faultOf, targetOf } from './faults.ts';
import { a, agree, capital, counted, listed, several, theObject } from './grammar.ts';
import { short } from './speakers.ts';

export const CLUSTER_BEATS: Words<ClusterFacts, BeatText> = {
  'nodes-silent': ({ nodes }) => ({
    title: they(nodes, 'calla'),
    lead: `El controlador de nodos lleva demasiado sin saber de ${listed(nodes)}`,
    rest: `y ${by(nodes.length, 'lo', 'los')} marca como Unknown.`,
  }),
  'nodes-back': ({ nodes }) => ({
    title: they(nodes, 'vuelve'),
    lead: `${they(nodes, 'ha')} vuelto:`,
    rest: by(nodes.length, 'su kubelet lo declara Ready.', 'sus kubelets los declaran Ready.'),
  }),
  'nodes-joined': ({ nodes }) => ({
    title: upper(several(nodes.length, 'un nodo nuevo', 'nodos nuevos')),
    lead: `${they(nodes, 'se une')} al clúster:`,
    rest: by(nodes.length, 'su kubelet lo registró.', 'sus kubelets los registraron.'),
  }),
  'node-unwell': ({ node, why }) => ({
    title: `${node} no está listo`,
    lead: `El kubelet de ${node} informa de que su nodo no está listo.`,
    rest: why === undefined ? '' : clipped(why),
  }),
  'node-tainted': ({ node, effects }) =>
    effects.length === 0
      ? {
          title: `${node} queda libre`,
          lead: `El controlador de nodos quita los taints de ${node}:`,
          rest: 'pueden llegar pods nuevos.',
        }
      : {
          title: `${node} queda marcado`,
          lead: `El controlador de nodos pone un taint a ${node}:`,
          rest: effects.includes('NoExecute')
            ? 'los pods que no lo toleren tendrán que irse.'
            : 'no recibe pods nuevos.',
        },
  'objects-written': ({ who, verb, kinds, names }) => ({
    title: listed(kinds),
    lead: `${capital(short(who))} ${DEEDS[verb]} ${several(names.length, theObject(kinds[0], names[0]), 'objetos')}.`,
    rest: '',
  }),
  'leaders-chosen': ({ who, isAgain }) => ({
    title: isAgain ? 'Vuelven a liderar' : 'Nuevos líderes',
    lead: `${they(parts(who), 'lidera')} ${isAgain ? 'de nuevo' : 'ahora'} desde ${listed([...new Set(who.map((one) => one.split('@')[1] ?? ''))])}.`,
    rest: isAgain
      ? 'Hubo que esperar a que venciera el lease anterior.'
      : by(who.length, 'El líder anterior no renovó su lease.', 'Los anteriores no renovaron sus leases.'),
  }),
  'etcd-led': ({ node }) => ({
    title: 'Nuevo líder de etcd',
    lead: 'Los miembros de etcd eligen un nuevo líder:',
    rest: `el de ${node}. Las escrituras siguen.`,
  }),
  'parts-ended': ({ who, hasLostLease }) => ({
    title: they(parts(who), 'termina'),
    lead: `${they(parts(who), 'se detiene')}${hasLostLease ? ':' : '.'}`,
    rest: hasLostLease ? 'sin lease no se debe actuar, y renovarlo es imposible.' : '',
  }),
  'parts-started': ({ who }) => ({
    title: they(parts(who), 'vuelve'),
    lead: `${they(parts(who), 'ha')} vuelto a arrancar.`,
    rest: who.every((one) => one.startsWith('apiserver@')) ? 'No se pierde nada: todo lo que sabía está en etcd.' : '',
  }),
  'cut-off': ({ whom, clients }) => ({
    title: `Nadie llega ${listed(parts(whom).map(a))}`,
    lead: `${upper(several(clients, 'un proceso'))} no ${agree(clients, 'llega')} ${listed(parts(whom).map(a))}.`,
    rest: by(clients, 'Sigue con lo que sabe y reintenta.', 'Siguen con lo que saben y reintentan.'),
  }),
  broken: ({ fault, pods, etcd }) => {
    const said = faultOf(fault).begun(fault);
    if (fault.kind !== 'node-power-off')
      return { title: titleOf(said, shortOf(fault)), lead: said, rest: meaningOf(fault) };
    const title = `${targetOf(fault)} se queda sin luz`;
    const rest =
      etcd === undefined
        ? `Nadie se entera: ${pods === 0 ? 'solo dejan de llegar sus mensajes' : `${itsPods(pods)} aún ${agree(pods, 'figura')} en marcha`}.`
        : `${agree(etcd.left, 'Queda')} ${etcd.left} de ${counted(etcd.members, 'miembro')} de etcd: ${etcd.left * 2 > etcd.members ? 'hay mayoría y las escrituras siguen' : 'sin mayoría no se puede escribir'}.`;
    return { title, lead: `${title}.`, rest };
  },
  'outside-told': ({ fact }) => {
    const halves = inHalves(fact);
    return { title: titleOf(halves.lead, OUTSIDE[fact.say] ?? 'Reparado'), ...halves };
  },
  'message-told': ({ label, fact }) => ({ title: label, ...inHalves(fact) }),
};

/** Titles of what comes from outside, where its sentence is too long for one. */
const OUTSIDE: Readonly<Record<string, string>> = {
  'fault-planned': 'Programado',
  'users-ask': 'Llegan usuarios',
  'users-rest': 'Los usuarios se van',
};

/** What follows at once, by the kind of fault or by the component that crashes. */
const MEANINGS: Readonly<Record<string, string>> = {
  'node-reboot': 'Sus contenedores se detienen, y arrancan cuando vuelve.',
  'kubelet-stop': 'Los contenedores siguen, pero nadie informa de ellos.',
  'runtime-stop': 'Los contenedores siguen; no se puede iniciar ni detener ninguno.',
  'kube-proxy-stop': 'Sus reglas quedan, pero ya no cambian.',
  partition: 'Cada lado sigue con lo último que supo.',
  'image-pull-error': 'Lo que un nodo ya tiene aún arranca allí.',
  apiserver: 'Lo que corre sigue; nadie puede pedir nada nuevo.',
  scheduler: 'Hasta que vuelva, los pods nuevos no reciben lugar.',
  'controller-manager': 'Hasta que vuelva, nadie compara lo que hay con lo pedido.',
};

const meaningOf = (fault: FaultValues): string =>
  MEANINGS[fault.kind === 'component-crash' ? targetOf(fault).replace(/@.*/, '') : fault.kind] ?? '';

function shortOf(fault: FaultValues): string {
  if (fault.kind === 'kube-proxy-stop') return 'Cae kube-proxy';
  return fault.kind === 'component-crash' ? `Cae ${short(targetOf(fault))}` : faultOf(fault).title;
}

const parts = (who: readonly string[]): string[] => [...new Set(who.map(short))];
const they = (names: readonly string[], verb: string): string =>
  `${capital(listed(names))} ${agree(names.length, verb)}`;

/** A sentence of up to six words is its own title. */
const titleOf = (text: string, otherwise: string): string => /^(\S+(?: \S+){0,5})\.$/.exec(text)?.[1] ?? otherwise;

/** The first sentence stands out. */
function inHalves(fact: Fact): Pick<BeatText, 'lead' | 'rest'> {
  const [lead = '', ...more] = wordsOf(FACTS, fact).split(/(?<=[.:]) /);
  return { lead, rest: more.join(' ') };
}
