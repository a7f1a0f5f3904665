apiVersion: apps/v1
kind: Deployment
metadata:
  name: pinned
spec:
  selector:
    matchLabels:
      app: pinned
  template:
    metadata:
      labels:
        app: pinned
    spec:
      containers:
        - name: app
          image: nginx:1.27
---
# The Deployment is stored, because the policy is about pods. Its ReplicaSet cannot create one.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: unpinned
spec:
  selector:
    matchLabels:
      app: unpinned
  template:
    metadata:
      labels:
        app: unpinned
    spec:
      containers:
        - name: app
          image: nginx:latest
