import type { RuleFacts } from '../../../words/facts.ts';
import type { Words } from '../../../words/language.ts';
import { by, serviceName } from './grammar.ts';

const DROPPED = {
  far: 'keiner seiner Pods läuft auf dieser Maschine, und nur solche dürfen antworten',
  source: 'sein Load Balancer nimmt von dieser Adresse nichts an',
  unallocated: 'kein Service hat diese Adresse',
  other: 'von dort darf nichts an eine solche Adresse',
} as const;

export const RULES: Words<RuleFacts> = {
  'rule-address': ({ service, address, port }) => `${address}, Port ${port}: Das ist Service ${serviceName(service)}.`,
  'rule-own-address': () => 'Die Adresse gehört dieser Maschine: Der Port kann zu einem Service gehören.',
  'rule-node-port': ({ service, port }) => `Port ${port}: Das ist Service ${serviceName(service)}.`,
  'rule-host-port': ({ port }) => `Port ${port} dieser Maschine gehört einem Pod.`,
  'rule-picks': ({ endpoint, oneIn }) =>
    by(oneIn, `${endpoint} bleibt übrig.`, `${endpoint} wird ausgelost, mit der Chance 1/${oneIn}.`),
  'rule-keeps': ({ endpoint }) => `Wer zuletzt bei ${endpoint} war, bleibt dort.`,
  'rule-sends': ({ endpoint }) => `Weiter an ${endpoint}.`,
  'rule-marks': ({ because }) =>
    `${because === 'itself' ? 'Der Pod fragt sich selbst' : 'Der Absender ist kein Pod'}: Diese Maschine wird zum Absender, damit die Antwort hierher zurückkommt.`,
  'rule-mark': ({ isSet }) => (isSet ? 'Dafür markieren.' : 'Markierung entfernen.'),
  'rule-masquerades': () => 'Es geht mit dieser Maschine als Absender hinaus.',
  'rule-wrong-port': ({ service }) => `Service ${serviceName(service)} hat diesen Port nicht: sofort ablehnen.`,
  'rule-refuses': ({ service }) => `Hinter Service ${serviceName(service)} steht niemand: sofort ablehnen.`,
  'rule-drops': ({ service, because }) =>
    `${service === undefined ? '' : `Service ${serviceName(service)}: `}Still verwerfen, denn ${DROPPED[because]}.`,
  'rule-accepts': () => 'Durchlassen.',
  'rule-leads': ({ chain }) => (chain.startsWith('@') ? `In ${chain.slice(1)} nachschlagen.` : `Weiter in ${chain}.`),
};
