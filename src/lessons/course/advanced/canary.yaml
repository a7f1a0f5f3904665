lesson: 2
revision: 3
title: Canary and blue-green releases
tagline: How do I try a new version on a few customers?
description: You catch a bad version while most customers never see it, and then release a good one.
minutes: 8
parts: [services, kube-proxy]
explainedIn: [service, rollout]
learned:
  - Send a share of the requests to a canary, and then withdraw it.
  - Switch all customers at once by changing a selector.
  - Set exact shares with the weights of an HTTPRoute.
commands:
  - run: kubectl get pods -L track
    text: List pods with a column for one label
  - run: kubectl set selector service shop app=shop,track=stable
    text: Point a Service at other pods
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
files:
  canary.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: canary }
    spec:
      replicas: 1
      selector:
        matchLabels: { app: shop, track: new }
      template:
        metadata:
          labels: { app: shop, track: new }
        spec:
          containers:
            - name: shop
              image: orrery/shop:2.1
              env:
                - name: GREETING
                  value: The new shop
  route.yaml: |
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: { name: shop }
    spec:
      parentRefs: [{ name: web }]
      hostnames: [shop.test]
      rules:
        - backendRefs:
            - { name: shop, port: 80, weight: 90 }
            - { name: canary, port: 80, weight: 10 }
