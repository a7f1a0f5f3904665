# A namespace that may have three pods and two CPUs. The Deployment asks for five pods.
apiVersion: v1
kind: Namespace
metadata:
  name: team-a
---
apiVersion: v1
kind: ResourceQuota
metadata:
  name: team-quota
  namespace: team-a
spec:
  hard:
    pods: "3"
    requests.cpu: "2"
---
# Gives a default request to each container that has none, because the quota requires one.
apiVersion: v1
kind: LimitRange
metadata:
  name: container-defaults
  namespace: team-a
spec:
  limits:
    - type: Container
      defaultRequest:
        cpu: 250m
        memory: 64Mi
      default:
        cpu: 500m
        memory: 128Mi
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: eager
  namespace: team-a
spec:
  replicas: 5
  selector:
    matchLabels:
      app: eager
  template:
    metadata:
      labels:
        app: eager
    spec:
      containers:
        - name: app
          image: nginx:1.27
