lesson: 2
revision: 6
title: Resource requests
tagline: Why is there no room for my pod?
description: The shop cannot start, although the nodes are almost idle. You find out who has reserved them, and make room.
minutes: 8
parts: [scheduler, kubelet]
explainedIn: [scheduler, containerd]
cluster: { version: '1.36', workers: 2, nodeResources: { cpu: '4', memory: 8Gi }, knownImagesOnly: true }
learned:
  - Reserve CPU and memory for a pod with `requests`.
  - Find out why a pod is Pending.
  - Distinguish what a pod reserves from what it really uses.
commands:
  - { run: kubectl describe pod NAME, text: Shows the events that say why a pod has no node. }
  - { run: kubectl describe node NAME, text: Shows what each pod has reserved on a node. }
  - { run: kubectl set resources deployment shop --requests=cpu=600m, text: Changes a request without a file. }
files:
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: shop
    spec:
      replicas: 1
      strategy:
        type: Recreate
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
              image: orrery/shop:1.1
  stock.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: stock
    spec:
      replicas: 2
      strategy:
        type: Recreate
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
              resources:
                requests:
                  cpu: 3
  photos.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: photos
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: photos
      template:
        metadata:
          labels:
            app: photos
        spec:
          containers:
            - name: photos
              image: photos:1.0
              resources:
                requests:
                  cpu: 250m
