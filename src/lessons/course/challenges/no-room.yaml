lesson: 2
revision: 3
title: No room anywhere
description: Three empty nodes, and no pod fits.
topic: scheduling
difficulty: easy
domains: [ckad/configuration, cka/workloads]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  nodePort: 30080..32000
  request:
    - { resource: cpu, wrong: 100, right: 100m }
    - { resource: cpu, wrong: 250, right: 250m }
    - { resource: cpu, wrong: 50, right: 50m }
    - { resource: memory, wrong: 64Gi, right: 64Mi }
    - { resource: memory, wrong: 128Gi, right: 128Mi }
stops:
  - name: No room anywhere
    prepare:
      - kubectl create configmap home-page --from-literal=index.html='Welcome to $app.example'
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: $app, labels: { app: $app } }
          spec:
            replicas: 3
            selector: { matchLabels: { app: $app } }
            template:
              metadata: { labels: { app: $app } }
              spec:
                containers:
                  - name: nginx
                    image: nginx:1.27
                    ports: [{ containerPort: 80 }]
                    volumeMounts: [{ name: page, mountPath: /usr/share/nginx/html }]
                volumes: [{ name: page, configMap: { name: home-page } }]
      - kubectl create service nodeport $app --tcp=80:80 --node-port=$nodePort
      - wait: { rules: $app, count: 3 }
      - users: { to: Service/default/$app, perSecond: 5 }
      - wait: { requests: answered, count: 25.. }
      - kubectl patch deployment $app -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
      - kubectl set resources deployment $app --requests=$resource=$wrong
      - wait: { requests: unanswered, count: 40.. }
    view: idea/cluster
    show: [workers, users, workloads, services]
    assumes: { say: [nodes] }
    intro: Somebody gave `$app` a small resource request. Now none of its pods is running. They should keep a request.
    goal:
      text: All requests answered for 10 s, with a request
      seconds: 10
      also:
        - { pods: app=$app, are: ready, count: 3.., where: { spec.containers.0.resources.requests.$resource: { above: 0 } } }
        - &kept
          objects: Deployment/$app
          where:
            spec.replicas: { atLeast: 3 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: nginx }
            spec.template.spec.volumes.*.configMap.name: home-page
            spec.template.spec.containers.0.volumeMounts: '*'
        - objects: Deployment/$app
          where:
            spec.template.spec.nodeName: { exists: false }
      unmet: Requests are answered, but the scheduler has to place three pods that request $resource.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its three replicas and its page.
      hints:
        - text: Run `kubectl describe pods --show-events`. What does the scheduler say?
          mark: 'Insufficient'
        - text: A pod has to fit on one node with all that it requests. Look closely at the unit. `100m` is a tenth of a CPU and `100` is a hundred CPUs; `Gi` is 1,024 times `Mi`.
        - text: Request the amount that was intended.
      solution:
        - kubectl set resources deployment $app --requests=$resource=$right
      cause:
        view: idea/capacity/Deployment/default/$app
        look: [request-text]
        commands:
          - { run: kubectl events --types=Warning, mark: Insufficient $resource, text: No node has enough $resource. }
          - { run: 'kubectl describe deployment $app | grep -A1 Requests', mark: '$resource:', text: The request has the wrong unit. }
      wrongFixes:
        - text: Rolling back removes the request, and the scheduler then reserves nothing for the pods.
          do: [kubectl rollout undo deployment $app]
        - text: Fewer replicas do not help, because even one pod is larger than any node.
          do: [kubectl scale deployment $app --replicas=1]
    say: One letter turned $right into $wrong. The events of a Pending pod say why no node fits.
