lesson: 1
revision: 2
title: kubectl
tagline: You ask. Who acts?
description: kubectl is how you talk to a cluster. Ask it for a pod, and see what “created” and “deleted” really promise.
minutes: 4
parts: [kubectl]
learned:
  - Tell what “created” and “deleted” really promise.
  - Check what became of an object.
commands:
  - { run: kubectl get nodes, text: List the cluster’s computers }
  - { run: kubectl get pods, text: See what became of your pods }
cluster: { workers: 2 }
stops:
  - name: You and the API server
    view: idea/cluster
    show: [kubectl, workers]
    intro: A cluster is a few computers that run programs for you. You talk to it with kubectl, a small program on your own laptop.
    docker: kubectl is to a cluster what the `docker` command is to one computer.
    button: Ask what is there
    typed: true
    do:
      - kubectl get nodes
    say: The API server answered with a list of computers, called nodes. It runs on the first one itself. The two workers are for your programs.
    notes: Mention that kubectl is an HTTP client. Anything that it does, curl can do.

  - name: Your first pod
    intro: Programs run in pods. Ask for one with your web shop in it.
    question:
      ask: kubectl answers “pod/shop created”. What is true at that moment?
      answers:
        - text: The shop is running
          misconception: applied-runs
          reply: That is what `docker run` does. kubectl is finished as soon as your pod is stored.
          happens: { containers: shop }
        - text: The pod is stored, but nothing runs
          right: true
          momentary: true
          happens: [{ pods: shop }, { containers: shop, count: 0 }]
        - text: kubectl is installing it on one of the nodes
          reply: kubectl only ever talks to the API server.
          happens: { messages: kubectl to kubelet }
      evidence:
        text: The marked line is printed already, but the pod’s container has not started.
        mark: created
    typed: true
    do:
      - kubectl run shop --image=orrery/shop:1.1
    until: { pods: shop }
    say: “Created” only means that your Pod object is stored. A node is picked almost at once, but nothing runs there yet.

  - name: Others do the work
    show: [kubectl, scheduler, workers, kubelet]
    intro: You could close your laptop now. Others have already found your pod. The scheduler has picked a node, and that node's agent is downloading the image.
    button: Let them finish
    until: { pods: shop, are: ready }
    say: Seconds later a worker runs the pod. You never said which one, or how. The next chapters introduce the components that did the work.

  - name: Ask for anything
    intro: You want to try the next version of the shop, but you mistype its number.
    question:
      ask: You ask for an image version that does not exist. What does kubectl say?
      answers:
        - text: “Created”, as always
          right: true
          happens: [{ output: created }, { containers: trial, count: 0 }]
        - text: 'An error: no such version'
          reply: Nobody has looked for the image yet. A node does that later.
          happens: { output: created, count: 0 }
        - text: 'Nothing: it waits until the pod runs'
          reply: kubectl waits for the result only if you ask it to.
          happens: { output: created, count: 0 }
      evidence:
        text: The marked line says “created”, but the pod’s node cannot find the image.
        view: idea/pod/Pod/default/trial
        mark: created
    typed: true
    do:
      - kubectl run trial --image=orrery/shop:9.9
      - sleep 10; kubectl get pods
    until: { pods: trial, are: placed }
    say: The pod is valid, so it is accepted. It fails later, on a node. To learn what became of an object, check with `kubectl get`.
    notes: This is why a pipeline needs kubectl rollout status or kubectl wait after an apply.

  - name: Deleting a pod
    view: idea/cluster
    prepare:
      - kubectl delete pod trial
      - kubectl run slow --image=busybox:1.36 -- sleep 3600
      - wait: { pods: slow, are: ready }
      - sleep 2
    intro: A second pod, slow, runs a program that does not react when it is asked to stop.
    question:
      ask: You delete a pod whose program ignores the request to stop. When is it gone?
      answers:
        - text: At once
          misconception: delete-immediate
          reply: A program first gets time to finish what it is doing.
          happens: { seconds: ..5 }
        - text: Never
          reply: It is asked first, but it cannot refuse for ever.
          happens: { objects: Pod/slow }
        - text: After half a minute
          right: true
          happens: { seconds: 29..40 }
      evidence:
        text: The marked line shows the pod just after you deleted it.
        mark: Terminating
    typed: true
    do:
      - kubectl delete pod slow --wait=false
      - kubectl get pods
    until: { objects: Pod/slow, count: 0 }
    say: Deleting is only a request too. The pod is marked “Terminating” and gets 30 seconds to finish its work. Only then is it killed.
