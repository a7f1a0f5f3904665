apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  # No replicas here: each apply would set them back.
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop}
    spec:
      containers:
      - name: shop
        image: registry.k8s.io/hpa-example
        resources:
          requests: {cpu: 50m}
          limits: {cpu: 500m}
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  type: NodePort
  selector: {app: shop}
  ports:
  - port: 80
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: shop
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: shop}
  minReplicas: 1
  maxReplicas: 8
  metrics:
  - type: Resource
    resource:
      name: cpu
      # Half of what a pod requests.
      target: {type: Utilization, averageUtilization: 50}
