# Runs at once, ready only after 20 seconds. Until then the Service sends it nothing.
apiVersion: v1
kind: Pod
metadata:
  name: warming-up
  labels:
    app: warming-up
spec:
  containers:
    - name: app
      image: busybox:1.36
      command: ["sh", "-c", "sleep 20; touch /tmp/ready; sleep 3600"]
      ports:
        - containerPort: 8080
      readinessProbe:
        exec:
          command: ["cat", "/tmp/ready"]
        periodSeconds: 5
---
apiVersion: v1
kind: Service
metadata:
  name: warming-up
spec:
  selector:
    app: warming-up
  ports:
    - port: 80
      targetPort: 8080
