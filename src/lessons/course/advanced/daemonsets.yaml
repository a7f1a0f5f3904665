lesson: 2
revision: 3
title: DaemonSets
tagline: How do I run one pod on every node?
description: You put a log collector on every node, including those that do not exist yet.
minutes: 6
parts: [controller-manager]
explainedIn: [controller-manager]
learned:
  - Run an agent on every node with a DaemonSet.
  - Find out why a node has no agent.
commands:
  - run: kubectl get daemonsets -A
    text: List the DaemonSets of all namespaces
  - run: kubectl describe node kind-worker2
    text: Show a node's labels, taints and pods
cluster: { version: '1.36', controlPlanes: 0, workers: 2, knownImagesOnly: true }
files:
  agent.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: log-agent }
    spec:
      replicas: 2
      selector: { matchLabels: { app: log-agent } }
      template:
        metadata: { labels: { app: log-agent } }
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: agent
              image: busybox:1.37
              command: [sleep, infinity]
stops:
  - name: Half of the logs are missing
    view: idea/cluster
    show: [workers, users, objects]
    objects: [used]
    edit: agent.yaml
    mark: 'kind:'
    speed: 2
    prepare:
      - kubectl create configmap shop-config --from-literal='GREETING=Welcome to the shop'
      - kubectl create secret generic payment --from-literal=key=teapot123
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: shop }
          spec:
            replicas: 2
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
      - kubectl create service nodeport shop --tcp=80:8080
      - wait: { endpoints: shop, count: 2 }
      - kubectl cordon kind-worker2
      - sed s/log-agent/logs/ agent.yaml | kubectl apply -f -
      - wait: { pods: app=logs, are: ready, count: 2 }
      - kubectl uncordon kind-worker2
      - users: { to: Service/default/shop, perSecond: 2 }
      - wait: { requests: answered, count: 4.. }
    assumes: { intro: [nodes], say: [nodes, placement] }
    intro: An order is lost, and so is its log. A log agent reads only its own node, and both agents landed on the same one. A DaemonSet runs one pod per node.
    docker: 'In Swarm, this is `mode: global`.'
    tasks:
      - text: Remove the old agents with `kubectl delete deployment logs`.
        told: all
        until: { objects: Deployment/logs, count: 0 }
        solution: [kubectl delete deployment logs]
      - text: Change `kind` to `DaemonSet`, delete the line with `replicas`, and apply the file.
        told: [agent, DaemonSet]
        until: { objects: DaemonSet/log-agent, where: { status.numberReady: 2 } }
        hints:
          - when: { output: spec.replicas, latest: true }
            text: A DaemonSet has no `replicas`. Delete that line.
        solution:
          - write:
              agent.yaml: |
                apiVersion: apps/v1
                kind: DaemonSet
                metadata: { name: log-agent }
                spec:
                  selector: { matchLabels: { app: log-agent } }
                  template:
                    metadata: { labels: { app: log-agent } }
                    spec:
                      terminationGracePeriodSeconds: 1
                      containers:
                        - name: agent
                          image: busybox:1.37
                          command: [sleep, infinity]
          - kubectl apply -f agent.yaml
    say: Each node has its own agent now.

  - name: The shop grows
    view: idea/owners/DaemonSet/default/log-agent
    shop: true
    touch: [add-node]
    speed: 5
    prepare:
      - kubectl delete deployment log-agent --ignore-not-found
    prepareReason: The DaemonSet does its job now.
    assumes: { intro: [nodes], say: [nodes] }
    intro: Business is good, and you rent a third machine. Nobody remembers the log agent.
    tasks:
      - text: Press "Add a node".
        until: { objects: DaemonSet/log-agent, where: { status.numberReady: { atLeast: 3 } } }
        solution:
          - act: { act: machine, command: { do: add } }
    say: The new node got its agent without being asked. Kubernetes runs its own kube-proxy in the same way.

  - name: A closed node
    view: idea/cluster
    show: [workers, users, objects, status]
    speed: 2
    assumes: { intro: [shop, kind-worker, nodes, placement], say: [nodes, placement, requests] }
    intro: Before repairs, you close a node to new pods with `kubectl cordon`. The shop's pods can no longer start there.
    question:
      ask: You cordon a node, and delete a DaemonSet's pod on it. What happens to the replacement?
      answers:
        - text: It starts on another node
          reply: A Deployment's pod would. But the other nodes already have their agents.
          happens: { pods: app=log-agent, node: kind-worker2, count: 2 }
        - text: It starts on the closed node
          right: true
          happens: { pods: app=log-agent, node: kind-worker, are: new }
        - text: It waits until the node is open again
          reply: A cordoned node still needs networking and logs, so DaemonSet pods may start there.
          happens: { pods: app=log-agent, are: unplaced }
      evidence:
        text: The new pod is on the same node as the old one.
    touch: ['Pod/default/log-agent-*']
    let:
      pod: { pods: app=log-agent, node: kind-worker, take: metadata.name }
    tasks:
      - text: Run `kubectl cordon kind-worker`.
        told: all
        touch: false
        until: { objects: Node/kind-worker, where: { spec.unschedulable: true } }
        solution: [kubectl cordon kind-worker]
      - text: In the picture, delete the agent's pod on the node `kind-worker`.
        afterPrevious: true
        told: all
        until:
          - { pods: $pod, count: 0 }
          - { pods: app=log-agent, node: kind-worker, are: ready }
          - { strict: true, objects: Node/kind-worker, where: { spec.unschedulable: true } }
        solution: [kubectl delete pod $pod]
    say: A cordon adds a taint, and the pods of a DaemonSet get a toleration for it automatically.

  - name: A stronger sign
    speed: 2
    prepare:
      - kubectl uncordon kind-worker
    prepareReason: The repairs are done.
    assumes: { intro: [payment, kind-worker2, nodes], say: [kind-worker2, nodes] }
    intro: The payment team takes over a node, and marks it with a taint of its own.
    question:
      ask: A node gets your own taint with the effect `NoExecute`. What happens to a DaemonSet's pod on it?
      answers:
        - text: It stays, as it does on a closed node
          reply: The automatic tolerations cover only some of Kubernetes' own taints, not yours.
          happens: { pods: app=log-agent, node: kind-worker2 }
        - text: It is deleted, and a new one stays Pending
          reply: A DaemonSet creates no pod for a node on which it may not run.
          happens: { pods: app=log-agent, are: unplaced }
        - text: It is deleted, and not replaced
          right: true
          happens: [{ pods: app=log-agent, node: kind-worker2, count: 0 }, { pods: app=log-agent, are: unplaced, count: 0 }]
      evidence:
        text: The node `kind-worker2` has no agent, and none is waiting.
    tasks:
      - text: Run `kubectl taint node kind-worker2 payments:NoExecute`.
        told: [kind-worker2, taints]
        until:
          - { objects: Node/kind-worker2, where: { spec.taints: { has: { key: payments, effect: NoExecute } } } }
          - { pods: app=log-agent, node: kind-worker2, count: 0 }
          - { objects: DaemonSet/log-agent }
          - { pods: app=log-agent, are: leaving, count: 0 }
        solution: ['kubectl taint node kind-worker2 payments:NoExecute']
    say: The DaemonSet reports no error. It simply wants one pod fewer.

  - name: Every node means every node
    edit: agent.yaml
    speed: 2
    prepare:
      - sleep 5
    assumes: { intro: [payment, nodes, placement] }
    intro: The payment logs are the ones that you need most. This is how another app gets past the taint `gpu`.
    example: |
      spec:
        tolerations:
          - { key: gpu, operator: Exists }
        containers:
    tasks:
      - text: Get an agent onto the payment node. The taint has to stay.
        told: [agent, Node]
        until:
          - { objects: Node/kind-worker2, where: { spec.taints: { has: { key: payments, effect: NoExecute } } } }
          - { pods: app=log-agent, node: kind-worker2, are: ready }
          - { objects: DaemonSet/log-agent, where: { status.numberReady: { atLeast: 3 } } }
          - { objects: DaemonSet/log-agent, where: { status.updatedNumberScheduled: { atLeast: 3 } } }
          - not: &forAWhile { objects: DaemonSet/log-agent, where: { spec.template.spec.tolerations.*.tolerationSeconds: '*' } }
        hints:
          - when: *forAWhile
            text: With `tolerationSeconds`, the agent is evicted when that time is up. Leave the field out, so that it may stay.
          - when: { not: { objects: Node/kind-worker2, where: { spec.taints: { has: { key: payments, effect: NoExecute } } } } }
            text: 'Now every pod may run there. Put the taint back: `kubectl taint node kind-worker2 payments:NoExecute`.'
          - when: { objects: DaemonSet/log-agent, where: { spec.template.spec.tolerations: { has: { key: gpu } } } }
            text: The key of this node's taint is `payments`, not `gpu`.
          - text: Put `tolerations` beside `containers`, with the same indentation.
        solution:
          - write:
              agent.yaml: |
                apiVersion: apps/v1
                kind: DaemonSet
                metadata: { name: log-agent }
                spec:
                  selector: { matchLabels: { app: log-agent } }
                  template:
                    metadata: { labels: { app: log-agent } }
                    spec:
                      terminationGracePeriodSeconds: 1
                      tolerations:
                        - { key: payments, operator: Exists }
                      containers:
                        - name: agent
                          image: busybox:1.37
                          command: [sleep, infinity]
          - kubectl apply -f agent.yaml
    say: No log goes missing now. Agents often use `Exists` without a key, to tolerate every taint.
