lesson: 2
revision: 5
title: containerd
tagline: What is a container?
description: A container is an ordinary process, started from an image and isolated from others. containerd pulls the image, starts the process, and reports when it exits.
minutes: 7
parts: [containerd]
learned:
  - Explain why a crashing container waits longer and longer.
  - Say what a new container starts with, and what it loses.
commands:
  - { run: kubectl get pods, text: See how often containers have restarted }
  - { run: kubectl rollout restart deployment shop, text: Replace the pods with fresh ones }
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
files:
  shop.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata: { name: prices }
    data: { price: '10' }
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: shop }
    spec:
      strategy: { type: Recreate }
      selector: { matchLabels: { app: shop } }
      template:
        metadata: { labels: { app: shop } }
        spec:
          nodeName: kind-worker
          containers:
            - name: shop
              image: orrery/shop:1.1
              env: [{ name: PRICE, valueFrom: { configMapKeyRef: { name: prices, key: price } } }]
stops:
  - name: From image to process
    view: map
    choices: { layers: 'traffic,components' }
    show: [workers, kubelet, containerd, users, status]
    prepare:
      - apply: shop.yaml
      - kubectl expose deployment shop --port=80 --target-port=8080 --type=NodePort
      - wait: { rules: shop }
      - users: { to: Service/default/shop, via: '*', perSecond: 2 }
      - wait: { requests: answered, count: 6.. }
    assumes: { intro: [shop, nodes] }
    intro: Your shop is an image. The kubelet decides what has to run on its node, and calls a container runtime to run it. Here that is containerd.
    docker: Docker itself uses containerd to run your containers.
    tasks:
      - text: Call containerd as the kubelet does, with `crictl` on the node. List the shop’s container.
        example: ssh kind-worker crictl ps --name shop
        until: [{ output: POD ID }, { output: shop- }]
        solution:
          - ssh kind-worker crictl ps --name shop
      - text: Stop that container, and watch its pod.
        example: ssh kind-worker 'crictl stop $(crictl ps -q --name shop)'
        afterPrevious: true
        told: all
        until: [{ restarts: app=shop }, { pods: app=shop, are: ready }]
        solution:
          - ssh kind-worker 'crictl stop $(crictl ps -q --name shop)'
    say: A container is an isolated process, started from an image. containerd ended it for you, and started another because the kubelet asked for it.

  - name: It lives as long as its process
    view: idea/probes/Deployment/default/shop
    prepare:
      - kubectl set image deployment/shop shop=orrery/shop:3.0
      - wait: { restarts: app=shop, count: 2.. }
    assumes: { intro: [shop, '3.0'], say: [nodes] }
    intro: When the process exits, the container stops, and the kubelet asks for another. Version 3.0 of the shop has a bug, and exits at once.
    button: Let it keep trying
    until: { restarts: app=shop, count: 4.. }
    say: The first restart comes at once. Then the kubelet waits about 10 seconds, 20, 40, up to five minutes, so that a broken program does not keep the node busy.

  - name: Between two tries
    view: map
    choices: { layers: 'traffic,components' }
    intro: During these pauses, kubectl shows Error or CrashLoopBackOff. A pod also has a phase, which scripts often check.
    question:
      ask: A pod’s container crashes again and again. What is the pod’s phase?
      answers:
        - text: CrashLoopBackOff
          misconception: status-is-phase
          reply: That is the reason why the container waits. It is not a phase of the pod.
          happens: { pods: app=shop, where: { status.phase: CrashLoopBackOff } }
        - text: Running
          right: true
          happens: { pods: app=shop, where: { status.phase: Running } }
        - text: Failed
          reply: A pod has failed only when nobody will try again.
          happens: { pods: app=shop, where: { status.phase: Failed } }
      evidence:
        text: The container keeps crashing, and yet the marked line gives the phase as Running.
        mark: Running
    typed: true
    do:
      - kubectl get pods -o custom-columns=PHASE:status.phase
    until: { restarts: app=shop }
    say: The phase is Running as long as the kubelet keeps restarting the container. To know whether an app works, look at “ready”.

  - name: A file and a crash
    view: idea/storage/Deployment/default/shop
    choices: { pods: own }
    touch: [crash]
    speed: 2
    prepare:
      - kubectl set image deployment/shop shop=orrery/shop:1.1
      - wait: { pods: app=shop, are: ready, where: { spec.containers.0.image: 'orrery/shop:1.1' } }
      - sleep 12
    let:
      pod: { pods: app=shop, take: metadata.name }
    intro: The working version is back. Suppose that it keeps the orders in a file inside its container.
    question:
      ask: A container writes a file, crashes, and is restarted. Is the file still there?
      answers:
        - text: Yes, it is the same pod
          reply: The pod is the same, but its container is made anew. `docker restart` would have kept the file.
          happens: { succeeds: kubectl exec $pod -- cat /tmp/orders }
        - text: Yes, because it is on the same node
          reply: The node keeps the image, but does not hand the old container’s files on.
          happens: { succeeds: kubectl exec $pod -- cat /tmp/orders }
        - text: No, the new container does not have it
          right: true
          happens: { succeeds: kubectl exec $pod -- cat /tmp/orders, count: 0 }
      evidence: { text: The new container starts without the file. }
    tasks:
      - text: Write the file.
        example: kubectl exec deploy/shop -- touch /tmp/orders
        until: { file: /tmp/orders, in: app=shop }
        solution: [kubectl exec deploy/shop -- touch /tmp/orders]
      - text: Press “Crash the container”.
        afterPrevious: true
        until: [{ restarts: app=shop }, { pods: app=shop, are: ready }, { not: { file: /tmp/orders, in: app=shop } }]
        solution:
          - break: { kind: container-crash, target: default/$pod }
    say: A restart is a new container from the untouched image. Data that has to survive belongs in a volume.

  - name: Changing a ConfigMap
    view: idea/config/Deployment/default/shop
    touch: [raise, replace]
    speed: 2
    assumes: { intro: [shop] }
    intro: The shop gets its price as an environment variable, from a stored setting called a ConfigMap.
    tasks:
      - text: Raise the price, and see what the shop has.
        told: [ConfigMap]
        touch: [raise]
        until: { objects: ConfigMap/prices, where: { data.price: { not: '10' } } }
        solution: ['kubectl patch configmap prices -p ''{"data":{"price":"15"}}''']
      - text: The shop still charges 10. Make it use the new price.
        afterPrevious: true
        told: all
        touch: [replace]
        until: [{ pods: app=shop, are: new }, { pods: app=shop, are: old, count: 0 }, { pods: app=shop, are: ready }]
        hints:
          - text: Waiting does not help. It takes a new process, so replace the pod.
        solution: [kubectl rollout restart deployment shop]
    say: A process gets its environment once, when it starts. Only a new container sees the new value.

  - name: Without the runtime
    view: map
    choices: { layers: 'traffic,components' }
    touch: [switch/containerd@kind-worker, scale-up/Deployment/default/shop]
    prepare:
      - sleep 15
    assumes: { intro: [shop, requests], say: [nodes] }
    intro: containerd has started the shop’s process. Find out whether that process still needs it.
    tasks:
      - text: Press the switch on the runtime, and watch the customers.
        until: { faults: runtime-stop }
        solution:
          - break: { kind: runtime-stop, target: kind-worker }
      - text: Press + to ask for another pod, and see how far it gets.
        afterPrevious: true
        told: [shop]
        until: [{ faults: runtime-stop }, { pods: app=shop, where: { status.phase: Pending } }, { objects: Deployment/shop, where: { spec.replicas: { atLeast: 2 } } }]
        hints:
          - when: { faults: runtime-stop, count: 0 }
            text: It is running again. Switch it off for this task.
        solution:
          - kubectl scale deployment shop --replicas=2
      - text: Switch the runtime on again.
        afterPrevious: true
        told: [shop]
        until: [{ faults: runtime-stop, count: 0 }, { pods: app=shop, are: new }, { pods: app=shop, are: unready, count: 0 }]
        solution:
          - heal: all
    say: Running containers outlive containerd, but none can be started or stopped without it. If it stays down, the kubelet reports its node as NotReady.
