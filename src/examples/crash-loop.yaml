# Starts, works for two seconds, fails. The kubelet waits longer before each new try.
apiVersion: v1
kind: Pod
metadata:
  name: crashing
spec:
  containers:
    - name: app
      image: busybox:1.36
      command: ["sh", "-c", "echo working; sleep 2; echo giving up; exit 1"]
