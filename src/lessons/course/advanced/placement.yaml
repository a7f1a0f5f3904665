lesson: 2
revision: 4
title: Choosing nodes
tagline: How do I decide where my pods run?
description: You steer the shop with node labels, taints and tolerations, and spread its pods across the nodes.
minutes: 8
parts: [scheduler]
explainedIn: [scheduler, zone-outage]
learned:
  - Send pods to nodes with a certain label.
  - Reserve a node with a taint, and let chosen pods in.
  - Spread replicas, so that one failure does not take them all.
commands:
  - run: kubectl label node kind-worker disk=ssd --overwrite
    text: Set a label on a node
  - run: kubectl taint node kind-worker3 reserved:NoSchedule
    text: Keep new pods off a node
  - run: kubectl taint node kind-worker3 reserved-
    text: Remove that taint
cluster:
  version: '1.36'
  knownImagesOnly: true
  machines:
    - { name: kind-control-plane, role: control-plane }
    - { name: kind-worker, role: worker, cpu: '8', labels: { disk: hdd } }
    - { name: kind-worker2, role: worker, cpu: '4', labels: { disk: hdd } }
    - { name: kind-worker3, role: worker, cpu: '2', labels: { disk: ssd } }
files:
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: shop }
    spec:
      replicas: 1
      strategy: { type: Recreate }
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
              resources: { requests: { cpu: 500m } }
