import type { FaultFacts, FaultName, FaultValues } from '../../../words/facts.ts';
import type { FaultWords, Words } from '../../../words/language.ts';
import { span } from '../../../words/span.ts';
import { a, capital, de, listed } from './grammar.ts';
import { el } from './speakers.ts';

const boots = (fault: FaultValues): string => `${targetOf(fault)} vuelve a tener luz y arranca.`;

export const FAULTS: Readonly<Record<FaultName, FaultWords>> = {
  'node-power-off': {
    title: 'Cortar la luz',
    expect: 'Todo se detiene de golpe y nadie avisa al clúster: los demás solo notan que faltan sus mensajes.',
    begun: (fault) => `${targetOf(fault)} está sin luz.`,
    healed: boots,
  },
  'node-reboot': {
    title: 'Reiniciar',
    expect: 'Sus contenedores se pierden; sus pods siguen asignados a él y arrancan de nuevo cuando vuelve.',
    begun: (fault) => `${targetOf(fault)} se reinicia.`,
    healed: boots,
  },
  'kubelet-stop': {
    title: 'Detener el kubelet',
    expect: 'Sus contenedores siguen, pero nadie informa de ellos ni envía el latido del nodo.',
    ...service('kubelet'),
  },
  'runtime-stop': {
    title: 'Detener containerd',
    expect: 'Los contenedores siguen, pero el kubelet no puede iniciar ni detener ninguno.',
    ...service('containerd'),
  },
  'kube-proxy-stop': {
    title: 'Dejar caído kube-proxy',
    expect: 'Sus reglas siguen funcionando, pero no cambian con los endpoints.',
    ...crashing((fault) => `kube-proxy@${targetOf(fault)}`),
  },
  'component-crash': {
    title: 'Tumbar',
    expect: 'El kubelet ve terminar su contenedor y lo reinicia, cada vez más tarde si sigue cayéndose.',
    ...crashing(targetOf),
  },
  'component-slow': {
    title: 'Ralentizar',
    expect: 'Hace lo mismo, pero más tarde; quien lo espera con un plazo se rinde y vuelve a preguntar.',
    begun: (fault) => `${capital(victim(fault))} lo hace todo con ${span(fault.ms)} de retraso.`,
    healed: (fault) => `${capital(victim(fault))} recupera su velocidad.`,
  },
  partition: {
    title: 'Cortar la red',
    expect:
      'Lo enviado espera y llega tarde si el corte dura poco; a los 45 s ambos extremos abandonan sus conexiones, y cada lado sigue con lo último que supo.',
    begun: (fault) =>
      fault.oneWay
        ? `No pasa tráfico ${across(fault)}; el otro sentido está abierto.`
        : `No hay red entre ${between(fault)}.`,
    healed: (fault) => `Vuelve a haber red ${fault.oneWay ? across(fault) : `entre ${between(fault)}`}.`,
  },
  'link-latency': {
    title: 'Ralentizar la red',
    expect: 'Cada mensaje llega más tarde, en el mismo orden; quien espera con un plazo puede rendirse.',
    begun: (fault) => {
      const [least, most] = [Number(fault.ms), Number(fault.ms) + Number(fault.jitterMs)];
      return `Los mensajes entre ${between(fault)} tardan ${most > least ? `de ${span(least)} a ${span(most)}` : span(least)} más en cada sentido.`;
    },
    healed: (fault) => `Los mensajes entre ${between(fault)} recuperan su velocidad.`,
  },
  'message-drop': {
    title: 'Perder paquetes',
    expect:
      'TCP reenvía lo perdido, tras 0.2 s, luego 0.4 s, etc.: las peticiones llegan tarde y a ráfagas. Los mensajes entre miembros de etcd se pierden, y Raft los envía de nuevo.',
    begun: (fault) => `Se pierde ${share(fault)} del tráfico entre ${between(fault)}.`,
    healed: (fault) => `Ya no se pierde tráfico entre ${between(fault)}.`,
  },
  'etcd-slow-disk': {
    title: 'Ralentizar su disco',
    expect:
      'Cada escritura espera al disco. Un líder lento frena todas las del clúster; un seguidor lento no, mientras la mayoría sea rápida.',
    begun: (fault) => `El disco ${de(victim(fault))} tarda ${span(fault.fsyncMs)} por fsync.`,
    healed: (fault) => `El disco ${de(victim(fault))} recupera su velocidad.`,
  },
  'etcd-disk-loss': {
    title: 'Perder sus datos',
    expect:
      'El miembro no puede volver solo: los demás saben que olvidó lo que prometió. Hay que quitarlo y añadirlo de nuevo. Si es el único, se olvida todo el clúster.',
    begun: (fault) => `Se perdieron los datos ${de(victim(fault))}.`,
  },
  'container-crash': {
    title: 'Tumbar un contenedor',
    expect: 'El kubelet lo ve terminar y lo reinicia en el mismo pod.',
    begun: (fault) => `Se cayó un contenedor de ${targetOf(fault)}.`,
  },
  'container-oom': {
    title: 'Dejar un contenedor sin memoria',
    expect: 'El kernel del nodo lo mata; el kubelet lo reinicia en el mismo pod.',
    begun: (fault) => `Un contenedor de ${targetOf(fault)} murió por superar su límite de memoria.`,
  },
  'image-pull-error': {
    title: 'Quitar el registro de imágenes',
    expect: 'Lo que ya está en un nodo arranca; lo que hay que descargar espera y reintenta.',
    begun: ({ target }) => (target ? `El registro no entrega ${target}.` : 'El registro de imágenes no responde.'),
    healed: ({ target }) =>
      target ? `El registro vuelve a entregar ${target}.` : 'El registro de imágenes vuelve a responder.',
  },
  'probe-fail': {
    title: 'Hacer fallar sus sondas',
    expect: 'El kubelet actúa tras tantos fallos seguidos como indique la sonda.',
    begun: (fault) => `${probesOf(fault)} fallan.`,
    healed: (fault) => `${probesOf(fault)} vuelven a decir lo que responden sus contenedores.`,
  },
  'clock-skew': {
    title: 'Desajustar su reloj',
    expect:
      'Las horas que escribe en los objetos son erróneas. Las esperas no: cada proceso mide leases y plazos con su propio reloj.',
    begun: (fault) =>
      `El reloj de ${targetOf(fault)} va ${span(Math.abs(Number(fault.ms)))} ${Number(fault.ms) < 0 ? 'atrasado' : 'adelantado'}.`,
    healed: (fault) => `El reloj de ${targetOf(fault)} vuelve a estar en hora.`,
  },
  'cloud-vm-gone': {
    title: 'Eliminar la máquina',
    expect:
      'Cuando se nota la falta del nodo, el cloud controller averigua que no volverá y elimina el Node sin esperar cinco minutos.',
    begun: (fault) => `La máquina ${targetOf(fault)} desapareció de la nube.`,
    healed: (fault) => `La nube inicia una máquina nueva y vacía llamada ${targetOf(fault)}.`,
  },
  'cloud-route-gone': {
    title: 'Eliminar su ruta',
    expect:
      'Sus pods y los de otros nodos no se oyen hasta que el controlador de rutas, que revisa cada 10 s, pide otra.',
    begun: (fault) => `La nube perdió su ruta a los pods de ${targetOf(fault)}.`,
  },
  'cloud-api-error': {
    title: 'Averiar la API de la nube',
    expect: 'Máquinas, rutas y balanceadores siguen funcionando, pero no se puede pedir, cambiar ni consultar nada.',
    begun: (fault) =>
      `${fault.rate === 1 ? 'Fallan todas' : `Falla ${share(fault)} de`} las llamadas a la API de la nube.`,
    healed: () => 'La API de la nube vuelve a funcionar.',
  },
  'cloud-api-slow': {
    title: 'Ralentizar la API de la nube',
    expect:
      'Las direcciones siguen más tiempo pendientes, y los nodos nuevos, con taint. A los dos minutos, el controlador se rinde y vuelve a preguntar.',
    begun: ({ ms }) => `La API de la nube responde con ${span(ms)} de retraso.`,
    healed: () => 'La API de la nube recupera su velocidad.',
  },
  'cloud-quota': {
    title: 'Agotar la cuota de la nube',
    expect:
      'Lo que existe sigue funcionando. La nube se niega a crear más, y así lo dicen los eventos de lo que espera.',
    begun: ({ of }) => `Se agotó la cuota${of ? ` de ${LIMITED[String(of)] ?? of}` : ''} en la nube.`,
    healed: () => 'Vuelve a haber cuota en la nube.',
  },
  'cloud-lb-stop': {
    title: 'Detener un balanceador',
    expect: 'Su dirección calla y Kubernetes no lo nota: los pods siguen listos y los NodePorts responden.',
    begun: ({ target }) =>
      target ? `Se detuvo el balanceador de ${target}.` : 'Se detuvieron todos los balanceadores de la nube.',
    healed: ({ target }) =>
      `${target ? `El balanceador de ${target} vuelve` : 'Los balanceadores de la nube vuelven'} a funcionar.`,
  },
  chaos: {
    title: 'Caos',
    expect: 'Un fallo tras otro, al azar: cada uno se anuncia, dura un rato y se repara.',
    begun: () => 'Cada tanto se rompe algo distinto.',
    healed: () => 'Ya nada se rompe al azar; lo roto queda reparado.',
  },
};

