import type { Tables } from '../../tables.ts';
import { by, several } from '../words/grammar.ts';

export const TABLES: Tables = {
  rules: {
    node: 'Node',
    otherNode: 'Der andere Node',
    view: 'Ansicht',
    views: {
      service: 'Nach Service',
      text: 'Alle Regeln als Text',
      sync: 'Was der letzte Sync änderte',
      difference: 'Unterschiede zu',
      routes: 'Routen zu anderen Nodes',
    },
    printed: {
      iptables: 'Wie iptables-save es ausgibt. Vor jeder Regel: auf wie viele Verbindungen sie zutraf.',
      nftables: 'Wie „nft list table ip kube-proxy“ es ausgibt.',
    },
    routesIntro:
      'Die Wege von diesem Node zu den Pods anderer Nodes, in seinem Kernel. kindnet hat sie gesetzt; sie bleiben, wenn es stoppt, und fehlen nach einem Neustart, bis es wieder läuft.',
    cloudRoutes:
      'Der Node gibt Pakete für Pods anderer Nodes an das Netz der Cloud. Dort gelten die Routen, die der Route-Controller bestellt hat.',
    noRoutes:
      'Keine Routen: kindnet hat seit dem Einschalten keine gesetzt, oder der Cluster hat zu viele Nodes für eine Liste.',
    find: 'Suchen',
    findHint: 'Service, Adresse, Chain',
    none: 'Keine Regeln: Seit dem Einschalten hat niemand in den Kernel dieses Nodes geschrieben.',
    noNodes: 'Noch kein Node.',
    noMachine: 'Hinter diesem Node steht keine Maschine.',
    noMatch: 'Nichts passt.',
    andMore: (n) => `Und ${n} mehr: Such nach dem Namen.`,
    intro:
      'Jede Verbindung, die dieser Node öffnet oder weiterreicht, durchläuft diese Regeln in seinem Kernel. Kein Prozess wird gefragt.*',
    userspace:
      '* Laut älteren Einführungen leitet kube-proxy den Traffic selbst weiter, wenn es keinen Paketfilter gibt. Dieser Userspace-Modus wurde in Kubernetes 1.26 entfernt.',
    connectionsTo: (protocol, addresses, nodePort) =>
      `${protocol.toUpperCase()}-Verbindungen zu ${[...addresses, ...(nodePort ? [`Port ${nodePort} dieses Nodes`] : [])].join(' oder ')}`,
    goTo: (n, isSticky) =>
      by(
        n,
        'gehen an',
        `gehen an einen von diesen, je mit der Chance 1/${n}${isSticky ? '; ein Client bleibt dann dort' : ''}:`,
      ),
    refused: 'werden abgelehnt: Es gibt keinen Endpoint.',
    dropped: 'werden verworfen: Auf diesem Node gibt es keinen Endpoint.',
    soFar: (n) => `bisher ${n}`,
    showLines: (n) => `Die ${by(n, 'Regel', `${n} Regeln`)} und ihre Treffer`,
    powerOff: 'Dieser Node hat keinen Strom: Kernel und Regeln sind weg, bis er hochfährt.',
    noSync: 'kube-proxy läuft auf diesem Node nicht oder hat seit dem Start nichts geschrieben.',
    synced: (seconds, services) =>
      `${seconds === 0 ? 'Gerade eben' : `Vor ${seconds} s`} schrieb kube-proxy die Regeln für ${several(services, 'einen Service', 'Services')}.`,
    unchanged: 'Sie blieben gleich.',
    firstOnly: 'Das sind nur die ersten Änderungen.',
    added: 'Neu',
    removed: 'Entfernt',
    noOther: 'Dieser Cluster hat keinen anderen Node.',
    same: (node, other) => `${node} und ${other} haben für jeden Service dieselben Regeln.`,
    differ: 'Regeln unterscheiden sich, wo ein Service nahe Endpoints bevorzugt oder ein kube-proxy im Rückstand ist.',
    onlyOn: (node) => `Nur auf ${node}`,
  },
};
