# Add copies: 11 or misspell a field, and the API server refuses it. Try kubectl get backups in the terminal.
apiVersion: example.com/v1
kind: Backup
metadata:
  name: nightly
spec:
  target: disk
