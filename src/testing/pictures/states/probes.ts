import { expect } from 'vitest';
import { patch, scale } from '../../../scene/kit/sheet/acts.ts';
import { apply, workload } from '../../../scene/kit/sheet/examples.ts';
import type { Reader, States } from '../reader.ts';

const SHOP = 'Deployment/default/shop';

const pipesOf = (reader: Reader): number =>
  reader.scene().boxes.filter(({ id, layer }) => id.startsWith('pipe/Pod/') && layer === 'card').length;

export const STATES: States = {
  'all checks pass': (reader) => expect(pipesOf(reader.example().until(/keeps running.*keeps checking/))).toBe(2),
  'requests fail until the probe has noticed': (reader) => {
    reader
      .example()
      .press('break')
      .until(/failure 2 of 3.*still gets requests/);
    expect(reader.scene().boxes.map(({ id }) => id)).toContainEqual(expect.stringMatching(/^lost\/Pod/));
  },
  'the readiness probe stops the requests': (reader) => {
    reader
      .example()
      .press('break')
      .until(/gets no requests.*not ready/)
      .wait(2_000);
    expect(pipesOf(reader)).toBe(1);
  },
  'the liveness probe restarts the container': (reader) =>
    reader
      .example()
      .press('break')
      .until(/restarted once/)
      .wait(14_000)
      .until(/^(?!.*no requests).*restarted once.*has restarted it/),
  'readiness alone never restarts it': (reader) =>
    reader
      .example()
      .press('unready')
      .wait(45_000)
      .until(/^(?!.*restarted).*gets no requests.*keeps running.*never restarts/, { withinMs: 0 }),
  'a liveness probe kills a slow starter': (reader) =>
    reader.example('slow').until(/to restart.*before it has finished starting/),
  'a startup probe waits for it': (reader) => reader.example('startup').until(/has started.*holds back/),
  'a startup probe holds back the others, among many pods': (reader) =>
    reader
      .example('startup')
      .act(scale(SHOP, 5))
      .wait(12_000)
      .until(/2 more.*still starting.*held back/),
  'the back-off grows': (reader) =>
    reader.example('crash').until(/after 1\d s.*after 2\d s.*after [45]\d s.*at least 80 s/),
  'the probes of any app can be failed': (reader) =>
    reader
      .example('startup')
      .press('break')
      .until(/gets no requests/)
      .press('heal')
      .wait(40_000)
      .until(/gets requests/),
  'no probes': (reader) =>
    reader
      .start()
      .act(apply(workload('shop')))
      .wait(20_000)
      .until(/nobody asks/),
  'an old pod serves while the new one fails its probe': (reader) => {
    const own = { name: 'shop', livenessProbe: null, readinessProbe: { httpGet: { path: '/helth', port: 80 } } };
    reader
      .example()
      .act(scale(SHOP, 1))
      .act(patch(SHOP, { spec: { template: { spec: { containers: [own] } } } }))
      .wait(15_000)
      .until(/helth.*gets requests.*gets no requests.*not set up/);
    expect(pipesOf(reader)).toBe(1);
  },
};
