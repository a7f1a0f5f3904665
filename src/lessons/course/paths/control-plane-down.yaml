lesson: 2
revision: 3
title: The control plane goes down
description: Switch off the computer that runs the cluster. Find out what users notice, and what happens when something else breaks too.
minutes: 4
parts: [apiserver, etcd, kubelet, kube-proxy, controller-manager]
learned:
  - Say what keeps working without the control plane.
  - Explain why a second failure is then not repaired.
cluster: { version: '1.36', knownImagesOnly: true }
stops:
  - name: Lights out
    view: idea/cluster
    show: [etcd, controller-manager, scheduler, workers, kubelet, users]
    prepare:
      - apply: web.yaml
      - wait: { rules: web, count: 3 }
      - users: { to: Service/default/web, perSecond: 5 }
      - wait: { requests: answered, count: 40.. }
    let:
      pod: { pods: app=web, take: metadata.name }
    intro: API server, etcd, scheduler and controllers all run on one computer here.
    question:
      ask: The whole control plane loses its power. What do users notice?
      answers:
        - text: Nothing at all
          right: true
          happens: [{ requests: answered }, { requests: unanswered, count: 0 }]
        - text: The site is down at once
          misconception: traffic-through-control-plane
          reply: Requests go straight to the workers, which still have power.
          happens: { requests: unanswered }
        - text: Every third request fails
          misconception: traffic-through-control-plane
          reply: None of the app’s three pods ran on that computer.
          happens: { requests: unanswered }
      evidence:
        text: The control plane is down, and the outlined users are all served.
        look: [users]
    button: Cut its power
    buttonAt: apiserver
    do:
      - break: { kind: node-power-off, target: kind-control-plane }
    until: { requests: ended, count: 50.. }
    say: Containers and rules are on the workers, and stay as they are. The control plane is only needed to change things.

  - name: A crash in the dark
    intro: With the control plane still off, make one of the web servers crash.
    question:
      ask: A container crashes while the API server is down. Does it come back?
      answers:
        - text: Not until the API server does
          misconception: no-restart-without-api
          reply: The kubelet needs nobody’s permission to restart a container.
          happens: { containers: $pod, count: 0 }
        - text: Yes, on the same node
          right: true
          happens: { containers: $pod }
        - text: Yes, on another node
          misconception: pods-move
          reply: That would take a new pod, and nobody can create one now.
          happens: { pods: app=web, are: new }
      evidence:
        text: The outlined pod answers requests again, on the same node as before.
        look: [Pod/default/$pod]
    button: Crash its container
    buttonAt: Pod/default/$pod
    do:
      - break: { kind: container-crash, target: default/$pod }
    until: { requests: ended, count: 100.. }
    say: The kubelet remembers its pods, and restarts their containers without asking. It just cannot report the restart.

  - name: One failure too many
    intro: Now cut a worker’s power as well. Normally requests would avoid it within a minute.
    question:
      ask: A worker dies while the control plane is down. What is the situation two minutes later?
      answers:
        - text: The other nodes have routed around it
          reply: Nodes do not check on each other. Only the control plane does that.
          happens: { rules: web, node: kind-worker2, count: 2 }
        - text: Its pod has been replaced elsewhere
          reply: That takes a controller and the scheduler, and both are off.
          happens: { pods: app=web, are: new }
        - text: A third of the requests are still sent to it
          right: true
          happens: [{ rules: web, node: kind-worker2, count: 3 }, { requests: unanswered, count: 100.. }]
      evidence:
        text: Some of the outlined users still get no answer.
        look: [users]
    button: Cut its power
    buttonAt: node/kind-worker
    do:
      - break: { kind: node-power-off, target: kind-worker }
    until: { requests: ended, count: 600.. }
    say: No controller is there to notice the missing heartbeats or to update the endpoints. Without its control plane, a cluster runs but replaces no pod.

  - name: Lights on
    intro: Give both computers their power back.
    button: Switch them on
    buttonAt: apiserver
    do:
      - heal: all
    until: [{ containers: app=web, count: 3 }, { writes: Lease/kube-controller-manager, namespace: kube-system, count: 10.. }, { rules: web, count: 3 }]
    say: etcd had the desired state on its disk. Each component read it and carried on from there.
