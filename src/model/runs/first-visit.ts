/** The cluster of the first visit, which the page makes and the build records. */

import type { PastRequest } from '../pictures/past.ts';
import type { Act } from '../protocol/act.ts';
import type { Frame } from '../state/frame.ts';
import type { ClusterOptions } from '../state/options.ts';
import { CURRENT_VERSION } from '../versions/releases.ts';
import { ANY_NODE } from '../views/users.ts';

export const VISIT_CLUSTER: ClusterOptions = { seed: 1, version: CURRENT_VERSION };
export const SHOP_PODS = 3;

export const SHOP = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: ${SHOP_PODS}
  selector:
    matchLabels: { app: shop }
  template:
    metadata:
      labels: { app: shop }
    spec:
      containers:
        - name: shop
          image: orrery/shop:1.0
          env: [{ name: GREETING, value: "Espresso 2 €" }]
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  type: NodePort
  selector: { app: shop }
  ports: [{ port: 80, targetPort: 8080 }]
`;

/** They come in through a worker, and turn to the next one if its plug is pulled. */
const CUSTOMERS = { to: 'Service/default/shop', via: ANY_NODE, perSecond: 5 };

/** Each act, and the time that is reached before the next. The visit opens at the last of these times. */
export const VISIT_SETUP: readonly (readonly [Act, until: number])[] = [
  [{ act: 'apply', text: SHOP }, 10_000],
  [{ act: 'ask', users: CUSTOMERS }, 13_000],
];

export const pullingPlug = (node: string): Act => ({ act: 'inject', fault: { kind: 'node-power-off', target: node } });

/** A frame, and the requests that have ended since the one before. */
export interface RecordedMoment {
  readonly frame: Frame;
  readonly requests: readonly PastRequest[];
}

/** What the engine said during the build: see src/worker/recorded/record.ts. */
export interface RecordedVisit {
  /** While nobody does anything. Its first frame is whole. */
  readonly calm: readonly RecordedMoment[];
  /** For each node, what follows if its plug is pulled at the end of `calm`. */
  readonly cuts: Readonly<Record<string, readonly RecordedMoment[]>>;
}
