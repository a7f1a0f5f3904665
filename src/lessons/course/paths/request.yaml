lesson: 2
revision: 3
title: Where does my request go
description: Follow requests from a user into a node, through its rules and across the pod network, and see which components they never meet.
minutes: 3
parts: [services, kube-proxy, cni, containerd]
learned:
  - Follow a request from a node’s port to a pod.
  - Name the components that a request never meets.
cluster: { version: '1.36', knownImagesOnly: true }
stops:
  - name: A node without the pod
    prepare:
      - kubectl cordon kind-worker2 kind-worker3
      - kubectl create deployment web --image=nginx:1.27
      - wait: { pods: app=web, are: placed }
      - kubectl uncordon kind-worker2 kind-worker3
      - kubectl create service nodeport web --tcp=80:80 --node-port=30080
    view: idea/cluster
    show: [workers, services, users]
    intro: The only pod runs on kind-worker. Its Service has the node port 30080, and users call that port on kind-worker2.
    question:
      ask: A request comes to the node port of a node that has no such pod. What happens?
      answers:
        - text: It is refused by that node
          reply: A node port is open on every node, wherever the pods run.
          happens: { requests: unanswered }
        - text: It waits until it times out
          reply: The node knows where the pod is, so nothing has to wait.
          happens: { requests: unanswered }
        - text: A pod is started on that node
          reply: A Service never starts pods. It only leads to those that exist.
          happens: { pods: app=web, are: new }
        - text: It is passed on to the pod
          right: true
          happens: { requests: answered, count: 10.. }
      evidence:
        text: The outlined rules on kind-worker2 lead to the outlined pod on another node.
        view: idea/rules/Service/default/web
        look: ['rule/*', 'Pod/default/web-*']
    do:
      - users: { to: Service/default/web, perSecond: 5 }
    until: { requests: ended, count: 15.. }
    say: Every node has the rules. They change the packet’s destination to the pod’s address, and the pod network carries it there.

  - name: A random pick for each connection
    view: idea/rules/Service/default/web
    intro: With more pods, the rules have a choice.
    button: Add two pods
    do:
      - kubectl scale deployment web --replicas=3
    until: [{ requests: pods, count: 3 }, { requests: ended, count: 100.. }]
    say: The rules pick a pod at random. They know nothing about load, and do not even prefer the pod on their own node.

  - name: What is on the way?
    intro: To find out what a request needs, take things away.
    control:
      label: Switch off
      choices:
        - label: Nothing
        - label: One pod’s node
          do:
            - break: { kind: node-power-off, target: kind-worker }
        - label: The node that users call
          do:
            - break: { kind: node-power-off, target: kind-worker2 }
        - label: API server and kube-proxy
          do:
            - break: { kind: kube-proxy-stop, target: kind-worker2 }
            - break: { kind: component-crash, target: apiserver, stay: true }
      asked: 3
      seconds: 20
      figures: [requests]
    question:
      ask: The API server and kube-proxy both stop. What happens to requests?
      answers:
        - text: 'They fail: nobody looks the pod up'
          misconception: traffic-through-control-plane
          reply: The pods’ addresses are already in the node’s rules.
          happens: { requests: unanswered }
        - text: They are all answered
          right: true
          happens: [{ requests: answered }, { requests: unanswered, count: 0 }]
        - text: 'They fail: nobody passes them on'
          misconception: through-kube-proxy
          reply: Linux passes them on. kube-proxy only wrote the rules.
          happens: { requests: unanswered }
      evidence:
        text: Every outlined bar is full.
        look: [users]
    say: A request passes only through the Linux kernel of one or two nodes on its way to your app. Kubernetes sets up the rules beforehand, and is not in the request’s path.
