import { patch } from '../../../scene/kit/sheet/acts.ts';
import type { States } from '../reader.ts';

export const STATES: States = {
  'the longest path wins': (reader) => reader.example().until(/shop also matches.*stock longest match.*200 OK/),
  '/apiary does not match /api': (reader) =>
    reader
      .example()
      .set('url', 'shop.test/apiary')
      .until(/shop matches.*whole segments only.*200 OK from shop/),
  'no controller': (reader) => reader.example('absent').until(/No Ingress controller.*refused/),
  'the controller is installed': (reader) =>
    reader
      .example('absent')
      .press('install')
      .until(/200 OK/),
  hosts: (reader) => reader.example('hosts').until(/shop.test\/.*shop matches.*stock.test\/.*host differs/),
  '404 without a rule': (reader) =>
    reader
      .example('hosts')
      .set('url', 'http://news.test/')
      .until(/404.*no rule matches/),
  '503 without a pod': (reader) =>
    reader
      .example('hosts')
      .set('url', 'http://stock.test/')
      .until(/no ready pod.*503.*has no pod/),
  '503 for a port that the Service lacks': (reader) =>
    reader
      .example()
      .act(
        patch(
          'Ingress/default/shop',
          [{ op: 'replace', path: '/spec/rules/0/http/paths/1/backend/service/port/number', value: 9090 }],
          'json',
        ),
      )
      .until(/has no port 9090.*503/),
  'HTTP is redirected': (reader) => reader.example('tls').until(/redirects.*308/),
  'TLS ends at the controller': (reader) =>
    reader
      .example('tls')
      .set('url', 'https://shop.test/')
      .until(/encrypted.*200 OK/),
  'a Gateway with weights': (reader) => reader.example('gateway').until(/90\s?%.*10\s?%.*200 OK/),
  'the weights change': (reader) =>
    reader
      .example('gateway')
      .press('weights/50')
      .until(/50\s?%.*50\s?%/),
};
