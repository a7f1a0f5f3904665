import type { BalancerView } from '../../../model/cluster.ts';
import type { Tables } from '../../tables.ts';
import { count, serviceName } from '../words/grammar.ts';

const API = { works: 'API antwortet', failing: 'API gestört', quota: 'Quota erschöpft', slow: 'API ist langsam' };
const PHASES = { creating: 'im Aufbau', active: 'aktiv', deleting: 'wird gelöscht', stopped: 'gestoppt' };

function balancerIs({ service, phase, healthy, machines }: BalancerView): readonly string[] {
  const state = phase === 'active' ? `${healthy} von ${count(machines, 'Node')} gesund` : PHASES[phase];
  return [`für Service ${serviceName(service)} · ${state}`, `${serviceName(service)} · ${state}`, state];
}

export const TABLES: Tables = {
  cloud: {
    name: 'Die Cloud',
    hint: 'Kein Teil von Kubernetes: Hier werden Maschinen, Load Balancer, Routen und Disks gemietet',
    api: API,
    phases: PHASES,
    machines: ({ machines, stopped }) =>
      `${count(machines, 'Maschine', 'Maschinen')}${stopped > 0 ? `, ${stopped} aus` : ''}`,
    routesAndDisks: ({ routes, disks }) =>
      [' zu Pods', ''].map((to) => `${count(routes, 'Route', 'Routen')}${to} · ${count(disks, 'Disk')}`),
    balancer: 'Load Balancer',
    balancerIs,
    noBalancer: ['Kein Load Balancer'],
    askForAddress: 'Öffentliche Adresse holen',
    spoken: ({ api, counts, balancers }) =>
      [
        `Die Cloud, ${API[api]}`,
        count(counts.machines, 'Maschine', 'Maschinen'),
        count(counts.routes, 'Route', 'Routen'),
        count(counts.disks, 'Disk'),
        `${balancers.length} Load Balancer`,
        ...balancers
          .slice(0, 3)
          .map((one) => `${one.phase === 'creating' ? 'einer' : one.address} ${balancerIs(one)[0]}`),
      ].join(', '),
    sections: {
      api: 'Ihre API',
      machines: 'Maschinen',
      routes: 'Routen',
      disks: 'Disks',
      address: 'Öffentliche Adresse',
    },
    state: 'Zustand',
    quota: 'Load Balancer',
    ofQuota: (used, most) => `${used} von ${most} erlaubten`,
    lastRefusal: 'Letzte Ablehnung',
    service: 'Service',
    address: 'Adresse',
    openTo: 'Offen für',
    everybody: 'alle',
    check: 'Health-Check',
    checkOn: (port) => `Port ${port} jedes Nodes, alle 5 s`,
    node: 'Node',
    health: { healthy: 'bekommt Traffic', unhealthy: 'kein Traffic', unknown: 'noch ungeprüft' },
    noNodes: 'Er hat keine Nodes.',
    machine: 'Maschine',
    zone: 'Zone',
    states: { running: 'läuft', stopped: 'aus', gone: 'weg' },
    range: 'Pods',
    nowhere: (machine) => `ins Leere: ${machine} ist weg`,
    noRoutes: 'Keine: Pods auf verschiedenen Nodes hören einander nicht.',
    disk: 'Disk',
    detached: 'getrennt',
    noDisks: 'Keine: Niemand hat eine angefordert.',
    andMore: (more) => `und ${more} mehr`,
    pending: {
      noCloud:
        'Sie bleibt „pending“: Ohne Cloud baut niemand einen Load Balancer. Die NodePorts funktionieren trotzdem.',
      ofClass: (name) => `Sie ist „pending“: Der Cloud-Controller überlässt sie dem, der die Klasse ${name} umsetzt.`,
      noController: 'Sie ist „pending“: Kein Cloud-Controller-Manager läuft, also fragt niemand die Cloud.',
      asked: 'Sie ist „pending“, bis die Cloud einen Load Balancer gebaut hat.',
    },
    whyPending: 'Warum noch „pending“?',
    newCluster: 'Neuer Cluster in der Cloud…',
    notInstalled:
      'Dieser Cluster läuft in einer Cloud, aber ihr Cloud-Controller-Manager ist nicht installiert. Also behält jeder Node den Taint „uninitialized“, und gewöhnliche Pods, auch CoreDNS, bleiben Pending.',
    install: 'Installieren',
  },
};
