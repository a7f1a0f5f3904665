lesson: 2
revision: 3
title: Three nodes, and a fourth pod
description: The rollout began, and has not moved since.
topic: scheduling
difficulty: hard
domains: [cka/workloads, ckad/deployment]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  ns: [retail, billing, media, support, research]
  tag: ['1.27', '1.28', '1.29']
files:
  app.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: $app, namespace: $ns }
    spec:
      replicas: 3
      selector: { matchLabels: { app: $app } }
      template:
        metadata: { labels: { app: $app } }
        spec:
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: $app } } }
          containers:
            - { name: web, image: 'nginx:1.26' }
stops:
  - name: Three nodes, and a fourth pod
    prepare:
      - kubectl create namespace $ns
      - kubectl config set-context --current --namespace=$ns
      - apply: app.yaml
      - wait: { pods: app=$app, namespace: $ns, are: ready, count: 3 }
      - kubectl set image deployment/$app web=nginx:$tag
      - wait: { pods: app=$app, namespace: $ns, are: unplaced }
      - sleep 3
    view: idea/rollout/Deployment/$ns/$app
    assumes: { say: [nodes, placement] }
    intro: The update of `$app` in `$ns` is stuck. No two of its pods may share a node. This update and later ones have to finish by themselves, without taking the app down.
    goal:
      text: Three ready pods with nginx:$tag, one on each worker
      until: { pods: app=$app, namespace: $ns, are: ready, count: 3, where: { spec.containers.0.image: 'nginx:$tag' } }
      seconds: 1
      also:
        - &kept
          objects: Deployment/$app
          namespace: $ns
          where:
            status.readyReplicas: 3
        - objects: Deployment/$app
          namespace: $ns
          where:
            spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
              has: { topologyKey: kubernetes.io/hostname, matchLabelKeys: { exists: false } }
            spec.template.spec.containers.0.image: 'nginx:$tag'
        - any:
            - { objects: Deployment/$app, namespace: $ns, where: { spec.strategy.rollingUpdate.maxUnavailable: { oneOf: [1, 2, 34%, 35%, 40%, 45%, 50%, 55%, 60%, 65%, 66%, 67%, 70%, 75%, 80%, 90%, 99%] } } }
            # If both limits come to no pod, the controller takes one away all the same.
            - { objects: Deployment/$app, namespace: $ns, where: { spec.strategy.rollingUpdate: { has: { maxSurge: { oneOf: [0, 0%] }, maxUnavailable: { oneOf: [10%, 20%, 25%, 30%, 33%] } } } } }
      unmet: The new version runs, but the anti-affinity has to stay, and the strategy has to let the next update replace some pods, but not all, at a time.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its app and all its replicas.
      always:
        - holds: { pods: app=$app, namespace: $ns, are: ready }
          broken: For a while, `$app` had no ready pod.
      hints:
        - text: Describe the pending pod, and then look at the strategy in `kubectl describe deployment $app`.
          mark: RollingUpdateStrategy
        - text: 25 % of three pods rounds down to zero. So the rollout removes no old pod before a new one is ready, and the new one has no node until an old one is removed.
        - text: Allow one pod to be unavailable.
      solution:
        - kubectl patch deployment $app -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'
      cause:
        view: idea/placement/Deployment/$ns/$app
        look: [rule]
        commands:
          - { run: 'kubectl events --types=Warning | tail -1', mark: anti-affinity, text: Every worker already has an old pod. }
          - { run: 'kubectl describe deployment $app | grep -E "^Replicas|Strategy"', mark: 25% max unavailable, text: 'With three pods, that rounds down to zero.' }
      wrongFixes:
        - text: Removing the anti-affinity lets one node’s failure take several pods.
          do:
            - kubectl patch deployment $app --type=json -p '[{"op":"remove","path":"/spec/template/spec/affinity"}]'
        - text: The strategy Recreate finishes, but stops all pods in every update.
          do:
            - kubectl patch deployment $app -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
    say: The rollout waited for a fourth pod, and the scheduler waited for a free node. With a pod on every node, an update has to remove an old pod first.
