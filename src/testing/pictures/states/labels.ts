import type { States } from '../reader.ts';

const BARE_POD = `apiVersion: v1
kind: Pod
metadata: { name: shop, labels: { app: shop, tier: web } }
spec: { containers: [{ name: shop, image: "orrery/shop:1.0" }] }
`;

const pod = (name: string, app: string): string =>
  `{ apiVersion: v1, kind: Pod, metadata: { name: ${name}, labels: { app: ${app} } }, spec: { containers: [{ name: main, image: nginx }] } }`;

const MISSPELT = [
  ...['a', 'b', 'c'].map((name) => pod(name, 'shop')),
  pod('d', 'rental'),
  '{ apiVersion: v1, kind: Service, metadata: { name: front }, spec: { selector: { app: rentl }, ports: [{ port: 80 }] } }',
].join('\n---\n');

export const STATES: States = {
  'a Service selects by two labels': (reader) => reader.example().until(/matches 2 of 4 pods/),
  'a label is dragged away': (reader) =>
    reader
      .example()
      .set('label/track', 'off')
      .wait(3_000)
      .until(/not in the selector.*matches 3 of 4/),
  'and dragged back': (reader) =>
    reader
      .example()
      .set('label/track', 'off')
      .set('label/track', 'on')
      .wait(3_000)
      .until(/matches 2 of 4/),
  'a selected pod is not ready': (reader) => reader.example('unready').until(/not ready.*only while it is ready/),
  'a workload selects its pods': (reader) => reader.example('workload').until(/Deployment shop matches 3 of 3/),
  'a relabelled pod is replaced': (reader) =>
    reader
      .example('workload')
      .press(/^label\/app\/Pod/)
      .until(/relabelled.*replacement.*matches 3 of 4/),
  'a pod that nothing selects': (reader) =>
    reader
      .start()
      .act({ act: 'apply', text: BARE_POD })
      .wait(5_000)
      .until(/shop.*app=shop.*tier=web.*Nothing here has a selector/),
  'a misspelt selector stands beside the label that it misses': (reader) =>
    reader
      .start()
      .act({ act: 'apply', text: MISSPELT })
      .wait(5_000)
      .until(/app=rental/),
  'a set-based selector of a policy': (reader) => reader.example('sets').until(/app in \(shop,stock\).*matches 3 of 4/),
  'relabelled pods keep their places, and none is added': (reader) =>
    reader
      .example()
      .set('label/track', 'off')
      .press('label/app/Pod/default/stock')
      .press('label/app/Pod/default/shop-1')
      .wait(5_000)
      .until(/Which pods.*app not set.*shop-2.*shop-preview.*stock.*wrong app.*matches 3 of 4/, { withinMs: 0 }),
};
