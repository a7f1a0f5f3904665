lesson: 2
revision: 3
title: The migration failed
description: A Job has given up, and applying it again changes nothing.
topic: workloads
difficulty: medium
domains: [ckad/design, ckad/observability]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  job: [migrate, upgrade-db, add-indexes]
  version: 12..98
files:
  job.yaml: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: $job
    spec:
      backoffLimit: 1
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: migrate
              image: busybox:1.36
              command: [sh, -c, '. /scripts/run.sh']
              env:
                - name: TARGET
                  value: latest
              volumeMounts:
                - { name: scripts, mountPath: /scripts }
          volumes:
            - { name: scripts, configMap: { name: scripts } }
  scripts.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata: { name: scripts }
    immutable: true
    data:
      run.sh: |
        if [ "$TARGET" != v$version ]; then echo "unknown TARGET $TARGET, the next version is v$version"; exit 1; fi
        echo "migrated to $TARGET"
stops:
  - name: The migration failed
    prepare:
      - apply: scripts.yaml
      - kubectl apply -f job.yaml
      - wait: { objects: Job/$job, where: { status.conditions.Failed.status: true } }
      - sleep 3
    view: idea/jobs/Job/default/$job
    intro: The release waits for the Job `$job`, which was created from `job.yaml` in your home directory. Both of its pods have failed.
    goal:
      text: The Job $job has completed
      until: { objects: Job/$job, where: { status.conditions.Complete.status: true } }
      seconds: 1
      also:
        - { logs: job-name=$job, contains: migrated to v$version }
        - { objects: Job/$job, where: { spec.template.spec.containers.0.*.*: { contains: run.sh } } }
        - { objects: ConfigMap/scripts, where: { data.run.sh: { contains: exit 1 } } }
      unmet: The Job has completed, but it has to run the original script, and log that it has migrated.
      hints:
        - text: The pods of a failed Job stay. Run `kubectl logs job/$job`.
          mark: unknown TARGET
        - text: A Job’s pod template cannot be changed, and a Job that has failed never tries again. It has to be replaced.
        - text: Correct the file, delete the Job and create it again.
      solution:
        - sed -i 's/latest/v$version/' job.yaml
        - kubectl delete job $job
        - kubectl apply -f job.yaml
      cause:
        view: idea/pod/Job/default/$job
        look: [failure/cause]
        commands:
          - { run: kubectl events --for job/$job, mark: BackoffLimitExceeded, text: The Job has used up its retries. }
          - { run: kubectl logs job/$job, mark: unknown TARGET, text: The script says which value it expects. }
      wrongFixes:
        - text: A higher `backoffLimit` does not revive a failed Job, and more tries would fail in the same way.
          do:
            - kubectl patch job $job -p '{"spec":{"backoffLimit":10}}'
        - text: Ignoring the script’s exit code completes the Job without a migration.
          do:
            - sed -i 's#\. /scripts/run.sh#sh /scripts/run.sh || true#' job.yaml
            - kubectl delete job $job
            - kubectl apply -f job.yaml
    say: The script rejected its setting. A Job runs once, so you fix it by replacing it.
