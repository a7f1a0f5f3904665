lesson: 1
title: Probes
tagline: How does Kubernetes know that my app works?
description: You keep requests away from pods that are still starting, and have pods restarted when they hang.
minutes: 8
parts: [kubelet, services]
explainedIn: [kubelet, service]
cluster: { workers: 2 }
files:
  shop.yaml: |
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
              image: orrery/shop:2.0
              envFrom:
                - configMapRef:
                    name: shop-config
stops:
  - name: A slow start
    view: apps
    objects: [Deployment/shop, Service/shop]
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
      - kubectl run client --image=curlimages/curl:8.17.0 -- sleep infinity
      - wait: { pods: all, are: ready, count: 4 }
    intro: Version 2.0 of the shop loads its catalogue for 15 seconds before it listens. It has no probe, which is a check of whether a container works.
    question:
      ask: We roll out an app that takes 15 seconds to start listening, and has no probes. What do its callers see?
      answers:
        - text: The old version, until the new one listens
          misconception: Kubernetes waits for a container's port to open.
          happens: { output: version 1.1 }
        - text: Errors, until the new one listens
          right: true
          happens: { output: 'curl: (' }
        - text: A delay, and then the new version
          misconception: A Service queues requests until a pod can answer.
          happens: { output: version 2.0 }
      evidence: { text: The pods count as ready while they refuse connections., mark: 'curl:', look: [Deployment/default/shop] }
    do:
      - kubectl set image deployment/shop shop=orrery/shop:2.0
      - sleep 9; kubectl get pods -l app=shop; kubectl exec client -- curl -sS -m 3 shop
    until: { pods: app=shop, are: old, count: 0 }
    say: Without a probe, a pod is ready as soon as its process has started. The old pods were removed too early.

  - name: Ready for requests
    edit: shop.yaml
    request: kubectl exec client -- curl -sS -m 3 shop
    intro: A `readinessProbe` is a check that the kubelet repeats, like Docker's `HEALTHCHECK`. While it fails, the pod gets no requests and a rollout waits. The shop answers at `/healthz` on port 8080.
    tasks:
      - text: Give the container a `readinessProbe` whose `httpGet` has that `path` and `port`, and wait until the new pods are ready.
        until: { pods: app=shop, are: ready, count: 2, where: { spec.containers.0.readinessProbe.httpGet.path: /healthz } }
        hints:
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.readinessProbe.httpGet.port: { exists: true, not: 8080 } } }
            text: The probe goes straight to the container, so it needs the container's port 8080 and not the Service's.
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.readinessProbe.httpGet.path: { exists: true, not: /healthz } } }
            text: 'The probe asks for another path. The shop reports its health at `/healthz`.'
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.readinessProbe: { exists: true } } }
            text: The new pod is running but not ready, and the old ones keep answering. "Wait 30 s" shortens the wait.
          - text: '`readinessProbe` lines up with `image`. Its `httpGet` has a `path` and a `port`.'
        solution:
          - write:
              shop.yaml: |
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
    say: This rollout took longer, because each old pod stayed until a new one could answer.

  - name: The app hangs
    intro: Version 2.1 has a bug. After a minute it answers every request with an error, although its process keeps running.
    prepare:
      - apply: |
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
                    image: orrery/shop:2.1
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
      ask: A container's readiness probe starts to fail, and keeps failing. What does Kubernetes do?
      answers:
        - text: It restarts the container
          misconception: readiness-restarts
          happens: { restarts: app=shop }
        - text: It replaces the pod with a new one
          misconception: A Deployment replaces pods that are not ready.
          happens: { pods: app=shop, are: new }
        - text: It only stops sending requests
          right: true
          happens: [{ endpoints: shop, count: 0 }, { restarts: app=shop, count: 0 }]
      evidence: { text: READY is 0/1 and RESTARTS is 0., mark: 0/1, look: [Deployment/default/shop] }
    do: [sleep 120; kubectl get pods -l app=shop]
    until: { endpoints: shop, count: 0 }
    say: A readiness probe never restarts anything. These pods would stay like this for ever.

  - name: Restart when stuck
    edit: shop.yaml
    prepare:
      - write:
          shop.yaml: |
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
                      image: orrery/shop:2.1
                      envFrom:
                        - configMapRef:
                            name: shop-config
                      readinessProbe:
                        httpGet:
                          path: /healthz
                          port: 8080
                        periodSeconds: 5
    intro: A `livenessProbe` has the same fields. When it fails three times in a row, the kubelet restarts the container.
    tasks:
      - text: Add a liveness probe for `/healthz`.
        until: { pods: app=shop, are: ready, where: { spec.containers.0.livenessProbe.httpGet.path: /healthz, spec.containers.0.livenessProbe.httpGet.port: 8080 } }
        hints:
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.livenessProbe.httpGet.port: { exists: true, not: 8080 } } }
            text: 'The shop listens on port 8080. A liveness probe for another port always fails, and would restart healthy containers for ever.'
          - text: Copy the readiness probe, and rename the copy.
        solution:
          - write:
              shop.yaml: |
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
                          image: orrery/shop:2.1
                          envFrom:
                            - configMapRef:
                                name: shop-config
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
      - text: Press "Wait 30 s" until a container has hung and been restarted.
        afterPrevious: true
        until: { restarts: app=shop, where: { spec.containers.0.livenessProbe.httpGet.port: 8080 } }
        solution: [sleep 90]
    say: 'A restart hides the bug but does not fix it. Take care with slow starters too: a liveness probe that begins too early kills them, and a `startupProbe` prevents that.'
