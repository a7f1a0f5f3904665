# Only pods with the label `role: guest` can reach the pod `safe`. Requests from others time out.
apiVersion: v1
kind: Pod
metadata:
  name: safe
  labels:
    app: safe
spec:
  containers:
    - name: nginx
      image: nginx:1.27
---
apiVersion: v1
kind: Service
metadata:
  name: safe
spec:
  selector:
    app: safe
  ports:
    - port: 80
---
apiVersion: v1
kind: Pod
metadata:
  name: guest
  labels:
    role: guest
spec:
  containers:
    - name: busybox
      image: busybox:1.36
      command: [sleep, infinity]
---
apiVersion: v1
kind: Pod
metadata:
  name: stranger
spec:
  containers:
    - name: busybox
      image: busybox:1.36
      command: [sleep, infinity]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: guests-only
spec:
  podSelector:
    matchLabels:
      app: safe
  ingress:
    - from:
        - podSelector:
            matchLabels:
              role: guest
