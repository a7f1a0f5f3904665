lesson: 2
revision: 3
title: Killed while loading
description: The app needs time to start, and never gets it.
topic: pods
difficulty: hard
domains: [ckad/observability, cka/troubleshooting]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  ns: [retail, billing, media, support, research]
  loading: 20..28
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
          terminationGracePeriodSeconds: 1
          containers:
            - name: web
              image: nginx:1.27
              command: [sh, -c, 'echo loading the search index; sleep $loading; echo loaded; exec nginx -g "daemon off;"']
              readinessProbe: { httpGet: { path: /, port: 80 }, periodSeconds: 3 }
              livenessProbe: { httpGet: { path: /, port: 80 }, periodSeconds: 3, failureThreshold: 3 }
stops:
  - name: Killed while loading
    prepare:
      - kubectl create namespace $ns
      - kubectl config set-context --current --namespace=$ns
      - apply: app.yaml
      - wait: { restarts: app=$app, namespace: $ns, count: 4.. }
      - sleep 3
    view: idea/cluster
    show: [workers]
    intro: The search index of `$app` has grown, and since then its pods in `$ns` restart all the time. Once it is running, a server that hangs must still be restarted within 15 seconds.
    goal:
      text: Both pods ready, with a quick liveness probe
      until: { pods: app=$app, namespace: $ns, are: ready, count: 2.. }
      also:
        - { objects: Deployment/$app, namespace: $ns, where: { spec.template.spec.containers.0.command.*: { contains: sleep $loading } } }
        - any:
            - { objects: Deployment/$app, namespace: $ns, where: { spec.template.spec.containers.0.livenessProbe: { has: { periodSeconds: { atMost: 5 }, failureThreshold: { atMost: 3 } } } } }
            - { objects: Deployment/$app, namespace: $ns, where: { spec.template.spec.containers.0.livenessProbe: { has: { periodSeconds: { atMost: 3 }, failureThreshold: { atMost: 5 } } } } }
            - { objects: Deployment/$app, namespace: $ns, where: { spec.template.spec.containers.0.livenessProbe: { has: { periodSeconds: { atMost: 15 }, failureThreshold: { atMost: 1 } } } } }
            - { objects: Deployment/$app, namespace: $ns, where: { spec.template.spec.containers.0.livenessProbe: { has: { periodSeconds: { atMost: 7 }, failureThreshold: { atMost: 2 } } } } }
            - { objects: Deployment/$app, namespace: $ns, where: { spec.template.spec.containers.0.livenessProbe: { has: { periodSeconds: { atMost: 2 }, failureThreshold: { atMost: 7 } } } } }
            - { objects: Deployment/$app, namespace: $ns, where: { spec.template.spec.containers.0.livenessProbe: { has: { periodSeconds: { atMost: 1 }, failureThreshold: { atMost: 15 } } } } }
        - objects: Deployment/$app
          namespace: $ns
          where:
            spec.replicas: { atLeast: 2 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: nginx }
            spec.template.spec.containers.0.readinessProbe: '*'
            spec.template.spec.containers.0.livenessProbe.exec.command.*: { not: 'true' }
        - { objects: Deployment/$app, namespace: $ns, where: { spec.template.spec.containers.0.livenessProbe.initialDelaySeconds: { above: 60 } }, count: 0 }
      unmet: The pods are ready, but the app has to load its index, and its liveness probe has to notice a hang within 15 seconds. The Deployment has to keep both replicas and its readiness probe.
      hints:
        - text: Run `kubectl describe pods --show-events`, and compare the events with `kubectl logs deployment/$app --previous`.
          mark: failed liveness probe
        - text: A liveness probe counts from the start of the container. A startup probe holds it back until the app has answered once.
        - text: Add a startup probe that allows a minute.
      solution:
        - kubectl patch deployment $app -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","startupProbe":{"httpGet":{"path":"/","port":80},"periodSeconds":2,"failureThreshold":30}}]}}}}'
      cause:
        view: idea/probes/Deployment/$ns/$app
        look: [verdict/alive]
        commands:
          - { run: 'kubectl events | grep Killing', mark: failed liveness probe, text: The kubelet itself kills the containers. }
          - { run: kubectl logs deployment/$app --previous, mark: loading, text: The app had not finished loading. }
      wrongFixes:
        - text: Deleting the liveness probe means that a hung server is never restarted.
          do:
            - kubectl patch deployment $app --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/livenessProbe"}]'
        - text: A high failure threshold gets the app through its start, but also delays every later restart.
          do:
            - kubectl patch deployment $app -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","livenessProbe":{"failureThreshold":30}}]}}}}'
    say: The app needed $loading seconds, and the liveness probe gave up after three failures. A startup probe gives the start its own time limit.
