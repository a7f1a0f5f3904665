lesson: 2
revision: 3
title: Service types
tagline: Who can reach my Service, and from where?
description: You open the shop to the internet one door at a time, and keep the stock private.
minutes: 7
parts: [services, kube-proxy, cloud]
explainedIn: [service, cloud-controller]
learned:
  - Choose between ClusterIP, NodePort and LoadBalancer.
  - Find each pod's own address through a headless Service.
commands:
  - run: kubectl get services
    text: Show types, node ports and public addresses
  - run: kubectl expose deployment shop --port=80 --target-port=8080 --type=LoadBalancer
    text: Give an app a public address
cluster: { version: '1.36', profile: cloud, workers: 3, knownImagesOnly: true }
files:
  service.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: shop
    spec:
      type: NodePort
      selector:
        app: shop
      ports:
        - port: 80
          targetPort: 8080
  stock.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: stock
    spec:
      type: LoadBalancer
      selector:
        app: stock
      ports:
        - port: 80
          targetPort: 8080
stops:
  - name: Locked out
    view: idea/cluster
    show: [workers, users, objects, entrances]
    objects: [used]
    edit: service.yaml
    speed: 2
    mark: NodePort
    prepare:
      - kubectl create configmap shop-config --from-literal='GREETING=Welcome to the shop'
      - kubectl create secret generic payment --from-literal=key=teapot123
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: shop }
          spec:
            replicas: 2
            selector: { matchLabels: { app: shop } }
            template:
              metadata: { labels: { app: shop } }
              spec:
                containers:
                  - name: shop
                    image: orrery/shop:1.1
                    envFrom:
                      - configMapRef: { name: shop-config }
                      - secretRef: { name: payment }
      - sed s/NodePort/ClusterIP/ service.yaml | kubectl apply -f -
      - wait: { endpoints: shop, count: 2 }
      - users: { name: internet, to: Service/default/shop, perSecond: 2 }
      - wait: { requests: ended, count: 6.. }
    assumes: { intro: [shop, nodes, requests], say: [shop, nodes] }
    intro: The shop has moved to a cloud, and no customer gets in. Its Service has the default type, ClusterIP, which works only inside the cluster.
    docker: A NodePort is like `docker run -p 30080:8080`.
    tasks:
      - text: Apply the file, which changes the type to NodePort.
        told: [shop, type, NodePort]
        until:
          - { objects: Service/shop, where: { spec.type: NodePort } }
          - { endpoints: shop }
          - { load: failing, count: 0 }
        solution: [kubectl apply -f service.yaml]
      - text: Find the port that has opened, with `kubectl get services`.
        told: [kubectl get services]
        until: { ran: kubectl get services, strict: true, contains: NodePort }
        solution: [kubectl get services]
    say: Kubernetes picked a port between 30000 and 32767. Whoever can reach any node can now reach the shop.

  - name: A quiet night
    view: idea/entrances/Service/default/shop
    choices: { arrangement: nodes }
    speed: 2
    prepare:
      - users: stop
      - kubectl scale deployment shop --replicas=1
      - sleep 10
      - users: &node { name: kind-worker, to: Service/default/shop, via: kind-worker, perSecond: 0.5, patienceMs: 1000 }
      - users: { name: kind-worker2, to: Service/default/shop, via: kind-worker2, perSecond: 0.5, patienceMs: 1000 }
      - users: { name: kind-worker3, to: Service/default/shop, via: kind-worker3, perSecond: 0.5, patienceMs: 1000 }
      - wait: { requests: answered, count: 6.. }
    touch: [policy/Local]
    assumes: { intro: [nodes, placement, requests], say: [2, nodes, placement, requests] }
    intro: At night one pod is enough, because every node passes requests on to it. But that detour hides the customer's IP address. The traffic policy `Local` preserves that address.
    question:
      ask: 'A NodePort Service has `externalTrafficPolicy: Local`. What happens to a request at a node without a pod?'
      answers:
        - text: It is passed on, as a last resort
          reply: '`Local` is a rule, not a preference. A node uses its own pods or none.'
          happens: { requests: unanswered, count: 0 }
        - text: It gets no answer at all
          right: true
          happens: { requests: unanswered }
        - text: A pod is started there
          reply: A Service only directs requests. It never starts a pod.
          happens: { pods: app=shop, are: new }
      evidence:
        text: Two of the three nodes drop their requests.
    tasks:
      - text: Choose `Local` in the picture.
        until:
          - { objects: Service/shop, where: { spec.externalTrafficPolicy: Local } }
          - { requests: unanswered, count: 2.. }
          - { endpoints: shop }
        solution:
          - |-
            kubectl patch service shop -p '{"spec":{"externalTrafficPolicy":"Local"}}'
    say: Customers cannot know which node is a good one. Something in front of the nodes has to choose for them.

  - name: One public address
    choices: { arrangement: gates }
    edit: service.yaml
    mark: 'type:'
    speed: 5
    prepare:
      - users: stop
      - |-
        kubectl patch service shop -p '{"spec":{"externalTrafficPolicy":"Cluster"}}'
      - kubectl run client --image=curlimages/curl:8.17.0 -- sleep infinity
      - wait: { pods: client, are: ready }
      - sleep 3
      - users: &internet { name: internet, to: Service/default/shop, via: cloud, perSecond: 1 }
      - users: { name: inside, to: Service/default/shop, from: Pod/default/client, perSecond: 0.5 }
      - users: *node
      - wait: { requests: ended, count: 6.. }
    prepareReason: The traffic policy is `Cluster` again, so that every node answers.
    assumes: { intro: [nodes, placement], say: [shop, nodes] }
    intro: Most people on the internet cannot reach your nodes. The type LoadBalancer asks the cloud for a public address that stays the same.
    question:
      ask: You change a Service from NodePort to LoadBalancer. Which of the old ways to reach it still work?
      answers:
        - text: Neither of them
          reply: A type does not replace the one before it. It adds one more way in.
          happens: { reaches: 'http://shop', from: client, count: 0 }
        - text: Only the address inside the cluster
          reply: The node port stays, because this load balancer sends its customers there.
          happens: { objects: Service/shop, where: { spec.ports.0.nodePort: { exists: false } } }
        - text: The internal address and the node port
          right: true
          happens: [{ reaches: 'http://shop', from: client }, { objects: Service/shop, where: { spec.ports.0.nodePort: { exists: true } } }]
      evidence:
        text: All three callers get in.
    tasks:
      - text: Change `type` to `LoadBalancer`, apply the file, and watch the cloud build the load balancer.
        until:
          - { objects: Service/shop, where: { status.loadBalancer.ingress: { exists: true } } }
          - { endpoints: shop }
          - { load: failing, count: 0 }
        hints:
          - when: { output: Unsupported value, latest: true }
            text: Write `LoadBalancer` as one word, with a capital L and B.
        solution:
          - write:
              service.yaml: |
                apiVersion: v1
                kind: Service
                metadata:
                  name: shop
                spec:
                  type: LoadBalancer
                  selector:
                    app: shop
                  ports:
                    - port: 80
                      targetPort: 8080
          - kubectl apply -f service.yaml
    say: The shop is online. Clouds charge for each load balancer, and in a cluster without a provider the address stays `<pending>`.

  - name: No address at all
    view: idea/cluster
    show: [workers, users, objects, addresses]
    mark: 'Address: 10.244'
    prepare:
      - users: stop
      - kubectl expose deployment shop --name=shop-pods --port=8080 --cluster-ip=None
      - wait: { endpoints: shop-pods }
      - sleep 3
      - users: *internet
      - wait: { requests: ended, count: 2.. }
    assumes: { intro: [shop, client, shop-pods] }
    intro: 'Your monitoring has to call every pod, not a random one. So the Service `shop-pods` has `clusterIP: None`, which makes it headless.'
    tasks:
      - text: Run `kubectl scale deployment shop --replicas=2`.
        told: all
        until:
          - { endpoints: shop-pods, count: 2.. }
          - { objects: Deployment/shop, where: { spec.replicas: 2 } }
        solution: [kubectl scale deployment shop --replicas=2]
      - text: Look up the name with `kubectl exec client -- nslookup shop-pods.default.svc.cluster.local`.
        afterPrevious: true
        told: [kubectl exec client nslookup]
        until: { ran: kubectl exec client nslookup, strict: true, contains: [shop-pods.default, 'Address: 10.244'] }
        solution: [kubectl exec client -- nslookup shop-pods.default.svc.cluster.local]
    say: DNS lists the addresses of the ready pods, and the caller chooses. Databases find their members this way.

  - name: Too many doors
    view: idea/entrances/Service/default/stock
    choices: { arrangement: gates }
    edit: stock.yaml
    speed: 5
    prepare:
      - kubectl create deployment stock --image=orrery/stock:1.0
      - kubectl apply -f stock.yaml
      - wait: [{ endpoints: stock }, { objects: Service/stock, where: { status.loadBalancer.ingress: { exists: true } } }]
      - sleep 15
    assumes: { intro: [stock], say: [shop, stock] }
    intro: A colleague copied your file for the stock app. Now your competitors can count your teapots.
    tasks:
      - text: Close `stock` to everyone outside the cluster. Pods must still reach it.
        told: [stock]
        until:
          - { objects: Service/stock, where: { spec.type: ClusterIP } }
          - { objects: Service, count: 0, where: { spec.selector.app: stock, spec.type: { not: ClusterIP } } }
          - { reaches: 'http://stock', from: client, contains: in stock }
          - &public { objects: Service/shop, where: { spec.type: LoadBalancer } }
          - { endpoints: shop }
        hints:
          - when: { not: *public }
            text: The shop has to stay public. Give its Service the type LoadBalancer again.
          - when: { objects: Service/stock, where: { spec.type: NodePort } }
            text: The public address is gone, but a port is still open on every node.
          - when: { objects: Service/stock, count: 0 }
            text: Without the Service, pods cannot find the stock either. Apply the file with another type.
          - text: Which type kept the customers out in the first step?
        solution:
          - write:
              stock.yaml: |
                apiVersion: v1
                kind: Service
                metadata:
                  name: stock
                spec:
                  type: ClusterIP
                  selector:
                    app: stock
                  ports:
                    - port: 80
                      targetPort: 8080
          - kubectl apply -f stock.yaml
    say: The shop is public, and the stock is private. Most Services should stay ClusterIP.
