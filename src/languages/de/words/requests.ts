import type { Failure } from '../../../model/cluster.ts';
import { duration, serviceName } from './grammar.ts';

export const KEPT = 'Sie nutzt die Verbindung einer früheren Anfrage: Die Regeln wurden damals befragt.';

export const placeText = (place: string): string =>
  place === 'outside' ? 'Der Rechner der Nutzer' : place.replace(/^Pod\/[^/]+\//, 'Pod ');
export const triesText = (tries: number): string => `Sie wurde ${tries}-mal gesendet: Nichts kam zurück.`;
export const lookUpText = (name: string, server: string): string =>
  `Zuerst wurde der Nameserver ${server} nach ${name} gefragt.`;

const BALANCER = {
  stopped: 'steht still',
  port: 'hat diesen Port nicht',
  source: 'lässt diese Adresse nicht herein',
  'no-node': 'kennt keinen gesunden Node',
};

export function failureText(failure: Failure): string {
  switch (failure.because) {
    case 'no-address':
      return `Service ${serviceName(failure.name)} hat keine Adresse, die diese Nutzer erreichen.`;
    case 'no-sender':
      return 'Der Absender ist weg.';
    case 'no-name':
      return `Niemand kennt den Namen ${failure.name}.`;
    case 'reset':
      return `${failure.address} endete mitten in der Anfrage.`;
    case 'no-power':
      return `${failure.machine} hat keinen Strom: Niemand antwortet, und niemand sagt Bescheid.`;
    case 'wire-cut':
      return `Das Netz zwischen ${placeText(failure.from)} und ${placeText(failure.to)} ist getrennt.`.replace(
        ' Der ',
        ' dem ',
      );
    case 'no-route':
      return `${failure.machine} kennt keinen Weg zu ${failure.address}.`;
    case 'nobody-there':
      return `Niemand hat die Adresse ${failure.address}.`;
    case 'nobody-listens':
      return `Bei ${failure.address} lauscht niemand auf Port ${failure.port}.`;
    case 'rejected':
      return `Eine Regel von ${failure.machine} lehnt sie ab${failure.service === undefined ? '' : `: Hinter ${serviceName(failure.service)} steht niemand`}.`;
    case 'policy':
      return `NetworkPolicy ${failure.policies.join(', ')} lässt sie nicht ${failure.direction === 'Ingress' ? 'zu diesem' : 'aus ihrem'} Pod. Sie wird still verworfen.`;
    case 'balancer':
      return `Der Load Balancer von ${serviceName(failure.service)} ${BALANCER[failure.why]}.`;
    case 'too-late':
      return `Das Netz ist zu langsam: Nach ${duration(failure.patienceMs)} wartet niemand mehr auf die Antwort.`;
    case 'no-backend':
      return `Der Ingress-Controller kennt keinen bereiten Pod von Service ${serviceName(failure.service)}.`;
    case 'dropped':
      return `Eine Regel von ${failure.machine} verwirft sie still.`;
  }
}
