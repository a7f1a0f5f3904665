lesson: 2
revision: 3
title: Limits and QoS classes
tagline: Who suffers when CPU or memory runs out?
description: You see a limit slow the shop down and kill it, and protect it on a node that runs out of memory.
minutes: 8
parts: [kubelet, containerd]
explainedIn: [kubelet, scheduler]
learned:
  - Explain how a CPU limit differs from a memory limit.
  - Say which pod a full node evicts first.
  - Protect an important pod with the class Guaranteed.
commands:
  - run: kubectl describe pod shop
    text: Show a pod's limits, its QoS class and why it last stopped
  - run: kubectl get events --field-selector reason=Evicted
    text: List recent evictions
cluster:
  version: '1.36'
  knownImagesOnly: true
  machines:
    - { name: kind-control-plane, role: control-plane }
    - { name: kind-worker, role: worker, memory: 2Gi }
files:
  report.yaml: |
    apiVersion: v1
    kind: Pod
    metadata: { name: report }
    spec:
      containers:
        - name: report
          image: report:1
          resources:
            limits: { cpu: 500m, memory: 1400Mi }
  first.yaml: |
    apiVersion: v1
    kind: Pod
    metadata: { name: shop, labels: { app: shop } }
    spec:
      containers:
        - name: shop
          image: orrery/shop:1.1
          envFrom:
            - configMapRef: { name: shop-config }
            - secretRef: { name: payment }
          resources:
            requests: { cpu: 100m, memory: 32Mi }
            limits: { cpu: 200m, memory: 448Mi }
          resizePolicy:
            - { resourceName: memory, restartPolicy: RestartContainer }
  shop.yaml: |
    apiVersion: v1
    kind: Pod
    metadata: { name: shop, labels: { app: shop } }
    spec:
      containers:
        - name: shop
          image: orrery/shop:1.1
          envFrom:
            - configMapRef: { name: shop-config }
            - secretRef: { name: payment }
