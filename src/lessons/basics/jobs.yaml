lesson: 1
title: Jobs and CronJobs
tagline: How do I run something once, or every night?
description: You count the shop's stock with a Job, see what happens when one fails, and put it on a schedule.
minutes: 7
parts: [controller-manager]
explainedIn: [controller-manager]
cluster: { workers: 2 }
files:
  job.yaml: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: count
    spec:
      template:
        spec:
          containers:
            - name: check
              image: curlimages/curl:8.17.0
              command: [curl, -fsS, 'http://stock']
stops:
  - name: Run it once
    view: apps
    objects: [Job, CronJob]
    edit: job.yaml
    prepare:
      - apply: |
          apiVersion: v1
          kind: ConfigMap
          metadata:
            name: shop-config
          data:
            GREETING: Hello
          ---
          apiVersion: v1
          kind: Service
          metadata:
            name: shop
          spec:
            selector:
              app: shop
            ports:
              - port: 80
                targetPort: 8080
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: stock
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: stock
            template:
              metadata:
                labels:
                  app: stock
              spec:
                containers:
                  - name: stock
                    image: orrery/stock:1.0
          ---
          apiVersion: v1
          kind: Service
          metadata:
            name: stock
          spec:
            selector:
              app: stock
            ports:
              - port: 80
                targetPort: 8080
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop
          spec:
            replicas: 2
            selector:
              matchLabels:
                app: shop
            template:
              metadata:
                labels:
                  app: shop
              spec:
                containers:
                  - name: shop
                    image: orrery/shop:1.1
                    envFrom:
                      - configMapRef:
                          name: shop-config
                    readinessProbe:
                      httpGet:
                        path: /healthz
                        port: 8080
                      periodSeconds: 5
                    resources:
                      requests:
                        cpu: 100m
                        memory: 64Mi
                      limits:
                        memory: 128Mi
      - wait: { endpoints: stock }
    intro: A Deployment would restart a program that has finished. A Job runs its pod until it exits with code 0. `command` replaces the image's `ENTRYPOINT`.
    tasks:
      - text: Apply the Job. The error says what is missing from the pod's `spec`.
        until: { objects: Job/count, where: { status.succeeded: 1 } }
        hints:
          - when: { output: restartPolicy, latest: true }
            text: 'The default `restartPolicy` is `Always`, which makes no sense for a Job. Add `restartPolicy: Never` beside `containers`.'
        solution:
          - write:
              job.yaml: |
                apiVersion: batch/v1
                kind: Job
                metadata:
                  name: count
                spec:
                  template:
                    spec:
                      restartPolicy: Never
                      containers:
                        - name: check
                          image: curlimages/curl:8.17.0
                          command: [curl, -fsS, 'http://stock']
          - kubectl apply -f job.yaml
      - text: Read its output with `kubectl logs job/count`.
        until: { ran: kubectl logs, contains: teapots }
        solution: [kubectl logs job/count]
    say: The finished pod stays, so that you can read its logs. It is deleted with its Job.

  - name: Once more?
    intro: The Job has completed.
    prepare:
      - kubectl delete job count --ignore-not-found
      - write:
          job.yaml: |
            apiVersion: batch/v1
            kind: Job
            metadata:
              name: count
            spec:
              template:
                spec:
                  restartPolicy: Never
                  containers:
                    - name: check
                      image: curlimages/curl:8.17.0
                      command: [curl, -fsS, 'http://stock']
      - kubectl apply -f job.yaml
      - wait: { objects: Job/count, where: { status.succeeded: 1 } }
      - sleep 30
    question:
      ask: We apply the unchanged file of a Job that has completed. What happens?
      answers:
        - text: It runs again, in a new pod
          misconception: Applying a Job starts it.
          happens: { pods: job-name=count, are: new }
        - text: Its finished pod is started again
          misconception: A completed pod can be restarted.
          happens: { restarts: job-name=count }
        - text: It does not run again
          right: true
          happens: { pods: job-name=count, are: new, count: 0 }
      evidence: { text: 'The Job is unchanged, and still has its one pod.', mark: 'unchanged', look: [Job/default/count] }
    do: [kubectl apply -f job.yaml, sleep 10; kubectl get jobs]
    until: { output: unchanged }
    say: A Job is an object like any other, and this one is already as described. To run it again, delete it first.

  - name: A Job that fails
    intro: 'This Job calls a host that does not exist. It has `restartPolicy: Never` and `backoffLimit: 2`.'
    prepare:
      - write:
          broken.yaml: |
            apiVersion: batch/v1
            kind: Job
            metadata:
              name: broken
            spec:
              backoffLimit: 2
              template:
                spec:
                  restartPolicy: Never
                  containers:
                    - name: check
                      image: curlimages/curl:8.17.0
                      command: [curl, -fsS, 'http://nowhere']
    question:
      ask: 'A Job with `restartPolicy: Never` and `backoffLimit: 2` always fails. How many pods does it leave behind?'
      answers:
        - text: One
          misconception: Never means that the Job does not try again.
          happens: { pods: job-name=broken, count: 1 }
        - text: Two
          misconception: The limit counts attempts, and not retries.
          happens: { pods: job-name=broken, count: 2 }
        - text: Three
          right: true
          happens: { pods: job-name=broken, count: 3 }
        - text: More and more
          misconception: A Job tries until it succeeds.
          happens: { pods: job-name=broken, count: 4.. }
      evidence: { text: 'Each attempt has left a pod.', mark: 'Error', look: [Job/default/broken] }
    do: [kubectl apply -f broken.yaml, sleep 90; kubectl get pods -l job-name=broken]
    until: { objects: Job/broken, where: { status.conditions.Failed.status: 'True' } }
    say: The first attempt and two retries each had a pod, with a growing pause between them. Then the Job failed for good.

  - name: On a schedule
    edit: cron.yaml
    prepare: [kubectl delete job broken count --ignore-not-found]
    intro: 'A CronJob creates Jobs. It has `apiVersion: batch/v1`, a `schedule` as in cron, and a `jobTemplate` whose `spec` is that of a Job. `cat job.yaml` shows yours.'
    tasks:
      - text: Write a CronJob named `count` that counts the stock every minute, which is `'* * * * *'`.
        until: { objects: CronJob/count, where: { spec.schedule: { oneOf: ['* * * * *', '*/1 * * * *'] } } }
        hints:
          - when: { output: error converting YAML, latest: true }
            text: Put the schedule in quotes, because a star has a meaning of its own in YAML.
          - text: The path to the containers is `spec.jobTemplate.spec.template.spec`.
        solution:
          - write:
              cron.yaml: |
                apiVersion: batch/v1
                kind: CronJob
                metadata:
                  name: count
                spec:
                  schedule: '* * * * *'
                  jobTemplate:
                    spec:
                      template:
                        spec:
                          restartPolicy: Never
                          containers:
                            - name: check
                              image: curlimages/curl:8.17.0
                              command: [curl, -fsS, 'http://stock']
          - kubectl apply -f cron.yaml
      - text: Wait until one of its Jobs has completed.
        until: { objects: Job, where: { metadata.ownerReferences.0.kind: CronJob, status.succeeded: 1 } }
        solution: [sleep 70]
    say: A CronJob makes Jobs, and a Job makes pods. By default the last three successful Jobs are kept.
