lesson: 2
revision: 5
title: Scheduler
tagline: Which node gets the pod?
description: The scheduler filters out the nodes that have no room, scores the rest, and binds the pod to the best one. Drag a pod’s CPU request and see it decide.
minutes: 7
parts: [scheduler]
learned:
  - Use CPU requests to work out whether a pod fits on a node.
  - Keep new pods off a node with a taint or a cordon.
  - Explain why running pods never move to an empty node.
commands:
  - { run: kubectl describe node kind-worker, text: Show how much of a node is reserved }
  - { run: kubectl cordon kind-worker, text: Close a node to new pods }
  - { run: kubectl uncordon kind-worker, text: Open it again }
cluster: { version: '1.36', workers: 2, nodeResources: { cpu: '4', memory: 8Gi }, knownImagesOnly: true }
files:
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: shop }
    spec:
      strategy: { type: Recreate }
      selector: { matchLabels: { app: shop } }
      template:
        metadata: { labels: { app: shop } }
        spec:
          terminationGracePeriodSeconds: 1
          containers: [{ name: shop, image: 'orrery/shop:1.1', resources: { requests: { cpu: 500m } } }]
  tenants.yaml: |
    apiVersion: v1
    kind: Pod
    metadata: { name: stock }
    spec:
      nodeName: kind-worker
      containers: [{ name: app, image: 'orrery/stock:1.0', resources: { requests: { cpu: 3 } } }]
    ---
    apiVersion: v1
    kind: Pod
    metadata: { name: search }
    spec:
      nodeName: kind-worker2
      containers: [{ name: app, image: 'orrery/stock:1.0', resources: { requests: { cpu: 2400m } } }]
  binding.json: |
    {
      "apiVersion": "v1",
      "kind": "Binding",
      "metadata": { "name": "$pod" },
      "target": { "kind": "Node", "name": "" }
    }
