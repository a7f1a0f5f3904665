lesson: 2
revision: 4
title: Graceful shutdown
tagline: How do I stop a pod without losing a request?
description: You find out why every release loses a few orders, and stop it with a short wait.
minutes: 7
parts: [kubelet, kube-proxy]
explainedIn: [kubelet, rollout]
learned:
  - Explain why a stopping pod still gets requests.
  - Close that gap with a `preStop` wait.
  - Give a pod a grace period that is long enough.
commands:
  - run: kubectl rollout restart deployment shop
    text: Replace all pods, as a release would
  - run: kubectl delete pod NAME --grace-period=5
    text: Give one pod only five seconds to stop
cluster: { version: '1.36', workers: 1, knownImagesOnly: true }
files:
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: shop }
    spec:
      selector: { matchLabels: { app: shop } }
      template:
        metadata: { labels: { app: shop } }
        spec:
          containers:
            - name: shop
              image: orrery/shop:1.1
              envFrom:
                - configMapRef: { name: shop-config }
                - secretRef: { name: payment }
              readinessProbe:
                tcpSocket: { port: 8080 }
                periodSeconds: 1
  photos.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: photos }
    spec:
      selector: { matchLabels: { app: photos } }
      template:
        metadata: { labels: { app: photos } }
        spec:
          terminationGracePeriodSeconds: 5
          containers:
            - name: photos
              image: python:3.13-alpine
              command: [python, -m, http.server, '8080']
              readinessProbe:
                tcpSocket: { port: 8080 }
                periodSeconds: 1
  checkout.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: checkout }
    spec:
      selector: { matchLabels: { app: checkout } }
      template:
        metadata: { labels: { app: checkout } }
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: checkout
              image: orrery/shop:1.1
              env:
                - name: GREETING
                  value: Thank you for your order
              readinessProbe:
                tcpSocket: { port: 8080 }
                periodSeconds: 1
