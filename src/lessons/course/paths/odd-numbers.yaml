lesson: 2
revision: 3
title: Why odd numbers
description: Three members or five, but never four. Break etcd groups of each size and find out what the rule is really for.
minutes: 4
parts: [etcd, apiserver, etcd]
learned:
  - Work out how many members etcd can lose.
  - Explain why a fourth member does not help.
cluster: { version: '1.36', etcdMembers: 4, workers: 1, knownImagesOnly: true }
stops:
  - name: One more, to be safe
    view: idea/quorum
    show: [kubectl, apiserver, etcd]
    intro: Somebody thought that three etcd members were too few, and added a fourth.
    button: Write something
    do:
      - kubectl create configmap orrery-price --from-literal=price=10
    say: It works. A write needs more than half of all members, which is three out of four.

  - name: Two members fail
    intro: Choose the size of the group. Two members lose their power, and then you write.
    control:
      label: Members
      choices:
        - { label: Three, cluster: { etcdMembers: 3 } }
        - { label: Four }
        - { label: Five, cluster: { etcdMembers: 5 } }
      asked: 1
      do:
        - break: { kind: node-power-off, target: kind-etcd }
        - break: { kind: node-power-off, target: kind-etcd2 }
        - sleep 8
        - kubectl create configmap second
      seconds: 1
      figures: [members, terminal]
    question:
      ask: Three etcd members cannot accept writes after losing two. Can four?
      answers:
        - text: Yes, that is what the fourth is for
          misconception: four-beats-three
          reply: The fourth member also raises the majority, from two to three.
          happens: { output: created }
        - text: No, two of four are too few
          right: true
          happens: { objects: ConfigMap/second, count: 0 }
        - text: Yes, if the leader is among the survivors
          reply: A leader cannot confirm a write without a majority.
          happens: { objects: ConfigMap/second }
      evidence:
        text: Two of the four outlined members are up, and they have no quorum.
        look: [etcd]
    say: Four members survive one failure, just as three do. The fourth is just one more member that can fail. It takes five to survive two.

  - name: Two against two
    intro: Now split the network down the middle. Each half has two healthy members.
    question:
      ask: Four etcd members are split into two and two. Who accepts writes?
      answers:
        - text: Neither of the two halves
          right: true
          happens: { objects: ConfigMap/third, count: 0 }
        - text: Both halves, separately
          misconception: odd-prevents-split
          reply: Each half still counts all four members, and has only two of them.
          happens: { output: created }
        - text: The half that has the leader
          reply: A leader cannot confirm a write without a majority.
          happens: { objects: ConfigMap/third }
      evidence:
        text: Each outlined member asks for votes, and none gets the three that it needs.
        look: ['member/*']
    button: Split the network
    buttonAt: side/0
    do:
      - break: { kind: partition, target: [kind-etcd2, kind-etcd3] }
      - sleep 5; kubectl create configmap third
    until: { faults: partition }
    say: There cannot be two majorities, whatever the size. An even number of members is just as safe, but loses its quorum more often.

  - name: Together again
    intro: Fix the network, and try once more.
    button: Fix the network
    buttonAt: side/0
    do:
      - heal: all
      - sleep 30; kubectl patch configmap orrery-price -p '{"data":{"price":"11"}}'; sleep 1
    until: { objects: ConfigMap/orrery-price, where: { data.price: '11' } }
    say: There was nothing to merge, because nothing had been written. The majority keeps the data safe. The odd number saves you a computer.
