import type { ClusterFacts } from '../../../words/beat-facts.ts';
import { clipped } from '../../../words/en/beats-of-pods.ts';
import type { Fact, FaultName } from '../../../words/facts.ts';
import type { BeatText, Words } from '../../../words/language.ts';
import { wordsOf } from '../../../words/say.ts';
import { FACTS } from './facts.ts';
import { FAULTS, targetOf } from './faults.ts';
import { beat, by, listed, number, several, upper } from './grammar.ts';
import { capital, den, der } from './speakers.ts';

export const CLUSTER_BEATS: Words<ClusterFacts, BeatText> = {
  'nodes-silent': ({ nodes }) =>
    beat(
      doing(nodes, 'schweigt', 'schweigen'),
      `Der Node-Controller hat zu lange nichts von ${listed(nodes)} gehört`,
      `und setzt ${by(nodes.length, 'ihn', 'sie')} auf Unknown.`,
    ),
  'nodes-back': ({ nodes }) =>
    beat(
      `${doing(nodes, 'ist', 'sind')} zurück`,
      `${doing(nodes, 'ist', 'sind')} zurück:`,
      by(nodes.length, 'Sein Kubelet meldet Ready.', 'Ihre Kubelets melden Ready.'),
    ),
  'nodes-joined': ({ nodes }) =>
    beat(
      upper(several(nodes.length, 'ein neuer Node', 'neue Nodes')),
      `${doing(nodes, 'tritt', 'treten')} dem Cluster bei:`,
      by(nodes.length, 'Sein Kubelet hat ihn angemeldet.', 'Ihre Kubelets haben sie angemeldet.'),
    ),
  'node-unwell': ({ node, why }) =>
    beat(
      `${node} ist nicht bereit`,
      `Das Kubelet auf ${node} meldet, dass sein Node nicht bereit ist.`,
      why && clipped(why),
    ),
  'node-tainted': ({ node, effects }) =>
    effects.length === 0
      ? beat(
          `${node} ist wieder frei`,
          `Der Node-Controller entfernt die Taints von ${node}:`,
          'Neue Pods dürfen kommen.',
        )
      : beat(
          `${node} ist markiert`,
          `Der Node-Controller gibt ${node} einen Taint:`,
          effects.includes('NoExecute')
            ? 'Pods, die ihn nicht tolerieren, müssen bald gehen.'
            : 'Neue Pods kommen nicht dorthin.',
        ),
  'objects-written': ({ who, verb, kinds, names }) =>
    beat(
      listed(kinds),
      `${capital(listed(parts([who])))} ${VERBS[verb]} ${several(names.length, `${kinds[0]} ${names[0]}`, 'Objekte')}.`,
    ),
  'leaders-chosen': ({ who, isAgain }) =>
    beat(
      isAgain ? 'Sie führen wieder' : 'Neue Leader',
      `${doing(parts(who), 'führt', 'führen')} ${isAgain ? 'wieder' : 'jetzt'} auf ${listed([...new Set(who.map((one) => one.split('@')[1] ?? ''))])}.`,
      isAgain ? 'Erst musste der alte Lease ablaufen.' : 'Wer bisher führte, hat seinen Lease nicht erneuert.',
    ),
  'etcd-led': ({ node }) =>
    beat(
      'Ein neuer Leader für etcd',
      'Die Mitglieder von etcd wählen einen neuen Leader:',
      `den auf ${node}. Es wird weiter geschrieben.`,
    ),
  'parts-ended': ({ who, hasLostLease }) =>
    beat(
      doing(parts(who), 'endet', 'enden'),
      `${doing(parts(who), 'beendet', 'beenden')} sich.`,
      hasLostLease ? 'Wer seinen Lease nicht erneuern kann, darf nicht handeln.' : '',
    ),
  'parts-started': ({ who }) =>
    beat(
      `${doing(parts(who), 'ist', 'sind')} zurück`,
      `${doing(parts(who), 'wurde', 'wurden')} neu gestartet.`,
      who.every((one) => one.startsWith('apiserver@')) ? 'Nichts ist verloren: Was er wusste, steht in etcd.' : '',
    ),
  'cut-off': ({ whom, clients }) => {
    const them = listed(parts(whom, den));
    return beat(
      `Niemand erreicht ${them}`,
      `${upper(number(clients))} Prozesse erreichen ${them} nicht.`,
      'Sie arbeiten mit dem, was sie wissen, und versuchen es erneut.',
    );
  },
  broken: ({ fault, pods, etcd }) => {
    if (fault.kind !== 'node-power-off') {
      const { begun, title } = FAULTS[fault.kind as FaultName];
      const key = fault.kind === 'component-crash' ? targetOf(fault).replace(/@.*/, '') : fault.kind;
      return beat(titleOf(begun(fault), title), begun(fault), MEANINGS[key]);
    }
    const title = `${targetOf(fault)} ohne Strom`;
    const lead = `Auf ${targetOf(fault)} fällt der Strom aus.`;
    if (etcd !== undefined)
      return beat(
        title,
        lead,
        `${etcd.left} von ${etcd.members} etcd-Mitgliedern ${by(etcd.left, 'bleibt', 'bleiben')}: ${etcd.left * 2 > etcd.members ? 'eine Mehrheit, also wird weiter' : 'keine Mehrheit, also wird nichts'} geschrieben.`,
      );
    return beat(
      title,
      lead,
      `Niemand erfährt es: ${pods === 0 ? 'Nur seine Nachrichten bleiben aus' : `${by(pods, 'Sein Pod gilt', `Seine ${number(pods)} Pods gelten`)} noch als laufend`}.`,
    );
  },
  'outside-told': ({ fact }) => {
    const [lead, rest] = halves(fact);
    return beat(titleOf(lead, OUTSIDE[fact.say] ?? 'Behoben'), lead, rest);
  },
  'message-told': ({ label, fact }) => beat(label, ...halves(fact)),
};

