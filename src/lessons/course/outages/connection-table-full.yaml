lesson: 2
revision: 3
title: The connection table is full
tagline: After loveholidays, 2020
description: A job opens a new connection for every request. A shop on the same node times out, although all its pods are healthy.
minutes: 4
parts: [kube-proxy]
cluster: { version: '1.36', workers: 1, proxyConfig: { conntrack: { maxPerCore: 500, min: 2000 } }, knownImagesOnly: true }
files:
  setup.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: shop }
    spec:
      replicas: 2
      selector: { matchLabels: { app: shop } }
      template:
        metadata: { labels: { app: shop } }
        spec: { containers: [{ name: shop, image: 'orrery/shop:1.0' }] }
    ---
    apiVersion: v1
    kind: Service
    metadata: { name: shop }
    spec: { type: NodePort, selector: { app: shop }, ports: [{ port: 80, targetPort: 8080 }] }
    ---
    apiVersion: v1
    kind: Pod
    metadata: { name: stock, labels: { app: stock } }
    spec: { containers: [{ name: stock, image: 'orrery/stock:1.0' }] }
    ---
    apiVersion: v1
    kind: Service
    metadata: { name: stock }
    spec: { selector: { app: stock }, ports: [{ port: 80, targetPort: 8080 }] }
  export.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: export }
    spec:
      replicas: 0
      selector: { matchLabels: { app: export } }
      template:
        metadata: { labels: { app: export } }
        spec:
          containers:
            - name: export
              image: williamyeh/hey
              args: [-z=1h, -c=10, -q=6, -t=2, -disable-keepalive=$(NO_KEEP_ALIVE), 'http://stock/']
              env: [{ name: NO_KEEP_ALIVE, value: 'true' }]
stops:
  - name: The connection table is full
    prepare:
      - apply: setup.yaml
      - apply: export.yaml
      - wait: [{ endpoints: shop, count: 2 }, { endpoints: stock, count: 1 }]
      - sleep 2
      - users: { name: customers, to: Service/default/shop, perSecond: 6, patienceMs: 2000 }
      - wait: { requests: answered, count: 60.. }
    view: idea/load/Deployment/default/shop
    choices: { strain: connections }
    edit: export.yaml
    intro: A node remembers every connection in a table (conntrack), and keeps a closed one there for two minutes. A new job on the shop's node exports the stock levels, with 60 small requests a second. It never talks to the shop.
    button: Start the export
    do:
      - kubectl scale deployment export --replicas=1
    speed: 2
    outage:
      users: customers
      source:
        title: Kubernetes Networking Problems Due to the Conntrack
        by: loveholidays, 2020
        url: https://deploy.live/blog/kubernetes-networking-problems-due-to-the-conntrack/
      simplified: At loveholidays, busy services filled the tables of their nodes, which happens sooner on small nodes. Here the table has only 2,000 entries instead of the usual 131,072 or more, so that a small job fills it.
      seconds: 45
      chain:
        - text: Each request of the export leaves a closed connection and a DNS query in the table.
          when: { strain: connections, node: kind-worker, count: 75.. }
        - text: The node's table is full, and the kernel drops new connections without a reply.
          when: { strain: connections, node: kind-worker, count: 100.. }
        - text: The customers time out, while the shop's pods are ready and idle.
          when: [{ load: failing, of: customers, count: 10.. }, { endpoints: shop, count: 2.. }]
      fixes:
        - label: Run four replicas of the shop
          do: [kubectl scale deployment shop --replicas=4, kubectl rollout status deployment shop]
          works: false
          text: The packets are dropped before they reach any pod. The table belongs to the node, and all its pods share it.
          shows: { endpoints: shop, count: 4 }
        - label: Let the export keep its connections alive
          do: [kubectl set env deployment export NO_KEEP_ALIVE=false]
          works: true
          text: Ten connections now carry all its requests, and take ten entries instead of thousands.
          shows: { pods: app=export, are: ready }
        - label: Let the customers try three more times
          do:
            - users: { name: customers, to: Service/default/shop, perSecond: 6, patienceMs: 2000, retries: 3 }
          works: false
          text: Every retry needs a new entry too. The customers only wait longer for the same failure.
        - label: Make the table larger
          do:
            - docker exec kind-worker sysctl -w net.netfilter.nf_conntrack_max=131072
            - docker exec kind-control-plane sysctl -w net.netfilter.nf_conntrack_max=131072
          works: true
          text: The table now has room for two minutes of connections. To make that last, set `conntrack.min` for kube-proxy, which resets the size whenever it starts.
    say: No request or limit of a pod covers the connection table. Compare `nf_conntrack_count` with `nf_conntrack_max` on each node, and reuse connections.
