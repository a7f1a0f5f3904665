lesson: 2
revision: 3
title: Nodes that come and go
tagline: What if the new pods fit on no node?
description: A crowd needs more pods than your only worker can hold. The cloud adds a node, and you make sure that it is removed again.
minutes: 7
parts: [scheduler, cloud]
explainedIn: [scheduler, cloud-controller]
learned:
  - Tell what makes the Cluster Autoscaler add a node.
  - Find out why it adds none for a waiting pod.
  - Find out why it keeps an idle node, and let that node go.
commands:
  - run: kubectl describe pod NAME
    text: Show the Cluster Autoscaler's Events about a waiting pod
  - run: kubectl logs -n kube-system deploy/cluster-autoscaler
    text: Show why each node stays
cluster:
  version: '1.36'
  knownImagesOnly: true
  profile: cloud
  workers: 1
  nodeResources: { cpu: '2' }
  nodeAutoscaler:
    max: 2
    flags: [--scale-down-unneeded-time=1m, --scale-down-delay-after-add=1m, --unremovable-node-recheck-timeout=20s]
files:
  report.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: report
    spec:
      containers:
        - name: report
          image: busybox:1.36
          command: [sleep, infinity]
          resources:
            requests:
              cpu: 3000m
      terminationGracePeriodSeconds: 1
