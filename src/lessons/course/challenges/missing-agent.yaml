lesson: 2
revision: 3
title: One node is not monitored
description: A DaemonSet reports all pods ready, but one node has none.
topic: scheduling
difficulty: easy
domains: [cka/workloads, ckad/design]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  agent: [node-agent, log-agent, probe-agent]
  node: [kind-worker, kind-worker2, kind-worker3]
  kind: [gpu, arm, spot]
files:
  agent.yaml: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: { name: $agent }
    spec:
      selector: { matchLabels: { app: $agent } }
      template:
        metadata: { labels: { app: $agent } }
        spec:
          containers:
            - { name: agent, image: 'quay.io/prometheus/node-exporter:v1.8.2' }
stops:
  - name: One node is not monitored
    prepare:
      - kubectl taint node $node hardware=$kind:NoSchedule
      - apply: agent.yaml
      - wait: { pods: app=$agent, are: ready, count: 2 }
      - sleep 3
    view: idea/cluster
    show: [workers]
    assumes: { say: [nodes, placement] }
    intro: The DaemonSet `$agent` should run on all three workers, and not on the control plane. It reports that all its pods are ready, but there are only two. Leave the nodes as they are.
    goal:
      text: A ready agent on each of the three workers
      until: [{ pods: app=$agent, are: ready, node: $node }, { pods: app=$agent, are: ready, count: 3.. }]
      seconds: 3
      also:
        - { objects: Node/$node, where: { spec.taints.hardware.effect: NoSchedule } }
        - { pods: app=$agent, node: kind-control-plane, count: 0 }
        - { objects: DaemonSet/$agent, where: { status.numberReady: { atLeast: 3 }, spec.template.spec.containers.0.image: { contains: node-exporter } } }
      unmet: Every worker has an agent, but `$node` has to keep its taint, and the control plane should have no agent. All three agents have to belong to the DaemonSet.
      hints:
        - text: Find the node without a pod, with `kubectl get pods -o wide`, and describe it.
          mark: 'Taints:'
        - text: A DaemonSet creates no pod for a node whose taints its pods do not tolerate, so nothing is pending and no event appears.
        - text: Tolerate that one taint.
      solution:
        - kubectl patch daemonset $agent -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"hardware","operator":"Exists"}]}}}}'
      cause:
        view: idea/owners/DaemonSet/default/$agent
        look: [outcome]
        commands:
          - { run: kubectl get daemonset $agent, mark: $agent, text: The DaemonSet wants only two pods. }
          - { run: 'kubectl describe nodes | grep -E "^(Name|Taints)"', mark: hardware=$kind, text: The third worker has a taint. }
      wrongFixes:
        - text: Removing the taint lets every pod onto the special hardware.
          do: [kubectl taint node $node hardware-]
        - text: A toleration without a key tolerates every taint, including that of the control plane.
          do:
            - kubectl patch daemonset $agent -p '{"spec":{"template":{"spec":{"tolerations":[{"operator":"Exists"}]}}}}'
    say: The DaemonSet did not count the tainted node at all. Compare its desired number with the number of nodes.
