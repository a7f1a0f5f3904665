lesson: 2
revision: 3
title: Still initializing
description: The pods have a node and an address, and their app never starts.
topic: pods
difficulty: medium
domains: [ckad/design, ckad/observability]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  store: [cache, sessions, queue]
  suffix: [db, store, backend]
files:
  app.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: $app }
    spec:
      replicas: 2
      selector: { matchLabels: { app: $app } }
      template:
        metadata: { labels: { app: $app } }
        spec:
          initContainers:
            - name: wait
              image: busybox:1.36
              command: [sh, -c, 'until nc -z -w 2 $store-$suffix 6379; do echo waiting for $store-$suffix:6379; sleep 3; done']
          containers:
            - { name: web, image: 'nginx:1.27' }
stops:
  - name: Still initializing
    prepare:
      - kubectl create deployment $store --image=redis:7.4 --port=6379
      - apply: app.yaml
      - wait: [{ pods: app=$store, are: ready }, { logs: app=$app, container: wait, contains: waiting, count: 4.. }]
      - sleep 3
    view: idea/cluster
    show: [workers]
    intro: The pods of `$app` must not start before their Redis is there. Redis has been running for a while, and they are still waiting.
    goal:
      text: Both pods ready, after waiting for Redis
      until: { pods: app=$app, are: ready, count: 2.. }
      also:
        - { pods: app=$app, are: ready, count: 2.., where: { spec.initContainers.*.command.*: { contains: '6379' } } }
        - &kept
          objects: Deployment/$app
          where:
            spec.replicas: { atLeast: 2 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: nginx }
        - { objects: EndpointSlice, where: { endpoints.*.targetRef.name: { contains: $store- }, ports.*.port: 6379 } }
      unmet: The pods run, but they have to wait for the existing Redis, and find it by a name.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its app and all its replicas.
      hints:
        - text: '`Init:0/1` means that an init container has not finished. Run `kubectl logs deployment/$app -c wait`.'
          mark: waiting for
        - text: Pods find each other by the name of a Service. A Deployment alone has no name in DNS.
        - text: Put a Service with the expected name in front of Redis.
      solution:
        - kubectl expose deployment $store --name=$store-$suffix --port=6379
      cause:
        view: idea/pod/Deployment/default/$app
        look: [container/wait]
        commands:
          - { run: kubectl logs deployment/$app -c wait --tail=2, mark: waiting for, text: The init container waits for a host name. }
          - { run: kubectl get services, mark: kubernetes, text: There is no Service of that name. }
      wrongFixes:
        - text: Removing the init container lets the app start without its database.
          do:
            - kubectl patch deployment $app --type=json -p '[{"op":"remove","path":"/spec/template/spec/initContainers"}]'
        - text: A Service named after the Deployment does not have the name that the pods look up.
          do: [kubectl expose deployment $store --port=6379]
    say: The init container waited for a Service that nobody had created. To read an init container’s log, name it with `-c`.
