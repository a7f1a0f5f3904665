import type { BalancerView } from '../../../model/cluster.ts';
import type { Tables } from '../../tables.ts';
import { counted } from '../words/grammar.ts';

const API = {
  works: 'su API responde',
  failing: 'su API falla',
  quota: 'cuota agotada',
  slow: 'su API va lenta',
} as const;
const PHASES = { creating: 'creándose', active: 'activo', deleting: 'eliminándose', stopped: 'detenido' } as const;

function balancerIs({ service, phase, healthy, machines }: BalancerView): readonly string[] {
  const state = phase === 'active' ? `${healthy} de ${counted(machines, 'nodo sano', 'nodos sanos')}` : PHASES[phase];
  const named = `${service.split('/')[1]} · ${state}`;
  return [`del Service ${named}`, named, state];
}

export const TABLES: Tables = {
  cloud: {
    name: 'La nube',
    hint: 'No es parte de Kubernetes: aquí se alquilan sus máquinas, balanceadores, rutas y discos',
    api: API,
    phases: PHASES,
    machines: ({ machines, stopped }) => `${counted(machines, 'máquina')}${stopped > 0 ? `, ${stopped} sin luz` : ''}`,
    routesAndDisks: ({ routes, disks }) =>
      [' a sus pods', ''].map((whither) => `${counted(routes, 'ruta')}${whither} · ${counted(disks, 'disco')}`),
    balancer: 'Balanceador',
    balancerIs,
    noBalancer: ['Aún sin balanceador'],
    askForAddress: 'Pedir dirección pública',
    spoken: ({ api, counts, balancers }) =>
      [
        `La nube, ${API[api]}`,
        counted(counts.machines, 'máquina'),
        counted(counts.routes, 'ruta'),
        counted(counts.disks, 'disco'),
        counted(balancers.length, 'balanceador', 'balanceadores'),
        ...balancers
          .slice(0, 3)
          .map((one) => `${one.phase === 'creating' ? 'uno' : one.address} ${balancerIs(one)[0]}`),
      ].join(', '),
    sections: { api: 'Su API', machines: 'Máquinas', routes: 'Rutas', disks: 'Discos', address: 'Dirección pública' },
    state: 'Estado',
    quota: 'Balanceadores',
    ofQuota: (used, most) => `${used} de ${counted(most, 'permitido')}`,
    lastRefusal: 'Último rechazo',
    service: 'Service',
    address: 'Dirección',
    openTo: 'Abierto a',
    everybody: 'todos',
    check: 'Chequeo de salud',
    checkOn: (port) => `puerto ${port} de cada nodo, cada 5 s`,
    node: 'Nodo',
    health: { healthy: 'con tráfico', unhealthy: 'sin tráfico', unknown: 'sin comprobar' },
    noNodes: 'No tiene nodos.',
    machine: 'Máquina',
    zone: 'Zona',
    states: { running: 'encendida', stopped: 'apagada', gone: 'eliminada' },
    range: 'Pods',
    nowhere: (machine) => `sin destino: ${machine} ya no existe`,
    noRoutes: 'Ninguna: los pods de nodos distintos no se oyen.',
    disk: 'Disco',
    detached: 'sin conectar',
    noDisks: 'Ninguno: nadie ha pedido uno.',
    andMore: (more) => `y ${more} más`,
    pending: {
      noCloud:
        'Queda pendiente: este clúster no tiene una nube detrás, así que nadie crea un balanceador. Sus NodePorts funcionan igual.',
      ofClass: (name) => `Está pendiente: el cloud controller se lo deja a quien implemente la clase ${name}.`,
      noController: 'Está pendiente: sin cloud controller manager, nadie pregunta a la nube.',
      asked: 'Está pendiente hasta que la nube cree un balanceador.',
    },
    whyPending: '¿Por qué sigue pendiente?',
    newCluster: 'Nuevo clúster en una nube…',
    notInstalled:
      'Este clúster corre en una nube, pero nadie instaló su cloud controller manager. Por eso cada nodo conserva el taint “uninitialized”, y los pods normales, incluido CoreDNS, quedan pendientes.',
    install: 'Instalarlo',
  },
};