const VERBS = { create: 'erstellt', change: 'ändert', delete: 'löscht' } as const;

const OUTSIDE: Readonly<Record<string, string>> = {
  'fault-planned': 'Geplant',
  'users-ask': 'Nutzer kommen',
  'users-rest': 'Nutzer gehen',
};

/** What follows at once, by the kind of fault or the component that crashes. */
const MEANINGS: Readonly<Record<string, string>> = {
  'node-reboot': 'Seine Container stoppen und starten danach neu.',
  'kubelet-stop': 'Die Container laufen weiter, aber niemand meldet sie.',
  'runtime-stop': 'Die Container laufen weiter; keiner lässt sich starten oder stoppen.',
  'kube-proxy-stop': 'Seine Regeln bleiben und folgen keiner Änderung.',
  partition: 'Beide Seiten arbeiten mit ihrem letzten Stand weiter.',
  'image-pull-error': 'Was ein Node schon hat, startet dort weiterhin.',
  apiserver: 'Was läuft, läuft weiter; Neues kann niemand verlangen.',
  scheduler: 'Bis er zurück ist, bekommen neue Pods keinen Platz.',
  'controller-manager': 'Bis er zurück ist, vergleicht niemand Ist und Soll.',
};

const doing = (names: readonly string[], one: string, more: string): string =>
  `${capital(listed(names))} ${by(names.length, one, more)}`;

/** Processes without their machines, each once. */
const parts = (who: readonly string[], named = der): string[] => [
  ...new Set(who.map((one) => named(one).replace(/ auf .*/, ''))),
];

/** A sentence of up to six words is its own title. */
const titleOf = (text: string, otherwise: string): string =>
  /^(\S+ ){0,5}\S+\.$/.test(text) ? text.slice(0, -1) : otherwise;

function halves(fact: Fact): [lead: string, rest: string] {
  const [lead = '', ...more] = wordsOf(FACTS, fact).split(/(?<=[.:]) /);
  return [lead, more.join(' ')];
}
