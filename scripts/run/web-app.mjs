/** The manifests of a Deployment `web` with three pods, and of its Service. `container` is YAML on one line. */
export const webApp = (container, serviceType) => `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 3
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [${container}] }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { ${serviceType ? `type: ${serviceType}, ` : ''}selector: { app: web }, ports: [{ port: 80 }] }`;
