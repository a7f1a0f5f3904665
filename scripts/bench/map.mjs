// `npm run bench -- page-frames-map`: the time between frames at 1440 × 900, while users call an app on the map.
// `MAP_APP=FILE MAP_SERVICE=NAME` measures another app than Online Boutique.
import { readFileSync } from 'node:fs';
import { boutiqueText } from './clicks.mjs';
import { frameTime } from './frames.mjs';
import { playRun } from './overload.mjs';

const WATCHED_MS = 15_000;
const { MAP_APP, MAP_SERVICE = 'frontend' } = process.env;

const THOUSAND_PODS = Array.from(
  { length: 10 },
  (_, i) => `
apiVersion: apps/v1
kind: Deployment
metadata: { name: app${i} }
spec:
  replicas: 100
  selector: { matchLabels: { app: app${i} } }
  template:
    metadata: { labels: { app: app${i} } }
    spec: { containers: [{ name: main, image: nginx }] }
---
apiVersion: v1
kind: Service
metadata: { name: app${i} }
spec: { selector: { app: app${i} }, ports: [{ port: 80 }] }
`,
).join('---');

export async function framesOfMap(page, base) {
  const measure = async (workers, text, service) => {
    const own = await page
      .context()
      .browser()
      .newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
    const users = { to: `Service/default/${service}`, from: '*', perSecond: 10, followsCalls: true };
    const inputs = [
      { at: 1_000, after: 0, input: { act: 'apply', text } },
      { at: 110_000, after: 0, input: { act: 'ask', users } },
    ];
    await playRun(own, base, 'machines', { options: { seed: 1, workers }, inputs }, 115);
    await own.getByText('100 % served').waitFor();
    const time = await frameTime(own, WATCHED_MS);
    await own.close();
    return time;
  };
  return {
    app: await measure(3, MAP_APP ? readFileSync(MAP_APP, 'utf8') : await boutiqueText(), MAP_SERVICE),
    '1000-pods': await measure(50, THOUSAND_PODS, 'app0'),
  };
}