stops:
  - name: Too large for any node
    view: idea/cluster
    show: [workers, users, objects, capacity]
    objects: [used]
    edit: report.yaml
    mark: cpu
    speed: 5
    prepare:
      - apply: metrics-server.yaml
      - apply: |
          apiVersion: v1
          kind: ConfigMap
          metadata: { name: orrery-images }
          data:
            shop: |
              image: orrery/shop:1.2
              ports: [8080]
              answerCpuMs: 180
              routes:
                - { body: 'Teapots at half price! (version {tag}, pod {hostname})' }
          ---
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
                    image: orrery/shop:1.2
                    resources:
                      requests: { cpu: 750m }
                      limits: { cpu: 750m }
      - kubectl expose deployment shop --port=80 --target-port=8080
      - wait: { rules: shop, count: 2 }
      - users: { to: Service/default/shop, from: '*', via: '*', perSecond: 2 }
      - sleep 30
    assumes: { intro: [report, shop, 3, nodes, placement, requests], say: [nodes] }
    intro: The shop has moved to a cloud, where a Cluster Autoscaler can rent more workers. Each has two CPUs, and the shop almost fills the first.
    question:
      ask: A Cluster Autoscaler can add nodes with two CPUs. A new pod requests three. What does the autoscaler do?
      answers:
        - text: It adds two nodes
          reply: A pod runs on a single node, so two small ones do not help.
          happens: { objects: Node, count: 4 }
        - text: It adds a larger node
          reply: It can only add nodes like those of its node groups.
          happens: { objects: Node, count: 3 }
        - text: It adds no node
          right: true
          happens: [{ objects: Node, count: 2 }, &refused { objects: Event, where: { reason: NotTriggerScaleUp } }]
      evidence: { text: 'The pod stays Pending, and no node is on its way.' }
    tasks:
      - text: The monthly report asks for three CPUs. Apply it as it is.
        told: [report, Event]
        until: *refused
        solution: [kubectl apply -f report.yaml]
      - text: Run `kubectl describe pod report`, and read the last Event.
        afterPrevious: true
        until: { output: NotTriggerScaleUp }
        mark: NotTriggerScaleUp
        solution: [kubectl describe pod report]
    say: The Cluster Autoscaler first checks whether a Pending pod would fit on a new node. If it would not, no node is added.

  - name: A crowd arrives
    speed: 10
    prepare:
      - kubectl delete pod report --ignore-not-found
      - users: { to: Service/default/shop, from: '*', via: '*', perSecond: 10 }
      - sleep 30
    prepareReason: The report has to wait, because a sale has begun.
    assumes: { intro: [shop, 2, nodes], say: [2, nodes] }
    intro: Two pods cannot keep up with this crowd. A HorizontalPodAutoscaler can add pods, but the worker has no room for them.
    question:
      ask: A cluster has a Cluster Autoscaler. What makes it add a node?
      answers:
        - text: The nodes use a lot of CPU
          reply: It never looks at real use. This worker has been busy for a while, and no node came.
          happens: { objects: Event, where: { reason: TriggeredScaleUp, involvedObject.kind: Node } }
        - text: A pod fits on no node
          right: true
          happens: { objects: Event, where: { reason: TriggeredScaleUp, involvedObject.kind: Pod } }
        - text: Requests begin to fail
          reply: It knows nothing about your customers. It only looks at pods and nodes.
          happens: { objects: Event, where: { reason: TriggeredScaleUp, involvedObject.kind: Service } }
      evidence: { text: The new pods waited until the cloud had started a machine for them. }
    tasks:
      - text: Run `kubectl autoscale deployment shop --min=2 --max=4 --cpu=50%`, and watch where the new pods go.
        target: false
        told: [shop, '2', '4', '50']
        until:
          - { objects: HorizontalPodAutoscaler/shop, where: { spec.minReplicas: 2, spec.maxReplicas: 4, spec.metrics.0.resource.target.averageUtilization: 50 } }
          - { pods: app=shop, node: kind-worker2, are: ready, count: 1.. }
          - { pods: app=shop, are: ready, count: 4.. }
          - { load: failing, count: 0 }
        hints:
          - when: [{ objects: Event, where: { reason: TriggeredScaleUp } }, { objects: Node, count: 2 }]
            text: A machine has been ordered. This cloud takes a minute to start it.
        solution: ['kubectl autoscale deployment shop --min=2 --max=4 --cpu=50%']
    say: Two autoscalers worked in turn. One added pods because they were busy, and the other added a node because those pods were Pending.

  - name: 'Puzzle: the node that stays'
    edit: report.yaml
    speed: 10
    prepare:
      - kubectl delete hpa shop --ignore-not-found
      - users: { to: Service/default/shop, from: '*', via: '*', perSecond: 2 }
      - sed -i 's/3000m/300m/' report.yaml
      - kubectl apply -f report.yaml
      - kubectl scale deployment shop --replicas=2
      - sleep 90
    prepareReason: The sale is over, and a smaller report has been written.
    assumes: { intro: [shop, kind-worker2, 2, nodes], say: [nodes] }
    intro: The crowd has gone, yet you still pay for the second worker. This Cluster Autoscaler removes a node after one idle minute, instead of the usual ten.
    example: kubectl logs -n kube-system deploy/cluster-autoscaler
    tasks:
      - text: Find out why `kind-worker2` stays, and get the Cluster Autoscaler to remove it. Keep both shop pods.
        target: false
        told: [Node, shop]
        until:
          - { objects: Event, where: { message: nodes removed by cluster autoscaler } }
          - { objects: Node, count: 2 }
          - { pods: app=shop, are: ready, count: 2.. }
          - { load: failing, count: 0 }
        hints:
          - when: [{ objects: Node, count: 2 }, { objects: Event, where: { message: nodes removed by cluster autoscaler }, count: 0 }]
            text: Deleting a Node does not delete its machine, so you still pay for it. Start this step again.
          - when: { objects: Pod/report, count: 0 }
            text: Nothing blocks the node's removal now. The Cluster Autoscaler waits for a minute, in case the node is needed again.
          - when: { output: is not replicated }
            text: No controller would replace that pod, so the Cluster Autoscaler does not evict it. The report is finished, and you may delete it.
          - text: The Cluster Autoscaler gives its reasons in its log.
        solution:
          - kubectl logs -n kube-system deploy/cluster-autoscaler
          - kubectl delete pod report
    say: An idle node is removed only if all of its pods can move. Local files, a strict PodDisruptionBudget or a pod without a controller can prevent that.
