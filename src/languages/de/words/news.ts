import type { NewsFacts, WrittenRules } from '../../../words/facts.ts';
import type { Words } from '../../../words/language.ts';
import { by } from './grammar.ts';
import { Der, dem, den } from './speakers.ts';

const TRIES_AGAIN = 'arbeitet mit dem letzten Stand weiter und versucht es erneut.';

export const NEWS: Words<NewsFacts> = {
  'request-checked': ({ isKnown }) =>
    isKnown
      ? 'Der API-Server prüft die Anfrage und schreibt in etcd.'
      : 'Der API-Server prüft die Anfrage: Wer fragt (Authentifizierung), darf er das (Autorisierung), ist es hier erlaubt (Admission), ist es gültig (Validierung)? Dann schreibt er in etcd.',
  'object-looked-for': ({ kind, name }) => `kubectl fragt den API-Server, ob es ${kind} ${name} schon gibt.`,
  'object-missing': ({ kind, name }) =>
    `Der API-Server kennt ${kind} ${name} nicht (404), also legt kubectl das Objekt an.`,
  'write-refused': ({ who }) =>
    `Der API-Server lehnt eine Änderung ab (409 Conflict): Das Objekt hat sich seit dem Lesen geändert. ${Der(who)} versucht es mit dem neuen Stand.`,
  'node-known': ({ who }) =>
    `${Der(who)} will seinen Node anmelden. Der ist schon bekannt (409), und damit geht es weiter.`,
  'pod-queued': ({ pod }) => `Der Scheduler erfährt von Pod ${pod}, der keinen Node hat, und reiht ihn ein.`,
  'pod-taken': ({ who, pod }) => `${Der(who)} erfährt, dass Pod ${pod} jetzt ihm gehört, und legt los.`,
  'deployment-seen': ({ deployment }) =>
    `Der Deployment-Controller erfährt von ${deployment}. Er beobachtet den API-Server; niemand ruft ihn auf.`,
  'sandbox-wanted': ({ who, pod }) =>
    `${Der(who)} bittet die Container-Runtime um eine Sandbox für ${pod}: das eigene Netz des Pods samt Adresse.`,
  'image-pulled': ({ who, image }) => `${Der(who)} lädt ${image}. Das Kubelet wartet.`,
  'container-wanted': ({ who, container, image }) =>
    `${Der(who)} lässt Container ${container} aus ${image} erstellen und starten.`,
  'container-stopped': ({ who, seconds }) =>
    `${Der(who)} lässt einen Container stoppen: erst per Signal, nach ${seconds} s mit Gewalt.`,
  'process-ended': ({ who, exitCode, why }) =>
    `${Der(who)} endet mit Exit-Code ${exitCode}${why === undefined ? '' : `: ${ENDS_ITSELF[why]}`}.`,
  'rules-written': ({ node, rules }) => `kube-proxy schreibt den Paketfilter von ${node} neu: ${meaning(rules)}.`,
  'peer-unreachable': ({ who, whom }) => `${Der(who)} erreicht ${den(whom)} nicht, ${TRIES_AGAIN}`,
  'peer-lost': ({ who, whom }) => `${Der(who)} hat die Verbindung mit ${dem(whom)} verloren, ${TRIES_AGAIN}`,
  'client-turned-away': ({ whom }) =>
    `Der Load Balancer findet keinen API-Server und schließt die Verbindung. ${Der(whom)} ${TRIES_AGAIN}`,
};

const ENDS_ITSELF = {
  'lease-lost': 'Er führte, konnte seinen Lease 10 s lang nicht erneuern und darf ohne ihn nicht handeln',
  'no-member': 'Es ist kein Mitglied der Gruppe oder hat seine Daten verloren',
};

function meaning(rules: WrittenRules): string {
  if (rules.of === 'many') return 'Verbindungen zu virtuellen Adressen folgen jetzt diesen Regeln';
  if (rules.of === 'removed') return `Service ${rules.service} hat dort keine Adresse mehr`;
  const { service, address, pods } = rules;
  return `Verbindungen zu Service ${service} (${address}) ${pods === 0 ? 'werden jetzt abgelehnt, denn kein Pod ist bereit' : `gehen jetzt an ${by(pods, 'seinen einzigen Pod', `einen seiner ${pods} Pods`)}`}`;
}
