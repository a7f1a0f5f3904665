lesson: 2
revision: 4
title: CNI
tagline: Who gives out addresses?
description: The network plugin on each node connects pods to the network. See where a pod’s address comes from, how long it lasts, and who can reach it.
minutes: 6
parts: [cni]
learned:
  - Say where a pod’s address comes from, and how long it lasts.
  - Keep other pods out with a NetworkPolicy.
commands:
  - { run: kubectl get pods -o wide, text: List pods with their IP addresses }
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
stops:
  - name: An address for each pod
    view: map
    choices: { layers: 'components,rules' }
    show: [workers, containerd, cni, addresses]
    intro: Nobody can visit your shop without an address. Before a pod’s first container starts, containerd calls the node’s network plugin. The interface for that call is named CNI.
    docker: The plugin does the job of Docker’s bridge network, but across computers.
    button: Start the shop
    do:
      - kubectl create deployment shop --image=orrery/shop:1.1
      - sleep 15; kubectl get pods -o custom-columns=ADDRESS:status.podIP,NODE:spec.nodeName
    until: { pods: app=shop, are: ready }
    say: The plugin gave the pod a network connection and an address of its own. So any number of pods on a node can use port 80.

  - name: No two alike
    choices: { layers: 'components,rules' }
    touch: [scale-up/Deployment/default/shop, scale-down/Deployment/default/shop]
    speed: 2
    prepare:
      - kubectl expose deployment shop --port=80 --target-port=8080
      - wait: { rules: shop }
    assumes: { intro: [shop, 4, nodes, placement], say: [nodes, placement] }
    intro: Each node lists the addresses of the shop’s pods. The plugins of the two nodes never ask each other, yet no address is given twice.
    tasks:
      - text: Press + until there are four pods, and compare the third number of their addresses.
        told: all
        until: [{ rules: shop, count: 4 }, { objects: Deployment/shop, where: { spec.replicas: 4 } }]
        solution: [kubectl scale deployment shop --replicas=4]
    say: Each node gives out addresses from a range of its own. So an address also tells every other node where to send the packet.

  - name: A replacement pod
    choices: { layers: 'components,rules' }
    show: [workers, containerd, cni, kube-proxy]
    touch: ['Pod/*']
    speed: 2
    prepare:
      - kubectl scale deployment shop --replicas=1
      - break: { kind: kube-proxy-stop, target: kind-worker }
      - break: { kind: kube-proxy-stop, target: kind-worker2 }
      - sleep 10
      - wait: { pods: app=shop, count: 1 }
    let:
      address: { pods: app=shop, take: status.podIP }
    assumes: { intro: [nodes] }
    intro: Back to one pod. We have stopped kube-proxy, the other networking component on each worker.
    question:
      ask: A pod is replaced while kube-proxy is stopped. What address does the new one get?
      answers:
        - text: None, without kube-proxy
          misconception: proxy-gives-addresses
          reply: kube-proxy only looks after the addresses of Services.
          happens: { pods: app=shop, where: { status.podIP: '*' }, count: 0 }
        - text: A different one
          right: true
          happens: { pods: app=shop, are: new, where: { status.podIP: { not: $address } } }
        - text: The same as before
          reply: To the plugin it is just another pod, which gets the next free address.
          happens: { pods: app=shop, are: new, where: { status.podIP: $address } }
      evidence: { text: The new pod has a new address. }
    tasks:
      - text: Delete the pod in the picture, and compare the address of the next one.
        told: all
        until: [{ pods: app=shop, are: old, count: 0 }, { pods: app=shop, are: ready }]
        solution: [kubectl delete pods -l app=shop]
    say: Addresses come from the network plugin alone, and a new pod gets a new one. Never write a pod’s address down.

  - name: A call from another namespace
    choices: { layers: 'traffic,components' }
    show: [workers, calls]
    prepare:
      - heal: all
      - kubectl run client --image=curlimages/curl:8.17.0 -- sleep infinity
      - kubectl create namespace other
      - wait: { objects: ServiceAccount, namespace: other }
      - kubectl run stranger -n other --image=busybox:1.36 -- sleep 3600
      - wait: [{ pods: client, are: ready }, { pods: stranger, namespace: other, are: ready }, { running: kube-proxy, count: 3 }]
    let:
      address: { pods: app=shop, take: status.podIP }
    assumes: { intro: [stranger], say: [client, stranger, nodes] }
    intro: 'Another team runs a pod, stranger, in a namespace of its own: a folder for its objects. It calls your pod by its address.'
    question:
      ask: A pod calls the address of a pod in another namespace. Does it get through?
      answers:
        - text: No, namespaces are isolated
          misconception: namespaces-isolate
          reply: Separate Docker networks are, but all namespaces share one network.
          happens: { requests: unanswered }
        - text: Yes, with no further setup
          right: true
          happens: { requests: answered, count: 10.. }
        - text: Only through a Service
          reply: A Service is a convenience. The pod’s own address works without it.
          happens: { requests: unanswered }
      evidence:
        text: The stranger gets in, just like your own client.
        view: idea/reach/Deployment/default/shop
    do:
      - users: { from: Pod/other/stranger, to: 'http://$address:8080', perSecond: 2 }
    until: { requests: ended, count: 10.. }
    say: By default, every pod can reach every pod, on any node and in any namespace. A namespace separates names, not networks.

  - name: Isolation has to be declared
    view: idea/reach/Deployment/default/shop
    touch: true
    assumes: { intro: [shop, client, stranger], say: [stranger] }
    intro: If you want a wall around the shop, you have to ask for one. It is called a NetworkPolicy.
    tasks:
      - text: Keep the stranger out, but let your client in.
        until:
          - { reaches: 'http://$address:8080', from: client }
          - { reaches: 'http://$address:8080', from: stranger, namespace: other, count: 0 }
        hints:
          - when: [{ reaches: 'http://$address:8080', from: client, count: 0 }, { objects: NetworkPolicy }]
            text: The wall keeps everybody out. Now let the client in.
          - text: Add a policy first.
        solution:
          - apply: |
              apiVersion: networking.k8s.io/v1
              kind: NetworkPolicy
              metadata: { name: shop-from-client }
              spec:
                podSelector: { matchLabels: { app: shop } }
                ingress: [{ from: [{ podSelector: { matchLabels: { run: client } } }] }]
    say: The stranger’s packets are now dropped by the network plugin. With a plugin that does not support NetworkPolicy, the policy has no effect.

  - name: A node without its plugin
    view: map
    choices: { layers: 'components', shelf: hidden }
    show: [workers, cni, addresses]
    objects: [Deployment/shop, Service/shop]
    prepare:
      - users: stop
    assumes: { intro: [kind-worker, 4, nodes], say: [nodes] }
    intro: containerd finds the plugin through a file in `/etc/cni/net.d`. Take that file away from kind-worker. We then ask for four pods.
    button: Take the file away
    buttonAt: cni@kind-worker
    do:
      - ssh kind-worker mv /etc/cni/net.d/10-kindnet.conflist /root
      - kubectl scale deployment shop --replicas=4
    until:
      - { objects: Node/kind-worker, where: { status.conditions.Ready.status: 'False' } }
      - { pods: app=shop, node: kind-worker, where: { status.podIP: { exists: false } } }
    say: A new pod gets no address there, so its container cannot start. The node reports NotReady, as in a new cluster that has no plugin yet.

  - name: Inside the node
    choices: { layers: 'components', shelf: hidden }
    speed: 2
    assumes: { intro: [nodes], say: [nodes] }
    intro: Repair the node, and look at what the plugin builds for each pod.
    tasks:
      - text: Put the file back.
        example: ssh kind-worker mv /root/10-kindnet.conflist /etc/cni/net.d
        told: [Node]
        until: [{ objects: Node/kind-worker, where: { status.conditions.Ready.status: 'True' } }, { rules: shop, count: 4.. }]
        solution:
          - ssh kind-worker mv /root/10-kindnet.conflist /etc/cni/net.d
      - text: Find the pods’ addresses among the node’s routes.
        example: ssh kind-worker ip route
        afterPrevious: true
        until: { output: dev veth }
        mark: veth
        solution:
          - ssh kind-worker ip route
    say: A virtual cable, called a veth pair, joins the pod to its node. A route sends traffic for the pod’s address through it.
