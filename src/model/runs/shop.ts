import type { Act } from '../protocol/act.ts';
import { ANY_NODE } from '../views/users.ts';

/** It can be updated without a gap, and needs so little CPU that only a small request lets a crowd exceed it. */
const MANIFESTS = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
  namespace: default
spec:
  replicas: 3
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      containers:
      - image: orrery/shop:1.0
        lifecycle:
          preStop:
            sleep:
              seconds: 2
        name: shop
        ports:
        - containerPort: 8080
        readinessProbe:
          httpGet:
            path: /healthz
            port: 8080
          initialDelaySeconds: 2
          periodSeconds: 1
        resources:
          requests:
            cpu: 12m
---
apiVersion: v1
kind: Service
metadata:
  name: shop
  namespace: default
spec:
  ports:
  - port: 80
    targetPort: 8080
  selector:
    app: shop
  type: NodePort
`;

/** The shop and its customers, with which free play begins for a newcomer. */
export const SHOP_SETUP: readonly (readonly [Act, thenMs: number])[] = [
  [{ act: 'apply', text: MANIFESTS }, 40_000],
  [{ act: 'ask', users: { to: 'Service/default/shop', via: ANY_NODE, perSecond: 6 } }, 3_000],
];
