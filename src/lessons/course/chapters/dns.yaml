lesson: 2
revision: 4
title: DNS
tagline: Who turns names into addresses?
description: Pods find each other by the names of Services. CoreDNS answers for them, and is itself just two pods behind a Service.
minutes: 6
parts: [dns]
learned:
  - Call a Service in another namespace by its name.
  - Tell a broken name server from a broken network.
commands:
  - { run: kubectl exec client -- nslookup shop, text: Look up a name from inside a pod }
  - { run: kubectl get deployment coredns -n kube-system, text: Check the cluster’s name server }
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
stops:
  - name: Call it by its name
    view: map
    choices: { layers: 'traffic' }
    show: [workers, dns, users]
    prepare:
      - kubectl create deployment shop --image=orrery/shop:1.1 --replicas=2
      - kubectl expose deployment shop --port=80 --target-port=8080
      - kubectl run client --image=nicolaka/netshoot -- sleep infinity
      - wait: [{ rules: shop, count: 2 }, { pods: client, are: ready }]
      - users: { from: Pod/default/client, to: 'http://shop', perSecond: 2 }
      - wait: { requests: answered, count: 4.. }
    let:
      address: { objects: Service/shop, take: spec.clusterIP }
    assumes: { intro: [shop], say: [nodes, requests] }
    intro: Nobody wants addresses in their code. Every Service has a name, and CoreDNS, the cluster’s name server, knows them all.
    docker: Compose services also call each other by name.
    tasks:
      - text: Ask CoreDNS which address the name `shop` stands for.
        example: kubectl exec client -- nslookup shop
        until: [{ output: shop.default.svc }, { output: $address }]
        mark: $address
        solution:
          - kubectl exec client -- nslookup shop
    say: The name leads to the Service’s address, and the node’s rules pick a pod. So the answer stays true while pods come and go.

  - name: Short names
    view: idea/namespaces
    objects: [Deployment/stock, Service/stock, Pod/client]
    touch: ['name/*']
    prepare:
      - users: stop
      - kubectl create namespace depot
      - kubectl create deployment stock -n depot --image=orrery/stock:1.0
      - kubectl expose deployment stock -n depot --port=80 --target-port=8080
      - wait: { rules: stock, namespace: depot }
      - users: { from: Pod/default/client, to: 'http://stock', perSecond: 2 }
      - wait: { requests: unanswered, count: 4.. }
    assumes: { intro: [client, stock] }
    intro: The stock is counted by another team, in a namespace of its own, depot. Your client calls `stock`, and finds nothing.
    tasks:
      - text: Try the names in the picture, until one reaches the stock.
        until: { any: [{ output: teapots }, { requests: answered }] }
        solution:
          - users: { from: Pod/default/client, to: 'http://stock.depot', perSecond: 2 }
    say: A short name is completed with the caller’s own namespace. Add the other namespace, and any Service can be found.

  - name: A name that comes later
    view: map
    choices: { layers: 'traffic' }
    objects: [used]
    prepare:
      - users: stop
      - kubectl delete namespace depot
      - users: { from: Pod/default/client, to: 'http://store', perSecond: 2 }
      - wait: { requests: unanswered, count: 6.. }
    assumes: { intro: [shop, client, store], say: [client, requests] }
    intro: The shop is getting a second name, `store`. The client already calls it, but that Service does not exist yet.
    question:
      ask: A client was started before the Service that it calls. You create the Service. What does the client need to get through?
      answers:
        - text: Only to keep retrying
          right: true
          happens: [{ requests: answered }, { restarts: client, count: 0 }]
        - text: A restart of its container
          misconception: order-matters
          reply: A pod gets no list of names when it starts. It asks CoreDNS when it needs one.
          happens: { requests: answered, count: 0 }
        - text: A restart of CoreDNS
          reply: CoreDNS hears of new Services while it runs.
          happens: { requests: answered, count: 0 }
      evidence: { text: The same client is answered now. }
    typed: true
    do:
      - kubectl expose deployment shop --name=store --port=80 --target-port=8080
    until: { requests: answered, count: 10.. }
    say: CoreDNS watches the API server like everybody else, and soon knows the name. Apps that try again can be started in any order.

  - name: CoreDNS is down
    choices: { layers: 'traffic' }
    touch: [scale-down/Deployment/kube-system/coredns, scale-up/Deployment/kube-system/coredns]
    speed: 2
    prepare:
      - users: stop
      - users: { from: Pod/default/client, to: 'http://shop', perSecond: 2 }
      - wait: { requests: answered, count: 4.. }
    assumes: { intro: [shop, client, requests], say: [shop, requests] }
    intro: The client calls `shop` again. CoreDNS is an ordinary Deployment, so you can scale it to zero.
    question:
      ask: CoreDNS is down. Can a pod still reach a Service by its address?
      answers:
        - text: No, Services are down with it
          misconception: service-is-process
          reply: A Service’s address works through rules on the node, which CoreDNS never touches.
          happens: { output: Welcome, count: 0 }
        - text: Yes, only the lookup of names fails
          right: true
          happens: { output: Welcome }
        - text: No, the whole pod network is down too
          reply: CoreDNS is only a phone book. Calls by number work without it.
          happens: { output: Welcome, count: 0 }
      evidence:
        text: The marked line is the shop’s answer to a call by address.
        mark: Welcome
    tasks:
      - text: Press − until CoreDNS has no pod, and watch the requests.
        told: all
        until: [{ running: coredns, count: 0 }, { requests: unanswered, count: 4.. }]
        solution:
          - kubectl scale deployment coredns -n kube-system --replicas=0
      - text: Do its job yourself, and call the shop by its Service’s address.
        example: kubectl exec client -- curl -sS $address
        afterPrevious: true
        until: [{ running: coredns, count: 0 }, { output: Welcome, latest: true }]
        solution:
          - kubectl exec client -- curl -sS $address
    say: Only name resolution is broken, not the network. When addresses work and names do not, look at CoreDNS.

  - name: Bring the names back
    choices: { layers: 'traffic' }
    speed: 2
    prepare:
      - kubectl scale deployment coredns -n kube-system --replicas=0
      - wait: { requests: unanswered, count: 4.. }
    assumes: { intro: [shop, requests], say: [shop] }
    intro: Your customers do not know the address. The Deployment is called `coredns`, and is in the namespace `kube-system`.
    example: kubectl scale deployment NAME -n NAMESPACE --replicas=2
    tasks:
      - text: Make the name `shop` work again.
        told: all
        until: [{ running: coredns }, { requests: answered, count: 4.. }]
        hints:
          - when: { output: not found, latest: true }
            text: Check the name, and add `-n kube-system`.
        solution: [kubectl scale deployment coredns -n kube-system --replicas=2]
    say: CoreDNS read all Services from the API server, and the shop has its name back.
