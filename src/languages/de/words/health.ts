import type { Elected, HealthFacts } from '../../../words/facts.ts';
import type { Language, Words } from '../../../words/language.ts';
import { by, count } from './grammar.ts';

export const HEALTH_TITLES: Language['health'] = {
  etcd: 'etcd',
  writes: 'Schreiben',
  reads: 'Aktuell lesen',
  cache: 'Cache lesen',
  way: 'Load Balancer',
  scheduling: 'Scheduling',
  controllers: 'Controller',
  cloud: 'Cloud-Controller',
  nodes: 'Nodes',
  pods: 'Laufende Pods',
  services: 'Services',
};

export const HEALTH_TROUBLES: Language['troubles'] = {
  etcd: { degraded: 'etcd fehlt ein Mitglied', stopped: 'etcd ohne Leader' },
  writes: { degraded: 'Nicht jeder API-Server schreibt', stopped: 'Nichts lässt sich ändern' },
  reads: { degraded: 'Lesen klappt nicht immer', stopped: 'Aktueller Stand unbekannt' },
  cache: { degraded: 'Gelesenes kann alt sein', stopped: 'Nichts lässt sich lesen' },
  way: { degraded: 'Ein API-Server fehlt', stopped: 'Kein Weg zum API-Server' },
  scheduling: { degraded: 'Scheduler gestört', stopped: 'Neue Pods ohne Node' },
  controllers: { degraded: 'Controller gestört', stopped: 'Kein Controller aktiv' },
  cloud: { degraded: 'Cloud-Controller gestört', stopped: 'Niemand fragt die Cloud' },
  nodes: { degraded: 'Nicht jeder Node meldet sich', stopped: 'Kein Node meldet sich' },
  pods: { degraded: 'Manche Container nicht steuerbar', stopped: 'Kein Pod läuft' },
  services: { degraded: 'Nodes mit alten Regeln', stopped: 'Alle Regeln sind alt' },
};

const NO_SERVER = 'Kein API-Server läuft.';

export const HEALTH: Words<HealthFacts> = {
  'etcd-down': () => 'Kein Mitglied von etcd läuft.',
  'etcd-electing': ({ running, voters }) =>
    `Leader-Wahl: ${running} von ${voters} Mitgliedern ${by(running, 'läuft', 'laufen')}.`,
  'etcd-leaderless': ({ running, voters, needed }) =>
    `Kein Leader: ${running} von ${voters} Mitgliedern ${by(running, 'läuft', 'laufen')}, ${running < needed ? `nötig sind ${needed}` : `aber keine ${needed} sind sich einig`}.`,
  'etcd-in-touch': ({ inTouch, voters, spare }) =>
    voters === 1
      ? 'Das einzige Mitglied führt sich selbst.'
      : `${inTouch} von ${voters} Mitgliedern in Kontakt; ${spare <= 0 ? 'keines darf mehr' : `${count(spare, 'darf', 'dürfen')} noch`} ausfallen.`,
  'writes-work': () => 'Änderungen werden geschrieben.',
  'writes-down': ({ because }) =>
    `Nichts lässt sich ändern: ${because === 'no-server' ? NO_SERVER : 'Schreiben bleibt ohne Antwort.'}`,
  'writes-wait': () => 'Änderungen warten, bis etcd einen Leader hat.',
  'writes-partly': ({ able, servers }) =>
    `Nur ${able} von ${servers} API-Servern ${by(able, 'kann', 'können')} schreiben.`,
  'reads-work': () => 'etcd bestätigt, was gelesen wird.',
  'reads-down': ({ because }) =>
    because === 'no-server' ? NO_SERVER : 'Niemand kennt den neuesten Stand: etcd antwortet nicht.',
  'cache-serves': ({ whom, shows }) =>
    `Listen und Watches werden ${whom === undefined ? '' : `${SERVED[whom]} `}bedient${shows === undefined ? '' : `, ${SHOWN[shows]}`}.`,
  'cache-down': ({ because }) =>
    because === 'no-server' ? NO_SERVER : 'Die Caches der API-Server sind leer oder aufgegeben.',
  'balancer-works': ({ up, servers }) =>
    `${up} von ${servers} API-Servern ${by(up, 'besteht', 'bestehen')} den Health-Check.`,
  'balancer-down': () => 'kubectl und die Nodes haben keinen Weg zu den API-Servern.',
  'leader-acts': ({ of, host, standby }) =>
    `${ELECTED[of].works}: Der ${ELECTED[of].who} auf ${host} führt${standby > 0 ? `, ${standby} in Reserve` : ''}.`,
  'leader-late': ({ of, host }) =>
    `Der ${ELECTED[of].who} auf ${host} kann seinen Lease nicht erneuern und wird aufgeben.`,
  'leader-missing': ({ of, isRunning }) =>
    `${ELECTED[of].stands}: Kein ${ELECTED[of].who} ${isRunning ? 'hält den Lease' : 'läuft'}.`,
  'nodes-report': ({ reporting, nodes }) => {
    if (nodes === 0) return 'Es gibt keine Nodes.';
    if (reporting === 0) return 'Kein Node meldet sich mehr.';
    return reporting === nodes
      ? 'Alle Nodes melden sich.'
      : `${reporting} von ${nodes} Nodes ${by(reporting, 'meldet', 'melden')} sich.`;
  },
  'pods-run': ({ pods, runtimes, nodes }) =>
    pods === 0
      ? 'Kein Pod läuft.'
      : `${count(pods, 'Pod läuft', 'Pods laufen')}${runtimes < nodes ? ` auf ${runtimes} von ${nodes} Nodes` : '; dafür ist keine Control Plane nötig'}.`,
  'services-down': () => 'Kein kube-proxy läuft: Die Regeln bleiben, wie sie sind.',
  'services-old': () => 'Auf allen laufenden Nodes bleiben die Regeln stehen: Von den API-Servern kommt nichts Neues.',
  'services-follow': ({ behind }) =>
    behind === 0
      ? 'Jeder Node folgt den Services.'
      : `Auf ${count(behind, 'Node')} gelten die Regeln weiter, werden aber nicht aktualisiert.`,
};

const SERVED = {
  'own-machines': 'nur auf den Maschinen der API-Server',
  connected: 'nur über bestehende Verbindungen',
};

const SHOWN = {
  past: 'zeigen aber Vergangenes: Von etcd kommt nichts Neues',
  lost: 'zeigen aber bis zum Neustart der API-Server, was etcd verloren hat',
};

const ELECTED: Readonly<Record<Elected, { who: string; works: string; stands: string }>> = {
  scheduling: { who: 'Scheduler', works: 'Neue Pods bekommen einen Node', stands: 'Neue Pods warten auf einen Node' },
  controllers: { who: 'Controller-Manager', works: 'Controller handeln', stands: 'Kein Controller handelt' },
  cloud: {
    who: 'Cloud-Controller-Manager',
    works: 'Nötiges wird bei der Cloud bestellt',
    stands: 'Neue Nodes und Load Balancer warten',
  },
};