stops:
  - name: A slow disk
    view: idea/placement/Deployment/default/shop
    shop: true
    show: [workers, users, objects]
    objects: [used]
    edit: shop.yaml
    speed: 2
    prepare:
      - kubectl create configmap shop-config --from-literal='GREETING=Welcome to the shop'
      - kubectl create secret generic payment --from-literal=key=teapot123
      - kubectl apply -f shop.yaml
      - kubectl create service nodeport shop --tcp=80:8080
      - wait: { endpoints: shop }
      - sleep 3
      - users: { to: Service/default/shop, via: '*', perSecond: 2 }
      - wait: { requests: answered, count: 4.. }
    assumes: { intro: [shop, nodes, placement], say: [nodes] }
    intro: The shop needs a fast disk, but the scheduler does not know that, and chose the roomiest node. Nodes have labels too, and a pod can ask for one.
    tasks:
      - text: Find the fast node with `kubectl get nodes -L disk`.
        mark: ssd
        told: [kubectl nodes]
        until: { ran: kubectl nodes, strict: true, contains: ssd }
        solution: [kubectl get nodes -L disk]
      - text: 'Make the shop ask for `disk: ssd`, and apply the file.'
        example: |
          nodeSelector: { disk: ssd }
          containers:
        told: [shop]
        until:
          - { pods: app=shop, are: ready, node: kind-worker3 }
          - &asks
            any:
              - { objects: Deployment/shop, where: { spec.template.spec.nodeSelector.disk: ssd } }
              - { objects: Deployment/shop, where: { spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms.*.matchExpressions.*.key: disk } }
          - { load: failing, count: 0 }
        hints:
          - text: Put `nodeSelector` above `containers`, with the same indentation.
        solution:
          - write:
              shop.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata: { name: shop }
                spec:
                  replicas: 1
                  strategy: { type: Recreate }
                  selector: { matchLabels: { app: shop } }
                  template:
                    metadata: { labels: { app: shop } }
                    spec:
                      nodeSelector: { disk: ssd }
                      containers:
                        - name: shop
                          image: orrery/shop:1.1
                          envFrom:
                            - configMapRef: { name: shop-config }
                            - secretRef: { name: payment }
                          resources: { requests: { cpu: 500m } }
          - kubectl apply -f shop.yaml
    say: A new pod started on the only node that fits. Node affinity is the longer form of this rule, which can also say "one of these" or "preferably".

  - name: Keep out
    view: idea/placement/Deployment/default/shop
    shop: true
    speed: 2
    prepare: [sleep 12]
    assumes: { intro: [kind-worker3, nodes], say: [shop, requests] }
    intro: The database team wants the fast node for itself. A taint is a "keep out" sign on a node.
    question:
      ask: A node gets a taint with the effect `NoSchedule`. What happens to a pod that already runs there?
      answers:
        - text: It is deleted at once
          reply: Only the stronger effect `NoExecute` throws running pods out.
          happens: { pods: app=shop, are: old, count: 0 }
        - text: It moves to another node
          reply: Pods never move, and the scheduler looks at each pod only until it has a node.
          happens: { pods: app=shop, node: kind-worker }
        - text: It keeps running there
          right: true
          happens: { pods: app=shop, are: ready, node: kind-worker3 }
      evidence:
        text: The sign is up, and the shop still serves its customers.
    tasks:
      - text: Run `kubectl taint node kind-worker3 reserved:NoSchedule`.
        told: all
        until: &reserved { objects: Node/kind-worker3, where: { spec.taints: { has: { key: reserved, effect: NoSchedule } } } }
        hints:
          - when: { output: not found, latest: true }
            text: The picture shortens names. The node's full name is `kind-worker3`.
        solution: ['kubectl taint node kind-worker3 reserved:NoSchedule']
    say: Nothing has broken yet. The trouble comes with the next pod.

  - name: A pass for the shop
    touch: [toleration]
    speed: 2
    assumes: { intro: [shop, nodes] }
    intro: A pod gets past a taint only if it carries a matching pass, called a toleration.
    example: |
      tolerations:
        - { key: reserved, operator: Exists }
    tasks:
      - text: 'First see the trouble: `kubectl delete pod -l app=shop`.'
        told: all
        until:
          - { pods: app=shop, are: old, count: 0 }
          - { objects: Deployment/shop }
        solution: [kubectl delete pod -l app=shop]
      - text: No node is left for the shop. Give it the pass, with the switch in the picture.
        afterPrevious: true
        told: [shop, tolerations]
        until:
          - { pods: app=shop, are: old, count: 0 }
          - { pods: app=shop, are: ready, node: kind-worker3 }
          - { objects: Deployment/shop, where: { spec.template.spec.tolerations: { exists: true } } }
          - *asks
          - { load: failing, count: 0 }
        always:
          - holds: *reserved
            broken: The taint was removed, so any pod could get onto the reserved node.
        solution:
          - |-
            kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"reserved","operator":"Exists"}]}}}}'
    say: The toleration only lets the pod in. It is still the `nodeSelector` that sends it there.

  - name: Not all in one basket
    view: idea/cluster
    touch: ['scale-up/*', 'scale-down/*']
    speed: 2
    prepare:
      - kubectl taint node kind-worker3 reserved- || true
      - kubectl label nodes --all disk-
      - kubectl delete deployment shop
      - write:
          shop.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: shop }
            spec:
              replicas: 2
              strategy: { type: Recreate }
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
                      resources: { requests: { cpu: 500m } }
                  affinity:
                    podAntiAffinity:
                      requiredDuringSchedulingIgnoredDuringExecution:
                        - topologyKey: kubernetes.io/hostname
                          labelSelector: { matchLabels: { app: shop } }
      - kubectl apply -f shop.yaml
      - sleep 15
      - wait: { pods: app=shop, are: ready, count: 2 }
      - sleep 10
    prepareReason: With fast disks everywhere, the shop needs neither its selector nor its toleration.
    assumes: { intro: [shop, 2, 4, nodes, placement], say: [shop, nodes, placement] }
    intro: 'All nodes have fast disks now. To survive a node failure, the shop has a new rule: never two shop pods on one node. This is anti-affinity.'
    question:
      ask: Required anti-affinity keeps an app's pods on different nodes. You want four pods on three nodes. What happens?
      answers:
        - text: The fourth waits for a node
          right: true
          happens: { pods: app=shop, are: unplaced, count: 1.. }
        - text: The fourth shares the roomiest node
          reply: A required rule is never bent, however much room there is. A preferred one would be.
          happens: { pods: app=shop, are: placed, count: 4.. }
        - text: Scaling is refused
          reply: The pod is created first. Only then does the scheduler look for a node.
          happens: { pods: app=shop, count: ..3 }
      evidence:
        text: Every node already has one, so the pod stays Pending.
    tasks:
      - text: Press + in the picture until the shop wants four pods.
        target: false
        told: [shop]
        until:
          - { pods: app=shop, count: 4.. }
          - { pods: app=shop, are: ready, count: 3 }
          - { objects: Deployment/shop, where: { spec.replicas: 4, spec.template.spec.affinity.podAntiAffinity: { exists: true } } }
        solution: [kubectl scale deployment shop --replicas=4]
    say: The shop survives a failed node, but it can never run more pods than there are nodes.

  - name: Spread them evenly
    edit: shop.yaml
    mark: ffinity
    speed: 2
    assumes: { intro: [shop, 6, 2, nodes, placement], say: [shop, nodes, placement] }
    intro: 'The sale starts tomorrow. A spread constraint is a gentler rule: the numbers of pods on the nodes may differ by at most `maxSkew`.'
    example: |
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          nodeTaintsPolicy: Honor
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: shop } }
    tasks:
      - text: Run six shop pods, two on each node.
        told: [shop]
        until:
          - { pods: app=shop, are: ready, count: 6, where: { spec.topologySpreadConstraints: { exists: true } } }
          - { pods: app=shop, node: kind-worker, count: 2 }
          - { pods: app=shop, node: kind-worker3, count: 2 }
          - { objects: Deployment/shop, where: { spec.replicas: 6, spec.template.spec.topologySpreadConstraints.*.maxSkew: 1 } }
          - { pods: app=shop, are: leaving, count: 0 }
          - { rules: shop, count: 6 }
          - { load: failing, count: 0 }
        hints:
          - when: { objects: Deployment/shop, where: { spec.template.spec.topologySpreadConstraints.0.maxSkew: { above: 1 } } }
            text: 'Only `maxSkew: 1` makes sure that the nodes get equal shares.'
          - when: { objects: Deployment/shop, where: { spec.template.spec.topologySpreadConstraints: { exists: true }, spec.template.spec.affinity: { exists: true } } }
            text: The old rule still applies. Remove the whole `affinity` block.
          - when: { objects: Deployment/shop, where: { spec.template.spec.topologySpreadConstraints: { exists: true }, spec.replicas: { not: 6 } } }
            text: The rule is in place. Now set `replicas` to 6.
          - when: { objects: Deployment/shop, where: { spec.template.spec.topologySpreadConstraints.0.nodeTaintsPolicy: { exists: false }, spec.template.spec.topologySpreadConstraints: { exists: true } } }
            text: 'Without `nodeTaintsPolicy: Honor`, the tainted control-plane node counts as a node with no pods.'
          - text: Replace `affinity` with the example, and keep the indentation.
        solution:
          - write:
              shop.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata: { name: shop }
                spec:
                  replicas: 6
                  strategy: { type: Recreate }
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
                          resources: { requests: { cpu: 500m } }
                      topologySpreadConstraints:
                        - maxSkew: 1
                          topologyKey: kubernetes.io/hostname
                          nodeTaintsPolicy: Honor
                          whenUnsatisfiable: DoNotSchedule
                          labelSelector: { matchLabels: { app: shop } }
          - kubectl apply -f shop.yaml
    say: A failed node now costs only a third of the shop. With the key `topology.kubernetes.io/zone`, the same rule spreads pods across data centres.