stops:
  - name: The shop is slow
    view: idea/limits/Pod/default/shop
    show: [workers, users, objects]
    objects: [used]
    shop: true
    mark: cpu
    prepare:
      - kubectl create configmap shop-config --from-literal='GREETING=Welcome to the shop'
      - kubectl create secret generic payment --from-literal=key=teapot123
      - apply: |
          apiVersion: v1
          kind: ConfigMap
          metadata: { name: orrery-images }
          data:
            shop: |
              { image: 'orrery/shop:1.1', ports: [8080], cpuMillis: 600, memoryMiB: 350, routes: [{ body: Welcome to the shop }] }
            report: |
              { image: 'report:1', memoryMiB: 1210 }
      - kubectl apply -f first.yaml
      - kubectl create service nodeport shop --tcp=80:8080
      - wait: { endpoints: shop }
      - |-
        kubectl patch pod shop --subresource resize -p '{"spec":{"containers":[{"name":"shop","resources":{"limits":{"cpu":"300m"}}}]}}'
      - sleep 65
      - users: { to: Service/default/shop, perSecond: 1 }
      - wait: { requests: ended, count: 4.. }
    assumes: { intro: [shop, requests], say: [nodes] }
    intro: Today the shop runs as a single pod. It serves everyone, but at half speed. Nothing has crashed, and no log shows an error.
    tasks:
      - text: Find its CPU limit with `kubectl describe pod shop`.
        told: [kubectl]
        until: { ran: kubectl, strict: true, contains: 300m }
        solution: [kubectl describe pod shop]
    say: A limit is the most that a container may use, even on an idle node.

  - name: More CPU
    touch: [cpu]
    speed: 5
    assumes: { intro: [shop] }
    intro: Look inside the pod. The shop wants more CPU than its limit allows.
    docker: Limits are `docker run --cpus` and `--memory`.
    tasks:
      - text: Drag the CPU limit above what the shop wants.
        told: [shop]
        until: { pods: shop, where: { spec.containers.0.resources.limits.cpu: { above: 600m } } }
        solution:
          - |-
            kubectl patch pod shop --subresource resize -p '{"spec":{"containers":[{"name":"shop","resources":{"limits":{"cpu":"800m"}}}]}}'
    say: At its CPU limit, a container is only made to wait. This is called throttling.

  - name: Saving memory
    touch: [memory]
    speed: 2
    assumes: { intro: [shop], say: [shop, requests] }
    intro: Memory is expensive, and the owner wants to save some. The shop needs 350 MiB.
    question:
      ask: A container needs more memory than its limit. What happens to it?
      answers:
        - text: It slows down, as with CPU
          reply: A program can wait for CPU. Waiting does not make its data any smaller.
          happens: { restarts: shop, count: 0 }
        - text: Its pod goes to a larger node
          reply: The node has room. The limit belongs to the container, and would be the same anywhere.
          happens: { pods: shop, node: kind-worker, count: 0 }
        - text: It is killed, and started again
          right: true
          happens: { restarts: shop }
      evidence:
        text: The reason is `OOMKilled`, which means "out of memory".
    tasks:
      - text: Drag the memory limit below what the shop uses.
        told: [shop]
        until: { pods: shop, where: { status.containerStatuses.0.lastState.terminated.reason: OOMKilled } }
        solution:
          - |-
            kubectl patch pod shop --subresource resize -p '{"spec":{"containers":[{"name":"shop","resources":{"limits":{"memory":"256Mi"}}}]}}'
    say: Too little CPU makes customers wait. Too little memory closes the shop.

  - name: The whole node is full
    view: idea/limits/Node/kind-worker
    edit: report.yaml
    speed: 2
    prepare:
      - kubectl delete pod shop --now
      - kubectl apply -f shop.yaml
      - wait: { endpoints: shop }
      - sleep 15
    prepareReason: The limits of a running pod cannot be removed, so the shop has a new pod.
    assumes: { intro: [report, shop, nodes, requests], say: [report, shop, nodes] }
    intro: Annoyed, you have removed all requests and limits from the shop. Then the monthly report arrives, and it needs a lot of memory.
    tasks:
      - text: Apply the file. At the red line, the node has to throw a pod out, which is called eviction.
        told: [report, shop]
        until:
          - { pods: shop, where: { status.reason: Evicted } }
          - { load: failing, count: 50.. }
        solution: [kubectl apply -f report.yaml]
    say: The node threw out the shop, although the report is far larger. Pods that use more than they have reserved go first.

  - name: Three classes
    choices: { classes: shown }
    mark: QoS
    assumes: { intro: [report, requests], say: [report, requests] }
    intro: Each pod has a quality of service (QoS) class. BestEffort has no requests or limits. Guaranteed has requests equal to its limits, for CPU and memory. Burstable is all the rest.
    question:
      ask: A pod's file sets limits for CPU and memory, and no requests. Which QoS class does it get?
      answers:
        - text: Guaranteed
          right: true
          happens: { pods: report, where: { status.qosClass: Guaranteed } }
        - text: Burstable
          reply: It looks that way, but a missing request is filled in from the limit.
          happens: { pods: report, where: { status.qosClass: Burstable } }
        - text: BestEffort
          reply: That is the class of the evicted shop, which sets nothing at all.
          happens: { pods: report, where: { status.qosClass: BestEffort } }
      evidence:
        text: The report's limits were copied into its requests.
    tasks:
      - text: The report is such a pod. Run `kubectl describe pod report`.
        told: all
        until: { ran: kubectl describe, strict: true, contains: Guaranteed }
        solution: [kubectl describe pod report]
    say: A Guaranteed pod can never use more than it has reserved, so it is among the last to be evicted.

  - name: Protect the shop
    view: idea/cluster
    edit: shop.yaml
    speed: 2
    prepare:
      - kubectl delete pod shop report --now --ignore-not-found
      - write:
          shop.yaml: |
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
                      image: orrery/shop:1.1
                      envFrom:
                        - configMapRef: { name: shop-config }
                        - secretRef: { name: payment }
      - sleep 30
      - wait: { not: { objects: Node/kind-worker, where: { spec.taints: { has: { key: node.kubernetes.io/memory-pressure } } } } }
    prepareReason: The report has finished, and the shop gets its Deployment back.
    assumes: { intro: [report, shop, requests], say: [report, shop, placement] }
    intro: The report is done, and the shop is still closed. It needs 0.6 CPUs and 350 MiB. A smaller app reserves its share like this.
    example: |
      image: stock:1
      resources:
        requests: { cpu: 100m, memory: 32Mi }
        limits: { cpu: 200m, memory: 64Mi }
    tasks:
      - text: Open the shop again, with a Guaranteed pod that is neither throttled nor killed.
        told: [shop]
        until:
          - { pods: app=shop, are: ready, where: { status.qosClass: Guaranteed, spec.containers.0.resources.limits.cpu: { atLeast: 600m }, spec.containers.0.resources.limits.memory: { above: 350Mi } } }
          - { objects: Deployment/shop, where: { status.readyReplicas: { atLeast: 1 } } }
          - { endpoints: shop }
          - { load: failing, count: 0 }
        hints:
          - when: [{ pods: app=shop }, { pods: app=shop, where: { status.qosClass: Guaranteed }, count: 0 }]
            text: Requests and limits must be equal, for both CPU and memory.
          - when: { any: [{ objects: Deployment/shop, where: { spec.template.spec.containers.0.resources.limits.cpu: { below: 600m } } }, { objects: Deployment/shop, where: { spec.template.spec.containers.0.resources.limits.memory: { atMost: 350Mi } } }] }
            text: The shop needs more than that. Try `800m` and `448Mi`.
          - text: Use the same numbers twice, a little above what the shop uses.
        solution:
          - write:
              shop.yaml: |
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
                          image: orrery/shop:1.1
                          envFrom:
                            - configMapRef: { name: shop-config }
                            - secretRef: { name: payment }
                          resources:
                            requests: { cpu: 800m, memory: 448Mi }
                            limits: { cpu: 800m, memory: 448Mi }
          - kubectl apply -f shop.yaml
    say: The shop's memory is now reserved, and the scheduler will not promise it to any report.
