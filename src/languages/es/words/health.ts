import type { Elected, HealthFacts } from '../../../words/facts.ts';
import type { Language, Words } from '../../../words/language.ts';
import { agree, counted } from './grammar.ts';

export const HEALTH_TITLES: Language['health'] = {
  etcd: 'etcd',
  writes: 'Escritura',
  reads: 'Lectura al día',
  cache: 'Lectura de caché',
  way: 'Balanceador',
  scheduling: 'Scheduler',
  controllers: 'Controladores',
  cloud: 'Cloud controller',
  nodes: 'Nodos',
  pods: 'Pods activos',
  services: 'Services',
};

export const HEALTH_TROUBLES: Language['troubles'] = {
  etcd: { degraded: 'Falta un miembro de etcd', stopped: 'etcd no tiene líder' },
  writes: { degraded: 'Algún API server no escribe', stopped: 'Nada se puede cambiar' },
  reads: { degraded: 'Hay lecturas sin respuesta', stopped: 'Nadie sabe qué es lo último' },
  cache: { degraded: 'Lo leído puede ser viejo', stopped: 'Nada se puede leer' },
  way: { degraded: 'Falta un API server', stopped: 'Sin acceso a los API servers' },
  scheduling: { degraded: 'El scheduler falla', stopped: 'Pods nuevos sin nodo' },
  controllers: { degraded: 'Los controladores fallan', stopped: 'Sin controladores' },
  cloud: { degraded: 'El cloud controller falla', stopped: 'Nadie habla con la nube' },
  nodes: { degraded: 'Algún nodo no informa', stopped: 'Ningún nodo informa' },
  pods: { degraded: 'Hay contenedores sin gestionar', stopped: 'Ningún pod corre' },
  services: { degraded: 'Hay nodos con reglas viejas', stopped: 'Solo hay reglas viejas' },
};

const NO_SERVER = 'No corre ningún API server';

export const HEALTH: Words<HealthFacts> = {
  'etcd-down': () => 'No corre ningún miembro de etcd.',
  'etcd-electing': ({ running, voters }) =>
    `Eligiendo líder: ${agree(running, 'corre')} ${running} de ${counted(voters, 'miembro')}.`,
  'etcd-leaderless': ({ running, voters, needed }) =>
    `Sin líder: ${agree(running, 'corre')} ${running} de ${counted(voters, 'miembro')}, ${running < needed ? `y se necesitan ${needed}` : `pero no hay ${needed} de acuerdo`}.`,
  'etcd-in-touch': ({ inTouch, voters, spare }) => {
    const may = spare <= 0 ? 'no puede fallar ninguno' : `aún ${agree(spare, 'puede')} fallar ${spare}`;
    if (inTouch < voters) return `${inTouch} de ${voters} miembros en contacto; ${may}.`;
    return voters === 1 ? 'El único miembro es el líder.' : `Los ${voters} miembros están en contacto; ${may}.`;
  },

  'writes-work': () => 'Los cambios se escriben.',
  'writes-down': ({ because }) =>
    `${because === 'no-server' ? NO_SERVER : 'Las escrituras no reciben respuesta'}: no se puede cambiar nada.`,
  'writes-wait': () => 'Los cambios esperan a que etcd tenga líder.',
  'writes-partly': ({ able, servers }) => `Solo ${able} de ${servers} API servers ${agree(able, 'puede')} escribir.`,
  'reads-work': () => 'etcd confirma lo que se lee.',
  'reads-down': ({ because }) =>
    because === 'no-server' ? `${NO_SERVER}.` : 'Nadie sabe qué es lo último: etcd no responde.',
  'cache-serves': ({ whom, shows }) =>
    `Se sirven listas y watches${whom ? ` ${SERVED[whom]}` : ''}${shows ? `, ${SHOWN[shows]}` : ''}.`,
  'cache-down': ({ because }) =>
    because === 'no-server' ? `${NO_SERVER}.` : 'Las cachés de los API servers están vacías o descartadas.',
  'balancer-works': ({ up, servers }) =>
    up === 0
      ? 'Ningún API server pasa el chequeo de salud.'
      : `${up} de ${counted(servers, 'API server')} ${agree(up, 'pasa')} el chequeo de salud.`,
  'balancer-down': () => 'kubectl y los nodos no tienen acceso a los API servers.',

  'leader-acts': ({ of, host, standby }) =>
    `${ELECTED[of].works}: lidera el ${ELECTED[of].who} de ${host}${standby > 0 ? `, con ${standby} en reserva` : ''}.`,
  'leader-late': ({ of, host }) => `El ${ELECTED[of].who} de ${host} no puede renovar su Lease y se rendirá.`,
  'leader-missing': ({ of, isRunning }) =>
    `${ELECTED[of].stands}: ningún ${ELECTED[of].who} ${isRunning ? 'tiene el Lease' : 'corre'}.`,

  'nodes-report': ({ reporting, nodes }) => {
    if (nodes === 0) return 'No hay nodos.';
    if (reporting === nodes) return 'Todos los nodos informan.';
    return reporting === 0
      ? 'Ya no informa ningún nodo.'
      : `${agree(reporting, 'Informa')} ${reporting} de ${nodes} nodos.`;
  },
  'pods-run': ({ pods, runtimes, nodes }) =>
    pods === 0
      ? 'No corre ningún pod.'
      : `${agree(pods, 'Corre')} ${counted(pods, 'pod')}${runtimes < nodes ? `, en ${runtimes} de ${nodes} nodos` : '; eso no requiere plano de control'}.`,
  'services-down': () => 'No corre ningún kube-proxy: las reglas no cambian.',
  'services-old': () => 'Las reglas no cambian en ningún nodo: no llega nada de los API servers.',
  'services-follow': ({ behind }) =>
    behind === 0
      ? 'Todos los nodos tienen los Services al día.'
      : `En ${counted(behind, 'nodo')} hay reglas, pero no se actualizan.`,
};

const SERVED = {
  'own-machines': 'solo en las máquinas de los API servers',
  connected: 'solo a quien ya está conectado',
};

const SHOWN = {
  past: 'y muestran el pasado: no llega nada de etcd',
  lost: 'pero muestran lo que etcd perdió hasta que se reinicien los API servers',
};

const ELECTED: Readonly<Record<Elected, { who: string; works: string; stands: string }>> = {
  scheduling: { who: 'scheduler', works: 'Los pods nuevos reciben nodo', stands: 'Los pods nuevos esperan nodo' },
  controllers: { who: 'controller manager', works: 'Los controladores actúan', stands: 'Ningún controlador actúa' },
  cloud: {
    who: 'cloud controller manager',
    works: 'Se pide a la nube lo necesario',
    stands: 'Los nodos y balanceadores nuevos esperan',
  },
};
