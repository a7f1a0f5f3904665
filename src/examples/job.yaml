apiVersion: batch/v1
kind: Job
metadata:
  name: render
spec:
  completions: 5
  parallelism: 2
  # Each pod is told which piece is its own.
  completionMode: Indexed
  backoffLimit: 3
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: work
        image: busybox:1.36
        # End with `exit 1` to see the Job try again, and give up.
        command: [sh, -c, 'echo "piece $JOB_COMPLETION_INDEX"; sleep 4']
