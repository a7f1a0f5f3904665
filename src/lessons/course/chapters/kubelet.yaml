lesson: 2
revision: 5
title: kubelet
tagline: Who starts containers?
description: The kubelet is the cluster’s agent on each node. It runs the pods that are assigned to its node, checks on them, and sends heartbeats.
minutes: 6
parts: [kubelet]
learned:
  - Tell a restarted container from a replaced pod.
  - Read “Running, but not ready” correctly.
  - Explain what happens when a kubelet falls silent.
commands:
  - { run: kubectl get pods, text: Show what the kubelets report about their pods }
  - { run: kubectl get nodes, text: Show which nodes still send heartbeats }
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
files:
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: shop }
    spec:
      selector: { matchLabels: { app: shop } }
      template:
        metadata: { labels: { app: shop } }
        spec:
          nodeName: kind-worker
          containers:
            - name: shop
              image: orrery/shop:1.1
              readinessProbe: { httpGet: { path: /healthz, port: 8080 }, periodSeconds: 2 }
stops:
  - name: Pods assigned to this node
    view: map
    choices: { layers: 'traffic,components' }
    show: [kubectl, workers, kubelet, users]
    touch: [switch/kubelet@kind-worker, scale-up/Deployment/default/shop]
    prepare:
      - apply: shop.yaml
      - kubectl expose deployment shop --port=80 --target-port=8080 --type=NodePort
      - wait: { rules: shop }
      - users: { to: Service/default/shop, via: '*', perSecond: 2 }
      - wait: { requests: answered, count: 6.. }
    assumes: { intro: [shop, kind-worker, nodes] }
    intro: This shop’s pods are all assigned to kind-worker. Only that node’s agent, the kubelet, can start them.
    docker: The kubelet does what you would do with `docker run` on that computer.
    tasks:
      - text: Press the switch on the kubelet.
        told: all
        until: { running: kubelet, count: ..2 }
        solution:
          - break: { kind: kubelet-stop, target: kind-worker }
      - text: Press + to ask for another pod, and see how far it gets.
        afterPrevious: true
        told: [shop]
        until: [{ running: kubelet, count: ..2 }, { pods: app=shop, where: { status.phase: Pending } }, { objects: Deployment/shop, where: { spec.replicas: { atLeast: 2 } } }]
        hints:
          - when: { running: kubelet, count: 3 }
            text: It is running again. Switch it off for this task.
        solution:
          - kubectl scale deployment shop --replicas=2
      - text: The pod has a node, but no container. Switch the kubelet on.
        afterPrevious: true
        told: all
        until: [{ running: kubelet, count: 3 }, { pods: app=shop, are: new }, { pods: app=shop, are: unready, count: 0 }]
        solution:
          - heal: all
    say: The kubelet started the container, and reported its status. What `kubectl get pods` shows for a running pod is that report.

  - name: A crash
    view: idea/pod/Deployment/default/shop
    touch: ['crash/*']
    speed: 2
    prepare:
      - heal: all
      - kubectl scale deployment shop --replicas=1
      - sleep 10
      - break: { kind: component-crash, target: controller-manager, stay: true }
      - wait: { running: controller-manager, count: 0 }
    let:
      pod: { pods: app=shop, take: metadata.name }
    intro: We are back to one pod, seen from inside. We have stopped the controller manager, which replaces lost pods.
    question:
      ask: A container crashes while the controller manager is down. What happens?
      answers:
        - text: It waits for the controller manager
          misconception: manager-restarts
          reply: Controllers look after pods. Containers are the job of their own node.
          happens: { containers: app=shop, count: 0 }
        - text: It restarts in the same pod
          right: true
          happens: { restarts: app=shop }
        - text: A new pod replaces it
          misconception: restart-is-new-pod
          reply: The pod was never lost. Only the container inside it ended.
          happens: { pods: all, are: new }
      evidence: { text: 'The container has restarted, and the pod is the same as before.' }
    tasks:
      - text: Press “Crash”.
        until: [{ restarts: app=shop }, { pods: app=shop, are: ready }]
        solution:
          - break: { kind: container-crash, target: default/$pod }
    say: The kubelet restarts containers by itself, in place. The pod keeps its name and its address. Only the restart count goes up.

  - name: Are you ready?
    view: idea/probes/Deployment/default/shop
    shop: true
    touch: [break]
    speed: 2
    prepare:
      - heal: all
      - kubectl delete pods -l app=shop
      - sleep 50
      - wait: { rules: shop }
    let:
      pod: { pods: app=shop, take: metadata.name }
    assumes: { intro: [requests], say: [3, requests] }
    intro: Every two seconds the kubelet asks this app whether it can take requests. That is its readiness probe.
    docker: It is like a `HEALTHCHECK`.
    question:
      ask: An app begins to fail its readiness probe. What does the kubelet do?
      answers:
        - text: It only reports “not ready”
          right: true
          happens: [{ pods: app=shop, are: unready }, { containers: app=shop }]
        - text: It restarts the container
          misconception: readiness-restarts
          reply: The app may just be busy, so a failed readiness probe never causes a restart.
          happens: { restarts: app=shop }
        - text: It deletes the pod
          reply: The pod stays, and the kubelet keeps asking in case it recovers.
          happens: { pods: app=shop, count: 0 }
      evidence: { text: 'After three failed checks the requests stop, but the container runs on.' }
    tasks:
      - text: Make its checks fail, with the button in the picture.
        told: all
        until: { pods: app=shop, are: unready }
        solution:
          - break: { kind: probe-fail, target: default/$pod }
    say: It is Running, but not ready, so it gets no requests. For a restart you would add a liveness probe.

  - name: Heartbeats
    view: map
    choices: { layers: 'traffic,components' }
    show: [kubectl, controller-manager, workers, kubelet, users]
    shop: false
    prepare:
      - heal: all
      - wait: { rules: shop }
      - sleep 6
      - wait: [{ pods: app=shop, are: ready }, { writes: Lease/kind-worker, namespace: kube-node-lease }]
    assumes: { intro: [shop, nodes], say: [nodes] }
    intro: The shop has recovered. Every ten seconds the kubelet also tells the API server that it is alive. That is its heartbeat.
    question:
      ask: A kubelet stops. When does its node count as lost?
      answers:
        - text: At the first missed heartbeat
          misconception: noticed-at-once
          reply: One late heartbeat may just be a busy network, so the cluster waits longer.
          happens: { seconds: ..20 }
        - text: After almost a minute
          right: true
          happens: { seconds: 40..60 }
        - text: Never, while its containers run
          reply: Only the kubelet could report that they run, and it is silent.
          happens: { objects: Node/kind-worker, where: { status.conditions.Ready.status: 'True' } }
      evidence:
        text: A controller has noticed the silence of the outlined node.
        look: [node/kind-worker]
    button: Stop the kubelet
    buttonAt: kubelet@kind-worker
    do:
      - break: { kind: kubelet-stop, target: kind-worker }
    until: { objects: Node/kind-worker, where: { status.conditions.Ready.status: Unknown } }
    say: The cluster waits 50 seconds from the last heartbeat. After that the node counts as lost, though its container never stops.
    notes: Ask what a shorter limit would cost. The heartbeat is a Lease, and the limit is node-monitor-grace-period.

  - name: Who starts the control plane?
    choices: { layers: 'traffic,components' }
    show: [kubectl, controller-manager, scheduler, workers, kubelet, users]
    prepare:
      - heal: all
      - wait: { rules: shop }
      - sleep 15
    assumes: { intro: [nodes, placement], say: [nodes, placement] }
    intro: The scheduler runs in a pod too, on the control-plane node. But who would schedule the scheduler?
    question:
      ask: You delete the scheduler’s own pod. What happens?
      answers:
        - text: 'It is gone: that node has no kubelet'
          misconception: kubelet-only-workers
          reply: The control-plane node has a kubelet too.
          happens: { running: scheduler, count: 0 }
        - text: Its new pod waits for a scheduler
          misconception: all-pods-scheduled
          reply: Then no cluster could ever start. This pod needs no scheduler.
          happens: { pods: component=kube-scheduler, namespace: kube-system, are: unplaced }
        - text: The scheduler keeps running
          right: true
          happens: [{ running: scheduler }, { restarts: component=kube-scheduler, namespace: kube-system, count: 0 }]
      evidence:
        text: The outlined scheduler never stopped.
        view: idea/cluster/Node/kind-control-plane
        look: [scheduler]
    do:
      - kubectl delete pod -n kube-system kube-scheduler-kind-control-plane
    until: { pods: component=kube-scheduler, namespace: kube-system, are: new }
    say: 'It is a static pod: that node’s kubelet runs it from a file on its disk. You only deleted its record in the API.'