stops:
  - name: A pod without a node
    view: map
    choices: { layers: 'traffic,components' }
    show: [kubectl, scheduler, workers, kubelet, users]
    touch: [switch/scheduler, scale-up/Deployment/default/shop]
    speed: 2
    prepare:
      - apply: shop.yaml
      - kubectl expose deployment shop --port=80 --target-port=8080 --type=NodePort
      - wait: { rules: shop }
      - users: { to: Service/default/shop, via: '*', perSecond: 2 }
      - wait: { requests: answered, count: 6.. }
    assumes: { intro: [placement], say: [shop, nodes, placement] }
    intro: A new pod is only a record, until somebody picks a computer for it. That is the job of the scheduler.
    docker: Docker has one computer, so it never has to choose.
    tasks:
      - text: Press the switch on the scheduler.
        told: all
        until: { running: scheduler, count: 0 }
        solution:
          - break: { kind: component-crash, target: scheduler, stay: true }
      - text: Press + to ask for another pod, and see how far it gets.
        afterPrevious: true
        until: [{ running: scheduler, count: 0 }, { pods: app=shop, are: unplaced }, { objects: Deployment/shop, where: { spec.replicas: { atLeast: 2 } } }]
        hints:
          - when: { running: scheduler }
            text: It is running again. Switch it off for this task.
        solution:
          - kubectl scale deployment shop --replicas=2
      - text: Switch it on again.
        afterPrevious: true
        until: [{ running: scheduler }, { pods: app=shop, are: new, where: { status.phase: Running } }]
        solution:
          - heal: all
    say: The scheduler only wrote a node’s name into the pod. That node saw it, and started the shop. The hard part is the choice.
    notes: Point at the change that the scheduler makes. It is called a binding, and it sets spec.nodeName.

  - name: Who has room?
    view: idea/capacity/Deployment/default/shop
    touch: [request]
    nudge: true
    speed: 2
    prepare:
      - heal: all
      - kubectl scale deployment shop --replicas=1
      - apply: tenants.yaml
      - kubectl delete pod -l app=shop
      - wait: { pods: all, are: ready, count: 3 }
    assumes: { intro: [shop, 2, nodes, requests], say: [nodes, placement] }
    intro: We are back to one pod, and two other apps have moved in. Each pod reserves some CPU, which is called its request. A sale is coming, and the shop needs more.
    tasks:
      - text: Drag the round handle until only one node has room for the shop, and let go.
        told: [shop]
        until: { pods: app=shop, are: placed, where: { spec.containers.0.resources.requests.cpu: { above: 900m } } }
        hints:
          - when: { pods: app=shop, are: unplaced, where: { spec.containers.0.resources.requests.cpu: { above: 1500m } } }
            text: Now it fits on neither node. Drag back a little.
          - text: Choose a value from 1 to 1.5 CPUs.
        solution: [kubectl set resources deployment shop --requests=cpu=1250m]
    say: The scheduler first rules out the nodes without room. Then it scores the others, and emptier nodes score higher.
    notes: Hold the handle, and let the class call out which nodes are left before you let go.

  - name: A bigger pod
    touch: [request]
    speed: 2
    assumes: { intro: [2, nodes, placement, requests], say: [nodes, placement, requests] }
    intro: The other pods reserve a lot, but they really use almost nothing. Both nodes are nearly idle.
    question:
      ask: Without the shop's pod, two idle nodes have 0.9 and 1.5 CPUs that are not reserved. What happens to a pod that requests 2?
      answers:
        - text: It runs on the idle CPUs
          misconception: actual-usage
          reply: A reservation counts even while it is unused, like a booked table.
          happens: { pods: app=shop, are: placed }
        - text: It gets a share of each node
          reply: Together they have enough, but a pod always runs on one node.
          happens: { pods: app=shop, are: placed }
        - text: It waits, and no node gets it
          right: true
          happens: { pods: app=shop, are: unplaced }
      evidence: { text: The red part is what each node lacks. }
    tasks:
      - text: Drag the handle to 2 CPUs.
        until: { pods: app=shop, where: { spec.containers.0.resources.requests.cpu: 2 } }
        solution: [kubectl set resources deployment shop --requests=cpu=2]
    say: A pod has to fit on one node, and what counts is the other pods’ requests, not what they use. It stays Pending until there is room.

  - name: A taint and a toleration
    view: idea/placement/Deployment/default/shop
    touch: [toleration]
    speed: 2
    prepare:
      - kubectl delete pod search --ignore-not-found
      - kubectl taint node kind-worker gpu=true:NoSchedule
      - kubectl set resources deployment shop --requests=cpu=400m
      - wait: { pods: app=shop, are: ready, where: { spec.containers.0.resources.requests.cpu: 400m } }
      - sleep 15
    assumes: { intro: [shop, kind-worker, nodes], say: [nodes, placement] }
    intro: 'The shop is small again. Room is not the only filter: kind-worker, the fuller node, now has a keep-out sign, called a taint. A toleration lets a pod past it.'
    question:
      ask: A pod tolerates the taint of the fullest node. Where does it go?
      answers:
        - text: To the tainted node
          misconception: toleration-attracts
          reply: The toleration only lets that node compete. It adds no points.
          happens: { pods: app=shop, node: kind-worker }
        - text: To an emptier node without the taint
          right: true
          happens: { pods: app=shop, node: kind-worker2 }
        - text: 'Nowhere: it stays Pending'
          reply: A toleration never rules a node out.
          happens: { pods: app=shop, are: unplaced }
      evidence: { text: 'Both nodes are allowed now, and the emptier one has more points.' }
    tasks:
      - text: Switch the toleration on.
        told: [shop, tolerations]
        until:
          - { pods: app=shop, are: placed, where: { spec.tolerations: { has: { key: gpu } } } }
          - { objects: Deployment/shop, where: { spec.template.spec.tolerations: { has: { key: gpu } } } }
        solution:
          - kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"gpu","operator":"Exists"}]}}}}'
    say: A toleration allows a node, but does not prefer it. To ask for a node, use a node selector.
    notes: First filter, then score. The scores are the sums of all the scheduler’s plugins.

  - name: Before maintenance
    view: map
    choices: { layers: 'traffic,components' }
    prepare:
      - kubectl taint node kind-worker gpu-
      - kubectl delete pod stock --ignore-not-found
      - kubectl scale deployment shop --replicas=2
      - wait: { pods: app=shop, are: ready, count: 2 }
      - sleep 10
    assumes: { intro: [shop, nodes, placement], say: [nodes, placement] }
    intro: The shop now has a pod on each node. Before maintenance you close a node, which is called cordoning. We then add a third pod.
    question:
      ask: You cordon a node. What happens to its pods?
      answers:
        - text: They are evicted at once
          misconception: cordon-evicts
          reply: Only the scheduler looks at a cordon, and these pods are already scheduled.
          happens: { pods: app=shop, node: kind-worker, count: 0 }
        - text: They keep running there
          right: true
          happens: { containers: app=shop, node: kind-worker, count: 1 }
        - text: They leave once replacements are ready
          reply: Nothing asks for replacements, because no pod is missing.
          happens: { pods: app=shop, node: kind-worker, count: 0 }
      evidence: { text: 'The cordoned node keeps its pod, and the new one went to the other node.' }
    typed: true
    do:
      - kubectl cordon kind-worker
      - kubectl scale deployment shop --replicas=3
    until: { pods: app=shop, are: ready, count: 3 }
    say: A cordon is one more filter, and filters are for new pods only. To empty a node there is `kubectl drain`.

  - name: An empty node
    choices: { layers: 'traffic,components' }
    prepare:
      - kubectl drain kind-worker --ignore-daemonsets --delete-emptydir-data --force
      - sleep 15
      - wait: { pods: app=shop, are: ready, node: kind-worker2, count: 3 }
    assumes: { intro: [kind-worker, kind-worker2, 3, nodes, placement, requests], say: [shop, nodes, placement] }
    intro: We drained kind-worker, so all three pods now run on kind-worker2. The maintenance is over. Open the node again, and give the cluster two minutes.
    question:
      ask: One node runs all three pods, and an empty node is uncordoned. How many does it get?
      answers:
        - text: One at once, to even things out
          misconception: rebalances
          reply: The scheduler only looks at pods that have no node yet.
          happens: { pods: app=shop, node: kind-worker }
        - text: One, after a minute or so
          reply: No timer is running. A pod stays on its node for life.
          happens: { pods: app=shop, node: kind-worker }
        - text: None of them
          right: true
          happens: { pods: app=shop, node: kind-worker, count: 0 }
      evidence:
        text: Two minutes later the outlined node is still empty.
        look: [node/kind-worker]
    typed: true
    do:
      - kubectl uncordon kind-worker
      - sleep 120
    say: The scheduler decides once for each pod, and never rebalances. One power cut would now close the whole shop.
    notes: Ask how the class would fix this, before you go on.

  - name: Use both nodes
    choices: { layers: 'traffic,components' }
    touch: [switch/scheduler]
    edit: binding.json
    prepare:
      - break: { kind: component-crash, target: scheduler, stay: true }
      - kubectl scale deployment shop --replicas=4
      - wait: { pods: app=shop, are: unplaced }
    let:
      pod: { pods: app=shop, are: unplaced, take: metadata.name }
    assumes: { intro: [shop, kind-worker, kind-worker2, nodes, placement], say: [nodes, placement, requests] }
    intro: We have stopped the scheduler and asked for a fourth pod. This time you decide, so that the shop survives a power cut.
    tasks:
      - text: Write `kind-worker` or `kind-worker2` into the Binding, and send it with this command.
        example: kubectl create --raw /api/v1/namespaces/default/pods/$pod/binding -f binding.json
        target: false
        told: [kind-worker]
        until: [{ pods: $pod, are: ready, node: kind-worker }, { output: Success }]
        hints:
          - when: { output: no matches for kind, latest: true }
            text: Send the Binding with the command above, instead of applying it.
          - when: { pods: $pod, are: placed, where: { spec.nodeName: { not: kind-worker } } }
            text: That is not the empty worker, and a binding is final. Start this step again.
            rewind: true
          - when: [{ pods: $pod, are: placed }, { output: Success, count: 0 }]
            text: The scheduler was quicker. Start this step again, and leave it off.
            rewind: true
        solution:
          - write:
              binding.json: |
                {
                  "apiVersion": "v1",
                  "kind": "Binding",
                  "metadata": { "name": "$pod" },
                  "target": { "kind": "Node", "name": "kind-worker" }
                }
          - kubectl create --raw /api/v1/namespaces/default/pods/$pod/binding -f binding.json
      - text: Switch the scheduler on, to give it its job back.
        afterPrevious: true
        told: all
        until: { running: scheduler }
        solution:
          - heal: all
    say: You sent the same request that the scheduler sends. The kubelet starts a pod that has its node’s name, whoever wrote it there.
