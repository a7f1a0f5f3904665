# This pod fits nowhere, but it has a higher priority. Select it to see which pod it preempted.
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: high
value: 1000
---
apiVersion: v1
kind: Pod
metadata:
  name: urgent
spec:
  priorityClassName: high
  containers:
    - name: app
      image: nginx:1.27
      resources:
        requests:
          cpu: "3"
