import type { UnreadyPod, WriteFacts } from '../../../words/facts.ts';
import type { Words } from '../../../words/language.ts';
import { count, ended } from './grammar.ts';
import { Der } from './speakers.ts';

export const WRITES: Words<WriteFacts> = {
  'object-created': ({ who, kind, name }) => `${Der(who)} erstellt ${kind} ${name}.`,
  'object-changed': ({ who, kind, name }) => `${Der(who)} ändert ${kind} ${name}.`,
  'object-ending': ({ who, kind, name }) =>
    `${Der(who)} merkt ${kind} ${name} zum Löschen vor; Finalizer halten das Objekt, bis sie fertig sind.`,
  'object-removed': ({ who, kind, name }) => `${Der(who)} lässt ${kind} ${name} aus dem Speicher entfernen.`,
  'pod-created': ({ who, pod, isPlaced }) =>
    `${Der(who)} erstellt Pod ${pod}.${isPlaced ? '' : ' Er hat noch keinen Node und ist nur ein Eintrag.'}`,
  'static-pod-shown': ({ who, pod }) =>
    `${Der(who)} zeigt seinen statischen Pod ${pod} in der API. Er läuft aus einer Datei auf dem Node.`,
  'pod-placed': ({ pod, node }) =>
    `Der Scheduler bindet ${pod} an ${node}. Er trägt nur den Namen ein; die Container startet das Kubelet dort.`,
  'pod-unplaceable': ({ pod, message }) => `Der Scheduler findet keinen Node für ${pod}: ${ended(message)}`,
  'pod-address': ({ who, pod, address }) => `${Der(who)} meldet die Adresse von Pod ${pod}: ${address}.`,
  'pod-phase': ({ who, pod, phase }) => `${Der(who)} meldet Pod ${pod} als ${phase}.`,
  'pod-ready': ({ who, pod }) => `${Der(who)} meldet Pod ${pod} als Ready: Er darf jetzt Traffic bekommen.`,
  'pod-unready': ({ who, pod, why }) =>
    `${Der(who)} meldet Pod ${pod} als nicht bereit (${reasonOf(why)}): Er soll keine neuen Verbindungen bekommen.`,
  'pod-ending': ({ who, pod, node, graceSeconds }) =>
    `${Der(who)} merkt Pod ${pod} zum Löschen vor. Das Kubelet auf ${node} gibt den Containern ${graceSeconds} s zum Stoppen.`,
  'pod-given-up': ({ who, pod, node }) =>
    `${Der(who)} merkt Pod ${pod} zum Löschen vor, weil sein Node schweigt. Der Eintrag bleibt, bis das Kubelet auf ${node} bestätigt oder der Node endgültig weg ist.`,
  'pod-gone': ({ who, pod }) => `Pod ${pod} ist weg: ${Der(who)} hat bestätigt, dass nichts übrig ist.`,
  'container-backs-off': ({ container, pod, wait = 'Back-off' }) =>
    `Container ${container} von ${pod} endet immer wieder, also wartet das Kubelet vor dem nächsten Start (${wait}). Der Pod bleibt auf seinem Node.`,
  'container-restarted': ({ container, pod, restarts, exitCode, reason }) =>
    `Container ${container} von ${pod} endete${exitCode === undefined ? '' : ` (Exit-Code ${exitCode}, ${reason})`}, und das Kubelet hat ihn im selben Pod wieder gestartet: Neustart ${restarts}.`,
  'container-misconfigured': ({ container, pod, message }) =>
    `Container ${container} von ${pod} kann nicht starten: ${message}.`,
  'image-unpullable': ({ container, pod, image }) =>
    `Container ${container} von ${pod} kann nicht starten: Sein Image ${image} lässt sich nicht laden.`,
  'image-pull-backs-off': ({ container, pod, image }) =>
    `Container ${container} von ${pod} wartet auf ${image}; das Kubelet versucht immer seltener, es zu laden.`,
  'node-registered': ({ who }) => `${Der(who)} meldet seinen Node beim API-Server an.`,
  'node-ready': ({ who, node }) => `${Der(who)} meldet ${node} als Ready.`,
  'node-unready': ({ who, node, message }) => `${Der(who)} meldet ${node} als NotReady: ${message}.`,
  'node-silent': ({ who, node }) =>
    `${Der(who)} hat in der Frist keinen Heartbeat von ${node} gesehen und setzt ihn auf NotReady (Unknown). Auf dem Node ändert das nichts.`,
  'node-tainted': ({ who, node, taint, evicts }) =>
    `${Der(who)} gibt ${node} den Taint ${taint}. ${evicts ? 'Pods gehen, wenn ihre Toleration abläuft, standardmäßig nach 300 s.' : 'Neue Pods kommen nicht dorthin.'}`,
  'node-untainted': ({ who, node, taint }) => `${Der(who)} entfernt den Taint ${taint} von ${node}.`,
  'node-cordoned': ({ who, node }) => `${Der(who)} sperrt ${node}: Was dort läuft, bleibt; Neues kommt nicht.`,
  'node-uncordoned': ({ who, node }) => `${Der(who)} gibt ${node} frei.`,
  'deployment-created': ({ who, deployment, pods }) =>
    `${Der(who)} erstellt Deployment ${deployment} für ${count(pods, 'Pod')}. Das ist ein gespeicherter Wunsch; noch läuft nichts.`,
  'deployment-scaled': ({ who, deployment, pods, before }) =>
    `${Der(who)} will für Deployment ${deployment} ${count(pods, 'Pod')} statt ${before}.`,
  'deployment-image': ({ who, deployment, images, before }) =>
    `${Der(who)} ändert das Image in Deployment ${deployment} von ${before} auf ${images}: Ein Rolling Update beginnt.`,
  'deployment-changed': ({ who, deployment }) => `${Der(who)} ändert, was Deployment ${deployment} verlangt.`,
  'deployment-counted': ({ who, deployment, available, wanted, isDone }) =>
    `${Der(who)} zählt für ${deployment}: ${available > wanted ? `${count(available, 'Pod')} verfügbar; nach dem Austausch noch ${wanted}.` : `${available} von ${count(wanted, 'Pod')} verfügbar.${isDone ? ' Ist und Soll stimmen überein.' : ''}`}`,
  'replicaset-created': ({ who, replicaSet, pods }) =>
    `${Der(who)} erstellt ReplicaSet ${replicaSet} für ${pods === 0 ? 'diese Version, zunächst ohne Pods' : `${count(pods, 'Pod')} dieser Version`}.`,
  'replicaset-scaled': ({ who, replicaSet, pods, before }) =>
    `${Der(who)} skaliert ReplicaSet ${replicaSet} von ${before} auf ${pods}.`,
  'daemonset-created': ({ who, daemonSet }) =>
    `${Der(who)} erstellt DaemonSet ${daemonSet}: ein Pod auf jedem passenden Node.`,
  'service-created': ({ who, service, address }) =>
    `${Der(who)} erstellt Service ${service}${address === undefined ? '' : ` und bekommt die virtuelle Adresse ${address}. Dort lauscht kein Prozess: Daraus werden Regeln auf jedem Node`}.`,
  'endpoints-written': ({ who, service, ready, before }) =>
    `${Der(who)} schreibt das EndpointSlice von Service ${service}: ${ready} bereit${before === undefined ? '' : `, vorher ${before}`}.`,
  'namespace-ending': ({ namespace }) =>
    `Namespace ${namespace} wird aufgelöst: Nichts Neues darf hinein, und sein Inhalt wird gelöscht.`,
  'lease-taken': ({ who, host, lease, from }) =>
    `${Der(who)} auf ${host} übernimmt den Lease ${lease}${from === undefined ? '' : `, den ${from} 15 s lang nicht erneuert hat`}. Ab jetzt führt er, und andere warten.`,
  'lease-returned': ({ who, lease }) => `${Der(who)} gibt den Lease ${lease} zurück: Wer wartet, darf sofort führen.`,
};

function reasonOf(why: UnreadyPod): string {
  switch (why.because) {
    case 'node-silent':
      return 'sein Node antwortet nicht';
    case 'ended':
      return `Container ${why.container} endete mit Exit-Code ${why.exitCode}`;
    case 'not-running':
      return `Container ${why.container} läuft nicht`;
    case 'probe':
      return `Container ${why.container} besteht die Readiness-Probe nicht`;
    case 'condition':
      return why.message ?? 'ein Container ist nicht bereit';
  }
}
