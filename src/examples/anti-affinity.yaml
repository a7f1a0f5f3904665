# Four pods that refuse to share a node. With three workers, the fourth has nowhere to go.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: loner
spec:
  replicas: 4
  selector:
    matchLabels:
      app: loner
  template:
    metadata:
      labels:
        app: loner
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: loner
      containers:
        - name: app
          image: nginx:1.27
