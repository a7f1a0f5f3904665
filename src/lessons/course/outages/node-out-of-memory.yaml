lesson: 2
revision: 3
title: A node runs out of memory
tagline: After NU.nl, 2019
description: An alerting tool without a memory limit reads too much. The kernel kills the shop.
minutes: 4
parts: [kubelet]
cluster: { version: '1.36', workers: 1, nodeResources: { memory: 4Gi }, knownImagesOnly: true }
files:
  setup.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata: { name: orrery-images }
    data:
      shop: '{ image: shop:1, ports: [8080], startMs: 8000, memoryMiB: 1100 }'
      alerts: '{ image: alerts:1, memoryMiB: 100 }'
      greedy: '{ image: alerts:2, memoryMiB: 100, leakMiBPerMinute: 6000 }'
    ---
    apiVersion: v1
    kind: Service
    metadata: { name: shop }
    spec: { type: NodePort, selector: { app: shop }, ports: [{ port: 80, targetPort: 8080 }] }
    ---
    { apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: { name: high }, value: 2000 }
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: shop }
    spec:
      replicas: 2
      selector: { matchLabels: { app: shop } }
      strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }
      template:
        metadata: { labels: { app: shop } }
        spec:
          containers:
            - name: shop
              image: shop:1
              readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 2 }
  alerts.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: alerts }
    spec:
      replicas: 1
      selector: { matchLabels: { app: alerts } }
      strategy: { type: Recreate }
      template:
        metadata: { labels: { app: alerts } }
        spec:
          containers:
            - name: alerts
              image: alerts:1
              resources: { requests: { memory: 1Gi } }
stops:
  - name: A node runs out of memory
    prepare:
      - apply: setup.yaml
      - apply: shop.yaml
      - apply: alerts.yaml
      - wait: { endpoints: shop, count: 2 }
      - sleep 2
      - users: { to: Service/default/shop, perSecond: 15 }
      - wait: { requests: answered, count: 150.. }
    view: idea/load
    choices: { strain: memory }
    edit: [shop.yaml, alerts.yaml]
    intro: The shop's two pods share a node of 4 GiB with an alerting tool. The shop has no requests or limits, and the tool has only a request. Somebody has written a new alert rule that reads all the logs ever stored.
    button: Deploy the new alert rule
    do:
      - kubectl set image deployment alerts alerts=alerts:2
    speed: 2
    outage:
      source:
        title: Maximize learnings from a Kubernetes cluster failure
        by: NU.nl, 2019
        url: https://www.tibobeijen.nl/2019/02/01/learning-from-kubernetes-cluster-failure/
      simplified: At NU.nl, ElastAlert ran without resource limits, nodes ran out of memory and became NotReady, and internal tools and dashboards failed. Here the node itself stays up, a shop stands in for the victims, and the tool grows by 500 MiB every five seconds.
      seconds: 45
      chain:
        - text: The tool grows past its request, and no limit stops it.
          when: { strain: memory, count: 90.. }
        - text: The node is full before the kubelet's next check, so the kernel steps in.
          when: { objects: Event, where: { reason: SystemOOM } }
        - text: It kills the shop, because pods without requests go first.
          when: { restarts: app=shop }
        - text: Each restart fills the node again, and dozens of customers get no answer.
          when: { requests: unanswered, count: 40.. }
      also: { restarts: app=shop, count: 0 }
      unmet: The kernel has still killed a pod of the shop.
      fixes:
        - label: Give the shop a high priority
          do:
            - kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"priorityClassName":"high"}}}}'
            - kubectl rollout status deployment shop
          works: false
          text: The scheduler and the kubelet know about priorities, but the kernel does not. It goes by memory use and by `oom_score_adj`, which comes from the QoS class.
          shows: { objects: Event, where: { reason: SystemOOM } }
        - label: Give the tool a memory limit
          do: ['kubectl set resources deployment alerts --limits=memory=1Gi', kubectl rollout status deployment alerts]
          works: true
          text: The tool is killed at its own limit, and the node never fills up. The faulty rule now harms only the tool.
          shows: [{ restarts: app=alerts }, { objects: Event, where: { reason: SystemOOM }, count: 0 }]
        - label: Request more memory for the tool
          do: ['kubectl set resources deployment alerts --requests=memory=2Gi', kubectl rollout status deployment alerts]
          works: false
          text: A request does not cap anything. Here it only makes the kernel less likely to pick the tool.
          shows: { objects: Event, where: { reason: SystemOOM } }
        - label: Make the shop's pods Guaranteed
          do: ['kubectl set resources deployment shop --limits=cpu=1,memory=1200Mi', kubectl rollout status deployment shop]
          works: true
          text: The node still fills up. But the kernel kills Guaranteed pods last, so it picks the tool.
          shows: { restarts: app=alerts }
    say: Eviction is too slow for memory that grows fast. Give every container a memory limit, and the important ones a request to match.
