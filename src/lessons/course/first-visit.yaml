lesson: 2
revision: 3
title: When a node dies
description: Put a small web app on a cluster, cut the power to a node, and see who notices.
minutes: 3
cluster: { version: '1.36', knownImagesOnly: false }
stops:
  - name: A cluster is running
    say: A few computers, the nodes, work as one. The control plane decides, the workers run programs, and all talk through the API server.

  - name: Deploy a web app
    intro: You ask for three replicas of a web server. You do not say where.
    button: Deploy a web app
    do:
      - apply: web.yaml
      - users: { to: Service/default/web, via: '*', perSecond: 10, waits: true }
    until:
      - { objects: Deployment/web, where: { status.conditions.Progressing.reason: NewReplicaSetAvailable } }
      - { objects: Service/web }
      - { rules: web }
    notes: No one component directs all of this. Each sees a change at the API server, and does its one job.

  - name: Cut a node’s power
    let:
      node: { pods: app=web, are: placed, take: spec.nodeName }
    intro: $node runs one of your three replicas. A machine that loses power cannot tell anyone.
    question:
      ask: When will the cluster notice?
      answers:
        - text: At once
          misconception: noticed-at-once
          happens: { seconds: ..10 }
        - text: After nearly a minute
          right: true
          happens: { seconds: 35..65 }
        - text: After five minutes
          misconception: A node counts as ready until its pods are replaced.
          happens: { seconds: 240.. }
      evidence:
        text: The outlined node is only now marked as not ready.
        look: [node/$node]
    button: Cut its power
    do:
      - break: { kind: node-power-off, target: $node }
    until: { objects: Node, where: { status.conditions.Ready.status: Unknown } }
    say: Nobody told the cluster. It noticed that the node’s heartbeats had stopped, and after 50 seconds it marked the node as not ready.

  - name: Patience
    intro: The node might come back, so the cluster waits five minutes. Then it looks for a healthy worker to run a new pod.
    until: [{ pods: app=web, are: leaving }, { pods: app=web, are: ready, count: 3.. }]

  - name: Healed
    say: You asked for three replicas once. Everything since then happened because a component compared that desired state with the actual state.
