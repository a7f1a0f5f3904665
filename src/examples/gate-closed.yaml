# The scheduler leaves this pod alone as long as a gate is on it.
apiVersion: v1
kind: Pod
metadata:
  name: gated
spec:
  schedulingGates:
    - name: example.com/quota-approved
  containers:
    - name: app
      image: nginx:1.27
