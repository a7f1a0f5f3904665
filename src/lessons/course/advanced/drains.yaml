lesson: 2
revision: 4
title: Drains and disruption budgets
tagline: How do I repair a node while the shop stays open?
description: You empty a node for repairs, first with an outage and then without one.
minutes: 8
parts: [apiserver, controller-manager]
explainedIn: [upgrade, node-dies]
learned:
  - Empty a node for maintenance, and open it again.
  - Keep an app up during a drain with a PodDisruptionBudget.
  - Unblock a drain that waits for ever.
commands:
  - run: kubectl drain kind-worker --ignore-daemonsets
    text: Close a node and evict its pods
  - run: kubectl uncordon kind-worker
    text: Open it again
  - run: kubectl get pdb
    text: Show how many evictions each budget allows
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
files:
  budget.yaml: |
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      name: shop
    spec:
      minAvailable: 2
      selector:
        matchLabels: { app: shop }
stops:
  - name: A node needs repairs
    view: idea/cluster
    show: [workers, users, objects, status]
    objects: [used]
    speed: 2
    prepare:
      - kubectl create configmap shop-config --from-literal='GREETING=Welcome to the shop'
      - kubectl create secret generic payment --from-literal=key=teapot123
      - kubectl cordon kind-worker2
      - apply: |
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
                    image: orrery/shop:2.0
                    envFrom:
                      - configMapRef: { name: shop-config }
                      - secretRef: { name: payment }
                    readinessProbe: { httpGet: { path: /healthz, port: 8080 }, periodSeconds: 1 }
                    lifecycle: { preStop: { sleep: { seconds: 2 } } }
      - kubectl create service nodeport shop --tcp=80:8080
      - wait: { endpoints: shop, count: 3 }
      - kubectl uncordon kind-worker2
      - users: { to: Service/default/shop, via: '*', perSecond: 2 }
      - wait: { requests: answered, count: 20.. }
    assumes: { intro: [shop, kind-worker, 3, nodes, placement, requests], say: [shop, 3, requests] }
    intro: The node with all three shop pods needs a new kernel. A drain keeps new pods off a node, and evicts the pods on it. This shop takes 15 seconds to start.
    introIf: { pods: app=shop, node: kind-worker, count: 3 }
    tasks:
      - text: Run `kubectl drain kind-worker --ignore-daemonsets`, and keep an eye on the customers.
        told: [shop, kind-worker]
        until:
          - { pods: app=shop, node: kind-worker2, are: ready, count: 3 }
          - { pods: app=shop, node: kind-worker, count: 0 }
          - { objects: Node/kind-worker, where: { spec.unschedulable: true } }
          - { load: failing, count: 0 }
        solution: [kubectl drain kind-worker --ignore-daemonsets]
    say: Pods do not move. All three were deleted at once, and the shop was closed until their replacements were ready.
    sayIf: { requests: unanswered }

  - name: The node is back
    assumes: { intro: [kind-worker, 3, nodes, placement], say: [shop, nodes, placement, requests] }
    intro: The repair is done. `kubectl uncordon` opens the node to pods again.
    question:
      ask: You uncordon a drained node. How many of the app's three pods return to it?
      answers:
        - text: All three
          reply: Those pods no longer exist, and their replacements have never been there.
          happens: { pods: app=shop, node: kind-worker, count: 3 }
        - text: One or two, to even things out
          reply: Kubernetes does not rebalance running pods. Only new pods are placed.
          happens: { pods: app=shop, node: kind-worker, count: 1..2 }
        - text: None of them
          right: true
          happens: { pods: app=shop, node: kind-worker, count: 0 }
      evidence:
        text: The node is open, and still empty.
    tasks:
      - text: Run `kubectl uncordon kind-worker`.
        told: [kind-worker]
        until: { objects: Node/kind-worker, where: { spec.unschedulable: { exists: false } } }
        solution: [kubectl uncordon kind-worker]
    say: Now the whole shop is on the second node, which needs the same repair.
    sayIf: [{ pods: app=shop, node: kind-worker, count: 0 }, { pods: app=shop, node: kind-worker2 }]

  - name: One at a time
    view: idea/drain/Node/kind-worker2
    shop: true
    edit: budget.yaml
    mark: minAvailable
    touch: [drain]
    speed: 5
    assumes: { intro: [nodes, placement], say: [shop, placement, requests] }
    intro: A PodDisruptionBudget says how many pods have to stay ready. A drain must ask it before each eviction.
    tasks:
      - text: Apply the budget.
        told: [PodDisruptionBudget]
        until: &budget { objects: PodDisruptionBudget/shop, where: { status.desiredHealthy: { atLeast: 2 }, status.expectedPods: { atLeast: 1 } } }
        solution: [kubectl apply -f budget.yaml]
      - text: Drain the second node. Errors in the terminal only mean "not yet".
        afterPrevious: true
        told: [Node, PodDisruptionBudget]
        until:
          - { pods: app=shop, node: kind-worker, are: ready, count: 3.. }
          - { pods: app=shop, node: kind-worker2, count: 0 }
          - { objects: Node/kind-worker2, where: { spec.unschedulable: true } }
          - *budget
        always:
          - holds: { pods: app=shop, are: ready, count: 2.. }
            broken: Fewer than two pods were ready for a while. A budget holds back only evictions, and it has to exist before the drain starts.
        solution: [kubectl drain kind-worker2 --ignore-daemonsets]
    say: With a budget, a drain takes longer, because each eviction waits for a ready replacement. The shop stays open.

  - name: How safe is it?
    view: idea/drain/Node/kind-worker
    speed: 2
    assumes: { intro: [shop, 3], say: [3, nodes] }
    intro: A colleague trusts the budget, and wants to restart the shop quickly.
    question:
      ask: A budget keeps two of three pods ready. You run `kubectl delete` on all three. How many are deleted?
      answers:
        - text: None, because the command is refused
          reply: A budget can refuse an eviction, but a deletion is a different request.
          happens: { pods: app=shop, are: new, count: 0 }
        - text: All three at once
          right: true
          happens: { pods: app=shop, are: new, count: 3 }
        - text: One, and the others have to wait
          reply: That is what a drain does. `kubectl delete` never asks the budget.
          happens: { pods: app=shop, are: new, count: 1 }
      evidence:
        text: The number of ready pods fell below the budget’s minimum.
    tasks:
      - text: Run `kubectl delete pods -l app=shop`.
        told: all
        until:
          - { pods: app=shop, are: old, count: 0 }
          - { pods: app=shop, are: new }
        solution: [kubectl delete pods -l app=shop]
    say: A budget holds back only evictions. It does not help against a deletion, a crash or a dead node.

  - name: Too careful
    view: idea/cluster
    speed: 5
    prepare:
      - wait: { pods: app=shop, are: ready, count: 3 }
      - kubectl uncordon kind-worker2
      - sed 's/ 2$/ 3/' budget.yaml | kubectl apply -f -
      - sleep 5
    prepareReason: The second node is repaired, and the owner has raised the budget to three.
    assumes: { intro: [kind-worker, 3, nodes, placement], say: [placement] }
    intro: After that scare, the owner insists on three ready pods at all times. And the first node needs another repair.
    example: kubectl drain kind-worker --ignore-daemonsets
    tasks:
      - text: Drain `kind-worker` without lowering the budget. Ctrl-C stops a drain that waits.
        target: false
        told: [kind-worker]
        until:
          - &three { objects: PodDisruptionBudget/shop, where: { spec.minAvailable: { atLeast: 3 }, status.expectedPods: { atLeast: 1 } } }
          - { pods: app=shop, node: kind-worker, count: 0 }
          - { objects: Node/kind-worker, where: { spec.unschedulable: true } }
          - { pods: app=shop, are: ready, count: 3.. }
          - { pods: app=shop, are: unready, count: 0 }
        always:
          - holds: { pods: app=shop, are: ready, count: 3.. }
            broken: Fewer than three pods were ready for a while, and the owner wants three at all times.
          - holds: *three
            broken: The budget was lowered or removed, so it no longer protected three pods.
        hints:
          - when: [{ output: Cannot evict, latest: true }, { pods: app=shop, node: kind-worker }, { objects: Deployment/shop, where: { spec.replicas: 3 } }]
            text: All three pods have to stay ready, so none can be evicted. What would give the budget a pod to spare?
          - text: Scale the shop to four replicas, and then drain the node.
        solution:
          - kubectl scale deployment shop --replicas=4
          - kubectl drain kind-worker --ignore-daemonsets
    say: A budget without a pod to spare refuses every eviction. A drain then waits until somebody starts an extra pod.
