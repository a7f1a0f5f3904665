lesson: 1
title: Rolling updates and rollback
tagline: How do I release without an outage?
description: You release a new version of the shop, get stuck with a broken one, and go back.
minutes: 7
parts: [controller-manager, services]
explainedIn: [rollout, controller-manager]
cluster: { workers: 2 }
files:
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: shop
    spec:
      replicas: 3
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
stops:
  - name: Set the pace
    view: apps
    objects: [Deployment/shop, Service/shop]
    edit: shop.yaml
    request: kubectl exec client -- curl -sS -m 3 shop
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
      - apply: shop.yaml
      - kubectl run client --image=curlimages/curl:8.17.0 -- sleep infinity
      - wait: { endpoints: shop, count: 3 }
    intro: '`strategy.rollingUpdate` stands beside `replicas`, and sets the pace of a rollout. `maxSurge` is how many extra pods there may be, and `maxUnavailable` is how many may be missing.'
    tasks:
      - text: Release `orrery/shop:2.0`, with a `maxSurge` of 3 and a `maxUnavailable` of 0.
        until: { objects: Deployment/shop, where: { spec.template.spec.containers.0.image: 'orrery/shop:2.0', spec.strategy.rollingUpdate.maxSurge: 3, spec.strategy.rollingUpdate.maxUnavailable: 0 } }
        hints:
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.image: 'orrery/shop:2.0' } }
            text: The image is right, but the strategy is not. `strategy` belongs to the Deployment's own `spec`, beside `replicas`.
          - text: Below `replicas`, add `strategy`, then `rollingUpdate`, and in it the two numbers.
        solution:
          - write:
              shop.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: shop
                spec:
                  replicas: 3
                  strategy:
                    rollingUpdate:
                      maxSurge: 3
                      maxUnavailable: 0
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
                          image: orrery/shop:2.0
                          envFrom:
                            - configMapRef:
                                name: shop-config
                          readinessProbe:
                            httpGet:
                              path: /healthz
                              port: 8080
                            periodSeconds: 5
          - kubectl apply -f shop.yaml
      - text: Wait for its end with `kubectl rollout status deployment shop`.
        afterPrevious: true
        until: { output: successfully rolled out, latest: true }
        solution: [kubectl rollout status deployment shop]
    say: With this strategy all three new pods start at once, and the old ones answer until those are ready. A pipeline uses `rollout status` to find out whether a release has worked.

  - name: A broken release
    intro: Version 3.0 crashes when it starts. The Deployment has a readiness probe.
    prepare:
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop
          spec:
            replicas: 3
            strategy:
              rollingUpdate:
                maxSurge: 3
                maxUnavailable: 0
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
                    image: orrery/shop:2.0
                    envFrom:
                      - configMapRef:
                          name: shop-config
                    readinessProbe:
                      httpGet:
                        path: /healthz
                        port: 8080
                      periodSeconds: 5
      - kubectl rollout status deployment shop
    question:
      ask: We roll out a version whose pods never become ready. What is the state two minutes later?
      answers:
        - text: Kubernetes has gone back to the old version
          misconception: rolls-back
          happens: { objects: Deployment/shop, where: { spec.template.spec.containers.0.image: 'orrery/shop:2.0' } }
        - text: The old pods answer, and the new ones keep failing
          right: true
          happens: [{ endpoints: shop, count: 3 }, { pods: app=shop, are: unready }]
        - text: The old pods are gone, and nobody answers the requests
          misconception: A rollout removes old pods whether or not the new ones work.
          happens: { endpoints: shop, count: 0 }
      evidence: { text: 'The Service still has the three old pods as ready endpoints.', mark: '1/1', look: [Service/default/shop] }
    do:
      - kubectl set image deployment/shop shop=orrery/shop:3.0
      - sleep 120; kubectl get pods -l app=shop
    until: { restarts: app=shop }
    say: The rollout is stuck, which protects your users. It stays stuck until you act.

  - name: Go back
    request: kubectl exec client -- curl -sS -m 3 shop
    intro: '`kubectl rollout` has the subcommands `history` and `undo`. Each takes the type and the name.'
    tasks:
      - text: List the Deployment's revisions.
        until: { ran: kubectl rollout history }
        solution: [kubectl rollout history deployment shop]
      - text: Go back to the version that worked.
        until:
          - { objects: Deployment/shop, where: { spec.template.spec.containers.0.image: { not: 'orrery/shop:3.0' } } }
          - { pods: app=shop, are: unready, count: 0 }
        hints:
          - text: '`undo` goes back by one revision. Applying `shop.yaml` again would work too.'
        solution: [kubectl rollout undo deployment shop]
    say: The old ReplicaSet was still there, so nothing had to start. After an undo, correct the file in Git too, or the next apply brings the bug back.

  - name: What undo covers
    intro: A release often changes the settings along with the image.
    prepare:
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop
          spec:
            replicas: 3
            strategy:
              rollingUpdate:
                maxSurge: 3
                maxUnavailable: 0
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
                    image: orrery/shop:2.0
                    envFrom:
                      - configMapRef:
                          name: shop-config
                    readinessProbe:
                      httpGet:
                        path: /healthz
                        port: 8080
                      periodSeconds: 5
      - kubectl rollout status deployment shop
      - kubectl patch configmap shop-config -p '{"data":{"GREETING":"New look"}}'
      - kubectl set image deployment/shop shop=orrery/shop:1.1; kubectl rollout status deployment shop
    question:
      ask: A release has changed both the image and a ConfigMap. What does `rollout undo` bring back?
      answers:
        - text: Only the old image
          right: true
          happens: { output: New look (version 2.0 }
        - text: The old image and the old settings
          misconception: undo-restores-config
          happens: { output: Hello (version 2.0 }
        - text: Only the settings
          misconception: A revision is a copy of the app's configuration.
          happens: { output: Hello (version 1.1 }
      evidence: { text: 'The old version answers with the new greeting from the ConfigMap.', mark: 'New look', look: [ConfigMap/default/shop-config] }
    do:
      - kubectl rollout undo deployment shop
      - sleep 40; kubectl exec client -- curl -sS -m 3 shop
    until: { output: (version }
    say: A revision is only the pod template. ConfigMaps, Secrets and data stay as they are.
