lesson: 2
revision: 3
title: Priorities evict production
tagline: After Grafana Labs, 2019
description: A new customer's pods have a priority, and production has none. The scheduler does as it is told.
minutes: 4
parts: [scheduler]
cluster: { version: '1.36', workers: 3, nodeResources: { cpu: '2' }, knownImagesOnly: true }
files:
  setup.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata: { name: orrery-images }
    data:
      shop: '{ image: shop:1, ports: [8080], startMs: 8000, answerCpuMs: 40 }'
    ---
    { apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: { name: medium }, value: 1000 }
    ---
    { apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: { name: high }, value: 2000 }
    ---
    apiVersion: v1
    kind: Service
    metadata: { name: shop }
    spec: { type: NodePort, selector: { app: shop }, ports: [{ port: 80, targetPort: 8080 }] }
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: shop }
    spec:
      replicas: 3
      selector: { matchLabels: { app: shop } }
      strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }
      template:
        metadata: { labels: { app: shop } }
        spec:
          containers:
            - name: shop
              image: shop:1
              resources: { requests: { cpu: '1' }, limits: { cpu: '1' } }
              readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 2 }
  trial.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: trial }
    spec:
      replicas: 1
      selector: { matchLabels: { app: trial } }
      template:
        metadata: { labels: { app: trial } }
        spec:
          priorityClassName: medium
          containers:
            - { name: trial, image: 'nginx:1.27', resources: { requests: { cpu: 1200m } } }
stops:
  - name: Priorities evict production
    prepare:
      - apply: setup.yaml
      - apply: shop.yaml
      - wait: { endpoints: shop, count: 3 }
      - sleep 2
      - users: { to: Service/default/shop, perSecond: 20 }
      - wait: { requests: answered, count: 200.. }
    view: idea/cluster
    show: [workers, users]
    edit: shop.yaml
    intro: Your team is introducing pod priorities. New workloads get `medium`, and the shop, which earns the money, will get `high` next week. Today a new customer needs a trial environment of three large pods.
    button: Deploy the trial environment
    do:
      - kubectl apply -f trial.yaml; sleep 10; kubectl scale deployment trial --replicas=2; sleep 10; kubectl scale deployment trial --replicas=3
    speed: 2
    outage:
      source:
        title: How a Production Outage Was Caused Using Kubernetes Pod Priorities
        by: Grafana Labs, 2019
        url: https://grafana.com/blog/2019/07/24/how-a-production-outage-was-caused-using-kubernetes-pod-priorities/
      simplified: At Grafana Labs, priorities were meant to make room for the large ingesters of a metrics service, and took that service down for half an hour. Here a shop of three pods stands in for them, and the trial starts one pod every ten seconds.
      seconds: 40
      chain:
        - text: No node has room for a trial pod.
          when: { objects: Event, where: { reason: FailedScheduling, involvedObject.name: { contains: trial } } }
        - text: The shop has no priority, which counts as 0, so the scheduler evicts one of its pods.
          when: { objects: Event, where: { reason: Preempted, involvedObject.name: { contains: shop } } }
        - text: The replacements find no room, and are not allowed to evict any pod.
          when: { pods: app=shop, are: unplaced, count: 2.. }
        - text: The last pod of the shop is evicted.
          when: { endpoints: shop, count: 0 }
        - text: The customers get no answer.
          when: { load: failing, count: 10.. }
      fixes:
        - label: Protect the shop with a PodDisruptionBudget
          do: [kubectl create pdb shop --selector=app=shop --min-available=3]
          works: false
          text: The scheduler tries to respect a budget. If it finds no other victims, it evicts the pods anyway.
          shows: { objects: PodDisruptionBudget/shop }
        - label: Give the shop its high priority first
          do:
            - kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"priorityClassName":"high"}}}}'
            - kubectl rollout status deployment shop
          works: true
          text: A pod can only evict pods of a lower priority. The trial stays Pending until somebody adds nodes, and no customer notices.
          shows: { pods: app=trial, are: unplaced, count: 3 }
        - label: Ask for six replicas of the shop
          do: [kubectl scale deployment shop --replicas=6]
          works: false
          text: More pods of the lowest priority only add to the pods that wait for room.
          shows: { pods: app=shop, are: unplaced, count: 6 }
        - label: Stop `medium` from evicting other pods
          do:
            - kubectl delete priorityclass medium
            - kubectl create priorityclass medium --value=1000 --preemption-policy=Never
          works: true
          text: "With `preemptionPolicy: Never`, a priority only moves a pod ahead in the scheduler's queue. That suits everything that can wait."
          shows: { pods: app=trial, are: unplaced, count: 3 }
    say: A pod without a priority class has priority 0, so any pod with a higher one may evict it. Introduce priorities from the top down.
