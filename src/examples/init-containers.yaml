# The init containers run one after the other, and each has to succeed before the app starts.
apiVersion: v1
kind: Pod
metadata:
  name: init-demo
spec:
  initContainers:
    - name: fetch
      image: busybox:1.36
      command: ["sh", "-c", "echo fetching; sleep 5"]
    - name: prepare
      image: busybox:1.36
      command: ["sh", "-c", "echo preparing; sleep 3"]
  containers:
    - name: app
      image: nginx:1.27
      ports:
        - containerPort: 80
