lesson: 2
revision: 6
title: Autoscaling
tagline: How does the shop keep up with a rush?
description: A rush overwhelms the shop. You let an autoscaler choose the number of pods, and play the crowd yourself.
minutes: 7
parts: [controller-manager, kubelet]
explainedIn: [controller-manager]
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
learned:
  - Let a HorizontalPodAutoscaler choose the number of pods.
  - Tell how it reacts when the load rises and when it falls.
  - Repair an autoscaler that adds no pods.
commands:
  - { run: kubectl top pods, text: Shows what each pod really uses. }
  - { run: kubectl get hpa, text: Shows the load and the target of each autoscaler. }
  - { run: kubectl describe hpa shop, text: 'Says why it has scaled, or why it cannot.' }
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
      maxReplicas: 6
      metrics:
        - type: Resource
          resource:
            name: cpu
            target:
              type: Utilization
              averageUtilization: 50
stops:
  - name: A rush
    view: idea/cluster
    show: [workers, users, objects, status]
    objects: [used]
    edit: autoscaler.yaml
    mark: Replicas
    speed: 5
    prepare:
      - kubectl create configmap shop-config --from-literal='GREETING=Welcome to the shop'
      - kubectl create secret generic payment --from-literal=key=teapot123
      - apply: metrics-server.yaml
      - apply: |
          apiVersion: v1
          kind: ConfigMap
          metadata:
            name: orrery-images
          data:
            shop: |
              image: orrery/shop:1.2
              ports: [8080]
              answerCpuMs: 44
              routes:
                - { body: 'Teapots at half price! (version {tag}, pod {hostname})' }
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop
          spec:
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
                    image: orrery/shop:1.2
                    resources:
                      requests:
                        cpu: 200m
                      limits:
                        cpu: 200m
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
      - kubectl scale deployment shop --replicas=2
      - wait: { rules: shop, count: 2 }
      - kubectl create deployment stock --image=orrery/stock:1.0
      - kubectl expose deployment stock --port=80 --target-port=8080
      - wait: { rules: stock }
      - users: { to: Service/default/shop, from: kind-worker, perSecond: 12 }
      - sleep 60
    assumes: { intro: [2, requests], say: [shop] }
    intro: A half-price sale has drawn a crowd, and two pods cannot keep up.
    docker: An autoscaler chooses the number in `--scale` for you.
    tasks:
      - text: Each pod may use `200m` of CPU. See how busy they are with `kubectl top pods`.
        told: all
        until: { ran: kubectl top, strict: true }
        mark: shop-
        solution: [kubectl top pods]
      - text: This autoscaler adds pods when they are busy. Apply it, and watch your customers.
        until:
          - { objects: HorizontalPodAutoscaler/shop }
          - { pods: app=shop, are: ready, count: 5.. }
          - { load: failing, count: 0 }
          - { objects: HorizontalPodAutoscaler/shop, where: { status.desiredReplicas: { atLeast: 5 } } }
        hints:
          - when: { objects: HorizontalPodAutoscaler/shop, where: { spec.maxReplicas: { below: 5 } } }
            text: This rush needs more pods than that. Set `maxReplicas` back to 6.
          - when: { objects: HorizontalPodAutoscaler/shop, where: { spec.scaleTargetRef.name: shop, spec.metrics.0.resource.target.averageUtilization: { atMost: 90 } } }
            text: The autoscaler is at work. It adds pods in steps, and measures again after each.
        solution: [kubectl apply -f autoscaler.yaml]
    say: The shop has grown by itself. This is a HorizontalPodAutoscaler, or HPA.
    sayIf: { objects: HorizontalPodAutoscaler/shop, where: { status.lastScaleTime: '*' } }

  - name: You are the crowd
    view: idea/autoscaling/HorizontalPodAutoscaler/default/shop
    shop: true
    choices: { ratePerUser: '2' }
    edit: autoscaler.yaml
    touch: [rate]
    speed: 10
    prepare:
      - kubectl apply -f autoscaler.yaml
      - sleep 60
    assumes: { intro: [shop, requests] }
    intro: The autoscaler aims for pods that use half of their CPU request. If they use the whole request, it wants twice as many pods.
    tasks:
      - text: In the picture, drag the users to the maximum.
        told: [shop]
        until: { objects: HorizontalPodAutoscaler/shop, where: { status.currentMetrics.0.resource.current.averageUtilization: { above: 55 } } }
        solution:
          - users: { to: Service/default/shop, from: kind-worker, perSecond: 16 }
      - text: The pods are too busy, yet no more arrive. Find what holds the shop back, and let it grow.
        mark: maxReplicas
        told: [shop, cpu]
        until: [{ objects: HorizontalPodAutoscaler/shop, where: { spec.maxReplicas: { above: 6 } } }, { pods: app=shop, are: ready, count: 7.. }]
        hints:
          - when: { objects: HorizontalPodAutoscaler/shop, where: { spec.maxReplicas: { above: 6 } } }
            text: Keep the users at the maximum. The autoscaler looks every 15 seconds.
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
                  maxReplicas: 10
                  metrics:
                    - type: Resource
                      resource:
                        name: cpu
                        target:
                          type: Utilization
                          averageUtilization: 50
          - kubectl apply -f autoscaler.yaml
    say: It takes only as many pods as the load needs. `maxReplicas` keeps a rush from eating your whole cluster.

  - name: Two opinions
    speed: 5
    prepare:
      - users: { to: Service/default/shop, from: kind-worker, perSecond: 16 }
      - sleep 30
    assumes: { intro: [shop, 3] }
    intro: The autoscaler sets the Deployment's `replicas`, and so can you.
    question:
      ask: An autoscaler runs a busy Deployment. You scale it to three by hand. What happens next?
      answers:
        - text: It stays at three
          reply: Your command does not switch the autoscaler off. It only changes a number.
          happens: { objects: Deployment/shop, where: { spec.replicas: 3 } }
        - text: It shrinks, and soon grows again
          right: true
          happens: [{ output: scaled, strict: true }, { objects: Deployment/shop, where: { spec.replicas: { above: 3 } } }]
        - text: The command is refused
          reply: Nothing locks `replicas`. Whoever writes it last wins, for a while.
          happens: { output: scaled, strict: true, count: 0 }
      evidence: { text: The autoscaler has raised the number again. }
    tasks:
      - text: Run `kubectl scale deployment shop --replicas=3`, and watch the pods.
        told: all
        until: [{ ran: kubectl scale 3, strict: true }, { pods: app=shop, are: new, count: 2.. }, { objects: Deployment/shop, where: { spec.replicas: { above: 3 } } }]
        solution: [kubectl scale deployment shop --replicas=3]
    say: Leave `replicas` out of an autoscaled Deployment's file, or every apply will reset the number of pods.

  - name: The rush is over
    touch: [rate]
    speed: 10
    prepare:
      - sleep 45
    assumes: { intro: [requests], say: [shop] }
    intro: It is late, and your customers are going to bed.
    question:
      ask: An autoscaler measures that the load has almost gone. What does it do with the spare pods?
      answers:
        - text: It removes them at once
          reply: It adds pods at once, but it is careful about removing them.
          happens: { pods: app=shop, count: ..3 }
        - text: It keeps them for a few minutes
          right: true
          happens: [{ pods: app=shop, count: 4.. }, { objects: HorizontalPodAutoscaler/shop, where: { status.conditions.AbleToScale.reason: ScaleDownStabilized } }]
        - text: It keeps them until you scale down
          reply: It scales in both directions. Watch the countdown in the picture.
          happens: { objects: HorizontalPodAutoscaler/shop, where: { spec.behavior.scaleDown.selectPolicy: Disabled } }
      evidence: { text: 'It waits five minutes, in case the load comes back.' }
    tasks:
      - text: Drag the users down to 2 requests a second.
        until: { objects: HorizontalPodAutoscaler/shop, where: { status.currentMetrics.0.resource.current.averageUtilization: { below: 18 } } }
        solution:
          - users: { to: Service/default/shop, from: kind-worker, perSecond: 2 }
    say: If you wait, you will see the shop shrink to `minReplicas`.

  - name: 'Puzzle: asleep on the job'
    view: idea/cluster
    show: [workers, users, objects]
    shop: false
    edit: autoscaler.yaml
    speed: 10
    prepare:
      - kubectl delete hpa shop --ignore-not-found
      - kubectl scale deployment shop --replicas=2
      - users: { to: Service/default/shop, from: kind-worker, perSecond: 12 }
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
              maxReplicas: 10
              metrics:
                - type: Resource
                  resource:
                    name: cpu
                    target:
                      type: Utilization
                      averageUtilization: 100
              behavior:
                scaleDown:
                  stabilizationWindowSeconds: 30
      - kubectl apply -f autoscaler.yaml
      - sleep 60
    prepareReason: That was the cook, while you were not looking.
    assumes: { intro: [2, 10, requests] }
    intro: Customers are giving up, yet no pods arrive. The cook has been at your file.
    cook:
      taunt: Hush! Your autoscaler is asleep.
      defeat: Now look what you have done. You woke it up.
    tasks:
      - text: Serve this crowd with at most four pods. Keep the autoscaler's range of 2 to 10.
        target: false
        until:
          - { objects: HorizontalPodAutoscaler/shop, where: { spec.minReplicas: { atMost: 2 }, spec.maxReplicas: { atLeast: 10 } } }
          # With a lower target, the shop only passes through four pods on its way up.
          - { objects: HorizontalPodAutoscaler/shop, where: { spec.metrics.0.resource.target.averageUtilization: { atLeast: 60, atMost: 90 } } }
          - { objects: HorizontalPodAutoscaler/shop, where: { status.desiredReplicas: { atMost: 4 }, status.currentMetrics.0.resource.current.averageUtilization: { below: 95 } } }
          - { pods: app=shop, are: ready, count: 3..4 }
          - { load: failing, count: 0 }
        hints:
          - when: { objects: HorizontalPodAutoscaler/shop, where: { spec.minReplicas: { above: 2 } } }
            text: That helps today, but you would pay for those pods all night, every night.
          - when: { objects: HorizontalPodAutoscaler/shop, where: { spec.maxReplicas: { below: 10 } } }
            text: A bigger crowd will need all ten. Make the autoscaler want fewer pods for this one.
          - when: [{ objects: HorizontalPodAutoscaler/shop, where: { spec.metrics.0.resource.target.averageUtilization: { below: 35 } } }, { pods: app=shop, count: 5.. }]
            text: '"Look at all those idle pods that you pay for!" laughs the cook. The lower the target, the more pods.'
          - when: [{ objects: HorizontalPodAutoscaler/shop, where: { spec.metrics.0.resource.target.averageUtilization: { below: 68 } } }, { pods: app=shop, count: 5.. }]
            text: The autoscaler works, but it runs more than four pods. How busy would four be under the same load?
          - when: { objects: HorizontalPodAutoscaler/shop, where: { spec.metrics.0.resource.target.averageUtilization: { atMost: 90 } } }
            text: The autoscaler is at work. It adds pods in steps, and measures again after each.
          - when: { objects: HorizontalPodAutoscaler/shop, where: { spec.metrics.0.resource.target.averageUtilization: { below: 100 } } }
            text: You are getting warm, but the autoscaler ignores a difference of less than a tenth.
          - when: { ran: kubectl scale, strict: true, latest: true }
            text: Now you are the autoscaler. Will you be awake for the next rush too?
          - when: { objects: HorizontalPodAutoscaler/shop, where: { spec.maxReplicas: { above: 10 } } }
            text: The autoscaler is allowed more pods now, but it does not want any. How busy does it think a pod should be?
          - text: These pods cannot work harder than 100%. Compare that with the target in `kubectl get hpa`.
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
                  maxReplicas: 10
                  metrics:
                    - type: Resource
                      resource:
                        name: cpu
                        target:
                          type: Utilization
                          averageUtilization: 75
                  behavior:
                    scaleDown:
                      stabilizationWindowSeconds: 30
          - kubectl apply -f autoscaler.yaml
    say: These pods could never exceed a target of 100%. With a low target you pay for idle pods, and a high one leaves no headroom for a rush.
