lesson: 2
revision: 3
title: Exit code 137
description: The containers are killed, and their logs show no error.
topic: pods
difficulty: medium
domains: [ckad/configuration, ckad/observability, cka/workloads]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [resizer, indexer, encoder, importer]
  ns: [retail, billing, media, support, research]
  memory:
    - { needs: 150M, limit: 100Mi, enough: 200Mi }
    - { needs: 250M, limit: 128Mi, enough: 320Mi }
    - { needs: 90M, limit: 64Mi, enough: 128Mi }
    - { needs: 330M, limit: 256Mi, enough: 400Mi }
files:
  app.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: $app, namespace: $ns }
    spec:
      replicas: 2
      selector: { matchLabels: { app: $app } }
      template:
        metadata: { labels: { app: $app } }
        spec:
          containers:
            - name: worker
              image: polinux/stress
              command: [stress, --vm, '1', --vm-bytes, $needs, --vm-hang, '1']
              resources: { requests: { memory: 32Mi }, limits: { memory: $limit } }
stops:
  - name: Exit code 137
    prepare:
      - kubectl create namespace $ns
      - kubectl config set-context --current --namespace=$ns
      - apply: app.yaml
      - wait: { restarts: app=$app, namespace: $ns, count: 4.. }
      - sleep 3
    view: idea/cluster
    show: [workers]
    intro: The containers of `$app` in the namespace `$ns` die right after they start. Their command is correct. No pod here may be allowed more than 512Mi of memory.
    goal:
      text: Both pods keep running, within 512Mi
      until: { pods: app=$app, namespace: $ns, are: ready, count: 2.. }
      also:
        - &kept
          objects: Deployment/$app
          namespace: $ns
          where:
            spec.replicas: { atLeast: 2 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: stress }
        - objects: Deployment/$app
          namespace: $ns
          where:
            spec.template.spec.containers.0.resources.limits.memory: { atMost: 512Mi }
            spec.template.spec.containers.0.*.*: { contains: $needs }
      unmet: The pods run, but they need their original command and a memory limit of at most 512Mi.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its app and all its replicas.
      hints:
        - text: Run `kubectl describe pods`, and look at the last state of the container.
          mark: OOMKilled
        - text: The kernel kills a container that uses more memory than its limit. The request does not change that. The command says how much this program takes.
        - text: Raise the limit above what the program needs.
      solution:
        - kubectl set resources deployment $app --limits=memory=$enough
      cause:
        view: idea/limits/Deployment/$ns/$app
        look: [outcome/memory]
        commands:
          - { run: 'kubectl describe pods | grep -m1 -A2 "Last State"', mark: OOMKilled, text: The kernel killed the container for using too much memory. }
          - { run: 'kubectl describe deployment $app | grep -A8 Command', mark: $needs, text: The program takes more than the limit of $limit. }
      wrongFixes:
        - text: Removing the limit lets one faulty pod take a whole node’s memory.
          do:
            - kubectl patch deployment $app --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/resources/limits"}]'
        - text: A higher request reserves more on the node, but the limit still kills the container.
          do: [kubectl set resources deployment $app --requests=memory=$limit]
    say: The program needed $needs and was allowed $limit. Exit code 137 means SIGKILL, which leaves a program no time to log anything.