export const faultOf = ({ kind }: FaultValues): FaultWords => FAULTS[kind as FaultName];
const broken = (fault: FaultValues): string => faultOf(fault).begun(fault);

export const FAULT_NEWS: Words<FaultFacts> = {
  'fault-planned': ({ fault, inMs }) => `En ${inMs / 1000} s: ${broken(fault)}`,
  'fault-called-off': ({ fault }) => `Cancelado: ${broken(fault)}`,
  'fault-begun': ({ fault }) => broken(fault),
  'fault-explained': ({ fault }) => `${broken(fault)} ${faultOf(fault).expect}`,
  'fault-impossible': ({ why }) => `No se hizo: ${why}`,
  'fault-healed': ({ fault, comesBack, but }) => {
    if (but === 'same') return `Reparado, pero otro fallo causa lo mismo: ${broken(fault)}`;
    const text = faultOf(fault).healed?.(fault, comesBack) ?? '';
    return but === 'alike' ? `${text.slice(0, -1)}, hasta donde lo permiten otros fallos.` : text;
  },
};

const LIMITED: Readonly<Record<string, string>> = {
  'load-balancers': 'balanceadores',
  routes: 'rutas',
  disks: 'discos',
};

type Sayings = Pick<FaultWords, 'begun' | 'healed'>;

