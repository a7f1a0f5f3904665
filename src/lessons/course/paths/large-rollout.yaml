lesson: 2
revision: 3
title: A rollout across 60 nodes
description: In a large cluster a rolling update comes in waves. See how large they are, how far a bad version gets, and why a DaemonSet takes so much longer.
minutes: 5
parts: [controller-manager, scheduler, kubelet]
learned:
  - Work out how many pods a rollout replaces at a time.
  - Say how much of an app a bad version takes down.
cluster: { version: '1.36', controlPlanes: 0, workers: 60, zones: [zone-a, zone-b, zone-c], addons: false, knownImagesOnly: true }
files:
  web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web }
    spec:
      replicas: 80
      minReadySeconds: 5
      selector: { matchLabels: { app: web } }
      template:
        metadata: { labels: { app: web } }
        spec:
          containers: [{ name: nginx, image: 'nginx:1.27' }]
  agent.yaml: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: { name: agent }
    spec:
      minReadySeconds: 5
      selector: { matchLabels: { app: agent } }
      template:
        metadata: { labels: { app: agent } }
        spec:
          containers: [{ name: nginx, image: 'nginx:1.27' }]
stops:
  - name: The first wave
    view: fleet
    prepare:
      - apply: web.yaml
      - wait: { objects: Deployment/web, where: { status.availableReplicas: 80 } }
    show: [apiserver, controller-manager, workers]
    intro: Each tile is a node, and `web` has 80 pods on them. Give it a new version, with the default strategy.
    question:
      ask: A Deployment with 80 replicas gets a new image. How many new pods are created before the first one is available?
      answers:
        - text: One
          reply: The default limits are percentages, so a large app is updated in large waves.
          happens: { pods: app=web, are: new, count: 1 }
        - text: '40'
          right: true
          momentary: true
          happens: { pods: app=web, are: new, count: 40 }
        - text: All 80
          reply: Only a quarter may be extra, and another quarter may be missing.
          happens: { pods: app=web, are: new, count: 80 }
      evidence:
        text: The outlined legend counts 40 new pods and 60 old ones.
        look: [fleet/legend]
    typed: true
    do:
      - kubectl set image deployment/web nginx=nginx:1.28
    until: [{ objects: Deployment/web, where: { status.updatedReplicas: 40 } }, { pods: app=web, are: old, count: 60 }]
    say: '`maxSurge` allows 25 % more pods, and `maxUnavailable` 25 % fewer. So 20 old pods stop and 40 new ones start, in all zones at once. A Deployment does not go zone by zone.'

  - name: The other waves
    intro: Here a new pod counts as available once it has been ready for five seconds. For each available new pod, an old one is stopped.
    button: Go on
    until: [{ objects: ReplicaSet, where: { status.replicas: 0 } }, { objects: Deployment/web, where: { status.availableReplicas: 80 } }, { pods: app=web, are: leaving, count: 0 }]
    say: The limits are percentages of the replicas, so a large Deployment needs about as many waves as a small one.

  - name: A bad version
    intro: The next version names an image that does not exist.
    question:
      ask: A Deployment with 80 replicas is updated to an image that does not exist. How many pods keep serving?
      answers:
        - text: All 80
          reply: A quarter may be unavailable, so those pods are stopped at once.
          happens: { pods: app=web, are: ready, count: 80 }
        - text: '60'
          right: true
          happens: { pods: app=web, are: ready, count: 60 }
        - text: None
          reply: After the first wave, the rollout waits for new pods to become available.
          happens: { pods: app=web, are: ready, count: 0 }
      evidence:
        text: The outlined Deployment has lost a quarter of its pods.
        look: [Deployment/default/web]
    typed: true
    do:
      - kubectl set image deployment/web nginx=nginx:no-such-tag
    until: [{ objects: Deployment/web, where: { status.updatedReplicas: 40 } }, { pods: app=web, are: new, count: 40, where: { status.containerStatuses.0.state.waiting.reason: { oneOf: [ErrImagePull, ImagePullBackOff] } } }, { pods: app=web, are: leaving, count: 0 }]
    say: 'The rollout stops after its first wave, but 20 good pods are gone by then. With `maxUnavailable: 0` all 80 would still serve.'

  - name: One on every node
    prepare:
      - kubectl delete deployment web
      - apply: agent.yaml
      - wait: [{ objects: DaemonSet/agent, where: { status.numberAvailable: 60 } }, { pods: app=web, count: 0 }, { pods: app=web, are: leaving, count: 0 }]
    intro: Now the cluster runs the DaemonSet `agent` instead, with one pod on each node. Give it a new version too.
    question:
      ask: A DaemonSet on 60 nodes gets a new image. How many of its pods are replaced at a time?
      answers:
        - text: One
          right: true
          momentary: true
          happens: { pods: app=agent, are: old, count: 55..56 }
        - text: A quarter of them
          reply: That is the default of a Deployment. A DaemonSet is more careful.
          happens: { pods: app=agent, are: old, count: ..45 }
        - text: All, because each node has only one
          reply: Then one bad version would break every node at once.
          happens: { pods: app=agent, are: old, count: 0 }
      evidence:
        text: The outlined legend shows that most pods still have the old version.
        look: [fleet/legend]
    typed: true
    do:
      - kubectl set image daemonset/agent nginx=nginx:1.28
    until: { objects: DaemonSet/agent, where: { status.updatedNumberScheduled: 4 } }
    say: For a DaemonSet `maxUnavailable` is 1 by default. At this pace, 1,000 nodes would take about an hour and a half.

  - name: A quarter at a time
    intro: Let the DaemonSet update a quarter of the nodes at once.
    button: Set maxUnavailable to 25 %
    do:
      - kubectl patch daemonset agent -p '{"spec":{"updateStrategy":{"rollingUpdate":{"maxUnavailable":"25%"}}}}'
    until: { objects: DaemonSet/agent, where: { status.updatedNumberScheduled: 60, status.numberReady: 60 } }
    say: The rest took four waves. The price is that up to 15 nodes at a time were without their agent.
