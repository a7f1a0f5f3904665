lesson: 2
revision: 3
title: 'Lab: who does what in a cluster'
tagline: Find out which component acts next
description: The lab for the lecture on the architecture of Kubernetes. Students deploy an app, predict what components do, take over the scheduler’s job, and repair a cluster twice. Each student gets different object names.
minutes: 60
cluster: { version: '1.36', workers: 3, knownImagesOnly: true }
vary:
  app: [bakery, books, flowers, games, music, tickets, tools, travel]
  job: [audit, export, import, invoice, report, survey]
  node: [kind-worker, kind-worker2, kind-worker3]
files:
  app.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: $app }
    spec:
      replicas: 3
      selector: { matchLabels: { app: $app } }
      template:
        metadata: { labels: { app: $app } }
        spec:
          containers:
            - { name: shop, image: 'orrery/shop:1.1' }
  reset.sh: |
    # Each step begins with three healthy pods, one on each worker.
    kubectl uncordon kind-worker kind-worker2 kind-worker3
    kubectl wait --for=condition=Ready nodes --all --timeout=5m
    kubectl delete deployments,pods --all
    sleep 5
    kubectl apply -f "$1"
    kubectl rollout status deployment $app
    sleep 30
  pod.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: $job
    spec:
      containers:
        - name: main
          image: nginx:1.27