stops:
  - name: One pod goes first
    view: idea/cluster
    show: [workers, users, objects, versions]
    objects: [used]
    edit: canary.yaml
    mark: 'labels:'
    prepare:
      - kubectl create configmap shop-config --from-literal='GREETING=Welcome to the shop'
      - kubectl create secret generic payment --from-literal=key=teapot123
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: shop }
          spec:
            replicas: 3
            selector: { matchLabels: { app: shop, track: stable } }
            template:
              metadata: { labels: { app: shop, track: stable } }
              spec:
                containers:
                  - name: shop
                    image: orrery/shop:1.0
                    envFrom:
                      - configMapRef: { name: shop-config }
                      - secretRef: { name: payment }
      - kubectl create service nodeport shop --tcp=80:8080
      - wait: { endpoints: shop, count: 3 }
      - sleep 3
      - users: { to: Service/default/shop, perSecond: 4 }
      - wait: { requests: answered, count: 8.. }
    assumes: { intro: [canary, shop, 3, requests], say: [canary, shop, 4, requests] }
    intro: The last release broke the shop for everyone. This time, a single pod of the new version joins the three old ones. Such a pod is called a canary.
    tasks:
      - text: Apply the file, and watch the page that the customers get.
        told: [canary, shop]
        until:
          - { endpoints: shop, count: 4.. }
          - { objects: Deployment/canary, where: { status.readyReplicas: { atLeast: 1 } } }
        solution: [kubectl apply -f canary.yaml]
    say: 'The canary also has the label `app: shop`, so it gets about one request in four.'
    sayIf: [{ pods: track=new, count: 1 }, { endpoints: shop, count: 4 }]

  - name: The canary falls ill
    speed: 5
    assumes: { intro: [canary, requests], say: [canary, 4, requests] }
    intro: 'The new version has a bug that shows only after a minute: it answers with errors.'
    question:
      ask: A canary without probes begins to answer with errors. What does Kubernetes do?
      answers:
        - text: It stops sending it requests
          reply: A Service never reads the answers. Only a failing readiness probe would stop the requests.
          happens: { endpoints: shop, count: 3 }
        - text: It does not notice anything
          right: true
          happens: [{ endpoints: shop, count: 4 }, { restarts: track=new, count: 0 }]
        - text: It restarts the canary
          reply: The program is still running, and no liveness probe says otherwise.
          happens: { restarts: track=new }
      evidence:
        text: The canary is still selected, and some customers get errors.
    tasks:
      - text: Ask the canary with `kubectl exec deploy/canary -- curl -si localhost:8080`, until it answers with status 500.
        mark: HTTP/
        until: { output: HTTP/1.1 500 }
        solution: [sleep 62, 'kubectl exec deploy/canary -- curl -si localhost:8080']
    say: Somebody has to watch a canary. But three requests in four still get a good answer.

  - name: Flip a switch
    view: idea/labels/Service/default/shop
    shop: true
    speed: 2
    assumes: { intro: [shop, requests] }
    intro: The labels `track=stable` and `track=new` tell the two versions apart. A selector can choose just one of them.
    tasks:
      - text: 'Rescue the customers: `kubectl set selector service shop app=shop,track=stable`.'
        told: [shop, selector track, stable]
        until:
          - { objects: Service/shop, where: { spec.selector.track: stable } }
          - { rules: shop, count: 3 }
          - { load: failing, count: 0 }
        hints:
          - when: { endpoints: shop, count: 0 }
            text: Now no pod has all the labels of the selector. Check their spelling.
        solution: ['kubectl set selector service shop app=shop,track=stable']
    say: No pod had to start or stop. Running two full versions, and switching everyone like this, is called a blue-green release.
    sayIf: [{ pods: app=shop, are: new, count: 0 }, { pods: track=new }]

  - name: One in ten
    view: idea/routes
    speed: 1
    prepare:
      - users: stop
      - kubectl set image deployment/canary shop=orrery/shop:1.1
      - kubectl expose deployment canary --port=80 --target-port=8080
      - kubectl apply -f examples/install/gateway-api.yaml
      - sleep 20
      - apply: |
          apiVersion: gateway.networking.k8s.io/v1
          kind: Gateway
          metadata: { name: web }
          spec:
            gatewayClassName: orrery
            listeners: [{ name: http, protocol: HTTP, port: 80 }]
      - kubectl apply -f route.yaml
      - sleep 30
      - users: { to: Gateway/default/web, host: shop.test, perSecond: 4 }
      - wait: { requests: answered, count: 20.. }
    prepareReason: The canary now runs a version without the bug.
    assumes: { intro: [canary, requests], say: [canary, 3, requests] }
    intro: The bug is fixed, and you try again. The canary has its own Service now, and a Gateway's route sends it a tenth of the requests.
    question:
      ask: A route gives a canary the weight 10 of 100. You scale it up to as many pods as the old version. What share does it get?
      answers:
        - text: About half
          reply: That would be true if they shared one Service. The route chooses a Service first, and only then a pod.
          happens: { objects: HTTPRoute/shop, where: { spec.rules.0.backendRefs.canary.weight: 90 } }
        - text: A tenth for each pod
          reply: The weight belongs to the Service. Its pods divide that tenth among them.
          happens: { objects: HTTPRoute/shop, where: { spec.rules.0.backendRefs.canary.weight: 30 } }
        - text: Still a tenth
          right: true
          happens: { objects: HTTPRoute/shop, where: { spec.rules.0.backendRefs.canary.weight: 10 } }
      evidence:
        text: The canary has three pods, and the same share.
    tasks:
      - text: Run `kubectl scale deployment canary --replicas=3`.
        told: all
        until:
          - { endpoints: canary, count: 3 }
          - { objects: Deployment/canary, where: { spec.replicas: 3 } }
        solution: [kubectl scale deployment canary --replicas=3]
    say: With weights, you can get the pods ready first, and send the customers later.

  - name: Release it
    view: idea/cluster
    edit: route.yaml
    assumes: { intro: [requests], say: [shop] }
    intro: The new version has served a tenth of the requests without a single error.
    tasks:
      - text: Send every customer to the new version. Keep the old pods running, in case you have to go back.
        until:
          - { pods: track=stable, are: ready, where: { spec.containers.0.image: 'orrery/shop:1.0' } }
          - any:
              - not: { objects: HTTPRoute/shop, where: { spec.rules.0.backendRefs.shop.weight: { above: 0 } } }
              - { objects: Service/shop, where: { spec.selector.track: new } }
          - { reaches: Gateway/default/web, host: shop.test, contains: version 1.1 }
        hints:
          - when: { pods: track=stable, count: 0 }
            text: A route follows its weights even to a Service without pods, and you have no way back. Bring the old pods back first.
          - when: { objects: HTTPRoute/shop, where: { spec.rules.0.backendRefs.canary.weight: { atLeast: 100 }, spec.rules.0.backendRefs.shop.weight: { above: 0 } } }
            text: Weights are shares of their sum, not percentages. The old version still has a share.
          - text: Give `shop` the weight 0.
        solution:
          - write:
              route.yaml: |
                apiVersion: gateway.networking.k8s.io/v1
                kind: HTTPRoute
                metadata: { name: shop }
                spec:
                  parentRefs: [{ name: web }]
                  hostnames: [shop.test]
                  rules:
                    - backendRefs:
                        - { name: shop, port: 80, weight: 0 }
                        - { name: canary, port: 80, weight: 100 }
          - kubectl apply -f route.yaml
    say: Everyone sees the new shop, and the old one is only one edit away.
