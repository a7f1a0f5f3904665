lesson: 2
revision: 3
title: Throttled at half the limit
tagline: After Buffer, 2020
description: The pods use half of their CPU limit, the nodes are idle, and requests time out.
minutes: 4
parts: [kubelet]
cluster: { version: '1.36', workers: 3, knownImagesOnly: true }
files:
  setup.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata: { name: orrery-images }
    data:
      shop: |
        image: shop:1
        ports: [8080]
        answerCpuMs: 4
        routes: [{ path: /search, cpuMs: 250 }, { body: ok }]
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
      template:
        metadata: { labels: { app: shop } }
        spec:
          containers:
            - name: shop
              image: shop:1
              resources: { requests: { cpu: 100m }, limits: { cpu: 200m } }
              readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 2 }
stops:
  - name: Throttled at half the limit
    prepare:
      - apply: setup.yaml
      - apply: shop.yaml
      - wait: { endpoints: shop, count: 3 }
      - sleep 2
      - users: { to: Service/default/shop, perSecond: 15, patienceMs: 1000 }
      - wait: { requests: answered, count: 150.. }
    view: idea/load
    choices: { gauge: throttling }
    edit: shop.yaml
    intro: Each pod of the shop uses 20m of CPU and has a limit of 200m. A new search takes 250 ms of CPU time and is used once a second. That makes about 100m for each pod, so it should fit. Customers give up after one second.
    button: Turn on the search
    do:
      - users: { name: search, to: Service/default/shop/search, perSecond: 1, patienceMs: 1000 }
    speed: 1
    outage:
      source:
        title: 'Kubernetes: Make your services faster by removing CPU limits'
        by: Buffer, 2020
        url: https://erickhun.com/posts/kubernetes-faster-services-no-cpu-limits/
      simplified: Buffer found that its services were throttled and slow because of their CPU limits, and removed the limits. Here one costly kind of request causes the throttling, and impatient customers turn the delay into errors. Each pod serves strictly in order.
      seconds: 25
      chain:
        - text: A limit of 200m means 20 ms in every 100 ms. Then the pod is paused.
          when: { throttled: app=shop, count: 3.. }
        - text: A search needs 13 such periods, and times out on an idle node.
          when: { load: failing, of: search, count: 50.. }
        - text: Ordinary pages wait behind it, and time out as well.
          when: [{ load: failing, of: users, count: 1.. }, { requests: unanswered, count: 10.. }]
      also: { requests: unanswered, count: 0 }
      unmet: Requests still time out.
      fixes:
        - label: Run six pods instead of three
          do: [kubectl scale deployment shop --replicas=6, kubectl rollout status deployment shop]
          works: false
          text: The average use falls to a quarter of the limit. But each search runs in one pod, and still gets only 20 ms in each period.
          shows: { throttled: app=shop, count: 3.. }
        - label: Remove the limit and keep the request
          do:
            - kubectl patch deployment shop --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/resources/limits"}]'
            - kubectl rollout status deployment shop
          works: true
          text: A search now takes 250 ms, on a core that was idle anyway. The request still secures the pod's share when the node is busy.
          shows: { throttled: app=shop, count: 0 }
        - label: Raise the request to the limit
          do: ['kubectl set resources deployment shop --requests=cpu=200m', kubectl rollout status deployment shop]
          works: false
          text: A higher request helps only when pods compete for the CPUs. These pods are stopped by their own limit.
          shows: { throttled: app=shop, count: 3.. }
        - label: Raise the limit to two cores
          do: ['kubectl set resources deployment shop --limits=cpu=2', kubectl rollout status deployment shop]
          works: true
          text: The limit now covers what a pod needs at its peak, and not only on average.
          shows: { throttled: app=shop, count: 0 }
    say: A CPU limit applies to every 100 ms, and a chart of the average hides that. Look at `nr_throttled` in `cpu.stat`.
