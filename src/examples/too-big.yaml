# No node has 64 free CPUs. Select the pod to read why each node was refused.
apiVersion: v1
kind: Pod
metadata:
  name: too-big
spec:
  containers:
    - name: app
      image: nginx:1.27
      resources:
        requests:
          cpu: "64"
          memory: 1Gi
