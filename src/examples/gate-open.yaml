# The same pod without its gate: now it may be scheduled.
apiVersion: v1
kind: Pod
metadata:
  name: gated
spec:
  containers:
    - name: app
      image: nginx:1.27
