lesson: 2
revision: 5
title: API server
tagline: Why does everything go through the API server?
description: The components of Kubernetes do not give each other orders. They read and write through the API server, which checks every request and notifies everyone who watches.
minutes: 7
parts: [apiserver]
learned:
  - Name the checks that a request has to pass.
  - Explain how components work together without calling each other.
commands:
  - { run: kubectl get deployment shop -o yaml, text: Show an object as it is stored }
  - { run: kubectl get pods --watch, text: Watch every change to pods }
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
stops:
  - name: Everything is an object
    view: map
    choices: { layers: 'components' }
    show: [kubectl, controller-manager, scheduler, workers, kubelet]
    intro: You want to open a shop. You never tell a computer to run it. You put a note on the cluster’s noticeboard, the API server.
    docker: The Docker daemon also takes your requests, but it does the work itself.
    typed: true
    do:
      - kubectl create deployment shop --image=orrery/shop:1.1
    until: { pods: app=shop, are: ready }
    say: Each component saw a note, did one job, and wrote down the result. The notes are called objects, and the API server keeps them all.
    notes: Follow the steps, and ask the class to find an arrow that does not touch the API server.

  - name: Three checks for every request
    view: idea/access/ServiceAccount/default/monitor
    touch: ['bind/*']
    prepare:
      - kubectl create serviceaccount monitor
      - kubectl create role reader --verb=get,list --resource=pods
    assumes: { intro: [shop], say: [2] }
    intro: Whoever can write objects controls the shop, so the API server checks who is calling, and what they may do. Your monitoring program is known, but has no rights.
    tasks:
      - text: Let it list pods. Use the switch to give it the Role `reader`.
        told: [reader]
        until:
          - { can: list pods, as: 'system:serviceaccount:default:monitor' }
          - { can: delete secrets, as: 'system:serviceaccount:default:monitor', count: 0 }
        solution: ['kubectl create rolebinding reader --role=reader --serviceaccount=default:monitor']
    say: These two checks are authentication and authorization. A third, admission, looks at what a caller wants to write.
    notes: Mention that objects are also validated. Mutating admission runs before validation, and validating admission after it.

  - name: A stolen key
    view: map
    choices: { layers: 'traffic,components' }
    show: [kubectl, controller-manager, scheduler, workers, kubelet, users]
    objects: [Deployment, Service, Pod]
    prepare:
      - kubectl expose deployment shop --port=80 --target-port=8080 --type=NodePort
      - wait: { rules: shop }
      - users: { to: Service/default/shop, via: '*', perSecond: 2 }
      - wait: { requests: answered, count: 6.. }
    assumes: { intro: [kind-worker, nodes, placement], say: [nodes] }
    intro: Each node’s agent, the kubelet, has a key for the API server. Suppose that a thief takes the key of kind-worker, and tries to cordon worker2.
    question:
      ask: With the credentials of one node, somebody tries to change another node. Does it work?
      answers:
        - text: Yes, every node is trusted
          misconception: kubelet-may-all
          reply: A node may change only itself and its own pods.
          happens: { objects: Node, where: { spec.unschedulable: true } }
        - text: Yes, but a controller undoes it
          reply: Nothing has to be undone, because the checks come before the write.
          happens: { output: patched }
        - text: No, the API server refuses it
          right: true
          happens: { output: forbidden }
      evidence:
        text: The marked line is the API server’s reason, and the outlined node is unchanged.
        look: [node/kind-worker2]
        mark: forbidden
    do:
      - kubectl patch node kind-worker2 -p '{"spec":{"unschedulable":true}}' --as=system:node:kind-worker --as-group=system:nodes
    say: The cluster’s own components pass the same checks as you. With a single entry point, there is only one place to secure.

  - name: A new pod arrives
    choices: { layers: 'traffic,components' }
    assumes: { intro: [shop, nodes, placement], say: [nodes, placement, requests] }
    intro: The shop needs a second pod, and the scheduler has to pick a node for it. But first it has to hear of it.
    question:
      ask: How soon does the scheduler act on a new pod?
      answers:
        - text: In a few seconds, when it next asks
          misconception: polling
          reply: It does not ask again and again. It keeps one request open.
          happens: { seconds: 2.. }
        - text: Within milliseconds
          right: true
          happens: { seconds: 0 }
        - text: At its next round, once a minute
          reply: There are no rounds. It is notified as soon as a pod is stored.
          happens: { seconds: 30.. }
      evidence:
        text: The outlined scheduler has already given the new pod a node.
        look: [scheduler]
    typed: true
    do:
      - kubectl scale deployment shop --replicas=2
    until: { pods: app=shop, are: placed, count: 2 }
    say: 'The scheduler asked once to be notified of every change to pods. That open request is a watch, and every component uses watches.'

  - name: Cut the scheduler off
    choices: { layers: 'traffic,components' }
    prepare:
      - wait: { pods: app=shop, are: ready, count: 2 }
    assumes: { intro: [nodes, placement], say: [2, nodes] }
    intro: Now cut the scheduler’s connection to the API server. It can still reach both workers. We then ask for a third pod.
    question:
      ask: The scheduler can reach every worker, but not the API server. Does a new pod start?
      answers:
        - text: No, it waits without a node
          right: true
          happens: { pods: app=shop, are: unplaced }
        - text: Yes, the scheduler calls a worker
          misconception: controllers-call
          reply: The scheduler never talks to a node, and it has not even heard of this pod.
          happens: { messages: scheduler to kubelet }
        - text: Yes, the API server picks a node
          reply: The API server stores decisions, but leaves them to others.
          happens: { pods: app=shop, are: placed, count: 3 }
      evidence: { text: The steps end at the new pod. Nobody has assigned it. }
    button: Cut it off
    buttonAt: scheduler
    do:
      - break: { kind: partition, target: scheduler, to: [apiserver] }
      - kubectl scale deployment shop --replicas=3
      - sleep 3
    until: { pods: app=shop, are: unplaced }
    say: Components only work together through the API server. The two pods that already run are not affected.

  - name: After an outage
    choices: { layers: 'traffic,components' }
    assumes: { intro: [placement], say: [3, nodes] }
    intro: The third pod is still waiting. It was created while the scheduler was cut off.
    question:
      ask: The scheduler was cut off when a pod was created. What happens when it is back?
      answers:
        - text: 'Nothing: it has missed the order'
          misconception: api-pushes
          reply: The pod is a stored object, and is still there to be read.
          happens: { pods: app=shop, are: unplaced }
        - text: It finds the pod, and picks a node
          right: true
          happens: { pods: app=shop, are: ready, count: 3 }
        - text: It deletes the pod, and asks for a new one
          reply: A pod can wait for as long as it takes. This is still the same one.
          happens: { pods: app=shop, are: new }
      evidence: { text: 'All three pods run, and you did not have to ask again.' }
    button: Connect it again
    buttonAt: scheduler
    do:
      - heal: all
    until: { pods: app=shop, are: ready, count: 3 }
    say: There are no orders to miss. A component that starts reads the desired state, and watches from there. So any component can crash and recover.

  - name: Switch it off
    choices: { layers: 'traffic,components' }
    touch: [switch/apiserver]
    speed: 2
    assumes: { intro: [requests], say: [requests] }
    intro: Every component depends on the API server. Find out whether your customers do.
    tasks:
      - text: Press the switch on the API server, and watch the customers.
        until: { running: apiserver, count: 0 }
        solution:
          - break: { kind: component-crash, target: apiserver, stay: true }
      - text: Try to list the pods.
        example: kubectl get pods
        afterPrevious: true
        until: [{ running: apiserver, count: 0 }, { output: refused }]
        hints:
          - when: { running: apiserver }
            text: It is running again. Switch it off for this task.
        solution:
          - kubectl get pods
      - text: Switch it on again.
        afterPrevious: true
        until: [{ running: apiserver }, { succeeds: kubectl get pods }]
        solution:
          - heal: all
    say: Without the API server, nobody can read or change an object. Containers keep running, and customers’ requests never pass through it.
