lesson: 2
revision: 3
title: The morning after maintenance
description: The nodes are healthy, and the pods wait.
topic: cluster
difficulty: easy
domains: [cka/architecture, cka/troubleshooting]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  nodePort: 30080..32000
  node: [kind-worker, kind-worker2, kind-worker3]
stops:
  - name: The morning after maintenance
    prepare:
      - kubectl create configmap home-page --from-literal=index.html='Welcome to $app.example'
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: $app, labels: { app: $app } }
          spec:
            replicas: 3
            selector: { matchLabels: { app: $app } }
            template:
              metadata: { labels: { app: $app } }
              spec:
                containers:
                  - name: nginx
                    image: nginx:1.27
                    ports: [{ containerPort: 80 }]
                    volumeMounts: [{ name: page, mountPath: /usr/share/nginx/html }]
                volumes: [{ name: page, configMap: { name: home-page } }]
      - kubectl create service nodeport $app --tcp=80:80 --node-port=$nodePort
      - wait: { rules: $app, count: 3 }
      - users: { to: Service/default/$app, perSecond: 5 }
      - wait: { requests: answered, count: 25.. }
      - kubectl cordon kind-worker kind-worker2 kind-worker3
      - kubectl annotate node $node maintenance=unfinished
      - kubectl delete pods -l app=$app
      - wait: { requests: unanswered, count: 40.. }
    view: idea/cluster
    show: [workers, users, workloads, services]
    assumes: { say: [nodes, placement] }
    intro: The workers were serviced last night, and `$app` is still down. The work on `$node` is not finished, so that node must stay empty.
    goal:
      text: All requests answered for 10 s, no pods on $node
      seconds: 10
      also:
        - { objects: Node/$node, where: { spec.unschedulable: true } }
        - { pods: app=$app, node: $node, count: 0 }
        - { pods: app=$app, node: kind-control-plane, count: 0 }
        - { objects: Node, where: { spec.unschedulable: true }, count: ..2 }
        - &kept
          objects: Deployment/$app
          where:
            spec.replicas: { atLeast: 3 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: nginx }
            spec.template.spec.volumes.*.configMap.name: home-page
            spec.template.spec.containers.0.volumeMounts: '*'
        - objects: Deployment/$app
          where:
            spec.template.spec.nodeName: { exists: false }
      unmet: Requests are answered, but `$node` has to stay cordoned, and the scheduler has to place the pods on workers that are open again.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its three replicas and its page.
      always:
        - holds: { pods: app=$app, node: $node, count: 0 }
          broken: A pod was placed on `$node`, which had to stay empty.
      hints:
        - text: Run `kubectl get nodes`.
          mark: 'SchedulingDisabled'
        - text: A node that was drained or cordoned takes no new pods until it is uncordoned.
        - text: Uncordon the two other workers.
      solution:
        - kubectl get nodes -o name | grep worker | grep -vx node/$node | xargs kubectl uncordon
      cause:
        view: idea/placement/Deployment/default/$app
        look: ['taint/*']
        commands:
          - { run: kubectl events --types=Warning, mark: were unschedulable, text: The scheduler says why no node fits. }
          - { run: kubectl get nodes, mark: SchedulingDisabled, text: All three workers are cordoned. }
      wrongFixes:
        - text: Uncordoning every worker puts pods on the node that is still being serviced.
          do: [kubectl uncordon kind-worker kind-worker2 kind-worker3]
        - text: Removing the control plane’s taint runs the app beside etcd, and leaves the workers idle.
          do: [kubectl taint node kind-control-plane node-role.kubernetes.io/control-plane-]
    say: The nodes were still cordoned. As soon as one was uncordoned, the scheduler tried the pending pods again.
