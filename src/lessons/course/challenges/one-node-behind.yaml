lesson: 2
revision: 3
title: Only one node gets it wrong
description: The same request works on two workers, and fails on the third.
topic: cluster
difficulty: hard
domains: [cka/troubleshooting, cka/networking]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  node: [kind-worker, kind-worker2, kind-worker3]
  nodePort: 30080..32000
stops:
  - name: Only one node gets it wrong
    prepare:
      - kubectl label nodes --all network=managed
      - kubectl label node $node network-
      - kubectl patch daemonset kube-proxy -n kube-system -p '{"spec":{"updateStrategy":{"rollingUpdate":{"maxUnavailable":4}},"template":{"spec":{"nodeSelector":{"network":"managed"}}}}}'
      - wait: [{ running: kube-proxy, node: $node, count: 0 }, { objects: DaemonSet/kube-proxy, namespace: kube-system, where: { status.updatedNumberScheduled: 3, status.numberReady: 3 } }]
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
      - wait: { endpoints: $app, count: 3 }
      - users: { to: Service/default/$app, via: $node, perSecond: 5 }
      - wait: { requests: unanswered, count: 40.. }
    view: idea/cluster
    show: [workers, users, services]
    assumes: { say: [nodes] }
    intro: Visitors who reach `$app` through `$node` are refused. On the other workers, the same node port $nodePort answers. All nodes are Ready.
    goal:
      text: All requests through $node answered for 10 s
      also:
        - { running: kube-proxy, count: 4.. }
        - { objects: DaemonSet/kube-proxy, namespace: kube-system, where: { status.numberReady: { atLeast: 4 } } }
        - &kept
          objects: Deployment/$app
          where:
            spec.replicas: { atLeast: 3 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: nginx }
            spec.template.spec.volumes.*.configMap.name: home-page
            spec.template.spec.containers.0.volumeMounts: '*'
      unmet: Requests are answered, but every node has to keep its rules up to date by itself.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its three replicas and its page.
      hints:
        - text: Run `kubectl get pods -n kube-system -o wide`. What do the other nodes have that `$node` lacks?
          mark: kube-proxy
        - text: A Service exists on a node only as the rules that kube-proxy writes there. Look at the node selector of its DaemonSet.
        - text: Give the node the label that the DaemonSet selects.
      solution:
        - kubectl label node $node network=managed
      cause:
        view: idea/cluster
        look: [kube-proxy@$node]
        commands:
          - { run: kubectl get daemonset kube-proxy -n kube-system, mark: network=managed, text: kube-proxy runs on three of the four nodes. }
          - { run: kubectl get nodes -L network, mark: '$node ', text: This node lacks the label. }
      wrongFixes:
        - text: Recreating the Service writes new rules on every node that has kube-proxy, and still none on this one.
          do: [kubectl delete service $app, 'kubectl create service nodeport $app --tcp=80:80 --node-port=$nodePort']
        - text: Cordoning the node keeps new pods away from it, but not requests.
          do: [kubectl cordon $node]
    say: Without kube-proxy the node kept its old rules and learned of no new Service. A node is Ready whether or not kube-proxy runs on it.
