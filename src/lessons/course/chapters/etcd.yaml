lesson: 2
revision: 4
title: etcd
tagline: What does the cluster remember?
description: Everything that a cluster knows is stored in etcd, on several computers that have to agree. Take its members away, and see what stops and what keeps working.
minutes: 6
parts: [etcd]
learned:
  - Work out how many members etcd can lose.
  - Say what stops without a majority, and what keeps running.
cluster: { version: '1.36', etcdMembers: 3, workers: 2, knownImagesOnly: true }
stops:
  - name: The only data store
    view: map
    choices: { layers: 'traffic,components' }
    show: [kubectl, etcd, workers, users]
    prepare:
      - kubectl create deployment shop --image=orrery/shop:1.1 --replicas=2
      - kubectl expose deployment shop --port=80 --target-port=8080 --type=NodePort
      - wait: { rules: shop, count: 2 }
      - users: { to: Service/default/shop, via: kind-worker, perSecond: 2 }
      - wait: { requests: answered, count: 6.. }
    intro: Your shop’s settings, such as its price, must survive a broken disk. The API server keeps nothing on a disk of its own. It hands every object to etcd, a small database.
    button: Store a price
    do:
      - kubectl create configmap orrery-price --from-literal=price=10
    look: [etcd]
    say: The price is now in etcd, like every pod and node. Let us look inside.

  - name: Three copies
    view: idea/quorum
    touch: [save]
    assumes: { intro: [3] }
    intro: This etcd runs on three computers, its members. The one with the crown is the leader.
    tasks:
      - text: Save a new price, and watch the three copies.
        until: { writes: ConfigMap/orrery-price }
        solution: ['kubectl patch configmap orrery-price -p ''{"data":{"price":"11"}}''']
    say: One member, the leader, put the change in its log and sent it to the others. Each has a full copy of everything.

  - name: How many have to agree?
    touch: [save, 'member/*']
    assumes: { intro: [shop], say: [2, 3] }
    intro: Computers fail. See whether the shop can still change its prices.
    tasks:
      - text: Press one member to stop it. Try the leader, if you dare.
        touch: ['member/*']
        until: { running: etcd, count: ..2 }
        solution:
          - break: { kind: component-crash, target: etcd@kind-etcd2, stay: true }
          - sleep 5
      - text: Save another price.
        afterPrevious: true
        touch: [save]
        until: { writes: ConfigMap/orrery-price }
        hints:
          - when: { running: etcd, count: ..1 }
            text: Too many members are stopped. Press one to start it again.
        solution: ['kubectl patch configmap orrery-price -p ''{"data":{"price":"12"}}''']
    say: 'A write is committed when more than half of the members have it. That majority is the quorum: two of three.'
    notes: Ask why half is not enough. Any two majorities share a member, so nothing that was confirmed can be forgotten.

  - name: Without a majority
    view: map
    objects: [used]
    choices: { layers: 'traffic,components' }
    touch: ['switch/etcd@*']
    prepare:
      - heal: all
      - break: { kind: component-crash, target: etcd@kind-etcd2, stay: true }
      - sleep 20
      - wait: { running: etcd, count: 2 }
    assumes: { intro: [shop, requests], say: [requests] }
    intro: One member is stopped, and customers are in the shop. Now switch off a second one.
    question:
      ask: etcd loses its majority. What happens to the running app?
      answers:
        - text: Its pods stop
          misconception: quorum-kills-pods
          reply: A node keeps its containers running until it is told otherwise.
          happens: { containers: app=shop, count: ..1 }
        - text: It runs, but nobody can reach it
          misconception: traffic-through-control-plane
          reply: Customers’ requests pass through neither etcd nor the API server.
          happens: { requests: unanswered }
        - text: Users notice nothing
          right: true
          happens: [{ requests: answered }, { requests: unanswered, count: 0 }]
      evidence: { text: 'etcd cannot save, and the customers are still served.' }
    tasks:
      - text: Press the switch of a second member of etcd.
        told: all
        until: [{ running: etcd, count: ..1 }, { requests: ended, count: 6.. }]
        solution:
          - break: { kind: component-crash, target: etcd@kind-etcd, stay: true }
    say: The cluster is frozen, not dead. Nothing can be changed, but what runs keeps running.

  - name: The power returns
    choices: { layers: 'traffic,components' }
    assumes: { say: [2] }
    intro: No price can be changed, and no lost pod replaced. Start the members again.
    question:
      ask: etcd was without a majority for a while. What is left of the data from before?
      answers:
        - text: Every write that was ever confirmed
          right: true
          happens: { output: 'orrery-price ' }
        - text: Nothing, without a backup
          reply: The members were stopped, but their disks are intact.
          happens: { objects: ConfigMap/orrery-price, count: 0 }
        - text: Only what all three members had
          reply: A member that has missed something copies it from the leader.
          happens: { objects: ConfigMap/orrery-price, where: { data.price: '10' } }
      evidence: { text: All three members have the newest price again., view: idea/quorum }
    button: Switch them on
    buttonAt: etcd
    do:
      - heal: all
      - sleep 40
      - kubectl get configmap orrery-price
    until: { running: etcd, count: 3 }
    say: Every confirmed write was on at least two disks. The members elect a leader and go on. A backup is for when the disks are lost.

  - name: Who talks to etcd?
    choices: { layers: 'traffic,components' }
    show: [kubectl, etcd, workers, kubelet, users]
    assumes: { intro: [nodes] }
    intro: Now cut every connection between etcd and the workers. We then ask for a third pod.
    question:
      ask: No worker can reach etcd. Do new pods still start?
      answers:
        - text: Yes, as quickly as before
          right: true
          happens: [{ pods: app=shop, are: ready, count: 3 }, { messages: kubelet to etcd, count: 0 }]
        - text: No, the workers cannot look them up
          misconception: all-read-etcd
          reply: Workers look their pods up in the API server.
          happens: { containers: app=shop, count: 2 }
        - text: Yes, but they cannot report that they are ready
          reply: Their reports also go to the API server, which saves them.
          happens: { pods: app=shop, are: ready, count: 2 }
      evidence:
        text: The third pod runs. Only one line leads to the outlined etcd.
        look: [etcd]
    button: Cut it off from the workers
    buttonAt: etcd
    do:
      - break: { kind: partition, target: [kind-worker, kind-worker2], to: [etcd@kind-control-plane, kind-etcd, kind-etcd2] }
      - kubectl scale deployment shop --replicas=3
    until: { pods: app=shop, are: ready, count: 3 }
    say: Only the API server ever talks to etcd. Everybody else asks the API server.