function service(name: string): Sayings {
  return {
    begun: (fault) => `${name} está detenido en ${targetOf(fault)}.`,
    healed: (fault, comesBack) =>
      comesBack === 'after-power'
        ? `${name} arrancará cuando ${targetOf(fault)} tenga luz.`
        : `${name} arranca de nuevo en ${targetOf(fault)}.`,
  };
}

function crashing(processOf: (fault: FaultValues) => string): Sayings {
  return {
    begun: (fault) => {
      const isKept = fault.kind === 'kube-proxy-stop' || fault.stay === true || fault.forMs !== undefined;
      return `${capital(named(processOf(fault)))} ${isKept ? 'está caído y vuelve a caerse en cada arranque' : 'se cayó'}.`;
    },
    healed: (fault, comesBack) => {
      const address = processOf(fault);
      const free = `${capital(named(address))} ya no se cae:`;
      if (comesBack === 'by-machine') return `${free} su máquina lo reinicia.`;
      if (comesBack === 'by-kubelet') return `${free} el kubelet lo reinicia.`;
      if (comesBack === 'after-kubelet')
        return `${free} arrancará cuando corra el kubelet de ${address.split('@')[1]}.`;
      return `${free} vuelve a funcionar.`;
    },
  };
}

export function targetOf({ target }: FaultValues): string {
  return [target].flat()[0] ?? '';
}

/** A machine, or a process with its machine. */
const named = (address: string): string =>
  address === '*' ? 'todo lo demás' : address.includes('@') ? el(address) : address;
const victim = (fault: FaultValues): string => named(targetOf(fault));
const side = (addresses: FaultValues['target'] = '*'): string => listed([addresses].flat().map(named), Infinity);
const across = ({ target, to }: FaultValues): string => `${de(side(target))} ${a(side(to))}`;

function between({ target, to }: FaultValues): string {
  return [target, to].flat().length > 2
    ? `${side(target)}, por un lado, y ${side(to)}`
    : listed([side(target), side(to)]);
}

const share = ({ rate }: FaultValues): string => `el ${Math.round(Number(rate) * 100)} %`;
const probesOf = (fault: FaultValues): string =>
  `Las sondas${fault.probe ? ` de ${fault.probe}` : ''} de ${targetOf(fault)}`;
