lesson: 2
revision: 6
title: From docker run to a Pod
tagline: How do I run a container?
description: You open a small web shop in a cluster, and find the kubectl commands for what you do with docker run, ps, logs, exec and rm.
minutes: 8
parts: [kubectl, kubelet, containerd]
explainedIn: [kubectl, kubelet, containerd]
learned:
  - Run a container in a cluster, read its logs and run commands in it.
  - Tell a pod from the container inside it.
  - Explain why a crashed container comes back by itself, and a deleted pod does not.
commands:
  - { run: 'kubectl run shop --image=orrery/shop:1.0', text: 'Start a pod, like docker run' }
  - { run: kubectl get pods, text: 'List the pods, like docker ps' }
  - { run: kubectl logs shop, text: Read what a pod's container has printed }
  - { run: kubectl exec shop -- hostname, text: Run a command inside a pod }
  - { run: kubectl delete pod shop, text: Stop and remove a pod }
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
stops:
  - name: Open your shop
    view: idea/cluster
    show: [workers, users]
    objects: [used]
    prepare:
      - kubectl create service nodeport shop --tcp=80:8080
      - kubectl set selector service shop run=shop
      - users: { to: Service/default/shop, via: '*', perSecond: 4 }
      - wait: { requests: unanswered, count: 8.. }
    assumes: { intro: [shop, nodes, placement, requests], say: [nodes, placement, requests] }
    intro: Customers are at the door, but your shop is not running. You have two machines, called nodes, and you manage them with `kubectl`.
    docker: '`docker run -d --name shop orrery/shop:1.0`'
    tasks:
      - text: Run this command in the terminal.
        example: kubectl run shop --image=orrery/shop:1.0
        told: [shop]
        until: [{ pods: shop, are: ready, where: { spec.containers.0.image: { oneOf: ['orrery/shop:1.0', 'orrery/shop:1.1'] } } }, { requests: answered, count: 14.. }]
        hints:
          - when: { pods: shop, where: { spec.containers.0.image: { not: 'orrery/shop:1.0' } } }
            text: This pod's image is not `orrery/shop:1.0`. Remove it with `kubectl delete pod shop`, and run it again.
          - when: [{ pods: all }, { pods: shop, count: 0 }]
            text: Your customers are looking for `shop`. Run the command again, with that name after `run`.
          - when: { ran: docker run, latest: true }
            text: That is how Docker does it. In a cluster, you use the `kubectl run` command above.
          - when: { output: '"image" not set', latest: true }
            text: Unlike Docker, kubectl needs `--image=` in front of the image.
          - text: Press Run, or type the command after the `$` in the terminal. This cluster is a model in your browser, so you cannot break anything.
        solution: ['kubectl run shop --image=orrery/shop:1.0']
    say: You are open! The cluster chose a node, and started your container there, in a wrapper called a pod. The node names come from "kind", a tool for practice clusters.

  - name: Inside the pod
    view: idea/pod/Pod/default/shop
    shop: true
    assumes: { intro: [shop, nodes], say: [requests] }
    intro: This is your pod from close up. It holds your container, and gives it an IP address. You can reach it without knowing its node.
    docker: These are your `docker ps`, `docker logs` and `docker exec`.
    tasks:
      - text: List your pods. Can you find the address from the picture?
        example: kubectl get pods -o wide
        until: { ran: kubectl get pods -o wide, strict: true }
        hints:
          - when: { ran: kubectl get pods, strict: true, latest: true }
            text: That is the short list. Add `-o wide` to see the address and the node.
        solution: [kubectl get pods -o wide]
      - text: What has `shop` printed? Guess the command that shows its logs.
        told: all
        until: { ran: kubectl logs shop, strict: true }
        hints:
          - when: { output: 'pods "pod" not found', latest: true }
            text: The command `logs` expects a pod, so it needs just the name.
          - text: With Docker it would be `docker logs shop`.
        solution: [kubectl logs shop]
      - text: Ask the container for its name. Your own command comes after the two dashes.
        example: kubectl exec shop -- hostname
        until:
          any:
            - { ran: kubectl exec shop hostname, strict: true }
            - { ran: kubectl exec shop /etc/hostname, strict: true }
            - { ran: kubectl exec shop printenv HOSTNAME, strict: true }
            - { ran: kubectl exec shop uname -n, strict: true }
            - { ran: kubectl exec shop, strict: true, contains: HOSTNAME=shop }
        hints:
          - when: { ran: kubectl exec shop, strict: true, latest: true }
            text: That ran in the container, but it did not ask for its name. Try `hostname`.
        solution: [kubectl exec shop -- hostname]
    say: Most pods hold just one container. Customers find yours through a Service, which is set up for you until lesson 4. Now let's break something.

  - name: The shop crashes
    touch: [crash/shop]
    assumes: { intro: [requests], say: [nodes, placement] }
    intro: Sooner or later, every program crashes.
    docker: The container would stay stopped, unless you had set `--restart`.
    question:
      ask: The program in a pod's container crashes. What happens next?
      answers:
        - text: The container stays stopped until you start it
          reply: That is Docker's default. A pod's default is like `--restart always`.
          happens: { pods: shop, are: unready }
        - text: The container starts again in the same pod
          right: true
          happens: [{ pods: shop, are: old }, { restarts: shop }]
        - text: A new pod takes the place of the old one
          misconception: restart-is-new-pod
          reply: Only the container ended. The pod around it kept its name and its address.
          happens: { pods: all, are: new }
      evidence: { text: 'RESTARTS has gone up, but it is still the same pod.', mark: 'ago)' }
    tasks:
      - text: Press "Crash" in the picture, and watch your customers.
        until: [{ restarts: shop }, { pods: shop, are: ready }]
        solution:
          - break: { kind: container-crash, target: default/shop/shop }
      - text: See what `kubectl get pods` says now.
        afterPrevious: true
        told: [kubectl get pods]
        touch: false
        until: { ran: kubectl get pods, strict: true, contains: 'ago)' }
        solution: [kubectl get pods]
    say: Each node has an agent, the kubelet, that restarts the containers of its pods.

  - name: The pod is deleted
    view: idea/cluster
    shop: false
    prepare:
      - kubectl get pod shop || kubectl run shop --image=orrery/shop:1.0
      - wait: { pods: shop, are: ready }
      - sleep 4
    assumes: { intro: [shop], say: [shop, requests] }
    intro: The shop survived a crash. This time you remove the whole pod.
    docker: '`docker rm -f shop`'
    question:
      ask: You delete a pod that you started with `kubectl run`. What happens next?
      answers:
        - text: The kubelet starts it again
          reply: The kubelet restarts containers inside a pod. Without the pod, it has nothing to look after.
          happens: { pods: shop }
        - text: A new pod starts on another node
          misconception: bare-pod-returns
          reply: That happens only if you have asked the cluster to keep a number of pods. You asked for this one pod.
          happens: { pods: all, are: new }
        - text: Nothing, it is gone for good
          right: true
          happens: { objects: Pod/shop, count: 0 }
      evidence: { text: The shop is closed again. }
    tasks:
      - text: Work out the command that deletes your pod. Most have the form `kubectl VERB TYPE NAME`.
        told: all
        until: [{ objects: Pod/shop, count: 0 }, { requests: unanswered, count: 8.. }]
        hints:
          - text: The verb is `delete`, the type is `pod`, and the name is in the picture.
        solution: [kubectl delete pod shop]
    say: Nobody replaces a pod that you started by hand. In lesson 3 you get a shop that heals itself.

  - name: The grand reopening
    prepare:
      - kubectl delete pods --all
    prepareReason: The nodes have been cleared for the reopening.
    assumes: { intro: [shop, requests], say: [requests] }
    intro: Your customers are waiting, so give them a proper welcome. The shop's page shows whatever is in the variable `GREETING`.
    docker: '`--env` does what `-e` does.'
    tasks:
      - text: Run `shop` again, with your own words in place of the dots.
        example: kubectl run shop --image=orrery/shop:1.0 --env="GREETING=…"
        told: [shop]
        until: [{ pods: shop, are: ready, where: { spec.containers.0.env.GREETING.value: { exists: true, not: … } } }, { requests: answered, count: 14.. }]
        hints:
          - when: { pods: shop, where: { spec.containers.0.env.GREETING.value: … } }
            text: Your sign shows only the dots. Delete the pod, and run it again with your own words.
          - when: { pods: shop, where: { spec.containers.0.image: { not: 'orrery/shop:1.0' } } }
            text: This pod's image is not `orrery/shop:1.0`. Remove it with `kubectl delete pod shop`, and run it again.
          - when: { pods: shop, where: { spec.containers.0.args: { exists: true } } }
            text: A greeting with spaces needs quotes. Delete the pod, and run it again.
          - when: [{ pods: shop }, { pods: shop, where: { spec.containers.0.env.GREETING.value: '*' }, count: 0 }]
            text: This pod has no variable named `GREETING`. Delete it, and run it again with `--env`.
          - when: [{ pods: all }, { pods: shop, count: 0 }]
            text: Your customers are looking for `shop`. Run the command again, with that name after `run`.
          - text: Press Edit beside the command, and write `Hello` in place of the dots.
        solution: ['kubectl run shop --image=orrery/shop:1.0 --env="GREETING=We are back!"']
    say: Those are your words on the page, and your customers are back.

  - name: 'Puzzle: catch the thief'
    prepare:
      - kubectl get pod shop || kubectl run shop --image=orrery/shop:1.0
      - kubectl run baker --image=busybox:1.37 -- sh -c 'trap exit TERM; mkdir /pocket; touch /pocket/flour; echo "I was baking all night. The waiter saw something."; sleep 86400 & wait'
      - kubectl run cook --image=busybox:1.37 -- sh -c 'trap exit TERM; mkdir /pocket; touch /pocket/stolen-coins; echo "It was not me. I would ask the baker."; sleep 86400 & wait'
      - kubectl run waiter --image=busybox:1.37 -- sh -c 'trap exit TERM; mkdir /pocket; touch /pocket/corkscrew; echo "I heard coins jingle. Run ls /pocket inside each of us!"; sleep 86400 & wait'
      - wait: { pods: baker, are: ready }
      - wait: { pods: cook, are: ready }
      - wait: { pods: waiter, are: ready }
      - sleep 4
    assumes: { intro: [shop], say: [cook] }
    intro: Three new pods have moved in beside your shop. They all look innocent, but one has stolen coins hidden inside.
    cook:
      defeat: I will be back!
    tasks:
      - text: Find the coins before you accuse anybody. You know all the commands that you need.
        until: { any: [{ ran: kubectl, strict: true, contains: stolen-coins }, { ran: ls, strict: true, contains: stolen-coins }] }
        hints:
          - when: { pods: cook, are: old, count: 0 }
            text: A guess is no proof, and whatever was in his pocket has gone with him. Turn back time, and search first.
            rewind: true
          - &baker
            when: { pods: baker, are: old, count: 0 }
            text: The baker had nothing but flour in her pocket, and now there is no bread. A deleted pod stays gone, so turn back time and look for proof.
          - &waiter
            when: { pods: waiter, are: old, count: 0 }
            text: You have thrown out your only witness! The waiter was innocent. Turn back time, and hear what he has to say.
            rewind: true
          - &shop
            when: { pods: shop, count: 0 }
            text: Nobody can rob a shop that is gone, but nobody can buy there either. Turn back time.
            rewind: true
          - text: Question each suspect with `kubectl logs`, and compare their stories.
          - text: Search their pockets with `kubectl exec NAME -- ls /pocket`.
        solution: [kubectl logs waiter, kubectl exec cook -- ls /pocket]
      - text: Those are your coins! Remove the thief's pod, and no other.
        afterPrevious: true
        told: [Pod, shop]
        until: [{ objects: Pod/cook, count: 0 }, { pods: baker, are: old }, { pods: waiter, are: old }, { pods: shop }]
        hints:
          - *baker
          - *waiter
          - *shop
        solution: [kubectl delete pod cook]
    say: It was the cook, with the coins in his pocket. Real faults are found in the same way. You list the pods, read their logs, and look inside.
