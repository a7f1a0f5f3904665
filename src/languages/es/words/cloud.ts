import type { CloudCall, CloudDeed, CloudMessageFacts } from '../../../words/cloud-facts.ts';
import type { Words } from '../../../words/language.ts';
import { El, el } from './speakers.ts';

const WISHES: Readonly<Record<CloudDeed, readonly [what: (call: CloudCall) => string, label: string]>> = {
  GetInstance: [({ of }) => `consultar la máquina ${of}`, 'consulta una máquina'],
  GetLoadBalancer: [({ of }) => `consultar el balanceador de ${of}`, 'busca el balanceador'],
  EnsureLoadBalancer: [({ of }) => `preparar un balanceador para ${of}`, 'pide un balanceador'],
  UpdateLoadBalancer: [({ of }) => `cambiar los nodos del balanceador de ${of}`, 'otra lista de nodos'],
  DeleteLoadBalancer: [({ of }) => `eliminar el balanceador de ${of}`, 'cancela el balanceador'],
  ListRoutes: [() => 'listar sus rutas', 'consulta las rutas'],
  CreateRoute: [({ of, machine }) => `enrutar ${of} a ${machine}`, 'pide una ruta'],
  DeleteRoute: [({ of }) => `eliminar la ruta de ${of}`, 'cancela una ruta'],
  CreateDisk: [({ of }) => `crear el disco ${of}`, 'pide un disco'],
  DeleteDisk: [({ of }) => `eliminar el disco ${of}`, 'cancela un disco'],
  AttachDisk: [({ of, machine }) => `conectar el disco ${of} a ${machine}`, 'conecta el disco'],
  ResizeDisk: [({ of }) => `ampliar el disco ${of}`, 'amplía el disco'],
  DetachDisk: [({ of, machine }) => `desconectar el disco ${of} de ${machine}`, 'suelta el disco'],
};

const wish = (call: CloudCall): string => WISHES[call.action][0](call);

const STATES: Readonly<Record<string, string>> = { running: 'encendida', stopped: 'apagada', gone: 'eliminada' };
const stateOf = (state: string): string => `está ${STATES[state] ?? state}`;

export const CLOUD_MESSAGES: Words<CloudMessageFacts> = {
  'cloud-asked': (call) => `${El(call.who)} pide a la nube ${wish(call)}.`,
  'cloud-answered': (call) => {
    if (call.state) return `La nube responde que la máquina ${call.of} ${stateOf(call.state)}.`;
    if (call.address) return `La nube responde que el balanceador de ${call.of} está listo en ${call.address}.`;
    return `La nube hizo lo que pidió ${el(call.who)}: ${wish(call)}.`;
  },
  'cloud-refused': (call) => `La nube ${call.isMissing ? 'no puede' : 'se niega a'} ${wish(call)}: “${call.error}”.`,
  'health-asked': ({ node, port }) => `Un balanceador pregunta al puerto ${port} de ${node} si quiere tráfico.`,
  'health-told': ({ node, isHealthy }) =>
    `kube-proxy en ${node} dice al balanceador que ${isHealthy ? '' : 'no '}envíe tráfico.`,
  'backend-changed': ({ service, node, isHealthy }) =>
    `${node} ${isHealthy ? '' : 'no '}pasa el chequeo de salud: el balanceador de ${service} ${isHealthy ? '' : 'no '}le envía conexiones nuevas.`,
};

export const CLOUD_LABELS: Words<CloudMessageFacts> = {
  'cloud-asked': ({ action }) => WISHES[action][1],
  'cloud-answered': ({ address, state }) => (address ? `listo en ${address}` : state ? stateOf(state) : 'hecho'),
  'cloud-refused': ({ isMissing }) => (isMissing ? 'no existe' : 'rechazado'),
  'health-asked': () => 'chequeo',
  'health-told': ({ isHealthy }) => (isHealthy ? 'envíame tráfico' : 'no envíes nada'),
  'backend-changed': ({ node, isHealthy }) => `${node} ${isHealthy ? 'entra' : 'sale'}`,
};