stops:
  - name: No room for the shop
    view: idea/cluster
    show: [workers, users, objects, capacity]
    objects: [used]
    speed: 2
    prepare:
      - kubectl create configmap shop-config --from-literal='GREETING=Welcome to the shop'
      - kubectl create secret generic payment --from-literal=key=teapot123
      - apply: stock.yaml
      - kubectl expose deployment stock --port=80 --target-port=8080
      - wait: { pods: app=stock, are: ready, count: 2 }
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop
          spec:
            replicas: 1
            strategy:
              type: Recreate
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
                    image: orrery/shop:1.1
                    resources:
                      requests:
                        cpu: 2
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
      - sleep 5
      - users: { to: Service/default/shop, from: kind-worker, perSecond: 2 }
      - wait: { requests: unanswered, count: 6.. }
    assumes: { intro: [shop, nodes, placement, requests], say: [nodes, requests] }
    intro: Your shop is closed, because its pod has no node. Yet both nodes are almost idle.
    tasks:
      - text: Ask the cluster why. Describe the shop's pod, and read the events at the end.
        mark: Insufficient cpu
        told: [kubectl]
        until: { ran: kubectl, strict: true, contains: Insufficient cpu }
        hints:
          - text: Run `kubectl describe pods -l app=shop --show-events`.
        solution: [kubectl describe pods -l app=shop --show-events]
    say: A pod reserves CPU in advance, which is called its request. It only gets a node with that much left.

  - name: Write it down
    view: idea/capacity/Deployment/default/shop
    shop: true
    choices: { resource: cpu }
    edit: shop.yaml
    mark: 'image:'
    touch: [request]
    speed: 2
    assumes: { intro: [shop, nodes, requests], say: [nodes] }
    intro: The shop requests 2 CPUs, and neither node has that much left. CPU is counted in thousandths, so `600m` is 0.6 CPUs. `Mi` is about a megabyte.
    introIf: { objects: Deployment/shop, where: { spec.template.spec.containers.0.resources.requests.cpu: 2 } }
    tasks:
      - text: In the picture, drag the edge of the new pod to the left until it fits.
        told: [shop, requests cpu]
        until:
          - { pods: app=shop, are: ready }
          - { objects: Deployment/shop, where: { spec.template.spec.containers.0.resources.requests.cpu: { below: 1 } } }
        hints:
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.resources.requests.cpu: 1 } }
            text: So close! 3 + 1 would be exactly 4, but the system pods of Kubernetes reserve 0.1 CPUs on each node.
          - text: Each node has 0.9 CPUs left. Drag the round handle to less than that, and let go.
        solution: [kubectl set resources deployment shop --requests=cpu=750m]
      - text: Request `600m` of CPU and `64Mi` of memory for the shop, and apply the file.
        example: |
          resources:
            requests:
              cpu: 250m
              memory: 32Mi
        afterPrevious: true
        told: [shop]
        until: { pods: app=shop, are: ready, where: { spec.containers.0.resources.requests.cpu: 600m, spec.containers.0.resources.requests.memory: 64Mi } }
        hints:
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.resources.requests.cpu: 1 } }
            text: So close! 3 + 1 would be exactly 4, but the system pods of Kubernetes reserve 0.1 CPUs on each node.
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.resources.requests.cpu: { above: 1 } } }
            text: Without the `m`, the number means whole CPUs.
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.resources.requests.memory: { below: 1Mi } } }
            text: Write `64Mi`. A plain number means bytes, and `m` means thousandths of a byte.
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.resources.requests.cpu: 250m, spec.template.spec.containers.0.resources.requests.memory: 32Mi } }
            text: Those are the numbers of the example. The shop needs `600m` and `64Mi`.
          - text: Add the lines at the end of the file. `resources` lines up with `image`.
        solution:
          - write:
              shop.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: shop
                spec:
                  replicas: 1
                  strategy:
                    type: Recreate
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
                          image: orrery/shop:1.1
                          resources:
                            requests:
                              cpu: 600m
                              memory: 64Mi
          - kubectl apply -f shop.yaml
    say: Memory is reserved in the same way. A node needs enough of both.

  - name: A hungry neighbour
    view: idea/capacity
    choices: { resource: cpu }
    edit: photos.yaml
    mark: 'cpu:'
    speed: 2
    prepare:
      - apply: |
          apiVersion: v1
          kind: ConfigMap
          metadata:
            name: orrery-images
          data:
            photos: |
              image: photos:1.0
              cpuMillis: 2000
      - kubectl set resources deployment shop --requests=cpu=600m,memory=64Mi
    assumes: { intro: [shop, photos, 2, nodes, requests], say: [nodes, requests] }
    intro: A new app resizes the shop's product photos. It works hard, but its request is small.
    question:
      ask: A pod requests 0.25 CPUs, but its program could keep 2 busy. The node is almost idle. What happens?
      answers:
        - text: It is slowed down to 0.25 CPUs
          reply: That is what `docker run --cpus` does. Kubernetes calls that a limit, and this pod has none.
          happens: { succeeds: kubectl exec deployment/photos -- cat /sys/fs/cgroup/cpu.max, contains: '25000' }
        - text: It gets no node
          reply: Nobody knows in advance what a program will use. Only the request has to fit.
          happens: { pods: app=photos, are: unplaced }
        - text: It runs at full speed
          right: true
          happens: { succeeds: kubectl exec deployment/photos -- cat /sys/fs/cgroup/cpu.max, contains: max }
      evidence: { text: It uses CPU that others have reserved but leave idle. }
    tasks:
      - text: Apply `photos.yaml`, and watch the thin bar, which shows actual usage.
        told: all
        until:
          - { pods: app=photos, are: ready }
          - { objects: Deployment/photos }
        solution: [kubectl apply -f photos.yaml]
    say: A request is not a limit. It only guarantees a pod its share when the node gets busy.

  - name: More shop pods
    view: idea/capacity/Deployment/default/shop
    choices: { resource: cpu }
    speed: 2
    prepare:
      - kubectl delete deployment photos --ignore-not-found
    prepareReason: The photos are done, so their app has given its room back.
    assumes: { intro: [shop, photos, 4, 2, nodes, placement, requests], say: [2, nodes, placement] }
    intro: The photos are done, and a sale is coming. You want four shop pods.
    question:
      ask: Two almost idle nodes each have 0.9 CPUs for the shop. You ask for four pods that each request 0.6. How many run?
      answers:
        - text: Two
          right: true
          happens: { pods: app=shop, are: ready, count: 2 }
        - text: Three
          reply: 1.8 CPUs would be enough for three, but a pod cannot be split between two nodes.
          happens: { pods: app=shop, are: ready, count: 3 }
        - text: All four
          misconception: actual-usage
          reply: The nodes are idle, but only reservations count when a pod is given a node.
          happens: { pods: app=shop, are: ready, count: 4 }
      evidence: { text: One pod fits on each node. }
    tasks:
      - text: Scale the Deployment `shop` to four pods.
        target: false
        told: all
        until:
          - { pods: app=shop, count: 4 }
          - { pods: app=shop, are: ready, count: 2.. }
          - { objects: Deployment/shop, where: { spec.replicas: 4 } }
        hints:
          - text: Run `kubectl scale deployment shop --replicas=4`.
        solution: [kubectl scale deployment shop --replicas=4]
    say: A pod that fits nowhere waits as Pending. `kubectl describe` then says "Insufficient cpu", which means that the CPUs are reserved, not that they are busy.

  - name: Make room
    edit: stock.yaml
    mark: 'image:'
    speed: 2
    prepare:
      - kubectl scale deployment shop --replicas=4
    assumes: { intro: [shop, stock, 2, 4, requests], say: [requests] }
    intro: Two shop pods are still waiting, and the sale is about to start.
    tasks:
      - text: Get all four shop pods running. Keep their requests, and keep both stock pods.
        told: [stock, shop]
        until:
          - { pods: app=shop, are: ready, count: 4.., where: { spec.containers.0.resources.requests.cpu: { atLeast: 600m } } }
          - { pods: app=stock, are: ready, count: 2.., where: { spec.containers.0.resources.requests.cpu: { above: 0 } } }
          - { pods: all, node: kind-control-plane, count: 0 }
        hints:
          - when: { pods: all, node: kind-control-plane }
            text: That node is reserved for the control plane. Start this step again, and make do with the two workers.
            rewind: true
          - when: [{ objects: Deployment/stock }, { not: { objects: Deployment/stock, where: { spec.template.spec.containers.0.resources.requests.cpu: { above: 0 } } } }]
            text: Without a request, the stock pods are guaranteed nothing during the sale. Give them a small one.
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.resources.requests.cpu: { below: 600m } } }
            text: The shop needs its `600m` during the sale. Restore that request, and look at what the stock pods really use.
          - when: { objects: Deployment/stock, where: { spec.replicas: { below: 2 } } }
            text: That makes room, but both stock pods have to stay.
          - when: { objects: Deployment/stock, where: { spec.template.spec.containers.0.resources.requests.cpu: { above: 3 } } }
            text: Without the `m`, the number means whole CPUs.
          - when: { objects: Deployment/stock, where: { spec.template.spec.containers.0.resources.requests.cpu: { above: 2, below: 3 } } }
            text: Ask for less still. Remember that the system pods take 0.1 CPUs of each node.
          - text: See who has reserved the CPUs, with `kubectl describe node kind-worker`.
          - text: Each stock pod reserves 3 CPUs and uses almost none. Try `500m` in `stock.yaml`.
        solution:
          - write:
              stock.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: stock
                spec:
                  replicas: 2
                  strategy:
                    type: Recreate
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
                          resources:
                            requests:
                              cpu: 500m
          - kubectl apply -f stock.yaml
    say: The waiting pods started by themselves. Request roughly what a pod really needs, because no other pod can reserve what it has requested.

  - name: 'Puzzle: musical chairs'
    choices: { resource: cpu, pods: deletable }
    touch: ['delete/*']
    speed: 2
    prepare:
      - kubectl delete deployments --all --cascade=foreground
      - kubectl cordon kind-worker2
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: search }
          spec:
            replicas: 1
            selector: { matchLabels: { app: search } }
            template:
              metadata: { labels: { app: search } }
              spec:
                containers:
                  - name: search
                    image: redis:7
                    resources: { requests: { cpu: 2500m } }
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: mail }
          spec:
            replicas: 1
            selector: { matchLabels: { app: mail } }
            template:
              metadata: { labels: { app: mail } }
              spec:
                containers:
                  - name: mail
                    image: nginx:1.27
                    resources: { requests: { cpu: 750m } }
      - wait: [{ pods: app=search, are: ready }, { pods: app=mail, are: ready }]
      - kubectl uncordon kind-worker2
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: stock }
          spec:
            replicas: 1
            selector: { matchLabels: { app: stock } }
            template:
              metadata: { labels: { app: stock } }
              spec:
                containers:
                  - name: stock
                    image: orrery/stock:1.0
                    resources: { requests: { cpu: 1250m } }
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: blog }
          spec:
            replicas: 1
            selector: { matchLabels: { app: blog } }
            template:
              metadata: { labels: { app: blog } }
              spec:
                containers:
                  - name: blog
                    image: nginx:1.27
                    resources: { requests: { cpu: 1 } }
      - wait: [{ pods: app=stock, are: ready }, { pods: app=blog, are: ready }]
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: shop }
          spec:
            replicas: 1
            selector: { matchLabels: { app: shop } }
            template:
              metadata: { labels: { app: shop } }
              spec:
                containers:
                  - name: shop
                    envFrom:
                      - configMapRef: { name: shop-config }
                      - secretRef: { name: payment }
                    image: orrery/shop:1.1
                    resources: { requests: { cpu: 2 } }
      - sleep 5
    prepareReason: That was the cook, while you were not looking.
    assumes: { intro: [shop, 2, nodes, requests], say: [placement] }
    intro: The shop needs 2 CPUs, and neither node has that much left. Delete a pod in the picture, and its replacement looks for a seat.
    cook:
      taunt: No seat for your shop? What a pity.
      defeat: I never liked this game.
    tasks:
      - text: Seat all five apps, without changing a request. Can you do it in two moves?
        told: [shop]
        until:
          - { pods: app=shop, are: ready, where: { spec.containers.0.resources.requests.cpu: 2 } }
          - { pods: app=stock, are: ready, where: { spec.containers.0.resources.requests.cpu: 1250m } }
          - { pods: app=mail, are: ready, where: { spec.containers.0.resources.requests.cpu: 750m } }
          - { pods: app=blog, are: ready, where: { spec.containers.0.resources.requests.cpu: 1 } }
          - { pods: app=search, are: ready, where: { spec.containers.0.resources.requests.cpu: 2500m } }
          - { requests: answered, count: 4.. }
          - { pods: all, node: kind-control-plane, count: 0 }
        lasts: false
        hints:
          - when: { pods: all, node: kind-control-plane }
            text: That node is reserved for the control plane. Start this step again, and make do with the two workers.
            rewind: true
          - when:
              not:
                - { objects: Deployment/shop, where: { spec.replicas: 1, spec.template.spec.containers.0.resources.requests.cpu: 2 } }
                - { objects: Deployment/stock, where: { spec.replicas: 1, spec.template.spec.containers.0.resources.requests.cpu: 1250m } }
                - { objects: Deployment/mail, where: { spec.replicas: 1, spec.template.spec.containers.0.resources.requests.cpu: 750m } }
                - { objects: Deployment/blog, where: { spec.replicas: 1, spec.template.spec.containers.0.resources.requests.cpu: 1 } }
                - { objects: Deployment/search, where: { spec.replicas: 1, spec.template.spec.containers.0.resources.requests.cpu: 2500m } }
            text: Today every app needs just what it had asked for. Start this step again, and only delete pods.
            rewind: true
          - when: [{ pods: app=shop, are: placed }, { pods: app=search, are: unplaced }]
            text: The shop has grabbed the seat, and now `search` is left standing. Delete the shop's pod to take that move back.
          - when: [&standing { pods: app=shop, are: unplaced }, { pods: app=blog, node: kind-worker }]
            text: So close! That gap is 1.9 CPUs. Start this step again, and find a better neighbour for `search`.
            rewind: true
          - when: [*standing, { pods: app=mail, node: kind-worker2 }, { pods: app=stock, node: kind-worker2 }]
            text: '`mail` has moved over. Who makes the best use of the gap that it has left?'
          - when: [*standing, { pods: app=mail, node: kind-worker }, { pods: all, are: new, node: kind-worker2 }]
            text: That pod sat down on the same node again, because the other has no room for it yet.
          - text: Which pod is small enough for the gap on the other node?
          - text: '`search` and `stock` together just fit on one node.'
        solution: [kubectl delete pods -l app=mail, kubectl delete pods -l app=stock]
    say: Everybody has a seat. The scheduler places each pod once, and never rearranges them to close the gaps.

  - name: Ready for the sale
    view: idea/cluster
    shop: false
    speed: 2
    prepare:
      - kubectl delete deployment search mail blog --ignore-not-found --cascade=foreground
      - sleep 5
    assumes: { intro: [shop, 4, requests], say: [4] }
    intro: The cook's guests have gone home, but he has left your shop with a request of 2 CPUs.
    tasks:
      - text: Get four shop pods running, with `600m` each. This command changes a request without a file.
        example: kubectl set resources deployment NAME --requests=cpu=250m
        told: [shop]
        until:
          - { pods: app=shop, are: ready, count: 4, where: { spec.containers.0.resources.requests.cpu: 600m } }
          - { objects: Deployment/shop, where: { spec.replicas: 4 } }
          - { pods: app=stock, are: ready }
        hints:
          - text: Lower the request of `shop` first, and then scale it.
        solution:
          - kubectl set resources deployment shop --requests=cpu=600m
          - kubectl scale deployment shop --replicas=4
    say: Four pods now reserve little more than one did before. The sale can begin.
