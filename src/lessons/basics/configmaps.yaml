lesson: 1
title: ConfigMaps
tagline: Where do my settings go?
description: You move the shop's settings into a ConfigMap, and then write a whole app in an empty editor.
minutes: 10
parts: [kubelet, apiserver]
explainedIn: [kubelet]
cluster: { workers: 2 }
files:
  config.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: shop-config
    data:
      GREETING: Hello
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
stops:
  - name: Settings as an object
    view: apps
    objects: [Deployment/shop, Service/shop, ConfigMap]
    edit: [shop.yaml, config.yaml]
    request: kubectl exec client -- curl -sS -m 3 shop
    prepare:
      - apply: shop.yaml
      - apply: |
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
      - kubectl run client --image=curlimages/curl:8.17.0 -- sleep infinity
    intro: "A ConfigMap is the cluster's `--env-file`. It has `data` instead of a `spec`. With these lines, a container takes all of its keys as variables: `envFrom:\n  - configMapRef:\n      name: shop-config`"
    tasks:
      - text: Open the tab `config.yaml`, and apply it.
        until: { objects: ConfigMap/shop-config }
        solution: [kubectl apply -f config.yaml]
      - text: In `shop.yaml`, add `envFrom` below `image`, for `shop-config`. Apply it.
        until:
          - { objects: Deployment/shop, where: { spec.template.spec.containers.0.envFrom.*.configMapRef.name: shop-config } }
          - { pods: app=shop, where: { spec.containers.0.envFrom: { exists: false } }, count: 0 }
          - { pods: app=shop, are: ready }
        hints:
          - when: { output: unknown field, latest: true }
            text: '`envFrom` lines up with `image`. Below it comes `- configMapRef:`, and `name` is indented two spaces further than `configMapRef`.'
          - when: { pods: app=shop, where: { status.containerStatuses.0.state.waiting.reason: CreateContainerConfigError } }
            text: The new pod waits for a ConfigMap that does not exist. Its name is `shop-config`.
          - text: Press Enter at the end of the last line and type `envFrom`. The editor offers each next field on Ctrl-Space.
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
          - kubectl apply -f shop.yaml
      - text: Send a request, to see the new greeting.
        afterPrevious: true
        until: { ran: curl, contains: version, latest: true }
        solution: [sleep 5, kubectl exec client -- curl -sS -m 3 shop]
    say: The same image now behaves differently, depending on the ConfigMap beside it.

  - name: Change a setting
    intro: The shop's pods have their greeting from the ConfigMap.
    prepare:
      - apply: |
          apiVersion: v1
          kind: ConfigMap
          metadata:
            name: shop-config
          data:
            GREETING: Hello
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
      # The reader's own pods stay, unless they have another greeting.
      - kubectl rollout status deployment shop
      - kubectl exec deployment/shop -- printenv GREETING | grep -qx Hello || kubectl rollout restart deployment shop
      - kubectl rollout status deployment shop
    question:
      ask: We change a value in a ConfigMap that pods use as variables. What do they have two minutes later?
      answers:
        - text: The new value, without a restart
          misconception: config-updates-env
          happens: [{ output: Sale today (version }, { pods: app=shop, are: new, count: 0 }]
        - text: The new value, in new pods
          misconception: Changing a ConfigMap rolls out the Deployments that use it.
          happens: { pods: app=shop, are: new }
        - text: The old value, in the same pods
          right: true
          happens: [{ output: Hello (version }, { pods: app=shop, are: new, count: 0 }]
      evidence: { text: The shop still says Hello., mark: Hello, look: [Deployment/default/shop] }
    do:
      - kubectl patch configmap shop-config -p '{"data":{"GREETING":"Sale today"}}'
      - sleep 120; kubectl exec client -- curl -sS -m 3 shop
    until: { output: version }
    say: As in Docker, a process gets its variables when it starts. The pods have to be replaced to see the new value.

  - name: Replace the pods
    request: kubectl exec client -- curl -sS -m 3 shop
    intro: 'The ConfigMap now says "Sale today", but the pods do not. `kubectl rollout restart` replaces the pods of a Deployment a few at a time, just as a change of its template does. Like most verbs, it takes a type and a name.'
    tasks:
      - text: Get the shop to say "Sale today".
        until: [{ pods: app=shop, are: old, count: 0 }, { reaches: 'http://shop', from: client, contains: Sale today }]
        hints:
          - text: The type is `deployment`, and the name is `shop`.
        solution: [kubectl rollout restart deployment shop]
    say: Change the ConfigMap, then restart the Deployment. It is easy to forget the second step.

  - name: In the wrong order
    objects: [Deployment/early, ConfigMap/late]
    intro: A file can hold several objects, separated by a line with `---`. They are applied one after another.
    question:
      ask: We apply a Deployment 20 seconds before the ConfigMap that it needs. What happens?
      answers:
        - text: Its pod waits, and starts once the ConfigMap exists
          right: true
          happens: { pods: app=early, are: ready }
        - text: kubectl rejects the Deployment
          misconception: order-matters
          happens: { objects: Deployment/early, count: 0 }
        - text: Its pod fails for good, and has to be deleted by hand
          misconception: The kubelet tries to start a container only once.
          happens: { pods: app=early, are: unready }
      evidence: { text: The pod waited with this status., mark: CreateContainerConfigError, look: [Deployment/default/early] }
    prepare:
      - write:
          early.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: early
            spec:
              replicas: 1
              selector:
                matchLabels:
                  app: early
              template:
                metadata:
                  labels:
                    app: early
                spec:
                  containers:
                    - name: early
                      image: orrery/shop:1.1
                      envFrom:
                        - configMapRef:
                            name: late
    do:
      - kubectl apply -f early.yaml
      - sleep 20; kubectl get pods -l app=early
      - kubectl create configmap late --from-literal=GREETING=Hi
      - sleep 20; kubectl get pods -l app=early
    until: { pods: app=early, are: ready }
    say: Kubernetes keeps trying until the cluster matches what you asked for, so the order in a file rarely matters.

  - name: A whole app
    objects: [Deployment/outlet, Service/outlet, ConfigMap/outlet, Deployment/shop, Service/shop]
    edit: outlet.yaml
    request: kubectl exec client -- curl -sS -m 3 outlet
    prepare:
      - kubectl delete deployment/early configmap/late --ignore-not-found
    intro: Open a second shop. Write three objects, all named `outlet`, with a line `---` between them. To look something up, use `cat shop.yaml` or `kubectl get service shop -o yaml`.
    tasks:
      - text: A ConfigMap with a `GREETING` of your choice.
        until: { objects: ConfigMap/outlet, where: { data.GREETING: '*' } }
        hints:
          - when: { output: 'unknown field "spec"', latest: true }
            text: A ConfigMap has no `spec`. Its keys stand below `data`.
          - when: { objects: ConfigMap/outlet }
            text: The ConfigMap exists, but it has no key `GREETING`. Below `data`, write `GREETING`, a colon and your greeting.
          - text: 'It has `apiVersion: v1`, `kind`, `metadata` and `data`.'
        solution:
          - write:
              outlet.yaml: |
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  name: outlet
                data:
                  GREETING: Everything at half price
          - kubectl apply -f outlet.yaml
      - text: A Deployment with two pods of `orrery/shop:1.1` that use the ConfigMap.
        until:
          objects: Deployment/outlet
          where: { status.readyReplicas: 2, spec.template.spec.containers.0.image: { contains: orrery/shop } }
        hints:
          - when: { objects: Deployment/outlet, where: { spec.replicas: { not: 2 } } }
            text: The Deployment exists, but it does not ask for two pods.
          - when: { output: no matches for kind, latest: true }
            text: 'A Deployment has `apiVersion: apps/v1`. Check that a line with `---` separates the objects.'
          - text: '`spec` needs `replicas`, `selector` and `template`. Give the pods a label of their own, such as `app: outlet`.'
        solution:
          - write:
              outlet.yaml: |
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  name: outlet
                data:
                  GREETING: Everything at half price
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: outlet
                spec:
                  replicas: 2
                  selector:
                    matchLabels:
                      app: outlet
                  template:
                    metadata:
                      labels:
                        app: outlet
                    spec:
                      containers:
                        - name: outlet
                          image: orrery/shop:1.1
                          envFrom:
                            - configMapRef:
                                name: outlet
          - kubectl apply -f outlet.yaml
      - text: A Service on port 80 that answers with your greeting. The shop listens on 8080.
        until:
          - { objects: Service/outlet }
          - any:
              - { objects: Deployment/outlet, where: { spec.template.spec.containers.0.envFrom.*.configMapRef.name: outlet } }
              - { objects: Deployment/outlet, where: { spec.template.spec.containers.0.env.GREETING.valueFrom.configMapKeyRef.name: outlet } }
          - { reaches: 'http://outlet', from: client, contains: pod outlet- }
        hints:
          - when: { objects: Deployment/outlet, where: { spec.template.spec.containers.0.envFrom: { exists: false } } }
            text: The pods run, but they do not use the ConfigMap yet. The container needs `envFrom`.
          - when: [{ objects: Service/outlet }, { endpoints: outlet, count: 0 }]
            text: The Service has found no pods. Its selector needs the label from the Deployment's template.
          - when: [{ objects: Service/outlet, where: { spec.selector.app: shop } }, { pods: app=outlet }]
            text: 'The Service selects the first shop''s pods. Its selector needs the label from the outlet''s template.'
          - when: { endpoints: outlet, count: 3.. }
            text: The Service selects the first shop's pods too. Give the outlet a label of its own.
          - when: { objects: Service/outlet, where: { spec.ports.0.targetPort: { not: 8080 } } }
            text: The Service's `targetPort` is not 8080.
          - text: '`spec` needs a `selector`, and `ports` with `port` and `targetPort`.'
        solution:
          - write:
              outlet.yaml: |
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  name: outlet
                data:
                  GREETING: Everything at half price
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: outlet
                spec:
                  replicas: 2
                  selector:
                    matchLabels:
                      app: outlet
                  template:
                    metadata:
                      labels:
                        app: outlet
                    spec:
                      containers:
                        - name: outlet
                          image: orrery/shop:1.1
                          envFrom:
                            - configMapRef:
                                name: outlet
                ---
                apiVersion: v1
                kind: Service
                metadata:
                  name: outlet
                spec:
                  selector:
                    app: outlet
                  ports:
                    - port: 80
                      targetPort: 8080
          - kubectl apply -f outlet.yaml
    say: A Deployment, a Service and a ConfigMap are all that many apps need. To try yours without a `client` pod, run `kubectl port-forward service/outlet 8080:80 &` and `curl localhost:8080`.
