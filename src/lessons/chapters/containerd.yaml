lesson: 1
title: containerd
tagline: What is a container?
description: A container is an ordinary process, started from an image and isolated from others. containerd pulls the image, starts the process, and reports when it exits.
minutes: 5
parts: [containerd]
files:
  app.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata: { name: settings }
    data: { COLOUR: blue }
    ---
    apiVersion: v1
    kind: Pod
    metadata: { name: app }
    spec:
      nodeName: kind-worker
      containers:
        - name: nginx
          image: nginx:1.27
          envFrom: [{ configMapRef: { name: settings } }]
stops:
  - name: From image to process
    view: node/kind-worker
    show: [apiserver, workers, kubelet, containerd]
    intro: The kubelet decides what has to run. To run it, the kubelet calls containerd on the same node.
    button: Start a pod
    do:
      - apply: app.yaml
    until: { pods: app, are: ready }
    say: containerd pulled the image, a package of files, and started one program from it. That isolated process is the container.

  - name: It lives as long as its process
    intro: When the process exits, the container stops, and the kubelet asks for another. Choose how long this program lasts before it fails.
    control:
      label: The program fails after
      slider: { from: 4, to: 120, step: 4, unit: s }
      start: 20
      do:
        - kubectl run brief --image=busybox:1.36 -- sh -c 'sleep $value; exit 1'
      seconds: 120
      figures: [timeline]
      readings:
        - { label: The pod exists, pods: brief }
        - { label: A process runs, containers: brief }
        - { label: Restarts, restarts: brief }
    say: The first restart comes at once. Then the kubelet waits about 10 seconds, 20, 40, up to five minutes, so that a broken program does not keep the node busy.

  - name: Between two tries
    view: pod/default/brief
    intro: Did you see the pauses grow? During one, kubectl shows Error or CrashLoopBackOff. A pod also has a phase, which scripts often check. Start a second pod that keeps crashing.
    question:
      ask: A pod’s container crashes again and again. What is the pod’s phase?
      answers:
        - text: CrashLoopBackOff
          misconception: status-is-phase
          happens: { pods: brief, where: { status.phase: CrashLoopBackOff } }
        - text: Failed
          misconception: running-is-ready
          happens: { pods: brief, where: { status.phase: Failed } }
        - text: Running
          right: true
          happens: { pods: brief, where: { status.phase: Running } }
    do:
      - kubectl run brief --image=busybox:1.36 -- sh -c 'sleep 2; exit 1'
      - sleep 15; kubectl get pod brief -o custom-columns=PHASE:status.phase
    until: { restarts: brief }
    say: The phase is Running as long as the kubelet keeps trying. To know whether an app works, look at “ready”.

  - name: Fixed at the start
    view: pod/default/app
    prepare:
      - kubectl delete pod brief
    intro: The web server got `COLOUR=blue` in its environment, from a ConfigMap. Change the ConfigMap, and wait a good while.
    question:
      ask: You change a ConfigMap from blue to green. What is in the environment of the running container?
      answers:
        - text: Still blue
          right: true
          happens: { output: blue }
        - text: Green
          misconception: config-updates-env
          happens: { output: green }
    do:
      - kubectl patch configmap settings -p '{"data":{"COLOUR":"green"}}'
      - sleep 90; kubectl exec app -- printenv COLOUR
    say: A process gets its environment once, when it starts. Only the next container will see the new value.

  - name: A fresh start
    prepare:
      - kubectl exec app -- touch /tmp/diary
    intro: The app has written a file, `/tmp/diary`. Now it crashes.
    question:
      ask: A container writes a file, crashes, and is restarted. Is the file still there?
      answers:
        - text: Yes, it is the same pod
          misconception: A container is a small computer that reboots with its disk.
          happens: { output: No such file, count: 0 }
        - text: No, it is gone
          right: true
          happens: { output: No such file }
    do:
      - break: { kind: container-crash, target: default/app }
      - sleep 15; kubectl exec app -- cat /tmp/diary
    until: { restarts: app }
    say: A restart is a new container from the untouched image. Data that has to survive belongs in a volume.