stops:
  - name: State what you want
    view: idea/cluster
    show: [kubectl, etcd, controller-manager, scheduler, workers, kubelet, containerd, kube-proxy]
    assumes: { intro: [$app, '1.1', 3, nodes, requests], say: [placement] }
    intro: Work in the terminal, where `kubectl create deployment --help` and the like explain each command. Watch which component acts at each step.
    tasks:
      - text: Create a Deployment named `$app` with 3 replicas of the image `orrery/shop:1.1`.
        points: 2
        told: all
        until:
          - { objects: Deployment/$app, where: { spec.replicas: 3, status.readyReplicas: 3, spec.template.spec.containers.*.image: 'orrery/shop:1.1' } }
        solution:
          - kubectl create deployment $app --image=orrery/shop:1.1 --replicas=3
      - text: Give it a Service named `$app` of type NodePort, with port 80. The pods listen on port 8080, and outside users have to reach them. Its selector must match only those pods.
        points: 2
        told: all
        until:
          - { objects: Service/$app, where: { spec.type: NodePort, spec.ports.0.port: 80, spec.selector.app: $app } }
          - { reaches: 'Service/default/$app:80' }
        solution:
          - kubectl expose deployment $app --type=NodePort --port=80 --target-port=8080
    say: You wrote two objects. Controllers, the scheduler, the kubelets and kube-proxy did the rest, each after seeing a change in the API server.

  - name: One level up
    view: idea/owners/Deployment/default/$app
    choices: { detail: chain }
    prepare:
      - heal: all
      - sh reset.sh app.yaml
    assumes: { say: [2, 3] }
    intro: Between the Deployment and its pods stands a ReplicaSet.
    question:
      ask: You delete the ReplicaSet of a Deployment. What is there a minute later?
      answers:
        - text: The same three pods, without an owner
          reply: Deleting an object also deletes what it owns.
          happens: { pods: app=$app, are: old, count: 3 }
        - text: A ReplicaSet again, and three new pods
          right: true
          happens: { pods: app=$app, are: new, count: 3 }
        - text: A Deployment without any pods
          reply: The Deployment controller sees that a ReplicaSet is missing, and creates it.
          happens: { pods: app=$app, count: 0 }
    tasks:
      - text: Delete the ReplicaSet, and see what happens.
        told: [kubectl delete replicaset]
        until: [{ ran: kubectl delete replicaset, strict: true, contains: deleted }, { pods: app=$app, are: new, count: 3 }, { pods: app=$app, are: old, count: 0 }]
        solution:
          - kubectl delete replicaset -l app=$app
    say: 'Two loops were at work: the Deployment controller replaced the ReplicaSet, and the ReplicaSet controller created its pods.'

  - name: Empty a node
    choices: { cards: own }
    view: idea/cluster
    show: [kubectl, etcd, controller-manager, scheduler, workers, kubelet, containerd, status]
    prepare:
      - heal: all
      - sh reset.sh app.yaml
    assumes: { intro: [$app, 3, nodes, placement], say: [nodes, placement] }
    intro: The node `$node` needs a new disk. Your app has a pod on every worker.
    tasks:
      - text: Drain `$node` for maintenance. It must accept no new pods, and `$app` must have its 3 ready pods on the other nodes.
        points: 3
        told: all
        until:
          - { objects: Node/$node, where: { spec.unschedulable: true } }
          - { pods: all, are: evictable, namespace: '*', node: $node, count: 0 }
          - { objects: Deployment/$app, where: { status.readyReplicas: 3 } }
          - { stoppedApps: all, count: 0 }
          - { ran: kubectl drain, strict: true, contains: $node drained }
        solution:
          - kubectl drain $node --ignore-daemonsets
    say: Nothing was moved. The pod was deleted, a controller created another, and the scheduler avoided the cordoned node.

  - name: Pull the plug
    choices: { cards: own }
    touch: ['plug/*']
    speed: 10
    prepare:
      - heal: all
      - sh reset.sh app.yaml
    assumes: { intro: [nodes], say: [nodes] }
    intro: This time nobody warns the cluster. The clock runs ten times as fast here.
    question:
      ask: A worker loses power. What does the API server list for its pod two minutes later?
      answers:
        - text: Nothing, because the pod has been deleted
          reply: A silent node’s pods get five more minutes before they are evicted.
          happens: { pods: app=$app, are: old, count: 2 }
        - text: The same pod, now on another node
          reply: A pod never changes its node.
          happens: { pods: app=$app, node: $node, count: 0 }
        - text: The same pod, still on the dead node
          right: true
          happens: [{ pods: app=$app, node: $node }, { pods: app=$app, are: new, count: 0 }]
    tasks:
      - text: Pull the plug of a worker in the picture, and wait until the control plane has noticed.
        until: [{ faults: node-power-off }, { objects: Node, where: { status.conditions.Ready.status: Unknown } }]
        solution:
          - break: { kind: node-power-off, target: $node }
    say: After about 50 seconds without a heartbeat, the node is NotReady. Its pods are replaced five minutes after that.

  - name: Be the scheduler
    choices: { cards: own }
    edit: pod.yaml
    prepare:
      - heal: all
      - sh reset.sh app.yaml
      - break: { kind: component-crash, target: scheduler, stay: true }
    assumes: { intro: [$job, nodes, placement], say: [nodes] }
    intro: The scheduler is down and stays down. All that it ever does is fill in one field of a pod. `kubectl explain pod.spec` lists the fields.
    tasks:
      - text: The file describes the pod `$job`. Get it to run on `$node`, without a scheduler.
        points: 3
        told: [$job, $node]
        until: { pods: $job, are: ready, node: $node, where: { spec.containers.0.image: 'nginx:1.27' } }
        hints:
          - text: Compare the file with a running pod in `kubectl get pods -o yaml`. Which field says where it runs?
        solution:
          - "sed -i 's/^spec:/spec:\\n  nodeName: $node/' pod.yaml"
          - kubectl apply -f pod.yaml
    say: A kubelet runs every pod that has its node’s name in `spec.nodeName`, whoever has written it there.

  - name: First repair
    view: idea/owners/Deployment/default/$app
    choices: { detail: chain }
    prepare:
      - heal: all
      - sh reset.sh app.yaml
      - break: { kind: kubelet-stop, target: $node }
      - sleep 70
    assumes: { intro: [3, nodes, placement], say: [nodes, placement] }
    intro: One of your three pods is no longer ready. You can log in to any node with `ssh` and its name, and `systemctl` manages its services.
    tasks:
      - text: Find the part that has stopped working, and repair it. All nodes and all 3 pods have to be ready.
        points: 2
        told: [Node]
        until:
          - { objects: Node, where: { status.conditions.Ready.status: 'True' }, count: 4 }
          - { running: kubelet, node: $node }
          - { pods: app=$app, are: ready, count: 3 }
        hints:
          - text: Start with `kubectl get nodes`. Which part reports for a node?
        solution:
          - ssh $node systemctl start kubelet
      - text: Give the node that was broken, and no other, the label `fault=found`. Only your first try counts.
        points: 1
        told: [Node, kubectl label fault=found]
        until:
          - { objects: Node/$node, where: { metadata.labels.fault: found } }
          - { objects: Node, where: { metadata.labels.fault: found }, count: 1 }
          - { ran: kubectl label fault=found, strict: true, count: 0..1 }
          - { output: unlabeled, strict: true, count: 0 }
        solution:
          - kubectl label node $node fault=found
    say: '`kubectl get nodes` showed a node that was NotReady. Its kubelet had stopped, so nobody reported for it.'

  - name: Second repair
    view: idea/owners/Deployment/default/$app
    choices: { detail: chain }
    prepare:
      - heal: all
      - sh reset.sh app.yaml
      - ssh kind-control-plane mv /etc/kubernetes/manifests/kube-controller-manager.yaml /etc/kubernetes/
      - sleep 30
      - kubectl scale deployment $app --replicas=5
    assumes: { intro: [kind-control-plane, 5, 3, nodes] }
    intro: Last night, a colleague tidied up some files on the node `kind-control-plane`. Work out which component should act next, and then how it is started.
    tasks:
      - text: You have asked for 5 pods, but get only 3. Repair the cause, so that the Deployment has 5 ready replicas.
        points: 4
        told: [Deployment]
        until:
          - { objects: Deployment/$app, where: { status.readyReplicas: 5 } }
          - { running: controller-manager }
          - { pods: app=$app, are: ready, count: 5.. }
        hints:
          - text: Look for a missing part in `kubectl get pods -n kube-system`. The control plane starts from the files in `/etc/kubernetes/manifests`.
        solution:
          - ssh kind-control-plane mv /etc/kubernetes/kube-controller-manager.yaml /etc/kubernetes/manifests/
    say: The number was stored, but no pod was created, not even a Pending one. That points to the controller manager.

  - name: Counting members
    choices: { cards: own }
    question:
      ask: An etcd has five members. How many of them can fail while the cluster still accepts changes?
      answers:
        - text: One
          reply: Three of five are still a majority.
        - text: Two
          right: true
        - text: Three
          reply: The two that are left are not a majority.
        - text: Four
          reply: One member cannot know that the others are really down.
    assumes: { say: [3, 5, 2] }
    say: A write needs a majority, which is three of five.

  - name: A customer’s request
    choices: { cards: own }
    question:
      ask: A customer’s request reaches a node’s port. What sends it on to a pod?
      answers:
        - text: Rules in the node’s kernel
          right: true
        - text: The process of kube-proxy
          reply: kube-proxy only writes the rules. No request passes through it.
        - text: The kubelet of that node
          reply: The kubelet runs pods, and does not handle their traffic.
        - text: The API server
          reply: The control plane is not on the path of an app’s requests.
    assumes: { intro: [nodes, requests], say: [nodes] }
    say: That is why a shop keeps serving while the control plane, or even kube-proxy, is down.
