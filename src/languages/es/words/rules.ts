import { by } from '../../../words/en/numbers.ts';
import type { RuleFacts } from '../../../words/facts.ts';
import type { Words } from '../../../words/language.ts';

/** `shop/web:http` is told as `Service web`. */
const named = (service: string): string => `Service ${service.replace(/^[^/]*\/|:.*/g, '')}`;

const DROPPED: Readonly<Record<RuleFacts['rule-drops']['because'], string>> = {
  far: 'no tiene pods en esta máquina, y solo esos pueden responder',
  source: 'su balanceador no acepta nada de esa dirección',
  unallocated: 'ningún Service tiene esa dirección',
  other: 'nada puede llegar a esa dirección desde ahí',
};

export const RULES: Words<RuleFacts> = {
  'rule-address': ({ service, address, port }) => `${address}, puerto ${port}: es el ${named(service)}.`,
  'rule-own-address': () => 'La dirección es de esta máquina: el puerto puede ser de un Service.',
  'rule-node-port': ({ service, port }) => `Puerto ${port}: es el ${named(service)}.`,
  'rule-host-port': ({ port }) => `Un pod ocupa el puerto ${port} de esta máquina.`,
  'rule-picks': ({ endpoint, oneIn }) =>
    by(oneIn, `Solo queda ${endpoint}.`, `Sale ${endpoint}, con probabilidad de 1 entre ${oneIn}.`),
  'rule-keeps': ({ endpoint }) => `Quien llamó hace poco a ${endpoint} sigue con él.`,
  'rule-sends': ({ endpoint }) => `Reenviarlo a ${endpoint}.`,
  'rule-marks': ({ because }) =>
    `${because === 'itself' ? 'El pod se llamó a sí mismo' : 'No lo envía un pod'}: se pone esta máquina como origen, para que la respuesta vuelva por aquí.`,
  'rule-mark': ({ isSet }) => (isSet ? 'Marcarlo para eso.' : 'Quitar la marca.'),
  'rule-masquerades': () => 'Sale con la dirección de esta máquina como origen.',
  'rule-wrong-port': ({ service }) => `El ${named(service)} no tiene ese puerto: rechazarlo ya.`,
  'rule-refuses': ({ service }) => `No hay nadie detrás del ${named(service)}: rechazarlo ya.`,
  'rule-drops': ({ service, because }) =>
    `${service === undefined ? 'Descartarlo' : `${named(service)}: descartarlo`} sin aviso, porque ${DROPPED[because]}.`,
  'rule-accepts': () => 'Dejarlo pasar.',
  'rule-leads': ({ chain }) => (chain.startsWith('@') ? `Buscarlo en ${chain.slice(1)}.` : `Seguir en ${chain}.`),
};