stops:
  - name: Every release loses orders
    view: idea/cluster
    show: [workers, users, objects]
    objects: [used]
    prepare:
      - kubectl create configmap shop-config --from-literal='GREETING=Welcome to the shop'
      - kubectl create secret generic payment --from-literal=key=teapot123
      - kubectl apply -f shop.yaml
      - kubectl create service clusterip shop --tcp=80:8080
      - sleep 40
      - users: { to: Service/default/shop, from: '*', via: '*', perSecond: 10 }
      - wait: { requests: answered, count: 40.. }
    assumes: { intro: [shop, requests], say: [requests] }
    intro: The shop has a readiness probe, and its new pod always starts before the old one stops. Yet some customers see an error at every release.
    tasks:
      - text: Run `kubectl rollout restart deployment shop`, and watch the customers.
        told: all
        until: [{ pods: app=shop, are: old, count: 0 }, { pods: app=shop, are: leaving, count: 0 }, { pods: app=shop, are: ready }]
        always:
          - holds: { pods: app=shop, are: ready }
            broken: For a while, no pod was ready. A rollout starts the new pod before it stops the old one, and a deletion does not.
        solution: [kubectl rollout restart deployment shop]
    say: At least one pod was always ready, and still some requests were lost.
    sayIf: { requests: unanswered }

  - name: The last seconds of a pod
    view: idea/shutdown/Deployment/default/shop
    shop: true
    touch: [replace]
    prepare:
      - sleep 5
    assumes: { intro: [requests], say: [nodes, placement, requests] }
    intro: The requests get lost while the old pod stops. Take a closer look at that moment.
    tasks:
      - text: Press "Replace the pod", and watch the old pod's last seconds.
        told: all
        until: [{ pods: app=shop, are: old, count: 0 }, { pods: app=shop, are: leaving, count: 0 }, { pods: app=shop, are: ready }]
        always:
          - holds: { pods: app=shop, are: ready }
            broken: For a while, no pod was ready. A rollout starts the new pod before it stops the old one, and a deletion does not.
        solution: [kubectl rollout restart deployment shop]
    say: The app is told to stop at once, but the nodes need a moment to stop sending it requests. Whatever arrives in that gap is lost.

  - name: Wait a moment
    edit: shop.yaml
    mark: preStop
    prepare:
      - write:
          shop.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: shop }
            spec:
              selector: { matchLabels: { app: shop } }
              template:
                metadata: { labels: { app: shop } }
                spec:
                  containers:
                    - name: shop
                      image: orrery/shop:1.1
                      envFrom:
                        - configMapRef: { name: shop-config }
                        - secretRef: { name: payment }
                      readinessProbe:
                        tcpSocket: { port: 8080 }
                        periodSeconds: 1
                      lifecycle:
                        preStop: { sleep: { seconds: 3 } }
    assumes: { intro: [requests] }
    intro: The picture still shows the last release. A `preStop` hook runs before the app is told to stop, and the one in this file just waits for three seconds.
    question:
      ask: You add a `preStop` wait to a Deployment. Does the resulting rollout lose requests?
      answers:
        - text: No, the wait works at once
          reply: Only the new pod has the hook. The pod that stops now was made without it.
          happens: { requests: unanswered, count: 0 }
        - text: Yes, one last time
          right: true
          happens: [{ requests: unanswered }, { pods: app=shop, are: new }]
        - text: No, because no pod is replaced
          reply: Every change to the pod template replaces the pods, even this one.
          happens: { pods: app=shop, are: new, count: 0 }
      evidence:
        text: The old pod stopped without waiting.
    tasks:
      - text: Apply the file.
        until: [{ pods: app=shop, are: old, count: 0 }, { pods: app=shop, are: leaving, count: 0 }, { pods: app=shop, are: ready, where: { spec.containers.0.lifecycle: { exists: true } } }]
        solution: [kubectl apply -f shop.yaml]
    say: The new pod has the hook. The next release will show whether it helps.

  - name: The next release
    touch: [replace]
    prepare:
      - sleep 5
    assumes: { intro: [requests], say: [requests] }
    intro: During the wait, the app has not been told to stop, so it keeps answering.
    tasks:
      - text: Press "Replace the pod" again.
        told: all
        until: [{ pods: app=shop, are: old, count: 0 }, { pods: app=shop, are: leaving, count: 0 }, { pods: app=shop, are: ready }]
        always:
          - holds: { pods: app=shop, are: ready }
            broken: For a while, no pod was ready. A rollout starts the new pod before it stops the old one, and a deletion does not.
        solution: [kubectl rollout restart deployment shop]
    say: The requests moved to the new pod first, and only then did the app stop.

  - name: An app that does not listen
    view: idea/shutdown/Deployment/default/photos
    shop: false
    touch: [replace]
    prepare:
      - users: stop
      - kubectl apply -f photos.yaml
      - kubectl create service clusterip photos --tcp=80:8080
      - sleep 40
      - users: { to: Service/default/photos, from: '*', via: '*', perSecond: 10 }
      - wait: { requests: answered, count: 40.. }
    assumes: { intro: [requests] }
    intro: The request to stop is the signal SIGTERM, and the photo server ignores it. Its grace period is 5 seconds instead of the usual 30.
    docker: The grace period is `docker stop --timeout`.
    question:
      ask: A pod is deleted, and its app ignores SIGTERM. What happens when the grace period ends?
      answers:
        - text: The app is killed
          right: true
          happens: { containers: app=photos, count: 1 }
        - text: The pod stays until the app ends
          reply: Kubernetes asks only once. Then it sends SIGKILL, which no program can ignore.
          happens: { pods: app=photos, are: leaving }
        - text: The deletion is called off
          reply: A deletion cannot be taken back, not even by the app.
          happens: { pods: app=photos, are: old }
      evidence:
        text: SIGKILL came after five seconds.
    tasks:
      - text: Press "Replace the pod".
        told: all
        until: [{ pods: app=photos, are: old, count: 0 }, { pods: app=photos, are: leaving, count: 0 }, { pods: app=photos, are: ready }]
        solution: [kubectl rollout restart deployment photos]
    say: A killed app cannot finish its work. The grace period has to cover both the `preStop` wait and the app's own clean-up.

  - name: Save the checkout
    view: idea/cluster
    edit: checkout.yaml
    prepare:
      - users: stop
      - kubectl delete deployment,service photos --ignore-not-found
      - kubectl apply -f checkout.yaml
      - kubectl create service clusterip checkout --tcp=80:8080
      - sleep 40
      - users: { to: Service/default/checkout, from: '*', via: '*', perSecond: 10 }
      - wait: { requests: answered, count: 40.. }
    prepareReason: The photo server has made room for the checkout.
    assumes: { intro: [shop, checkout, requests] }
    intro: The checkout loses requests too, and each one is an order. Read its whole file before you copy the shop's hook.
    example: |
      image: orrery/shop:1.1
      lifecycle:
        preStop: { sleep: { seconds: 3 } }
    tasks:
      - text: Make the checkout wait at least two seconds before it stops.
        told: [checkout]
        until:
          - { pods: app=checkout, are: old, count: 0 }
          - { pods: app=checkout, are: leaving, count: 0 }
          - { pods: app=checkout, are: ready, where: { spec.containers.0.readinessProbe: { exists: true } } }
          - any:
              - { pods: app=checkout, are: ready, where: { spec.containers.0.lifecycle.preStop.sleep.seconds: { atLeast: 2 } } }
              - - { pods: app=checkout, are: ready, where: { spec.containers.0.lifecycle.preStop.exec.command.*: { contains: sleep }, spec.terminationGracePeriodSeconds: { atLeast: 2 } } }
                - { pods: app=checkout, count: 0, where: { spec.containers.0.lifecycle.preStop.exec.command.*: { oneOf: ['0', '1', sleep 0, sleep 1] } } }
        hints:
          - when: { output: terminationGracePeriodSeconds, latest: true }
            text: The wait does not fit into a grace period of one second. Raise `terminationGracePeriodSeconds`.
          - text: Align `lifecycle` with `image`, and allow a grace period of 30 seconds.
        solution:
          - write:
              checkout.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata: { name: checkout }
                spec:
                  selector: { matchLabels: { app: checkout } }
                  template:
                    metadata: { labels: { app: checkout } }
                    spec:
                      terminationGracePeriodSeconds: 30
                      containers:
                        - name: checkout
                          image: orrery/shop:1.1
                          env:
                            - name: GREETING
                              value: Thank you for your order
                          readinessProbe:
                            tcpSocket: { port: 8080 }
                            periodSeconds: 1
                          lifecycle:
                            preStop: { sleep: { seconds: 3 } }
          - kubectl apply -f checkout.yaml
      - text: The old pod had no hook yet. Try yours with `kubectl rollout restart deployment checkout`.
        afterPrevious: true
        told: [checkout]
        until:
          - { pods: app=checkout, are: leaving, where: { spec.containers.0.lifecycle.preStop: { exists: true } } }
          - { pods: app=checkout, are: ready }
        always:
          - holds: { pods: app=checkout, are: ready }
            broken: For a while, no pod was ready. A rollout starts the new pod before it stops the old one, and a deletion does not.
        solution: [kubectl rollout restart deployment checkout]
    say: A readiness probe protects requests when a pod starts, and a short wait protects them when it stops.
