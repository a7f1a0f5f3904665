apiVersion: apps/v1
kind: Deployment
metadata: { name: hungry }
spec:
  selector: { matchLabels: { app: hungry } }
  template:
    metadata: { labels: { app: hungry } }
    spec:
      containers:
        - { name: hungry, image: nginx, resources: { requests: { cpu: 1200m } } }
