# Each pod adds its name to a file in the volume and to one in an emptyDir, and prints both.
# Delete the pod and read the log of the next one: only the file in the volume is still there.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: diary
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: writer
spec:
  selector:
    matchLabels:
      app: writer
  template:
    metadata:
      labels:
        app: writer
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: writer
          image: busybox:1.36
          command:
            - sh
            - -c
            - |
              echo "volume: $HOSTNAME was here" >> /diary/visits
              echo "emptyDir: $HOSTNAME was here" >> /scratch/visits
              cat /diary/visits /scratch/visits
              sleep infinity
          volumeMounts:
            - name: diary
              mountPath: /diary
            - name: scratch
              mountPath: /scratch
      volumes:
        - name: diary
          persistentVolumeClaim:
            claimName: diary
        - name: scratch
          emptyDir: {}
