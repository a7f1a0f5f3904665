lesson: 2
revision: 7
title: Jobs and CronJobs
tagline: How do I run something once, or every night?
description: Your customers are waiting for their invoices. You send them with a Job, crash it, speed it up and put it on a schedule.
minutes: 9
parts: [controller-manager]
explainedIn: [controller-manager]
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
learned:
  - Run work that has an end as a Job.
  - Tell what a Job does when a pod fails.
  - Run a Job again, with several pods at a time.
  - Change the schedule of a CronJob.
commands:
  - { run: kubectl get jobs, text: Shows how far each Job has got. }
  - { run: kubectl logs job/invoices, text: Shows the output of one of its pods. }
  - { run: kubectl delete job invoices, text: Deletes a Job and its pods. }
  - { run: kubectl get cronjobs, text: Shows each schedule and its last run. }
files:
  job.yaml: &job |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: invoices
    spec:
      completions: 4
      parallelism: 1
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: send
              image: busybox:1.37
              command: [sh, -c, 'sleep 10; echo Invoice sent']
  cron.yaml: |
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      name: invoices
    spec:
      schedule: '0 3 * * *'
      jobTemplate:
        spec:
          template:
            spec:
              restartPolicy: Never
              containers:
                - name: send
                  image: busybox:1.37
                  command: [sh, -c, 'sleep 30; echo Invoice sent']
