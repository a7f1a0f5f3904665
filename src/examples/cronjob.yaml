apiVersion: batch/v1
kind: CronJob
metadata:
  name: backup
spec:
  # Minute, hour, day of the month, month, day of the week.
  schedule: "* * * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          containers:
          - name: backup
            image: busybox:1.36
            command: [sh, -c, 'date; sleep 5']
