# It has to start where nothing else may: it tolerates the taint that it will take off, and needs no network of pods.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cloud-controller-manager
  namespace: kube-system
spec:
  selector:
    matchLabels:
      component: cloud-controller-manager
  template:
    metadata:
      labels:
        component: cloud-controller-manager
    spec:
      hostNetwork: true
      priorityClassName: system-cluster-critical
      tolerations:
        - effect: NoSchedule
          operator: Exists
      containers:
        - name: cloud-controller-manager
          image: registry.k8s.io/cloud-controller-manager:v1.35.6
