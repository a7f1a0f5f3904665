apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      
      containers:
      - name: main
        image: nginx:1.27
        ports: [{containerPort: 80}]
        resources: {{ toJson .Values.web.resources }}
        envFrom: [{secretRef: {name: keys}}]
        env: [{name: CACHE, value: "redis://shop-redis-master:6379"}]
  replicas: {{ .Values.web.replicaCount }}
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec: {selector: {app: web}, ports: [{name: http, port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: prices
spec:
  selector: {matchLabels: {app: prices}}
  template:
    metadata: {labels: {app: prices}}
    spec:
      
      containers:
      - name: main
        image: nginx:1.27
        ports: [{containerPort: 80}]
---
apiVersion: v1
kind: Service
metadata:
  name: prices
spec: {selector: {app: prices}, ports: [{name: http, port: 80}]}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: make-keys
  annotations: {helm.sh/hook: pre-install, helm.sh/hook-delete-policy: hook-succeeded}
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{name: main, image: "busybox:1.36", command: [echo, kubectl create secret generic keys]}]
---
{{ if .Values.ingress.enabled }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: in
spec: {defaultBackend: {service: {name: web, port: {name: http}}}}
{{ end }}
---
{{ if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: deny
spec: {podSelector: {}}
{{ end }}
