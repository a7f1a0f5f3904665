lesson: 2
revision: 5
title: kube-proxy
tagline: Who writes the rules?
description: kube-proxy makes the address of a Service work on every node. Stop it, and see what it was doing.
minutes: 5
parts: [kube-proxy]
learned:
  - Explain how a request to a Service reaches a pod.
  - Recognize a node whose rules are out of date.
  - Say why one pod can get all of a client’s requests.
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
files:
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: shop }
    spec:
      replicas: 2
      selector: { matchLabels: { app: shop } }
      template:
        metadata: { labels: { app: shop } }
        spec:
          nodeSelector: { kubernetes.io/hostname: kind-worker2 }
          containers: [{ name: shop, image: 'orrery/shop:1.1' }]
    ---
    apiVersion: v1
    kind: Service
    metadata: { name: shop }
    spec:
      selector: { app: shop }
      ports: [{ port: 80, targetPort: 8080 }]
    ---
    apiVersion: v1
    kind: Pod
    metadata: { name: client }
    spec:
      nodeName: kind-worker
      containers: [{ name: client, image: 'curlimages/curl:8.17.0', command: [sleep, infinity] }]
stops:
  - name: One address, three pods
    view: map
    choices: { layers: 'traffic,components,rules' }
    show: [apiserver, workers, kube-proxy]
    touch: [scale-up/Deployment/default/shop]
    prepare:
      - apply: shop.yaml
      - wait: [{ rules: shop, count: 2 }, { pods: client, are: ready }]
      - users: { from: Pod/default/client, to: Service/default/shop, perSecond: 4 }
      - wait: { requests: answered, count: 40.. }
    assumes: { intro: [shop, nodes, placement], say: [nodes, placement] }
    intro: Callers reach your shop at one stable address, a Service. On each node, a list of rules sends them on to a pod. The shop is getting busy.
    tasks:
      - text: Press + to add a third pod, and watch the list.
        told: all
        until: { rules: shop, count: 3.. }
        solution: [kubectl scale deployment shop --replicas=3]
    say: A Service’s pods are listed in an EndpointSlice. On every node, kube-proxy saw the new endpoint and added a rule.
    notes: Mention that these are iptables or nftables rules in the node’s kernel.

  - name: Stop it
    show: [apiserver, workers, kube-proxy, users]
    choices: { layers: 'traffic,components,rules' }
    prepare:
      - kubectl scale deployment shop --replicas=3
      - sleep 10
    assumes: { intro: [shop, kind-worker, kind-worker2, nodes, placement, requests], say: [3, requests] }
    intro: The caller runs on kind-worker, and the shop on kind-worker2. Each node has its own kube-proxy.
    question:
      ask: kube-proxy stops on the caller’s node. What happens to the requests?
      answers:
        - text: They all fail
          misconception: through-kube-proxy
          reply: The name suggests that, but the rules are in Linux, and they stay there.
          happens: { requests: unanswered }
        - text: They are all answered
          right: true
          happens: [{ requests: pods, count: 3 }, { requests: unanswered, count: 0 }]
        - text: They all go to the same pod
          reply: The random choice is part of the rules, so it goes on too.
          happens: { requests: pods, count: 1 }
      evidence:
        text: The outlined kube-proxy is stopped, and requests still reach all three pods.
        look: [kube-proxy@kind-worker]
    button: Stop kube-proxy
    buttonAt: kube-proxy@kind-worker
    do:
      - break: { kind: kube-proxy-stop, target: kind-worker }
    until: { requests: ended, count: 30.. }
    say: Despite its name, no request passes through kube-proxy. It only writes the rules. Linux follows them, with or without it.

  - name: What stays, and what does not
    choices: { layers: 'traffic,components,rules' }
    touch: [scale-down/Deployment/default/shop, scale-up/Deployment/default/shop]
    speed: 2
    assumes: { intro: [2, 3, nodes, requests], say: [2, nodes, placement] }
    intro: kube-proxy is still stopped. The rush is over, and two pods would do.
    question:
      ask: A node’s kube-proxy is stopped, and you remove one of three pods. What happens to requests from that node?
      answers:
        - text: About a third of them fail
          right: true
          happens: [{ requests: unanswered }, { rules: shop, node: kind-worker, count: 3 }]
        - text: The other two pods get them all
          misconception: same-state
          reply: The API server knows that the pod is gone, but nobody updates this node’s list.
          happens: { requests: unanswered, count: 0 }
        - text: All fail until the list is right
          reply: Two of the three rules still lead to a pod.
          happens: { requests: answered, count: 0 }
      evidence: { text: 'The EndpointSlice has two endpoints, but the node still has three rules.' }
    tasks:
      - text: Press − once, and watch the customers.
        until:
          - { endpoints: shop, count: ..2 }
          - { objects: Deployment/shop, where: { status.readyReplicas: { atLeast: 1 } } }
          - { pods: app=shop, are: ready }
          - { requests: unanswered, count: 3.. }
          - { requests: ended, count: 25.. }
        solution: [kubectl scale deployment shop --replicas=2]
    say: Each node uses the last rules that it got. Old rules miss new pods, and lead to pods that are gone. Even a healthy node is a moment behind.

  - name: Catching up
    show: [apiserver, workers, kube-proxy]
    choices: { layers: 'traffic,components,rules' }
    touch: [switch/kube-proxy@kind-worker]
    prepare:
      - kubectl scale deployment shop --replicas=2
      - wait: [{ endpoints: shop, count: 2 }, { requests: unanswered, count: 3.. }]
    assumes: { intro: [nodes, requests] }
    intro: Some customers are still sent to a pod that no longer exists.
    tasks:
      - text: Read the node’s real rules, and find the address that no pod has.
        example: ssh kind-worker iptables-save | grep -o 'shop -> [0-9.]*'
        until: { output: shop -> }
        solution:
          - ssh kind-worker iptables-save | grep -o 'shop -> [0-9.]*'
      - text: Press the switch on kube-proxy, and watch its list.
        afterPrevious: true
        until: [{ running: kube-proxy, count: 3 }, { reaches: Service/default/shop, from: client }]
        solution:
          - heal: all
    say: kube-proxy read the current endpoints and rewrote its rules. It is one more loop that compares and corrects.

  - name: Whose turn is it?
    view: idea/rules/Service/default/shop
    show: [apiserver, workers, kube-proxy, users]
    prepare:
      - heal: all
      - kubectl scale deployment shop --replicas=3
      - sleep 6
      - wait: { rules: shop, count: 3 }
    assumes: { intro: [requests], say: [requests] }
    intro: So far, each request has opened a new connection. Browsers and gRPC clients keep theirs open.
    button: Keep one connection open
    do:
      - users: stop
      - users: { from: Pod/default/client, to: Service/default/shop, perSecond: 4, keepAlive: true }
    until: { requests: ended, count: 40.. }
    say: The rules pick a pod at random once for each connection. Every later request on that connection goes to the same pod.
    notes: Ask whether more pods would help this client.
