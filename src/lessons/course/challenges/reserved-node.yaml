lesson: 2
revision: 3
title: The reserved node stays empty
description: A node was set aside for one app, and that app waits.
topic: scheduling
difficulty: medium
domains: [cka/workloads, cka/troubleshooting]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [ledger, payments, trainer, vault]
  node: [kind-worker, kind-worker2, kind-worker3]
  team: [finance, science, security]
files:
  app.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: $app }
    spec:
      replicas: 2
      selector: { matchLabels: { app: $app } }
      template:
        metadata: { labels: { app: $app } }
        spec:
          nodeSelector: { reserved: $team }
          containers:
            - { name: web, image: 'nginx:1.27' }
stops:
  - name: The reserved node stays empty
    prepare:
      - kubectl label node $node reserved=$team
      - kubectl taint node $node reserved=$team:NoSchedule
      - kubectl create deployment other --image=nginx:1.27 --replicas=2
      - apply: app.yaml
      - wait: [{ pods: app=other, are: ready, count: 2 }, { pods: app=$app, are: unplaced, count: 2 }]
      - sleep 3
    view: idea/cluster
    show: [workers, workloads]
    assumes: { say: [nodes] }
    intro: One worker is reserved for `$app`, which must run nowhere else. Its pods are pending. Other apps have to stay off that node.
    goal:
      text: Both pods ready on the reserved node
      until: { pods: app=$app, are: ready, count: 2.. }
      seconds: 1
      also:
        - { objects: Node/$node, where: { spec.taints.reserved.effect: { oneOf: [NoSchedule, NoExecute] } } }
        - { pods: app=$app, are: ready, node: $node, count: 2.. }
        - &kept
          objects: Deployment/$app
          where:
            spec.replicas: { atLeast: 2 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: nginx }
        - objects: Deployment/$app
          where:
            spec.template.spec.nodeName: { exists: false }
        - any:
            - { objects: Deployment/$app, where: { spec.template.spec.nodeSelector: { length: 1.. } } }
            - { objects: Deployment/$app, where: { spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution: '*' } }
      unmet: The pods run, but the scheduler has to place them on `$node` and nowhere else, and that node has to keep its taint.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its app and all its replicas.
      hints:
        - text: Run `kubectl describe pods -l app=$app --show-events`, and then `kubectl describe nodes | grep -E "^(Name|Taints)"`.
          mark: taint
        - text: A node selector draws a pod to a node, and a taint keeps away every pod that does not tolerate it. A reserved node needs both, and its pods need a toleration.
        - text: Let the pods tolerate the taint.
      solution:
        - kubectl patch deployment $app -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"reserved","value":"$team","effect":"NoSchedule"}]}}}}'
      cause:
        view: idea/placement/Deployment/default/$app
        look: [taint/$node]
        commands:
          - { run: 'kubectl events --types=Warning | tail -1', mark: untolerated taint, text: 'Two nodes do not match the selector, and the others have a taint.' }
          - { run: 'kubectl describe node $node | grep -E "^Name|reserved"', mark: NoSchedule, text: The only node with the label repels the pods. }
      wrongFixes:
        - text: Removing the taint opens the node to every other app.
          do: [kubectl taint node $node reserved-]
        - text: Removing the node selector starts the pods everywhere but on their own node.
          do:
            - kubectl patch deployment $app --type=json -p '[{"op":"remove","path":"/spec/template/spec/nodeSelector"}]'
    say: The pods selected the node but did not tolerate its taint. A selector says where a pod must go, and a toleration says where it is allowed to go.
