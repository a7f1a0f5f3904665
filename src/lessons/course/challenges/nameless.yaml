lesson: 2
revision: 3
title: Nobody by that name
description: The pods, the Service and its endpoints are all as they should be.
topic: cluster
difficulty: medium
domains: [cka/networking, cka/troubleshooting]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  nodePort: 30080..32000
  caller: [front, checkout, portal, gateway]
stops:
  - name: Nobody by that name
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
      - kubectl run $caller --image=busybox:1.36 --labels=app=$caller -- sleep infinity
      - wait: [{ rules: $app, count: 3 }, { pods: $caller, are: ready }]
      - users: { from: Pod/default/$caller, to: 'http://$app', perSecond: 5 }
      - wait: { requests: answered, count: 25.. }
      - kubectl scale deployment coredns -n kube-system --replicas=0
      - wait: { requests: unanswered, count: 40.. }
    view: idea/cluster
    show: [workers, users]
    intro: Somebody saved money by removing “unused” pods. Everything about `$app` looks right, but the pod `$caller` cannot call it.
    goal:
      text: All requests answered for 10 s
      seconds: 10
      also:
        - { endpoints: kube-dns, namespace: kube-system }
        - &kept
          objects: Deployment/$app
          where:
            spec.replicas: { atLeast: 3 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: nginx }
            spec.template.spec.volumes.*.configMap.name: home-page
            spec.template.spec.containers.0.volumeMounts: '*'
      unmet: Requests are answered, but every pod has to be able to look up names.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its three replicas and its page.
      hints:
        - text: Try `kubectl exec $caller -- nslookup $app`, then `kubectl get deployments -A`.
          mark: 'coredns'
        - text: Service names are resolved by CoreDNS, an ordinary Deployment in the namespace kube-system.
        - text: Bring the DNS server back.
      solution:
        - kubectl scale deployment coredns -n kube-system --replicas=2
      cause:
        view: idea/namespaces/Pod/default/$caller
        look: [Namespace//kube-system]
        commands:
          - { run: kubectl exec $caller -- wget -T 2 -O- $app, mark: bad address, text: The call fails before it has an address. }
          - { run: kubectl get deployments -n kube-system, mark: coredns, text: The cluster’s DNS server has no pods. }
      wrongFixes:
        - text: Restarting the app does not help, because no request gets as far as its pods.
          do: [kubectl rollout restart deployment $app]
        - text: Restarting CoreDNS only replaces its existing pods, and it has none.
          do: [kubectl rollout restart deployment coredns -n kube-system]
    say: Without CoreDNS no name can be resolved. When your own namespace looks right, look at kube-system.
