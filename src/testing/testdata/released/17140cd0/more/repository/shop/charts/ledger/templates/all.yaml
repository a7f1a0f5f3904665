{{ if gt (int .Values.replicaCount) 1 }}{{ fail "ledger supports only a single replica" }}{{ end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ledger
spec:
  selector: {matchLabels: {app: ledger}}
  template:
    metadata: {labels: {app: ledger}}
    spec:
      
      containers:
      - name: main
        image: nginx:1.27
        
  replicas: {{ .Values.replicaCount }}
