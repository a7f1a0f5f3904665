lesson: 2
revision: 7
title: Probes
tagline: How does Kubernetes know that my app works?
description: You keep customers away from pods that are still starting, and have containers restarted when they hang.
minutes: 9
parts: [kubelet, services]
explainedIn: [kubelet, service]
learned:
  - Keep requests away from a pod with a readiness probe.
  - Have a stuck container restarted with a liveness probe.
  - Give a slow app time with a startup probe.
commands:
  - { run: kubectl get pods, text: Show which pods are ready and how often they have restarted }
  - { run: 'kubectl set image deployment/shop shop=orrery/shop:2.1', text: Release another version }
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
files:
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: shop
    spec:
      replicas: 1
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
              envFrom:
                - configMapRef: { name: shop-config }
                - secretRef: { name: payment }
              lifecycle: # for smooth updates
                preStop:
                  sleep:
                    seconds: 2
              image: orrery/shop:2.0
stops:
  - name: Help that hurts
    view: idea/cluster
    show: [workers, users, objects]
    objects: [used]
    prepare:
      - kubectl create configmap shop-config --from-literal='GREETING=Welcome to the shop'
      - kubectl create secret generic payment --from-literal=key=teapot123
      - kubectl create service nodeport shop --tcp=80:8080
      - apply: shop.yaml
      - kubectl rollout status deployment shop
      - sleep 20
      - kubectl create deployment stock --image=orrery/stock:1.0
      - kubectl expose deployment stock --port=80 --target-port=8080
      - wait: { rules: stock }
      - users: { to: Service/default/shop, via: '*', perSecond: 4 }
      - wait: { requests: answered, count: 8.. }
    assumes: { intro: [shop, '2.0', 3, requests], say: [requests] }
    intro: Version 2.0 of your shop loads its catalogue for 15 seconds before it answers. A rush is coming, so you want more pods.
    tasks:
      - text: Scale the Deployment `shop` to three pods, and watch your customers.
        told: all
        until:
          - { pods: app=shop, are: new }
          - { requests: unanswered, count: 8.. }
          - { objects: Deployment/shop, where: { spec.replicas: 3 } }
        hints:
          - text: Use `kubectl scale`, with `--replicas=3`.
        solution: [kubectl scale deployment shop --replicas=3]
    say: For 15 seconds, more pods made it worse! They got customers as soon as they were running. Kubernetes could not see that they were still loading.

  - name: Ask before sending
    view: idea/probes/Deployment/default/shop
    shop: true
    edit: shop.yaml
    speed: 2
    prepare:
      - kubectl apply -f shop.yaml
      - sleep 40
    prepareReason: The rush is over, and the checks are easier to follow with one pod.
    assumes: { say: [requests] }
    intro: A readiness probe keeps asking a container whether it is ready.
    docker: It takes the place of an image's `HEALTHCHECK`, which Kubernetes ignores.
    tasks:
      - text: Below `image`, add a probe that asks `/healthz` on port 8080.
        example: |
          readinessProbe:
            httpGet:
              path: /ping
              port: 3000
            periodSeconds: 5
        mark: 'image:'
        until:
          - { pods: app=shop, are: ready, where: { spec.containers.0.readinessProbe.httpGet.port: 8080 } }
          - { objects: Deployment/shop, where: { spec.template.spec.containers.0.readinessProbe.httpGet.path: { oneOf: [/healthz, healthz] } } }
        hints:
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.readinessProbe.httpGet.port: { exists: true, not: 8080 } } }
            text: The probe goes straight to the container, so it needs the container's port, which is 8080.
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.readinessProbe.httpGet.path: { exists: true, not: /healthz } } }
            text: The shop reports its health at `/healthz`. Change the probe's `path`.
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.readinessProbe: { exists: true }, spec.template.spec.containers.0.readinessProbe.httpGet: { exists: false } } }
            text: This probe does not ask the shop whether it can answer. Use `httpGet`, as in the example.
          - when:
              - { pods: app=shop, are: unready, where: { status.phase: Running, spec.containers.0.readinessProbe: { exists: true } } }
              - { pods: app=shop, are: old }
              - { load: failing, count: 0 }
            text: The new pod is running but not ready, so the old one keeps serving your customers.
          - text: '`readinessProbe` has to begin in the same column as `image`.'
        solution:
          - write:
              shop.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: shop
                spec:
                  replicas: 1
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
                          envFrom:
                            - configMapRef: { name: shop-config }
                            - secretRef: { name: payment }
                          lifecycle: # for smooth updates
                            preStop:
                              sleep:
                                seconds: 2
                          image: orrery/shop:2.0
                          readinessProbe:
                            httpGet:
                              path: /healthz
                              port: 8080
                            periodSeconds: 5
          - kubectl apply -f shop.yaml
    say: Each heart is one check, and `periodSeconds` is the time between two checks. The new pod got no customers until a check had passed.

  - name: The shop hangs
    speed: 10
    edit: shop.yaml
    mark: 'image:'
    prepare:
      - kubectl rollout status deployment shop --timeout=60s || true
    assumes: { intro: ['2.1', requests], say: [shop, requests] }
    intro: Version 2.1 has a bug. After a minute it answers everything with an error, although its process keeps running.
    question:
      ask: A container's readiness probe starts to fail, and keeps failing. What does Kubernetes do?
      answers:
        - text: It restarts the container
          misconception: readiness-restarts
          reply: Not ready can also mean busy or still loading, and a restart would make that worse.
          happens: { restarts: app=shop }
        - text: It replaces the pod with a new one
          reply: A Deployment counts its pods, whether they are ready or not. None is missing.
          happens: { pods: app=shop, are: new, count: 2.. }
        - text: It only stops sending requests
          right: true
          happens: [{ endpoints: shop, count: 0 }, { restarts: app=shop, count: 0 }]
      evidence: { text: 'The checks fail and the requests have stopped, but the container is left as it is.' }
    tasks:
      - text: Apply the file with version 2.1, and watch the hearts.
        until:
          - { pods: app=shop, are: old, count: 0 }
          - { endpoints: shop, count: 0 }
          - { requests: unanswered, count: 100.. }
          - { pods: app=shop, are: unready, where: { spec.containers.0.image: 'orrery/shop:2.1' } }
        solution:
          - write:
              shop.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: shop
                spec:
                  replicas: 1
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
                          envFrom:
                            - configMapRef: { name: shop-config }
                            - secretRef: { name: payment }
                          lifecycle: # for smooth updates
                            preStop:
                              sleep:
                                seconds: 2
                          image: orrery/shop:2.1
                          readinessProbe:
                            httpGet:
                              path: /healthz
                              port: 8080
                            periodSeconds: 5
          - kubectl apply -f shop.yaml
    say: Your shop would stay like this for ever. It needs a second kind of check.

  - name: Still alive?
    edit: shop.yaml
    speed: 10
    prepare:
      - sed -i 's/shop:2.0/shop:2.1/' shop.yaml
    assumes: { intro: [shop, 3, nodes], say: [shop, requests] }
    intro: A liveness probe checks whether the container is stuck. After three failures in a row, the node steps in.
    question:
      ask: A container's liveness probe fails three times in a row. What happens?
      answers:
        - text: The container restarts in the same pod
          right: true
          happens: { restarts: app=shop }
        - text: The pod is replaced on another node
          reply: The node deals with it on the spot, as it does with a crash.
          happens: { pods: app=shop, are: new, count: 2.. }
        - text: The previous version of the app comes back
          reply: A probe never changes which version you have asked for.
          happens: { pods: app=shop, where: { spec.containers.0.image: 'orrery/shop:2.0' } }
      evidence: { text: 'After the restart, the shop works for another minute.' }
    tasks:
      - text: Make the shop recover by itself the next time it hangs. A `livenessProbe` is written just like the other probe.
        mark: readinessProbe
        told: [shop, livenessProbe]
        until:
          - { restarts: app=shop, where: { spec.containers.0.livenessProbe.httpGet.port: 8080 } }
          - { endpoints: shop }
          - { objects: Deployment/shop, where: { spec.template.spec.containers.0.livenessProbe: { exists: true } } }
        hints:
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.livenessProbe.httpGet.port: { exists: true, not: 8080 } } }
            text: 'The shop listens on port 8080. A liveness probe for another port always fails, and would restart healthy containers for ever.'
          - text: '`livenessProbe` has to begin in the same column as `readinessProbe`.'
        solution:
          - write:
              shop.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: shop
                spec:
                  replicas: 1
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
                          envFrom:
                            - configMapRef: { name: shop-config }
                            - secretRef: { name: payment }
                          lifecycle: # for smooth updates
                            preStop:
                              sleep:
                                seconds: 2
                          image: orrery/shop:2.1
                          readinessProbe:
                            httpGet:
                              path: /healthz
                              port: 8080
                            periodSeconds: 5
                          livenessProbe:
                            httpGet:
                              path: /healthz
                              port: 8080
                            periodSeconds: 5
          - kubectl apply -f shop.yaml
    say: Readiness decides who gets requests, and liveness decides who is restarted. The bug is still yours to fix.

  - name: 'Puzzle: safety first'
    view: idea/cluster
    show: [workers, users, objects, status]
    shop: false
    edit: shop.yaml
    speed: 5
    prepare:
      - kubectl delete deployment shop --ignore-not-found
      - write:
          shop.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: shop
            spec:
              replicas: 1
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
                      envFrom:
                        - configMapRef: { name: shop-config }
                        - secretRef: { name: payment }
                      lifecycle: # for smooth updates
                        preStop:
                          sleep:
                            seconds: 2
                      image: orrery/shop:2.0
                      readinessProbe:
                        httpGet:
                          path: /healthz
                          port: 8080
                        periodSeconds: 5
                      livenessProbe:
                        httpGet:
                          path: /healthz
                          port: 8080
                        periodSeconds: 2
      - kubectl apply -f shop.yaml
      - wait: { restarts: app=shop, count: 2.. }
    prepareReason: That was the cook, while you were not looking.
    assumes: { intro: [shop, '2.0', requests], say: [shop] }
    intro: The cook has made your file "safer".
    cook:
      taunt: You can never be too careful!
      defeat: I was only trying to help.
    tasks:
      - text: Open the shop on version 2.0. It must still be restarted if it ever hangs.
        told: [shop]
        until:
          - pods: app=shop
            are: ready
            where: { spec.containers.0.image: 'orrery/shop:2.0', spec.containers.0.livenessProbe.periodSeconds: { atMost: 60 } }
          - { load: failing, count: 0 }
          - { objects: Deployment/shop, where: { spec.template.spec.containers.0.image: 'orrery/shop:2.0', spec.template.spec.containers.0.livenessProbe: { exists: true } } }
          - not: &sleepy
              any:
                - { objects: Deployment/shop, where: { spec.template.spec.containers.0.livenessProbe.failureThreshold: { above: 60 } } }
                - { objects: Deployment/shop, where: { spec.template.spec.containers.0.livenessProbe.initialDelaySeconds: { above: 120 } } }
          - not: &blind { objects: Deployment/shop, where: { spec.template.spec.containers.0.livenessProbe.tcpSocket: { exists: true } } }
        hints:
          - &late
            when: *sleepy
            text: That probe would let the shop hang for minutes. It needs only 15 seconds to load.
          - &shallow
            when: *blind
            text: A shop that hangs still accepts connections. Let the probe ask `/healthz`.
          - &version
            when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.image: { not: 'orrery/shop:2.0' } } }
            text: Your customers want the catalogue of version 2.0, and there is nothing wrong with that image.
          - &unguarded
            when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.livenessProbe: { exists: false } } }
            text: Without a liveness probe, nothing restarts a shop that hangs. Put it back.
          - &port
            when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.livenessProbe.httpGet.port: { exists: true, not: 8080 } } }
            text: 'The shop listens on port 8080. A liveness probe for another port always fails, and would restart healthy containers for ever.'
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.livenessProbe.periodSeconds: { above: 60 } } }
            text: With so few checks, the shop could hang for minutes. Check at least once a minute.
          - when:
              - { restarts: app=shop, where: { spec.containers.0.livenessProbe.periodSeconds: { above: 2, below: 8 } } }
              - objects: Deployment/shop
                where:
                  spec.template.spec.containers.0.livenessProbe.periodSeconds: { above: 2, below: 8 }
                  spec.template.spec.containers.0.livenessProbe.failureThreshold: 3
            text: That is the right idea, but the third check still fails before the shop has loaded.
          - when:
              - objects: Deployment/shop
                where: &untouched
                  spec.template.spec.containers.0.livenessProbe.periodSeconds: 2
                  spec.template.spec.containers.0.livenessProbe.failureThreshold: 3
                  spec.template.spec.containers.0.livenessProbe.initialDelaySeconds: { exists: false }
                  spec.template.spec.containers.0.startupProbe: { exists: false }
              - { objects: Deployment/shop, where: { spec.template.spec.containers.0.readinessProbe.periodSeconds: { not: 5 } } }
            text: The readiness probe never restarts anything. Which probe does?
          - when: [{ objects: Deployment/shop, where: *untouched }, { pods: app=shop, are: new }]
            text: '"Yes, restart it! That is what I do," says the cook. How long does each container get to live?'
          - text: The logs say how long the shop needs. How long do three failed checks take?
        solution:
          - write:
              shop.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: shop
                spec:
                  replicas: 1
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
                          envFrom:
                            - configMapRef: { name: shop-config }
                            - secretRef: { name: payment }
                          lifecycle: # for smooth updates
                            preStop:
                              sleep:
                                seconds: 2
                          image: orrery/shop:2.0
                          readinessProbe:
                            httpGet:
                              path: /healthz
                              port: 8080
                            periodSeconds: 5
                          livenessProbe:
                            httpGet:
                              path: /healthz
                              port: 8080
                            periodSeconds: 10
          - kubectl apply -f shop.yaml
      - text: Now check liveness every 2 seconds. Add a startup probe, which holds those checks back until it passes.
        afterPrevious: true
        mark: livenessProbe
        example: |
          startupProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 2
            failureThreshold: 3  # gives up after 3 tries
        told: [shop]
        until:
          - pods: app=shop
            are: ready
            where:
              spec.containers.0.image: 'orrery/shop:2.0'
              spec.containers.0.startupProbe: { exists: true }
              spec.containers.0.livenessProbe.periodSeconds: { atMost: 2 }
          - { objects: Deployment/shop, where: { spec.template.spec.containers.0.startupProbe: { exists: true } } }
          - { load: failing, count: 0 }
          - not: *sleepy
          - not: *blind
        hints:
          - *late
          - *shallow
          - *version
          - *unguarded
          - *port
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.startupProbe.failureThreshold: { below: 8 }, spec.template.spec.containers.0.startupProbe.periodSeconds: { atMost: 2 } } }
            text: The startup probe gives up too early as well. Its `periodSeconds` times its `failureThreshold` has to be well over 15.
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.startupProbe: { exists: true }, spec.template.spec.containers.0.livenessProbe.periodSeconds: { above: 2 } } }
            text: Now the liveness probe can be quick again. Set its `periodSeconds` to 2.
          - text: Add the example below the other probes, with a `failureThreshold` of 15.
        solution:
          - write:
              shop.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: shop
                spec:
                  replicas: 1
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
                          envFrom:
                            - configMapRef: { name: shop-config }
                            - secretRef: { name: payment }
                          lifecycle: # for smooth updates
                            preStop:
                              sleep:
                                seconds: 2
                          image: orrery/shop:2.0
                          readinessProbe:
                            httpGet:
                              path: /healthz
                              port: 8080
                            periodSeconds: 5
                          livenessProbe:
                            httpGet:
                              path: /healthz
                              port: 8080
                            periodSeconds: 2
                          startupProbe:
                            httpGet:
                              path: /healthz
                              port: 8080
                            periodSeconds: 2
                            failureThreshold: 15
          - kubectl apply -f shop.yaml
    say: The cook's checks killed the shop before it had loaded. Now it has time to start, and a hang is noticed in seconds. He has made it safer after all, and he is furious.
