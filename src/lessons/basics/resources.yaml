lesson: 1
title: Requests and limits
tagline: How much CPU and memory does my pod get?
description: You reserve room for the shop, and see what happens when it asks for too much or gets too little.
minutes: 7
parts: [scheduler, kubelet]
explainedIn: [scheduler, containerd]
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
  - name: Reserve some room
    view: apps
    objects: [Deployment/shop]
    edit: shop.yaml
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
    intro: A container's `resources` has two parts. `requests` is what is reserved for it when a node is chosen. `limits` is the most that it may use, like `docker run --memory`. `100m` is a tenth of a CPU core. Memory is written in `Mi`, because `m` always means a thousandth.
    tasks:
      - text: Request `100m` of `cpu` and `64Mi` of `memory`, and limit the memory to `128Mi`.
        until: { pods: app=shop, are: ready, where: { spec.containers.0.resources.requests.cpu: 100m, spec.containers.0.resources.requests.memory: 64Mi, spec.containers.0.resources.limits.memory: 128Mi } }
        hints:
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.resources.requests.cpu: { atLeast: 1 } } }
            text: Without the `m`, the number means whole cores.
          - text: '`resources` lines up with `image`. `requests` and `limits` each have keys such as `cpu` and `memory`.'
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
          - kubectl apply -f shop.yaml
      - text: Describe the node `kind-worker`, and look at its "Allocated resources".
        until: { ran: kubectl describe node }
        solution: [kubectl describe node kind-worker]
    say: A node adds up the requests of its pods. What they really use does not appear here.

  - name: An idle giant
    objects: [Deployment/report]
    intro: Each of the two workers has four cores, and they are almost idle.
    prepare:
      - write:
          report.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: report
            spec:
              replicas: 3
              selector:
                matchLabels:
                  app: report
              template:
                metadata:
                  labels:
                    app: report
                spec:
                  containers:
                    - name: report
                      image: orrery/stock:1.0
                      resources:
                        requests:
                          cpu: 3
                          memory: 64Mi
    question:
      ask: Two idle nodes have four cores each. We ask for three pods that each request three cores and use almost none. How many run?
      answers:
        - text: All three
          misconception: actual-usage
          happens: { pods: app=report, are: ready, count: 3 }
        - text: Two
          right: true
          happens: { pods: app=report, are: ready, count: 2 }
        - text: None
          misconception: A Deployment starts either all of its pods or none.
          happens: { pods: app=report, are: ready, count: 0 }
      evidence: { text: One pod has no node., mark: Pending, look: [Deployment/default/report] }
    do:
      - kubectl apply -f report.yaml
      - sleep 10; kubectl get pods -l app=report
    until: { pods: app=report, are: ready, count: 2 }
    say: The scheduler counts requests and not usage. A pod that fits nowhere stays Pending.

  - name: Make it fit
    edit: report.yaml
    intro: The events of a pending pod say why each node was ruled out. One node has a taint, which reserves it for the control plane, so look at what the other two lack.
    tasks:
      - text: Find the reason in the pod's events.
        until: { output: Insufficient cpu }
        hints:
          - text: Use `kubectl describe pod` with the pod's name, or click the pod in the picture.
        solution: [kubectl describe pods -l app=report | grep FailedScheduling]
      - text: Get all three pods to run.
        until: { pods: app=report, are: ready, count: 3.. }
        hints:
          - when: [{ pods: app=report, are: unplaced }, { objects: Deployment/report, where: { spec.template.spec.containers.0.resources.requests.cpu: { below: 3 } } }]
            text: A new pod has to fit beside the old ones before those are removed. Ask for less still.
          - text: These pods need far less than one core. Try `200m`.
        solution:
          - write:
              report.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: report
                spec:
                  replicas: 3
                  selector:
                    matchLabels:
                      app: report
                  template:
                    metadata:
                      labels:
                        app: report
                    spec:
                      containers:
                        - name: report
                          image: orrery/stock:1.0
                          resources:
                            requests:
                              cpu: 200m
                              memory: 64Mi
          - kubectl apply -f report.yaml
    say: Request what a pod normally uses. More wastes nodes, and less crowds them.

  - name: Over the limit
    objects: [Deployment/shop]
    intro: The shop needs about 40 MiB of memory, and we limit it to 16 MiB.
    prepare: [kubectl delete deployment report --ignore-not-found]
    question:
      ask: A container needs more memory than its limit allows. What happens?
      answers:
        - text: It runs, but more slowly
          misconception: A memory limit throttles, as a CPU limit does.
          happens: { restarts: app=shop, count: 0 }
        - text: Its pod stays Pending
          misconception: The scheduler knows how much memory a program needs.
          happens: { pods: app=shop, are: unplaced }
        - text: It is killed and restarted
          right: true
          happens: { restarts: app=shop }
      evidence: { text: 'The new pods were killed for using too much memory.', mark: 'OOMKilled', look: [Deployment/default/shop] }
    do:
      - kubectl set resources deployment shop --requests=memory=16Mi --limits=memory=16Mi
      - sleep 30; kubectl describe pods -l app=shop | grep -A2 'Last State'
    until: { restarts: app=shop }
    say: The reason is `OOMKilled`, for "out of memory". A CPU limit is gentler, and only slows the container down.
