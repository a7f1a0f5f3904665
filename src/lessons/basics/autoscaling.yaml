lesson: 1
title: Autoscaling
tagline: How does the shop keep up with a rush?
description: You let an autoscaler set the number of pods from their CPU usage, and see how it reacts.
minutes: 7
parts: [controller-manager, kubelet]
explainedIn: [controller-manager]
cluster: { workers: 2 }
files:
  autoscaler.yaml: |
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata:
      name: shop
    spec:
      scaleTargetRef:
        apiVersion: apps/v1
        kind: Deployment
        name: shop
      minReplicas: 2
      maxReplicas: 3
      metrics:
        - type: Resource
          resource:
            name: cpu
            target:
              type: Utilization
              averageUtilization: 50
stops:
  - name: A rush
    view: apps
    objects: [Deployment/shop, Service/shop, HorizontalPodAutoscaler]
    edit: autoscaler.yaml
    prepare:
      - apply: metrics-server.yaml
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
                    readinessProbe:
                      httpGet:
                        path: /healthz
                        port: 8080
                      periodSeconds: 5
                    resources:
                      requests:
                        cpu: 20m
                        memory: 64Mi
                      limits:
                        memory: 128Mi
      - wait: { rules: shop, count: 2 }
      - users: { to: Service/default/shop, from: kind-worker, perSecond: 40 }
      - sleep 60
    intro: Customers are sending 40 requests a second. A HorizontalPodAutoscaler changes `replicas` so that the pods use a set share of their CPU request. Each of them requests `20m`. It gets its figures from metrics-server, which is installed.
    tasks:
      - text: See what the pods use, with `kubectl top pods`.
        until: { ran: kubectl top pods }
        solution: [kubectl top pods]
      - text: Apply the autoscaler, and wait until it has added a pod.
        until: [{ objects: HorizontalPodAutoscaler/shop }, { pods: app=shop, are: ready, count: 3.. }]
        hints:
          - when: { objects: HorizontalPodAutoscaler/shop }
            text: The autoscaler looks at the figures every 15 seconds. "Wait 30 s" shortens the wait.
        solution: [kubectl apply -f autoscaler.yaml]
      - text: '`kubectl get hpa` shows that usage is still above the target. Allow up to six pods.'
        until: [{ objects: HorizontalPodAutoscaler/shop }, { pods: app=shop, are: ready, count: 4.. }]
        hints:
          - text: Raise `maxReplicas`.
        solution:
          - write:
              autoscaler.yaml: |
                apiVersion: autoscaling/v2
                kind: HorizontalPodAutoscaler
                metadata:
                  name: shop
                spec:
                  scaleTargetRef:
                    apiVersion: apps/v1
                    kind: Deployment
                    name: shop
                  minReplicas: 2
                  maxReplicas: 6
                  metrics:
                    - type: Resource
                      resource:
                        name: cpu
                        target:
                          type: Utilization
                          averageUtilization: 50
          - kubectl apply -f autoscaler.yaml
    say: Usage at twice the target asks for twice the pods. The percentage refers to the request, so pods without one cannot be scaled this way.

  - name: Two opinions
    intro: The autoscaler sets the Deployment's `replicas`, and so can you.
    prepare:
      - apply: |
          apiVersion: autoscaling/v2
          kind: HorizontalPodAutoscaler
          metadata:
            name: shop
          spec:
            scaleTargetRef:
              apiVersion: apps/v1
              kind: Deployment
              name: shop
            minReplicas: 2
            maxReplicas: 6
            metrics:
              - type: Resource
                resource:
                  name: cpu
                  target:
                    type: Utilization
                    averageUtilization: 50
    question:
      ask: An autoscaler runs a busy Deployment. We scale it to two by hand. How many pods are there a minute later?
      answers:
        - text: Two, and the autoscaler is switched off
          misconception: Scaling by hand overrides the autoscaler.
          happens: { objects: Deployment/shop, where: { spec.replicas: 2 } }
        - text: More than two again
          right: true
          happens: { objects: Deployment/shop, where: { spec.replicas: { above: 2 } } }
        - text: As before, because the command is refused
          misconception: An autoscaler locks the number of replicas.
          happens: { output: scaled, count: 0 }
      evidence: { text: 'The autoscaler has raised the number again.', mark: '/50%', look: [Deployment/default/shop] }
    do: [kubectl scale deployment shop --replicas=2, sleep 60; kubectl get hpa]
    until: { objects: Deployment/shop }
    say: The autoscaler simply writes the field again. Leave `replicas` out of your file, or every apply will remove pods for a while.

  - name: The rush is over
    intro: The autoscaler added pods within seconds.
    question:
      ask: All requests to an autoscaled app stop. How many pods does it have two minutes later?
      answers:
        - text: None at all
          misconception: An autoscaler scales an idle app to zero.
          happens: { pods: app=shop, count: 0 }
        - text: Its minimum
          misconception: An autoscaler removes pods as quickly as it adds them.
          happens: { pods: app=shop, count: 2 }
        - text: Still more than its minimum
          right: true
          happens: { pods: app=shop, count: 3.. }
      evidence: { text: 'Usage is far below the target, and the pods are still there.', mark: '/50%', look: [Deployment/default/shop] }
    do:
      - users: stop
      - sleep 120; kubectl get hpa
    until: { objects: Deployment/shop }
    say: By default it keeps the highest number that it wanted in the last five minutes, in case the load comes back.

  - name: Back to normal
    intro: Give it the rest of those five minutes.
    tasks:
      - text: Wait until only two pods are left, and then show the autoscaler with kubectl.
        until: [{ pods: app=shop, count: ..2 }, { ran: kubectl hpa, latest: true }]
        solution: [sleep 300, kubectl get hpa]
    say: The autoscaler changes the number of pods and not of nodes. Adding machines is the job of another add-on.
