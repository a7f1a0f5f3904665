lesson: 2
revision: 4
title: A zone fails
description: A third of the nodes lose power at once. See which app survives, how slowly the cluster evicts pods, and why the careful app then has pods that stay Pending.
minutes: 8
parts: [scheduler, controller-manager, kubelet]
learned:
  - Say what spreading over zones protects, and what it costs.
  - Explain why evictions slow down when many nodes fail.
cluster: { version: '1.36', controlPlanes: 0, workers: 18, zones: [zone-a, zone-b, zone-c], addons: false, knownImagesOnly: true }
files:
  apps.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: plain }
    spec:
      replicas: 18
      selector: { matchLabels: { app: plain } }
      template:
        metadata: { labels: { app: plain } }
        spec:
          containers: [{ name: nginx, image: 'nginx:1.27' }]
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: spread }
    spec:
      replicas: 18
      selector: { matchLabels: { app: spread } }
      template:
        metadata: { labels: { app: spread } }
        spec:
          topologySpreadConstraints:
            - maxSkew: 1
              topologyKey: topology.kubernetes.io/zone
              whenUnsatisfiable: DoNotSchedule
              labelSelector: { matchLabels: { app: spread } }
          containers: [{ name: nginx, image: 'nginx:1.27' }]
stops:
  - name: Two apps, three zones
    view: fleet
    prepare:
      - kubectl cordon -l 'topology.kubernetes.io/zone in (zone-a,zone-c)'
      - apply: apps.yaml
      - wait: [{ pods: app=plain, are: ready, count: 18 }, { pods: app=spread, are: ready, count: 1 }]
    show: [apiserver, controller-manager, workers]
    intro: Two apps were deployed while zone-a and zone-c were cordoned. All 18 pods of `plain` went to zone-b. `spread` has a topology spread constraint over the zones, so 17 of its pods wait.
    question:
      ask: An app’s pods all landed in one zone while the others were cordoned. What happens to them when the others open?
      answers:
        - text: They stay where they are
          right: true
          happens: { pods: app=plain, are: old, count: 18 }
        - text: Two thirds are replaced in the other zones
          misconception: rebalances
          reply: The scheduler only looks at pods that have no node yet.
          happens: { pods: app=plain, are: new, count: 12 }
        - text: Some move to the empty nodes
          misconception: pods-move
          reply: A pod stays on its node for life. It can only be replaced.
          happens: { pods: app=plain, node: kind-worker }
      evidence:
        text: The outlined zone still has every pod of `plain`, and a third of those of `spread`.
        look: [zone/zone-b]
    button: Uncordon the zones
    do:
      - kubectl uncordon -l 'topology.kubernetes.io/zone in (zone-a,zone-c)'
    until: { pods: app=spread, are: ready, count: 18 }
    say: The scheduler prefers to spread pods, but it decides only once for each. The constraint made `spread` wait until every zone could take six.

  - name: The power fails
    intro: There are 18 pods of `plain` and 6 of `spread` in zone-b. Cut its power.
    question:
      ask: A zone loses power. One app had all its 18 pods there, and another had 6 of 18. How many are ready a minute later?
      answers:
        - text: 18 and 18, because they are replaced at once
          misconception: noticed-at-once
          reply: The cluster waits for five minutes, in case the nodes come back.
          happens: { pods: app=plain, are: ready, count: 18 }
        - text: 0 and 12
          right: true
          happens: [{ pods: app=plain, are: ready, count: 0 }, { pods: app=spread, are: ready, count: 12 }]
        - text: 0 and 0, because the constraint is broken
          reply: A spread constraint is only checked when a pod is scheduled.
          happens: { pods: app=spread, are: ready, count: 0 }
      evidence:
        text: The outlined Deployments show how many of their pods are ready.
        look: [Deployment/default/plain, Deployment/default/spread]
    button: Cut the power
    buttonAt: zone/zone-b
    do:
      - break: { kind: zone-outage, target: zone-b }
    until: [{ pods: app=plain, are: ready, count: 0 }, { pods: app=spread, are: ready, count: 12 }]
    say: After about 50 seconds without heartbeats the nodes count as not ready. `plain` is down, and `spread` has lost a third. No pod has been replaced yet.

  - name: One node at a time
    intro: A pod is evicted five minutes after its node gets a NoExecute taint. Each tainted node has a mark in its corner.
    question:
      ask: All six nodes of a zone fail together. How do they get their NoExecute taints?
      answers:
        - text: All in the same second
          reply: They are noticed together, but evictions have a speed limit.
          happens: { objects: Node, where: { spec.taints: { has: { effect: NoExecute } } }, count: 6 }
        - text: Node by node, ten seconds apart
          right: true
          momentary: true
          happens: { objects: Node, where: { spec.taints: { has: { effect: NoExecute } } }, count: 4 }
        - text: Not at all, while a whole zone is down
          reply: A dead zone gets the normal rate, unless all zones are down.
          happens: { objects: Node, where: { spec.taints: { has: { effect: NoExecute } } }, count: 0 }
      evidence:
        text: In the outlined zone the countdowns are ten seconds apart, and two nodes still wait for their taint.
        look: [zone/zone-b]
    until: { objects: Node, where: { spec.taints: { has: { effect: NoExecute } } }, count: 4.. }
    say: The node controller taints one node of a zone every ten seconds. That takes a minute for six nodes, and almost an hour for 333.

  - name: Five minutes later
    intro: Each countdown shows how much longer the node’s pods tolerate the taint. Until then nothing replaces them.
    button: Wait five minutes
    until: { pods: app=plain, are: leaving, count: 4.. }
    say: The pods are evicted in the order of the taints, one node every ten seconds. They stay Terminating, because no kubelet confirms that they have stopped.

  - name: The replacements
    show: [apiserver, controller-manager, scheduler, workers]
    intro: The ReplicaSets create a new pod for each one that is evicted. There is plenty of room in zone-a and zone-c.
    question:
      ask: An app must be spread evenly over three zones, and one of them is down. Where do its replacement pods go?
      answers:
        - text: To the two zones that are left
          reply: The lost zone still counts, so more pods elsewhere would be uneven.
          happens: { pods: app=spread, are: ready, count: 18 }
        - text: 'Nowhere: they stay Pending'
          right: true
          happens: { pods: app=spread, are: unplaced, count: 6 }
        - text: To the nodes without power
          reply: Their taints keep new pods away.
          happens: { pods: app=spread, are: placed, count: 18 }
      evidence:
        text: The outlined record counts six pods that have no node.
        look: [waiting]
    until: [{ pods: app=plain, are: ready, count: 18 }, { pods: app=spread, are: leaving, count: 6 }, { pods: app=spread, count: 18 }]
    say: '`plain` is back after seven minutes. For `spread` the dead zone still counts, with no pods, so a seventh pod elsewhere would break `maxSkew`. With `nodeTaintsPolicy: Honor` it would not count.'

  - name: The zone returns
    intro: Restore the power of zone-b.
    button: Restore the power
    buttonAt: zone/zone-b
    do:
      - heal: all
    until:
      - { pods: app=spread, are: ready, count: 18 }
      - { pods: all, are: leaving, count: 0 }
      - { objects: Node, where: { spec.taints: '*' }, count: 0 }
    say: The six waiting pods of `spread` start in zone-b. `plain` stays in the other two zones, so the next outage may take half of it.

  - name: Most of a zone
    prepare:
      - wait: { objects: Node, where: { spec.taints: { has: { effect: NoExecute } } }, count: 0 }
    intro: When at least 55 % of a zone’s nodes fail, but not all, the node controller suspects the network and slows down. Compare three outages.
    control:
      label: Nodes that fail
      choices:
        - { label: 6 of 6, do: [{ break: { kind: zone-outage, target: zone-b } }] }
        - { label: 4 of 6, do: [{ break: { kind: zone-outage, target: zone-b, percent: 60 } }] }
        - label: 31 of 51
          cluster: { workers: 51, zones: [zone-b] }
          do: [{ break: { kind: zone-outage, target: zone-b, percent: 60 } }]
      asked: 2
      seconds: 270
      figures: [timeline]
      readings:
        - { label: The nodes are NotReady, objects: Node, where: { status.conditions.Ready.status: Unknown }, count: 4.. }
        - { label: A second node is tainted, objects: Node, where: { spec.taints: { has: { effect: NoExecute } } }, count: 2.. }
        - { label: A third node is tainted, objects: Node, where: { spec.taints: { has: { effect: NoExecute } } }, count: 3.. }
    question:
      ask: In a zone of 51 nodes, 31 fail. How many have a NoExecute taint four and a half minutes later?
      answers:
        - text: All 31
          reply: So many failures may be a network fault, so the cluster slows down.
          happens: { objects: Node, where: { spec.taints: { has: { effect: NoExecute } } }, count: 31 }
        - text: About 20, one every ten seconds
          reply: That is the usual rate. It drops when most of a large zone is unhealthy.
          happens: { objects: Node, where: { spec.taints: { has: { effect: NoExecute } } }, count: 15..25 }
        - text: Three or four
          right: true
          happens: { objects: Node, where: { spec.taints: { has: { effect: NoExecute } } }, count: 3..4 }
      evidence:
        text: The outlined bar begins about 100 seconds after the one above it. With 6 of 6 they are ten seconds apart.
        look: [reading/3]
    say: Tainting slows to one node every 100 seconds. In a zone of up to 50 nodes it stops, as “4 of 6” shows. A zone that is down completely gets the normal rate.
