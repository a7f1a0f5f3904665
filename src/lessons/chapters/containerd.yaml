lesson: 1
revision: 2
title: containerd
tagline: What is a container?
description: A container is an ordinary process, started from an image and isolated from others. containerd pulls the image, starts the process, and reports when it exits.
minutes: 5
parts: [containerd]
learned:
  - Explain why a crashing container waits longer and longer.
  - Say what a new container starts with, and what it loses.
commands:
  - { run: kubectl get pods, text: See how often containers have restarted }
  - { run: kubectl rollout restart deployment shop, text: Replace the pods with fresh ones }
cluster: { workers: 2 }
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
          containers:
            - name: shop
              image: orrery/shop:1.1
              env: [{ name: PRICE, valueFrom: { configMapKeyRef: { name: prices, key: price } } }]
stops:
  - name: From image to process
    view: idea/cluster
    show: [kubectl, workers, kubelet, containerd]
    intro: Your shop is an image. The kubelet decides what has to run on its node, and calls a container runtime to run it. Here that is containerd.
    docker: Docker itself uses containerd to run your containers.
    button: Start the shop
    do:
      - kubectl create deployment shop --image=orrery/shop:1.1
    until: { pods: app=shop, are: ready }
    say: containerd pulled the image, a package of files, and started one program from it. That isolated process is the container.

  - name: It lives as long as its process
    view: idea/probes/Deployment/default/shop
    prepare:
      - apply: shop.yaml
      - kubectl set image deployment/shop shop=orrery/shop:3.0
      - wait: { restarts: app=shop, count: 2.. }
    intro: When the process exits, the container stops, and the kubelet asks for another. Version 3.0 of the shop has a bug, and exits at once.
    button: Let it keep trying
    until: { restarts: app=shop, count: 4.. }
    say: The first restart comes at once. Then the kubelet waits about 10 seconds, 20, 40, up to five minutes, so that a broken program does not keep the node busy.

  - name: Between two tries
    view: idea/pod/Deployment/default/shop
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
    say: The phase is Running as long as the kubelet keeps trying. To know whether an app works, look at “ready”.

  - name: A file and a crash
    view: idea/storage/Deployment/default/orders
    touch: [crash]
    speed: 2
    prepare:
      - kubectl set image deployment/shop shop=orrery/shop:1.1
      - kubectl create deployment orders --image=orrery/shop:1.1
      - wait: { pods: all, are: ready, count: 2 }
    let:
      pod: { pods: app=orders, take: metadata.name }
    intro: The working version is back. A second app keeps the orders in a file inside its container.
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
        example: kubectl exec deploy/orders -- touch /tmp/orders
        until: { file: /tmp/orders, in: app=orders }
        solution: [kubectl exec deploy/orders -- touch /tmp/orders]
      - text: Press “Crash the container”.
        afterPrevious: true
        until: [{ restarts: app=orders }, { pods: app=orders, are: ready }, { not: { file: /tmp/orders, in: app=orders } }]
        solution:
          - break: { kind: container-crash, target: default/$pod }
    say: A restart is a new container from the untouched image. Data that has to survive belongs in a volume.

  - name: Changing a ConfigMap
    view: idea/config/Deployment/default/shop
    touch: [raise, replace]
    speed: 2
    intro: The shop gets its price as an environment variable, from a stored setting called a ConfigMap.
    tasks:
      - text: Raise the price, and see what the shop has.
        until: { objects: ConfigMap/prices, where: { data.price: { not: '10' } } }
        solution: ['kubectl patch configmap prices -p ''{"data":{"price":"15"}}''']
      - text: The shop still charges 10. Make it use the new price.
        afterPrevious: true
        until: [{ pods: app=shop, are: new }, { pods: app=shop, are: old, count: 0 }, { pods: app=shop, are: ready }]
        hints:
          - text: Waiting does not help. It takes a new process, so replace the pod.
        solution: [kubectl rollout restart deployment shop]
    say: A process gets its environment once, when it starts. Only the next container will see the new value.
