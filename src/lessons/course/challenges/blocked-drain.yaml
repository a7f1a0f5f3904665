lesson: 2
revision: 3
title: The drain never ends
description: One pod refuses to leave its node.
topic: cluster
difficulty: medium
domains: [cka/architecture, cka/workloads]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  ns: [retail, billing, media, support, research]
  node: [kind-worker, kind-worker2, kind-worker3]
  other: [kind-worker, kind-worker2, kind-worker3]
  third: [kind-worker, kind-worker2, kind-worker3]
stops:
  - name: The drain never ends
    prepare:
      - kubectl create namespace $ns
      - kubectl config set-context --current --namespace=$ns
      - kubectl cordon $other $third
      - kubectl create deployment $app --image=nginx:1.27
      - wait: { pods: app=$app, namespace: $ns, are: ready }
      - kubectl uncordon $other $third
      - kubectl create poddisruptionbudget $app --selector=app=$app --min-available=1
      - wait: { objects: PodDisruptionBudget/$app, namespace: $ns, where: { status.currentHealthy: 1 } }
      - sleep 3
    view: idea/cluster
    show: [workers, workloads]
    intro: You have to empty `$node` for a kernel update, but `kubectl drain $node --ignore-daemonsets` keeps retrying. The owners of `$app` in `$ns` insist that one of its pods is always available.
    goal:
      text: $node is drained, and $app is still protected
      until:
        - { objects: Node/$node, where: { spec.unschedulable: true } }
        - { pods: app=$app, namespace: $ns, node: $node, count: 0 }
        - { pods: app=$app, namespace: $ns, are: ready }
      seconds: 3
      also:
        - { objects: PodDisruptionBudget, namespace: $ns, where: { status.desiredHealthy: { atLeast: 1 }, status.currentHealthy: { atLeast: 1 } } }
        - objects: Deployment/$app
          namespace: $ns
          where:
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: nginx }
            spec.template.spec.nodeName: { exists: false }
      unmet: The node is empty, but a budget has to keep one pod available, and the Deployment has to run its app without being tied to a node.
      always:
        - holds: { pods: app=$app, namespace: $ns, are: ready }
          broken: For a while, `$app` had no ready pod.
      symptom: kubectl drain $node --ignore-daemonsets --timeout=2s 2>&1 | grep -m1 -E "budget|drained"
      hints:
        - text: Try the drain, stop it with Ctrl-C, and run `kubectl get pdb`.
          mark: ALLOWED DISRUPTIONS
        - text: A drain evicts pods, and the API server refuses an eviction that would break a PodDisruptionBudget. If the only pod must stay available, it can never be evicted.
        - text: Add a second replica, and then drain.
      solution:
        - kubectl cordon $node
        - kubectl scale deployment $app --replicas=2
        - kubectl drain $node --ignore-daemonsets
      cause:
        view: idea/drain/Deployment/$ns/$app
        look: [rule]
        commands:
          - { run: 'kubectl drain $node --ignore-daemonsets --timeout=2s 2>&1 | grep -m1 budget', mark: disruption budget, text: The eviction is refused. }
          - { run: kubectl get pdb, mark: $app, text: The budget allows no disruption. }
      wrongFixes:
        - text: Deleting the budget lets the drain take the app down.
          do: [kubectl delete pdb $app, kubectl drain $node --ignore-daemonsets]
        - text: '`--disable-eviction` deletes the pod without asking the budget, so the app is down for a moment, and the next drain is stuck again.'
          do: [kubectl drain $node --ignore-daemonsets --disable-eviction]
    say: The budget required as many pods as there were. A PodDisruptionBudget only works with a replica to spare.
