lesson: 2
revision: 4
title: Connections ignore the new pods
tagline: After Jamf, 2023
description: Two pods are overloaded while two others have nothing to do, behind the same Service.
minutes: 4
parts: [kube-proxy]
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
files:
  setup.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata: { name: orrery-images }
    data:
      shop: '{ image: shop:1, ports: [8080], startMs: 4000, answerCpuMs: 50, queueLimit: 60 }'
    ---
    apiVersion: v1
    kind: Service
    metadata: { name: shop }
    spec: { selector: { app: shop }, ports: [{ port: 80, targetPort: 8080 }] }
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: shop }
    spec:
      replicas: 4
      selector: { matchLabels: { app: shop } }
      template:
        metadata: { labels: { app: shop } }
        spec:
          containers:
            - name: shop
              image: shop:1
              resources: { requests: { cpu: 500m }, limits: { cpu: 500m } }
              readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 1 }
stops:
  - name: Connections ignore the new pods
    prepare:
      - apply: setup.yaml
      - apply: shop.yaml
      - wait: { endpoints: shop, count: 4 }
      - sleep 2
      - users: { to: Service/default/shop, from: '*', via: '*', perSecond: 28, patienceMs: 30000, keepAlive: true, connections: 100 }
      - wait: { requests: answered, count: 280.. }
    view: idea/load/Deployment/default/shop
    edit: shop.yaml
    intro: A gateway passes the customers' requests to the shop over a hundred connections, which it keeps open, as gRPC and HTTP/2 do. One of the two nodes needs a new kernel. Its pods will be replaced within seconds.
    button: Drain the node
    do:
      - kubectl drain kind-worker2 --ignore-daemonsets
    speed: 2
    outage:
      source:
        title: How three lines of configuration solved our gRPC scaling issues in Kubernetes
        by: Jamf, 2023
        url: https://medium.com/jamf-engineering/how-three-lines-of-configuration-solved-our-grpc-scaling-issues-in-kubernetes-ca1ff13f7f06
      simplified: Jamf saw this when it added pods and during rolling updates, with gRPC clients and a headless Service. Here a drain replaces the pods, the Service is an ordinary one, and the client limits the age of a connection.
      seconds: 45
      chain:
        - text: Pods are evicted, and their connections move to the pods that are left.
          when: { pods: app=shop, are: new }
        - text: The new pods are ready, but the gateway has all the connections it needs.
          when: [{ pods: app=shop, are: new, count: 2.. }, { endpoints: shop, count: 4.. }]
        - text: Long queues grow in front of the old pods.
          when: { queued: app=shop, count: 80.. }
        - text: The old pods turn customers away, while the new ones idle.
          when: [{ queued: app=shop, count: 60.. }, { load: failing, count: 10.. }, { requests: unanswered, count: 40.. }]
      fixes:
        - label: Let an autoscaler add pods
          do:
            - apply: metrics-server.yaml
            - kubectl autoscale deployment shop --min=4 --max=6 --cpu=70%
          works: false
          text: Further pods would get no connections either. And the autoscaler sees only the average of the busy and the idle pods.
          shows: { objects: HorizontalPodAutoscaler/shop }
        - label: Renew each connection after five seconds
          do:
            - users: { to: Service/default/shop, from: '*', via: '*', perSecond: 28, patienceMs: 30000, keepAlive: true, connections: 100, maxConnectionAgeMs: 5000 }
          works: true
          text: Each new connection is a new choice among all ready pods, so the load evens out. In gRPC the server asks for this with `MaxConnectionAge`.
          shows: { queued: app=shop, count: ..30 }
        - label: Let the gateway wait longer
          do:
            - users: { to: Service/default/shop, from: '*', via: '*', perSecond: 28, patienceMs: 120000, keepAlive: true, connections: 100 }
          works: false
          text: Patience adds no capacity. A connection that never times out is never opened again, so it never finds a new pod.
        - label: Open a new connection for each request
          do:
            - users: { to: Service/default/shop, from: '*', via: '*', perSecond: 28, patienceMs: 30000 }
          works: true
          text: Each request is now balanced separately. The price is a handshake every time, and many more entries in the nodes' connection tables.
          shows: { queued: app=shop, count: ..30 }
    say: A Service balances connections, not requests. Limit the age of long-lived connections, or use a proxy that balances each request.
