# Six pods, evenly over the nodes: no node may have two more than another.
# nodeTaintsPolicy: Honor leaves the control plane out; without it, its zero pods would hold the others back.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: spread
spec:
  replicas: 6
  selector:
    matchLabels:
      app: spread
  template:
    metadata:
      labels:
        app: spread
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels:
              app: spread
      containers:
        - name: app
          image: nginx:1.27
