import type { EtcdFacts, MemberChange } from '../../../words/facts.ts';
import type { Words } from '../../../words/language.ts';
import { al, El, el } from './speakers.ts';

export const ETCD: Words<EtcdFacts> = {
  'watches-ended': ({ who }) =>
    `${El(who)} lleva tres comprobaciones sin líder, una por segundo. Cierra los watches de sus clientes: no sabe si lo que ven sigue siendo cierto.`,
  'votes-sounded': ({ who, term }) =>
    `${El(who)} agotó su plazo sin oír a un líder. Pregunta a los demás si votarían por él en el mandato ${term}; preguntar no abre un mandato.`,
  'election-begun': ({ who, term, isTold }) =>
    isTold
      ? `${El(who)} debe tomar el relevo: se presenta de inmediato al mandato ${term}.`
      : `Una mayoría votaría por ${el(who)}: se presenta al mandato ${term} y vota por sí mismo.`,
  'vote-given': ({ who, whom, term }) =>
    `${El(who)} vota por ${el(whom)}: es su primer voto del mandato ${term}, y para un log tan reciente como el suyo.`,
  'vote-refused': ({ who, whom, term }) =>
    `${El(who)} no vota por ${el(whom)}: ya votó por otro en el mandato ${term}, o su log es más reciente.`,
  'leader-elected': ({ who, term }) =>
    `${El(who)} lidera el mandato ${term}: lo eligió la mayoría. Con una entrada vacía confirma lo que dejaron los mandatos anteriores.`,
  'leader-deposed': ({ who, term }) => `${El(who)} se entera de que empezó el mandato ${term} y deja de liderar.`,
  'leadership-handed-over': ({ who, whom }) => `${El(who)} cede el liderazgo ${al(whom)}, que tiene todo el log.`,
  'snapshot-sent': ({ who, whom }) =>
    `${El(who)} envía ${al(whom)} un snapshot de todos los datos: el log que le falta ya no se conserva.`,

  'member-wanted': ({ host, member, change }) =>
    `Pides a etcd en ${host} ${WISHES[change]} a ${member}. Antes debe anotarlo una mayoría.`,
  'member-changed': ({ member, change }) => `${member} ${DONE[change]}`,
  'member-change-refused': ({ error }) => `etcd se niega: ${error}.`,
};

const WISHES: Readonly<Record<MemberChange, string>> = {
  add: 'añadir al grupo',
  'add-learner': 'añadir como learner',
  promote: 'dar voto',
  remove: 'quitar del grupo',
};

const DONE: Readonly<Record<MemberChange, string>> = {
  add: 'ya es miembro de etcd, con voto: cuenta para la mayoría, corra o no.',
  'add-learner': 'ya es miembro de etcd, como learner: recibe el log y no vota.',
  promote: 'ya tiene voto en etcd.',
  remove: 'ya no es miembro de etcd: la mayoría se cuenta sin él.',
};