stops:
  - name: Work that has an end
    view: idea/cluster
    show: [workers, users, objects]
    objects: [used]
    edit: job.yaml
    mark: completions
    speed: 5
    prepare:
      - kubectl create configmap shop-config --from-literal='GREETING=Welcome to the shop'
      - kubectl create secret generic payment --from-literal=key=teapot123
      - apply: |
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: { name: orders }
          spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: shop }
          spec:
            selector: { matchLabels: { app: shop } }
            template:
              metadata: { labels: { app: shop } }
              spec:
                containers:
                  - name: shop
                    image: orrery/shop:1.1
                    envFrom: [{ configMapRef: { name: shop-config } }, { secretRef: { name: payment } }]
                    readinessProbe: { httpGet: { path: /healthz, port: 8080 } }
                    resources: { requests: { cpu: 200m, memory: 64Mi } }
                    volumeMounts: [{ name: data, mountPath: /data }]
                volumes: [{ name: data, persistentVolumeClaim: { claimName: orders } }]
      - kubectl expose deployment shop --port=80 --target-port=8080
      - wait: { rules: shop }
      - kubectl create deployment stock --image=orrery/stock:1.0
      - kubectl expose deployment stock --port=80 --target-port=8080
      - wait: { rules: stock }
      - users: { to: Service/default/shop, from: kind-worker, perSecond: 1 }
      - wait: { requests: answered, count: 4.. }
    assumes: { intro: [invoices, shop] }
    intro: A program sends one invoice and exits, so a Deployment would restart it for ever. A Job runs pods only until enough have succeeded. This one has four parts, one for each invoice.
    docker: Each pod is like one `docker run` that ends with exit code 0.
    tasks:
      - text: Apply the file, and watch the Job count to four beside your shop.
        told: [invoices]
        until: { objects: Job/invoices, where: { status.succeeded: 4 } }
        solution: [kubectl apply -f job.yaml]
      - text: Finished pods stay, with their logs. Run `kubectl logs job/invoices`.
        mark: Invoice sent
        told: [kubectl logs]
        until: { ran: kubectl logs, strict: true, contains: Invoice sent }
        solution: [kubectl logs job/invoices]
    say: Four pods have succeeded, so the Job is complete and starts no more.

  - name: A crash halfway
    view: idea/jobs/Job/default/invoices
    touch: [crash, again]
    speed: 5
    prepare:
      - kubectl delete job invoices --ignore-not-found
      - apply: |
          apiVersion: batch/v1
          kind: Job
          metadata:
            name: invoices
          spec:
            completions: 4
            backoffLimit: 2
            template:
              spec:
                restartPolicy: Never
                containers:
                  - name: send
                    image: busybox:1.37
                    command: [sh, -c, 'sleep 90; echo Invoice sent']
      - wait: { pods: job-name=invoices, are: ready }
    prepareReason: Each batch of invoices needs a new Job.
    let:
      pod: { pods: job-name=invoices, are: ready, take: metadata.name }
    assumes: { intro: [invoices], say: [invoices] }
    intro: The next batch of invoices is on its way, and the mail server is slow today.
    question:
      ask: 'A Job''s pod has `restartPolicy: Never`, and crashes before its work is done. What happens?'
      answers:
        - text: The Job fails at once
          reply: '`Never` applies only to the container in that pod. The Job still needs its pods to succeed.'
          happens: { objects: Job/invoices, where: { status.conditions.Failed.status: 'True', status.failed: 1 } }
        - text: The same pod starts again
          reply: 'That is what `restartPolicy: OnFailure` does. With `Never`, a failed pod stays failed.'
          happens: { restarts: job-name=invoices }
        - text: A new pod tries again
          right: true
          happens: { objects: Job/invoices, where: { status.failed: { atLeast: 2 } } }
      evidence: { text: 'The Job waited a moment, and started another pod.' }
    tasks:
      - text: Press "Crash a pod", and wait a few seconds.
        told: [invoices]
        until: [{ objects: Job/invoices, where: { status.failed: { atLeast: 1 }, status.ready: 1 } }]
        solution:
          - break: { kind: container-crash, target: default/$pod/send }
        showsAnswer: true
      - text: How stubborn is it? Crash every new pod until the Job gives up, and watch the pauses.
        afterPrevious: true
        told: [invoices]
        touch: [crash]
        until: { objects: Job/invoices, where: { status.conditions.Failed.status: 'True' } }
        hints:
          - when: { objects: Job/invoices, where: { status.conditions.Complete.status: 'True' } }
            text: The Job has won, and all four invoices are out. Run it again for a rematch.
        solution:
          - kubectl delete pods -l job-name=invoices --field-selector=status.phase=Running --now
          - sleep 30
          - kubectl delete pods -l job-name=invoices --field-selector=status.phase=Running --now
    say: You win, and the invoices stay unsent. The pause doubles with each failure in a row. This Job has a `backoffLimit` of two retries, and the default is six.

  - name: The next morning
    edit: job.yaml
    mark: completions
    prepare:
      - write: { job.yaml: *job }
      - kubectl delete job invoices --ignore-not-found
      - kubectl apply -f job.yaml
      - wait: { objects: Job/invoices, where: { status.conditions.Complete.status: 'True' } }
    prepareReason: Each batch of invoices needs a new Job.
    assumes: { intro: [orders] }
    intro: This is the Job's file. Yesterday's run is complete, and there are four new orders.
    question:
      ask: You apply the unchanged file of a Job that is complete. What happens?
      answers:
        - text: It runs again, in new pods
          reply: '`docker run` would. `kubectl apply` only makes sure that the Job exists as described, and it does.'
          happens: { pods: job-name=invoices, are: new }
        - text: Its finished pods start again
          reply: A pod that has finished never runs again.
          happens: { restarts: job-name=invoices }
        - text: Nothing runs
          right: true
          happens: { pods: job-name=invoices, are: new, count: 0 }
      evidence: { text: 'kubectl says "unchanged", and no pod is added.', mark: unchanged }
    tasks:
      - text: Apply the file as it is.
        told: [kubectl apply]
        until: { ran: kubectl apply, strict: true, contains: unchanged }
        solution: [kubectl apply -f job.yaml]
    say: A Job runs only once. To run it again, you delete it and create it anew.

  - name: All at once
    edit: job.yaml
    mark: parallelism
    touch: [again, 'parallel/*']
    speed: 5
    intro: '`completions` is how many pods have to succeed, and `parallelism` is how many may run at a time.'
    tasks:
      - text: Beat the clock. Run all four parts again, in under 20 seconds.
        until:
          - { pods: job-name=invoices, are: new, count: 4.. }
          - { objects: Job/invoices, where: { spec.parallelism: { atLeast: 4 }, status.succeeded: { atLeast: 4 } } }
        hints:
          - when: { objects: Job/invoices, count: 0 }
            text: The old Job is gone, so a new one can take its name.
          - when: [{ objects: Job/invoices, where: { spec.parallelism: { atLeast: 2 } } }, { pods: job-name=invoices, are: new, count: 0 }]
            text: You have changed yesterday's Job, which is still complete. Only a new Job runs again.
          - when: [{ objects: Job/invoices, where: { spec.parallelism: { below: 4 } } }, { pods: job-name=invoices, are: new }]
            text: Each part takes over ten seconds, and some still wait for their turn. Try another run.
          - text: Raise `parallelism`, delete the Job, and apply the file.
        solution:
          - write:
              job.yaml: |
                apiVersion: batch/v1
                kind: Job
                metadata:
                  name: invoices
                spec:
                  completions: 4
                  parallelism: 4
                  template:
                    spec:
                      restartPolicy: Never
                      containers:
                        - name: send
                          image: busybox:1.37
                          command: [sh, -c, 'sleep 10; echo Invoice sent']
          - kubectl delete job invoices --ignore-not-found
          - kubectl apply -f job.yaml
    say: The same work took about a quarter of the time.

  - name: On a schedule
    view: idea/jobs/CronJob/default/invoices
    edit: cron.yaml
    mark: schedule
    speed: 10
    prepare:
      - kubectl delete job invoices --ignore-not-found
      - kubectl apply -f cron.yaml
    prepareReason: From now on, a CronJob creates the Jobs.
    assumes: { intro: [invoices, placement, requests], say: [invoices] }
    intro: You do not want to do this by hand every day. A CronJob creates a new Job on a schedule. This one would run at 3:00 every night.
    tasks:
      - text: Your customers will not wait that long. Send invoices every minute, and watch two runs finish.
        example: |
          # minute hour day month weekday
          # A star means "every".
          schedule: '30 * * * *'  # at half past
        told: [invoices, send, Job, CronJob]
        until:
          - { objects: Job, count: 2.., where: { metadata.ownerReferences.0.kind: CronJob, status.succeeded: 1 } }
          - { objects: CronJob, where: { spec.schedule: { oneOf: ['* * * * *', '*/1 * * * *', '0-59 * * * *', '0/1 * * * *', '@every 1m', '@every 60s'] } } }
        hints:
          - when: { output: error converting YAML, latest: true }
            text: Put the schedule in quotes, because a star has a meaning of its own in YAML.
          - when: { objects: CronJob, where: { spec.schedule: { is: '1 * * * *' } } }
            text: That means once an hour, at one minute past. For every minute, the first field is a star too.
          - when: [{ ran: kubectl apply, strict: true }, { objects: CronJob, where: { spec.schedule: { is: '0 3 * * *' } } }]
            text: The CronJob exists, but it is waiting for 3:00. Change its `schedule`.
          - text: Five stars mean every minute of every hour of every day.
        solution:
          - write:
              cron.yaml: |
                apiVersion: batch/v1
                kind: CronJob
                metadata:
                  name: invoices
                spec:
                  schedule: '* * * * *'
                  jobTemplate:
                    spec:
                      template:
                        spec:
                          restartPolicy: Never
                          containers:
                            - name: send
                              image: busybox:1.37
                              command: [sh, -c, 'sleep 30; echo Invoice sent']
          - kubectl apply -f cron.yaml
    say: The invoices now go out without you. A CronJob makes Jobs, and each Job makes pods.

  - name: 'Puzzle: billed twice'
    edit: cron.yaml
    speed: 10
    prepare:
      - kubectl delete cronjobs,jobs --all
      - write:
          cron.yaml: |
            apiVersion: batch/v1
            kind: CronJob
            metadata:
              name: invoices
            spec:
              schedule: '* * * * *'
              concurrencyPolicy: Allow # or Replace, Forbid
              jobTemplate:
                spec:
                  completions: 6
                  template:
                    spec:
                      restartPolicy: Never
                      terminationGracePeriodSeconds: 1
                      containers:
                        - name: send
                          image: busybox:1.37
                          command: [sh, -c, 'sleep 20; echo Invoice sent']
      - kubectl apply -f cron.yaml
      - wait: { objects: CronJob/invoices, where: { status.active: { length: 3 } } }
    prepareReason: Business has grown, and each run now has six invoices.
    assumes: { intro: [invoices, requests] }
    intro: Each row is one run of six invoices. Where two runs overlap, customers are billed twice.
    cook:
      taunt: This time it was not even me!
      defeat: On time? How dull.
    tasks:
      - text: Rule out overlaps, and let every run finish.
        told: [invoices]
        until: { objects: CronJob/invoices, where: { spec.concurrencyPolicy: Forbid, spec.suspend: { not: true }, status.active: { length: 1 } } }
        hints:
          - when: { objects: CronJob/invoices, count: 0 }
            text: No invoices, no complaints, and no money. Turn back time.
            rewind: true
          - when: { objects: CronJob/invoices, where: { spec.concurrencyPolicy: Replace } }
            text: Watch the bars. Each run is now stopped after a minute, so none ever finishes, and nobody pays at all.
          - when: { objects: CronJob/invoices, where: { spec.concurrencyPolicy: Forbid } }
            text: The runs that have begun may finish. Watch what happens when the next one is due.
          - when: { objects: CronJob/invoices, where: { spec.schedule: { contains: / } } }
            text: A longer pause helps until business grows again. Can you rule out an overlap altogether?
          - when: { objects: CronJob/invoices, where: { spec.jobTemplate.spec.parallelism: { above: 1 } } }
            text: Faster runs help, but on a slow day they would overlap again. Rule that out first.
          - when: { ran: kubectl delete, strict: true, latest: true }
            text: That run is gone, but the CronJob starts another every minute.
          - text: When two runs overlap, one has to give way. Which of them is closer to finishing?
        solution:
          - write:
              cron.yaml: |
                apiVersion: batch/v1
                kind: CronJob
                metadata:
                  name: invoices
                spec:
                  schedule: '* * * * *'
                  concurrencyPolicy: Forbid
                  jobTemplate:
                    spec:
                      completions: 6
                      template:
                        spec:
                          restartPolicy: Never
                          terminationGracePeriodSeconds: 1
                          containers:
                            - name: send
                              image: busybox:1.37
                              command: [sh, -c, 'sleep 20; echo Invoice sent']
          - kubectl apply -f cron.yaml
      - text: Now the runs are late. Finish one every minute, with as few pods at a time as you can.
        afterPrevious: true
        told: [invoices]
        until:
          - &minutely { objects: CronJob/invoices, where: { spec.schedule: { oneOf: ['* * * * *', '*/1 * * * *'] }, spec.concurrencyPolicy: Forbid } }
          - &work { objects: CronJob/invoices, where: { spec.jobTemplate.spec.completions: 6, spec.jobTemplate.spec.template.spec.containers.0.command.2: { contains: 'sleep 20;' } } }
          - { objects: Job, where: { spec.parallelism: 3, status.succeeded: 6 } }
          - { objects: CronJob/invoices, where: { spec.jobTemplate.spec.parallelism: 3 } }
        hints:
          - when: { not: *minutely }
            text: You still need a run every minute, and `Forbid` for slow days.
          - when: { not: *work }
            text: Nice try! There are six invoices, and each takes 20 seconds. Put those numbers back.
          - when: [{ objects: CronJob/invoices, where: { spec.jobTemplate.spec.parallelism: 2 } }, { objects: Job, where: { spec.parallelism: 2, status.succeeded: 6 } }]
            text: So close! Three rounds fill the whole minute, and pods need time to start too.
          - when: [{ objects: CronJob/invoices, where: { spec.jobTemplate.spec.parallelism: { above: 3 } } }, { objects: Job, where: { spec.parallelism: { above: 3 }, status.succeeded: 6 } }]
            text: That run was fast enough, but fewer pods can do it too. How many rounds fit into a minute?
          - when: { objects: CronJob/invoices, where: { spec.jobTemplate.spec.parallelism: { above: 1 } } }
            text: Only new runs get your change. Will the next one fit into a minute?
          - text: Each invoice takes 20 seconds. How did you speed up a Job before?
          - text: Add `parallelism` below `completions`. There is time for two rounds.
        solution:
          - write:
              cron.yaml: |
                apiVersion: batch/v1
                kind: CronJob
                metadata:
                  name: invoices
                spec:
                  schedule: '* * * * *'
                  concurrencyPolicy: Forbid
                  jobTemplate:
                    spec:
                      completions: 6
                      parallelism: 3
                      template:
                        spec:
                          restartPolicy: Never
                          terminationGracePeriodSeconds: 1
                          containers:
                            - name: send
                              image: busybox:1.37
                              command: [sh, -c, 'sleep 20; echo Invoice sent']
          - kubectl apply -f cron.yaml
    say: Two rounds of three fit into a minute. `Forbid` keeps the runs apart, and `parallelism` keeps them on time.

  - name: A day off
    view: idea/cluster
    edit: cron.yaml
    mark: schedule
    speed: 2
    prepare: [kubectl delete jobs --all]
    assumes: { intro: [invoices, shop, placement, requests], say: [placement] }
    intro: The mail server is being repaired today. The shop stays open, but the invoices have to wait.
    tasks:
      - text: 'Pause the CronJob without deleting it. Add `suspend: true` below `schedule`, and apply the file.'
        told: [invoices, suspend, 'true']
        until: { objects: CronJob/invoices, where: { spec.suspend: true, status.active: { length: 0 } } }
        hints:
          - when: { objects: CronJob/invoices, where: { spec.suspend: true } }
            text: No new run starts, but one that has begun may finish.
        solution:
          - kubectl patch cronjob invoices -p '{"spec":{"suspend":true}}'
    say: A suspended CronJob keeps its schedule, but creates no Jobs. A Job's pods exit when their work is done, while a Deployment's pods keep serving.
